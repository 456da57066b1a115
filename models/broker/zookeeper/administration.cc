// What administrators ask of the active controller, and what it does of that by itself. Each runs
// as one event of its loop, so that nothing changes beside it. Source: K-API-37, K-REP-42,
// K-REP-43, K-OPS-10, K-OPS-20 to 31.
#include <algorithm>
#include <utility>

#include "models/broker/metadata/topic_growth.h"
#include "models/broker/topic_facts.h"
#include "models/broker/zookeeper/zookeeper_controller.h"
#include "sim/base/format.h"

namespace logquake::kafka {

bool ZookeeperController::in_turn(std::function<void()> deed) {
  const auto asked = std::make_shared<Asked>();
  asked->deed = std::move(deed);
  asked_.push_back(asked);
  put(Kind::asked);
  changed_.wait_until([&] { return asked->was_done.has_value(); });
  return *asked->was_done;
}

void ZookeeperController::on_asked() {
  if (asked_.empty()) return;
  const auto asked = std::move(asked_.front());
  asked_.pop_front();
  if (active_) asked->deed();
  asked->was_done = active_.has_value();
  changed_.notify_all();
}

void ZookeeperController::refuse_asked() {
  for (const auto& asked : std::exchange(asked_, {})) asked->was_done = false;
  changed_.notify_all();
}

Error ZookeeperController::not_controller() { return {ErrorCode::not_controller, {}}; }

// ---- more partitions ----

Outcome<std::int32_t> ZookeeperController::grow(const CreatePartitionsTopic& wanted,
                                                bool validate_only) {
  Outcome<std::int32_t> outcome = not_controller();
  const bool was_done = in_turn([&] { outcome = grow_now(wanted, validate_only); });
  return was_done ? outcome : not_controller();
}

Outcome<std::int32_t> ZookeeperController::grow_now(const CreatePartitionsTopic& wanted,
                                                    bool validate_only) {
  if (active_->rules.topics_to_delete().contains(wanted.name))
    return Error{ErrorCode::invalid_topic_exception, "The topic is queued for deletion."};
  const auto existing = store_.topic(wanted.name);
  if (existing.is(zookeeper::ErrorCode::no_node)) {
    return Error{ErrorCode::unknown_topic_or_partition,
                 format("The topic '{}' does not exist.", wanted.name)};
  }
  if (!existing) return answer_to(existing.error());
  auto after = grown(*existing, wanted, active_->rules.racks());
  if (!after) return after.error();
  if (auto fits = store_.check_assignment_size(*after); !fits) return fits.error();
  const auto count = static_cast<std::int32_t>(after->partitions.size());
  if (validate_only) return count;
  if (const auto stored = store_.store_assignment(active_->term, wanted.name, *after); !stored)
    return answer_to(stored.error());
  node_.record(TopicGrown{.topic = wanted.name, .partitions = count});
  // One that was made this very moment is read as it is now when its turn comes.
  if (!active_->rules.topics().contains(wanted.name)) return count;
  active_->rules.grow(wanted.name, std::move(*after));
  active_->fresh.insert(wanted.name);
  (void)settle_fresh();
  return count;
}

Error ZookeeperController::answer_to(const zookeeper::Error& error) {
  (void)failed(error);
  return active_ ? Error{ErrorCode::unknown_server_error, to_string(error)} : not_controller();
}

// ---- elections ----

ZookeeperController::Elections ZookeeperController::elect(
    ElectionType type, const std::set<TopicPartition>& partitions) {
  Elections results;
  const bool was_done = in_turn([&] {
    std::set<TopicPartition> elected;
    std::set<TopicPartition> created;  // none: these partitions have a state
    for (const auto& partition : partitions) {
      const auto plan = [&]() -> std::vector<StateChange> {
        const auto change = active_->rules.elect(type, partition);
        if (!change) {
          results.insert_or_assign(partition, change.error());
          return {};
        }
        results.insert_or_assign(partition, change->state.leader);
        return {*change};
      };
      if (carry_out(plan, elected, created) == Step::failed) break;
    }
    if (!active_) return;
    OrdersOf orders;
    active_->rules.tell_changed(orders, elected);
    if (!elected.empty()) channels_.send(std::move(orders));
  });
  for (const auto& partition : partitions) {
    if (!was_done || !results.contains(partition))
      results.insert_or_assign(partition, not_controller());
  }
  return results;
}

// By itself, every leader.imbalance.check.interval.seconds.
ZookeeperController::Step ZookeeperController::on_rebalance() {
  if (!active_->rules.moving().empty()) return Step::done;  // as Kafka: not meanwhile
  std::set<TopicPartition> changed;
  std::set<TopicPartition> created;
  bool conflicted = false;
  const auto plan = active_->rules.plan_preferred(settings_.imbalance_percentage);
  if (store(plan, changed, created, conflicted) == Step::failed) return Step::failed;
  if (changed.empty()) return Step::done;
  OrdersOf orders;
  active_->rules.tell_changed(orders, changed, created);
  channels_.send(std::move(orders));
  return Step::done;
}

// ---- partitions that move ----

std::map<TopicPartition, Outcome<>> ZookeeperController::reassign(
    const std::map<TopicPartition, std::optional<Replicas>>& targets) {
  std::map<TopicPartition, Outcome<>> results;
  const bool was_done = in_turn([&] {
    for (const auto& [partition, target] : targets) {
      // Whom it may drop depends on who is in sync, and leaders tell that late.
      const bool is_moving = active_->rules.assignment(partition).is_moving();
      if (is_moving && learn_states({partition}) == Step::failed) break;
      const auto next = active_->rules.reassigned(partition, target);
      if (!next) {
        results.insert_or_assign(partition, next.error());
        continue;
      }
      if (advance_move(partition, *next) == Step::failed) break;
      results.insert_or_assign(partition, Outcome<>());
    }
  });
  if (!was_done) return {};
  for (const auto& [partition, target] : targets)
    results.try_emplace(partition, Error{ErrorCode::unknown_server_error, {}});
  return results;
}

std::optional<std::map<TopicPartition, ReplicaAssignment>> ZookeeperController::reassignments() {
  std::map<TopicPartition, ReplicaAssignment> moving;
  const bool was_done = in_turn([&] {
    for (const auto& partition : active_->rules.moving())
      moving[partition] = active_->rules.assignment(partition);
  });
  if (!was_done) return std::nullopt;
  return moving;
}

ZookeeperController::Step ZookeeperController::store_assignment(
    const TopicPartition& partition, const ReplicaAssignment& assignment) {
  auto topic = active_->rules.topics().at(partition.topic);
  assign(topic, partition.partition, assignment);
  const auto stored = store_.store_assignment(active_->term, partition.topic, topic);
  if (!stored) return failed(stored.error());
  node_.record(ReplicasAssigned{.partition = partition,
                                .replicas = assignment.replicas,
                                .adding = assignment.adding,
                                .removing = assignment.removing});
  return Step::done;
}

ZookeeperController::Step ZookeeperController::advance_move(const TopicPartition& partition,
                                                            const ReplicaAssignment& next) {
  Controller& rules = active_->rules;
  const auto before = rules.assignment(partition);
  if (before != next) {
    if (store_assignment(partition, next) == Step::failed) return Step::failed;
    rules.assign(partition, next);
  }
  if (learn_states({partition}) == Step::failed) return Step::failed;
  const LeaderAndIsr* known = rules.state(partition);
  if (known == nullptr) return Step::done;  // nobody has it yet
  if (next.is_moving() && !has_arrived(next, *known)) {
    std::set<TopicPartition> changed;
    std::set<TopicPartition> created;
    const auto dropped = replicas_without(before.replicas, next.replicas);
    const bool drops_leader = std::ranges::find(dropped, known->leader) != dropped.end();
    const auto plan = [&] {
      return drops_leader ? rules.plan_arrival(partition, next.replicas)
                          : rules.plan_new_epoch(partition);
    };
    if (carry_out(plan, changed, created) == Step::failed) return Step::failed;
    OrdersOf orders;
    rules.tell_newly_assigned(orders, partition);
    channels_.send(std::move(orders));
    return remove_replicas(partition, dropped);
  }
  return finish_move(partition, next.target(), replicas_without(before.replicas, next.target()));
}

ZookeeperController::Step ZookeeperController::finish_move(const TopicPartition& partition,
                                                           const Replicas& target,
                                                           const Replicas& leaving) {
  Controller& rules = active_->rules;
  const bool was_moving = rules.assignment(partition).is_moving();
  // Until one of them is back to lead, a move stays as it is.
  if (was_moving && rules.plan_arrival(partition, target).empty()) return Step::done;
  const ReplicaAssignment settled{.replicas = target, .adding = {}, .removing = {}};
  rules.assign(partition, settled);
  const auto plan = [&] { return rules.plan_arrival(partition, target); };
  if (carry_out_and_tell(plan) == Step::failed) return Step::failed;
  if (remove_replicas(partition, leaving) == Step::failed) return Step::failed;
  if (was_moving && store_assignment(partition, settled) == Step::failed) return Step::failed;
  return resume_deletions();
}

ZookeeperController::Step ZookeeperController::remove_replicas(const TopicPartition& partition,
                                                               const Replicas& leaving) {
  if (leaving.empty()) return Step::done;
  const auto plan = [&] { return active_->rules.plan_removal(partition, leaving); };
  if (carry_out_and_tell(plan) == Step::failed) return Step::failed;
  OrdersOf orders;
  active_->rules.tell_removal(orders, partition, leaving);
  channels_.send(std::move(orders));
  return Step::done;
}

ZookeeperController::Step ZookeeperController::continue_moves(const std::set<BrokerId>& newcomers) {
  for (const auto& partition : active_->rules.moving()) {
    const auto assignment = active_->rules.assignment(partition);
    const auto target = assignment.target();
    const LeaderAndIsr* known = active_->rules.state(partition);
    const bool has_news =
        std::ranges::any_of(target, [&newcomers](BrokerId id) { return newcomers.contains(id); });
    if (!has_news && (known == nullptr || !has_arrived(assignment, *known))) continue;
    if (advance_move(partition, assignment) == Step::failed) return Step::failed;
  }
  return Step::done;
}

}  // namespace logquake::kafka
