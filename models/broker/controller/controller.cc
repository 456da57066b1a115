#include "models/broker/controller/controller.h"

#include <algorithm>

#include "sim/base/contains.h"
#include "sim/base/hot.h"

namespace logquake::kafka {

namespace {

Replicas those_in(const Replicas& replicas, std::span<const BrokerId> wanted) {
  Replicas kept;
  std::ranges::copy_if(replicas, std::back_inserter(kept),
                       [&](BrokerId id) { return contains(wanted, id); });
  return kept;
}

/// The request's entry for a topic. Partitions come in their order: it is the last one, or new.
template <class Topics, class Make>
auto& entry_of(Topics& topics, const std::string& name, Make make) {
  if (topics.empty() || topics.back().topic_name != name) topics.push_back(make());
  return topics.back();
}

}  // namespace

std::optional<LeaderAndIsr> initial_state(const Replicas& replicas,
                                          std::span<const BrokerId> live) {
  auto isr = those_in(replicas, live);
  if (isr.empty()) return std::nullopt;
  const BrokerId leader = isr.front();
  return LeaderAndIsr{.leader = leader,
                      .leader_epoch = LeaderEpoch(0),
                      .isr = std::move(isr),
                      .controller_epoch = {},
                      .version = 0};
}

std::optional<NextState> next_state(const LeaderAndIsr& current, const Replicas& replicas,
                                    std::span<const BrokerId> live, bool unclean_allowed) {
  NextState next{.state = current};
  auto& state = next.state;
  state.leader_epoch = current.leader_epoch + 1;
  const auto alive_in_sync = those_in(current.isr, live);

  if (contains(live, current.leader)) {
    if (alive_in_sync.size() == current.isr.size()) return std::nullopt;
    state.isr = alive_in_sync;
    return next;
  }
  if (!alive_in_sync.empty()) {
    const auto heir =
        std::ranges::find_if(replicas, [&](BrokerId id) { return contains(alive_in_sync, id); });
    // A member that is no replica (K-REP-44) cannot lead; then nobody in sync can.
    if (heir != replicas.end()) {
      state.leader = *heir;
      state.isr = alive_in_sync;
      return next;
    }
  }
  if (unclean_allowed) {
    const auto heir =
        std::ranges::find_if(replicas, [&](BrokerId id) { return contains(live, id); });
    if (heir != replicas.end()) {
      state.leader = *heir;
      state.isr = {*heir};
      next.is_unclean = true;
      return next;
    }
  }
  state.leader = no_broker;
  state.isr = {
      *std::ranges::max_element(current.isr)};  // the dead leave one by one; the last one stays
  if (current.leader == no_broker && state.isr == current.isr) return std::nullopt;
  return next;
}

std::optional<LeaderAndIsr> preferred_state(const LeaderAndIsr& current, const Replicas& replicas,
                                            std::span<const BrokerId> live) {
  if (replicas.empty() || current.leader == replicas.front()) return std::nullopt;
  if (!contains(live, replicas.front()) || !contains(current.isr, replicas.front()))
    return std::nullopt;
  LeaderAndIsr state = current;
  state.leader = replicas.front();
  state.leader_epoch = current.leader_epoch + 1;
  state.isr = those_in(current.isr, live);
  return state;
}

std::vector<Replicas> assign_replicas(std::span<const BrokerId> brokers, std::int32_t partitions,
                                      std::int32_t replication_factor, std::size_t start,
                                      std::size_t shift, std::int32_t first_partition) {
  Racks without_racks;
  for (const BrokerId id : brokers) without_racks[id] = {};
  return place_replicas(without_racks,
                        {partitions, replication_factor, start, shift, first_partition})
      .value();
}

void Controller::set_topic(const std::string& topic, TopicAssignment assignment,
                           bool unclean_allowed) {
  topics_[topic] = std::move(assignment);
  allow_unclean(topic, unclean_allowed);
}

void Controller::allow_unclean(const std::string& topic, bool is_allowed) {
  if (is_allowed) {
    unclean_topics_.insert(topic);
  } else {
    unclean_topics_.erase(topic);
  }
}

void Controller::forget_topic(const std::string& topic) {
  topics_.erase(topic);
  unclean_topics_.erase(topic);
  deleting_.erase(topic);
  std::erase_if(states_, [&](const auto& entry) { return entry.first.topic == topic; });
}

void Controller::set_state(const TopicPartition& partition, const LeaderAndIsr& state) {
  states_[partition] = state;
}

const LeaderAndIsr* Controller::state(const TopicPartition& partition) const {
  const auto found = states_.find(partition);
  return found == states_.end() ? nullptr : &found->second;
}

const Replicas* Controller::replicas(const TopicPartition& partition) const {
  const auto topic = topics_.find(partition.topic);
  if (topic == topics_.end()) return nullptr;
  const auto found = topic->second.partitions.find(partition.partition);
  return found == topic->second.partitions.end() ? nullptr : &found->second;
}

std::vector<BrokerId> Controller::live() const {
  std::vector<BrokerId> ids;
  for (const auto& [id, broker] : brokers_) ids.push_back(id);
  return ids;
}

Racks Controller::racks() const {
  Racks racks;
  for (const auto& [id, broker] : brokers_) racks[id] = broker.endpoint.rack;
  return racks;
}

std::vector<BrokerId> Controller::staying() const {
  auto ids = live();
  std::erase_if(ids, [this](BrokerId id) { return shutting_down_.contains(id); });
  return ids;
}

std::vector<StateChange> Controller::plan() const {
  std::vector<StateChange> changes;
  for (const auto& [topic, assignment] : topics_) plan_topic(topic, assignment, changes);
  return changes;
}

std::vector<StateChange> Controller::plan(const std::set<std::string>& topics) const {
  std::vector<StateChange> changes;
  for (const auto& topic : topics) {
    const auto known = topics_.find(topic);
    if (known != topics_.end()) plan_topic(topic, known->second, changes);
  }
  return changes;
}

void Controller::plan_topic(const std::string& topic, const TopicAssignment& assignment,
                            std::vector<StateChange>& changes) const {
  if (deleting_.contains(topic)) return;
  for (const auto& [index, replicas] : assignment.partitions) {
    const TopicPartition partition{topic, index};
    const auto present = online(live(), partition);
    const auto alive = online(staying(), partition);
    const LeaderAndIsr* current = state(partition);
    StateChange change{.partition = partition, .state = {}};
    if (current == nullptr) {
      auto first = initial_state(replicas, alive);
      if (!first) continue;
      change.state = std::move(*first);
      change.is_creation = true;
    } else {
      // One that is shutting down keeps what it has until plan_handover() and plan_departure()
      // say otherwise, and gets nothing new.
      const bool is_led = contains(present, current->leader);
      auto next =
          next_state(*current, replicas, is_led ? present : alive, unclean_topics_.contains(topic));
      if (!next) continue;
      if (next->state.leader == no_broker) {
        if (auto still_there = those_in(current->isr, present); !still_there.empty())
          next->state.isr = std::move(still_there);
        if (current->leader == no_broker && next->state.isr == current->isr) continue;
      }
      change.state = std::move(next->state);
      change.is_unclean = next->is_unclean;
    }
    change.state.controller_epoch = epoch_;
    changes.push_back(std::move(change));
  }
}

std::vector<StateChange> Controller::plan_preferred(std::int32_t imbalance_percentage) const {
  const auto alive = staying();
  std::map<BrokerId, std::int64_t> preferred;
  std::map<BrokerId, std::vector<StateChange>> elsewhere;
  for (const auto& [topic, assignment] : topics_) {
    if (deleting_.contains(topic)) continue;
    for (const auto& [index, replicas] : assignment.partitions) {
      if (replicas.empty()) continue;
      ++preferred[replicas.front()];
      const TopicPartition partition{topic, index};
      const LeaderAndIsr* current = state(partition);
      if (current == nullptr || current->leader == replicas.front()) continue;
      auto& moves = elsewhere[replicas.front()];
      moves.push_back({.partition = partition, .state = {}});
      if (auto next = preferred_state(*current, replicas, online(alive, partition))) {
        moves.back().state = std::move(*next);
        moves.back().state.controller_epoch = epoch_;
      }
    }
  }
  std::vector<StateChange> changes;
  for (auto& [broker, moves] : elsewhere) {
    if (static_cast<std::int64_t>(moves.size()) * 100 <= preferred[broker] * imbalance_percentage)
      continue;
    for (auto& move : moves) {
      if (move.state.leader == broker) changes.push_back(std::move(move));
    }
  }
  return changes;
}

// ---- controlled shutdown ----

template <class Each>
void Controller::for_shared_partitions(BrokerId broker, Each each) const {
  for (const auto& [topic, assignment] : topics_) {
    if (deleting_.contains(topic)) continue;
    for (const auto& [index, replicas] : assignment.partitions) {
      const TopicPartition partition{topic, index};
      const LeaderAndIsr* current = state(partition);
      if (replicas.size() > 1 && contains(replicas, broker) && current != nullptr)
        each(partition, replicas, *current);
    }
  }
}

std::vector<StateChange> Controller::plan_handover(BrokerId leaving, bool only_in_sync) const {
  const auto stay = staying();
  std::vector<StateChange> changes;
  for_shared_partitions(leaving, [&](const TopicPartition& partition, const Replicas& replicas,
                                     const LeaderAndIsr& current) {
    if (current.leader != leaving) return;
    const auto heir = std::ranges::find_if(replicas, [&](BrokerId id) {
      return contains(stay, id) && is_online(id, partition) &&
             (contains(current.isr, id) || !only_in_sync);
    });
    if (heir == replicas.end()) return;
    StateChange change{.partition = partition, .state = current};
    change.state.leader = *heir;
    change.state.leader_epoch = current.leader_epoch + 1;
    change.state.controller_epoch = epoch_;
    std::erase_if(change.state.isr, [this](BrokerId id) { return shutting_down_.contains(id); });
    if (!contains(change.state.isr, *heir)) change.state.isr = {*heir};
    changes.push_back(std::move(change));
  });
  return changes;
}

std::vector<StateChange> Controller::plan_departure(BrokerId leaving) const {
  std::vector<StateChange> changes;
  for_shared_partitions(
      leaving, [&](const TopicPartition& partition, const Replicas&, const LeaderAndIsr& current) {
        if (current.leader == leaving || current.isr.size() < 2 || !contains(current.isr, leaving))
          return;
        StateChange change{.partition = partition, .state = current};
        change.state.leader_epoch = current.leader_epoch + 1;
        change.state.controller_epoch = epoch_;
        std::erase(change.state.isr, leaving);
        changes.push_back(std::move(change));
      });
  return changes;
}

std::vector<TopicPartition> Controller::still_led_by(BrokerId leaving) const {
  std::vector<TopicPartition> led;
  for_shared_partitions(
      leaving, [&](const TopicPartition& partition, const Replicas&, const LeaderAndIsr& current) {
        if (current.leader == leaving) led.push_back(partition);
      });
  return led;
}

void Controller::tell_to_stop_following(OrdersOf& orders, BrokerId leaving) const {
  for_shared_partitions(
      leaving, [&](const TopicPartition& partition, const Replicas&, const LeaderAndIsr& current) {
        if (current.leader != leaving)
          add_stop(orders, leaving, partition, current.leader_epoch, false);
      });
}

void Controller::tell_departure(OrdersOf& orders, const std::set<TopicPartition>& changed,
                                BrokerId leaving) const {
  for (const auto& partition : changed) {
    const Replicas* assigned = replicas(partition);
    if (assigned == nullptr) continue;
    for (const BrokerId replica : *assigned) {
      if (replica != leaving) add_leader_and_isr(orders, replica, partition, false);
    }
  }
  tell_metadata(orders, changed);
}

// ---- deletion ----

std::vector<std::string> Controller::deletable_topics() const {
  std::vector<std::string> topics;
  for (const auto& topic : deleting_) {
    const auto found = topics_.find(topic);
    if (found == topics_.end() || !found->second.adding.empty() || !found->second.removing.empty())
      continue;  // it goes when its partitions have arrived
    topics.push_back(topic);
  }
  return topics;
}

Orders& Controller::orders_of(OrdersOf& orders, BrokerId broker) const { return orders[broker]; }

LOGQUAKE_HOT void Controller::add_leader_and_isr(OrdersOf& orders, BrokerId to,
                                                 const TopicPartition& partition,
                                                 bool is_new) const {
  const auto broker = brokers_.find(to);
  const LeaderAndIsr* known = state(partition);
  const Replicas* assigned = replicas(partition);
  if (broker == brokers_.end() || known == nullptr || assigned == nullptr) return;

  auto& request = orders_of(orders, to).leader_and_isr;
  if (!request) {
    request.emplace();
    request->controller_id = self_;
    request->controller_epoch = epoch_;
    request->broker_epoch = broker->second.epoch;
  }
  auto& topic = entry_of(request->topic_states, partition.topic, [&] {
    return LeaderAndIsrTopic{.topic_name = partition.topic,
                             .topic_id = topics_.at(partition.topic).topic_id,
                             .partition_states = {}};
  });
  topic.partition_states.push_back({.partition_index = partition.partition,
                                    .controller_epoch = known->controller_epoch,
                                    .leader = known->leader,
                                    .leader_epoch = known->leader_epoch,
                                    .isr = known->isr,
                                    .partition_epoch = known->version,
                                    .replicas = *assigned,
                                    .is_new = is_new});
  const auto leader = brokers_.find(known->leader);
  auto& leaders = request->live_leaders;
  if (leader == brokers_.end() ||
      std::ranges::find(leaders, known->leader, &LiveLeader::broker_id) != leaders.end())
    return;
  leaders.push_back({.broker_id = known->leader,
                     .host_name = leader->second.endpoint.host,
                     .port = leader->second.endpoint.port});
}

void Controller::add_live_brokers(OrdersOf& orders, BrokerId to) const {
  const auto broker = brokers_.find(to);
  if (broker == brokers_.end()) return;
  auto& request = orders_of(orders, to).update_metadata;
  if (request) return;
  request.emplace();
  request->controller_id = self_;
  request->controller_epoch = epoch_;
  request->broker_epoch = broker->second.epoch;
  for (const auto& [id, live_broker] : brokers_) {
    UpdateMetadataBroker entry;
    entry.id = id;
    if (!live_broker.endpoint.rack.empty()) entry.rack = live_broker.endpoint.rack;
    entry.endpoints.push_back({.port = live_broker.endpoint.port,
                               .host = live_broker.endpoint.host,
                               .listener = "PLAINTEXT",
                               .security_protocol = 0});
    request->live_brokers.push_back(std::move(entry));
  }
}

LOGQUAKE_HOT void Controller::add_metadata(OrdersOf& orders, BrokerId to,
                                           const TopicPartition& partition,
                                           bool is_deletion) const {
  const LeaderAndIsr* known = state(partition);
  const Replicas* assigned = replicas(partition);
  if (!brokers_.contains(to) || known == nullptr || assigned == nullptr) return;
  add_live_brokers(orders, to);
  auto& request = *orders_of(orders, to).update_metadata;
  auto& topic = entry_of(request.topic_states, partition.topic, [&] {
    return UpdateMetadataTopic{.topic_name = partition.topic,
                               .topic_id = topics_.at(partition.topic).topic_id,
                               .partition_states = {}};
  });
  UpdateMetadataPartition entry{
      .partition_index = partition.partition,
      .controller_epoch = known->controller_epoch,
      .leader = is_deletion ? leader_during_delete : known->leader,
      .leader_epoch = is_deletion ? epoch_during_delete : known->leader_epoch,
      .isr = known->isr,
      .zk_version = known->version,
      .replicas = *assigned,
      .offline_replicas = {}};
  for (const BrokerId replica : *assigned) {
    if (!is_online(replica, partition)) entry.offline_replicas.push_back(replica);
  }
  topic.partition_states.push_back(std::move(entry));
}

void Controller::tell_changed(OrdersOf& orders, const std::set<TopicPartition>& changed,
                              const std::set<TopicPartition>& created) const {
  for (const auto& partition : changed) {
    const Replicas* assigned = replicas(partition);
    if (assigned == nullptr) continue;
    for (const BrokerId replica : *assigned)
      add_leader_and_isr(orders, replica, partition, created.contains(partition));
  }
  tell_metadata(orders, changed);
}

void Controller::tell_metadata(OrdersOf& orders, const std::set<TopicPartition>& changed) const {
  for (const auto& [id, broker] : brokers_) {
    add_live_brokers(orders, id);
    for (const auto& partition : changed)
      add_metadata(orders, id, partition, deleting_.contains(partition.topic));
  }
}

void Controller::tell_newcomers(OrdersOf& orders, const std::set<BrokerId>& newcomers) const {
  for (const auto& [id, broker] : brokers_) add_live_brokers(orders, id);
  for (const auto& [topic, assignment] : topics_) {
    for (const auto& [index, replicas] : assignment.partitions) {
      for (const BrokerId newcomer : newcomers) {
        const TopicPartition partition{topic, index};
        const bool is_deletion = deleting_.contains(topic);
        // The deletion waits for a reassignment, which needs its leader and its new replicas.
        const bool is_moving = !assignment.adding.empty() || !assignment.removing.empty();
        if (contains(replicas, newcomer) && (!is_deletion || is_moving))
          add_leader_and_isr(orders, newcomer, partition, false);
        add_metadata(orders, newcomer, partition, is_deletion);
      }
    }
  }
}

void Controller::tell_everything(OrdersOf& orders) const {
  std::set<BrokerId> everybody;
  for (const auto& [id, broker] : brokers_) everybody.insert(id);
  tell_newcomers(orders, everybody);
}

void Controller::tell_deletion(OrdersOf& orders, const std::string& topic) const {
  const auto found = topics_.find(topic);
  if (found == topics_.end()) return;
  for (const auto& [index, replicas] : found->second.partitions) {
    const TopicPartition partition{topic, index};
    for (const auto& [id, broker] : brokers_) add_metadata(orders, id, partition, true);
    for (const BrokerId replica : replicas)
      add_stop(orders, replica, partition, epoch_during_delete, true);
  }
}

void Controller::add_stop(OrdersOf& orders, BrokerId to, const TopicPartition& partition,
                          LeaderEpoch epoch, bool is_deletion) const {
  const auto broker = brokers_.find(to);
  if (broker == brokers_.end()) return;
  auto& request = orders_of(orders, to).stop_replica;
  if (!request) {
    request.emplace();
    request->controller_id = self_;
    request->controller_epoch = epoch_;
    request->broker_epoch = broker->second.epoch;
  }
  auto& entry = entry_of(request->topic_states, partition.topic, [&] {
    return StopReplicaTopic{.topic_name = partition.topic, .partition_states = {}};
  });
  entry.partition_states.push_back({.partition_index = partition.partition,
                                    .leader_epoch = epoch,
                                    .delete_partition = is_deletion});
}

}  // namespace logquake::kafka
