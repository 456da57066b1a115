// What the controller's rules say to an administrator: elections by hand, and partitions that move
// to other brokers. Source: K-REP-42, K-REP-43, K-OPS-20 to 34.
#include <algorithm>
#include <set>

#include "models/broker/controller/controller.h"
#include "sim/base/format.h"

namespace logquake::kafka {

namespace {

Error no_such_partition() {
  return {ErrorCode::unknown_topic_or_partition, "The partition does not exist."};
}

std::string bracketed(const std::vector<BrokerId>& brokers) {
  std::string text;
  for (const BrokerId id : brokers) text += format("{}{}", text.empty() ? "" : ", ", id);
  return text;
}

}  // namespace

// ---- elections ----

Outcome<StateChange> Controller::elect(ElectionType type, const TopicPartition& partition) const {
  const Replicas* assigned = replicas(partition);
  if (assigned == nullptr) return no_such_partition();
  if (deleting_.contains(partition.topic))
    return Error{ErrorCode::invalid_topic_exception, "The topic is being deleted"};
  const bool is_preferred = type == ElectionType::preferred;
  const Error unavailable{is_preferred ? ErrorCode::preferred_leader_not_available
                                       : ErrorCode::eligible_leaders_not_available,
                          format("Failed to elect leader for partition {}", partition)};
  const LeaderAndIsr* current = state(partition);
  if (current == nullptr) return unavailable;
  const auto alive = online(staying(), partition);
  const bool has_leader = std::ranges::find(alive, current->leader) != alive.end();
  if (is_preferred ? current->leader == assigned->front() : has_leader)
    return Error{ErrorCode::election_not_needed, {}};

  StateChange change{.partition = partition, .state = {}};
  if (is_preferred) {
    auto next = preferred_state(*current, *assigned, alive);
    if (!next) return unavailable;
    change.state = std::move(*next);
  } else {
    auto next = next_state(*current, *assigned, alive, true);
    if (!next || next->state.leader == no_broker) return unavailable;
    change.state = std::move(next->state);
    change.is_unclean = next->is_unclean;
  }
  change.state.controller_epoch = epoch_;
  return change;
}

// ---- partitions that move ----

ReplicaAssignment Controller::assignment(const TopicPartition& partition) const {
  const auto topic = topics_.find(partition.topic);
  return topic == topics_.end() ? ReplicaAssignment()
                                : assignment_of(topic->second, partition.partition);
}

void Controller::assign(const TopicPartition& partition, const ReplicaAssignment& assignment) {
  kafka::assign(topics_.at(partition.topic), partition.partition, assignment);
}

void Controller::grow(const std::string& topic, TopicAssignment assignment) {
  topics_[topic] = std::move(assignment);
}

std::vector<TopicPartition> Controller::moving() const {
  std::vector<TopicPartition> partitions;
  for (const auto& [topic, assignment] : topics_) {
    std::set<std::int32_t> numbers;
    for (const auto* lists : {&assignment.adding, &assignment.removing}) {
      for (const auto& [number, replicas] : *lists) numbers.insert(number);
    }
    for (const auto number : numbers) partitions.push_back({topic, number});
  }
  return partitions;
}

Outcome<ReplicaAssignment> Controller::reassigned(const TopicPartition& partition,
                                                  const std::optional<Replicas>& target) const {
  const auto current = assignment(partition);
  const auto misplaced = [](std::string why) {
    return Error{ErrorCode::invalid_replica_assignment, std::move(why)};
  };
  if (target) {
    const std::set<BrokerId> distinct(target->begin(), target->end());
    if (target->empty())
      return misplaced("Empty replica list specified in partition reassignment.");
    if (distinct.size() != target->size()) {
      return misplaced(format("Duplicate replica ids in partition reassignment replica list: {}",
                              bracketed(*target)));
    }
    if (*distinct.begin() < BrokerId(0))
      return misplaced(format("Invalid broker id in replica list: {}", bracketed(*target)));
    const auto alive = staying();
    const auto strangers = replicas_without(current.moved_to(*target).adding, alive);
    if (!strangers.empty()) {
      return misplaced(
          format("Replica assignment has brokers that are not alive. Replica list: {}, live broker "
                 "list: {}",
                 bracketed(*target), bracketed(alive)));
    }
  } else if (!current.is_moving()) {
    return Error{ErrorCode::no_reassignment_in_progress, {}};
  }
  if (current.replicas.empty() || deleting_.contains(partition.topic)) return no_such_partition();
  const auto next = current.moved_to(target ? *target : current.origin());
  // Taken back or sent elsewhere where only the newcomers have all records, these would be gone
  // with them.
  const LeaderAndIsr* known = state(partition);
  const bool drops_nobody = replicas_without(current.replicas, next.replicas).empty();
  if ((next.is_moving() && drops_nobody) || known == nullptr) return next;
  const bool keeps_leader =
      known->leader == no_broker ||
      state_after_arrival(*known, next.replicas, online(staying(), partition)).has_value();
  if (!keeps_leader || replicas_without(known->isr, next.replicas).size() == known->isr.size())
    return misplaced("None of the replicas that would stay is in sync.");
  return next;
}

StateChange Controller::changed(const TopicPartition& partition, LeaderAndIsr state) const {
  state.controller_epoch = epoch_;
  return {.partition = partition, .state = std::move(state)};
}

std::vector<StateChange> Controller::plan_new_epoch(const TopicPartition& partition) const {
  const LeaderAndIsr* current = state(partition);
  if (current == nullptr) return {};
  auto next = *current;
  next.leader_epoch = current->leader_epoch + 1;
  return {changed(partition, std::move(next))};
}

std::vector<StateChange> Controller::plan_arrival(const TopicPartition& partition,
                                                  const Replicas& target) const {
  const LeaderAndIsr* current = state(partition);
  auto next = current != nullptr
                  ? state_after_arrival(*current, target, online(staying(), partition))
                  : std::nullopt;
  if (!next) return {};
  return {changed(partition, std::move(*next))};
}

std::vector<StateChange> Controller::plan_removal(const TopicPartition& partition,
                                                  const Replicas& leaving) const {
  const LeaderAndIsr* current = state(partition);
  auto next = current != nullptr ? state_without(*current, leaving) : std::nullopt;
  if (!next) return {};
  return {changed(partition, std::move(*next))};
}

void Controller::tell_newly_assigned(OrdersOf& orders, const TopicPartition& partition) const {
  const auto assigned = assignment(partition);
  for (const BrokerId replica : assigned.replicas) {
    const bool is_new = std::ranges::find(assigned.adding, replica) != assigned.adding.end();
    add_leader_and_isr(orders, replica, partition, is_new);
  }
  tell_metadata(orders, {partition});
}

void Controller::tell_removal(OrdersOf& orders, const TopicPartition& partition,
                              const Replicas& leaving) const {
  const LeaderAndIsr* current = state(partition);
  if (current == nullptr) return;
  for (const BrokerId replica : leaving)
    add_stop(orders, replica, partition, current->leader_epoch, true);
}

}  // namespace logquake::kafka
