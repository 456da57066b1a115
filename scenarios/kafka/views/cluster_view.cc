#include "scenarios/kafka/views/cluster_view.h"

#include <algorithm>

#include "models/broker/metadata/control_plane.h"
#include "models/broker/zookeeper/zookeeper_schema.h"
#include "models/client/facts.h"
#include "models/connect/facts.h"
#include "models/database/facts.h"
#include "models/protocol/internal_topics.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// Of the clients that follow each other on a machine ("consumer-2", "consumer-2-2", ...,
/// "consumer-2-10"): an earlier one may still learn something while it is being closed.
bool was_before(std::string_view client, std::string_view other) {
  return client.size() != other.size() ? client.size() < other.size() : client < other;
}

}  // namespace

void ClusterView::on_fact(const sim::TraceEvent& event) {
  transactions_.on_fact(event);
  if (!transactions_->just_committed().empty()) note_commits();
  kinds_.pass(event, [&] { read_fact(event); });
}

[[gnu::noinline]] void ClusterView::note_commits() {
  for (const auto& transaction : transactions_->just_committed()) {
    for (const auto& each : transaction->offsets) {
      // After a loss in the transaction log, a later marker can commit an abandoned transaction.
      // Its old offsets do not move the running consumer, so they are no consumer lag.
      const std::pair key(each.group, each.partition);
      auto& commits = commits_[key];
      if (transaction->began < commits.newest_transaction) continue;
      commits.newest_transaction = transaction->began;
      // A coordinator that finds the marker while it loads reports no commit.
      commits.offset = transacted_[key] = each.offset;
    }
  }
}

// Two kinds of lower offsets make no running consumer read again: a commit that it has given up, and
// those of an old transaction whose marker __consumer_offsets has lost.
void ClusterView::note_commit(const kafka::OffsetCommitted& commit) {
  auto& known = commits_.of(commit.group, commit.partition);
  const auto is_of_offsets = [](const auto& loss) {
    return loss.first.topic == kafka::offsets_topic;
  };
  const bool may_resurface =
      known.newest_transaction != sim::EventId() && std::ranges::any_of(losses_, is_of_offsets);
  if (commit.offset > known.offset || !(known.given_up.contains(commit.offset) || may_resurface))
    known.offset = commit.offset;
  if (!readers_.contains({commit.group, commit.partition})) known.set_while_idle = commit.offset;
}

kafka::Offset ClusterView::committed(const std::string& group,
                                     const kafka::TopicPartition& partition) const {
  const auto found = commits_.find(std::pair(group, partition));
  return found == commits_.end() ? kafka::Offset{} : found->second.offset;
}

inline void ClusterView::read_fact(const sim::TraceEvent& event) {
  event.subscribe_to<
      zookeeper::ZnodeChanged, kafka::HighWatermarkAdvanced, kafka::BatchAppended,
      kafka::LogTruncated, kafka::LogStartMoved, kafka::LeaderElected, kafka::BecameLeader,
      kafka::IsrAltered, kafka::IsrShrank, kafka::IsrExpanded, kafka::TopicCreated,
      kafka::ControllerElected, kafka::ControllerResigned, kafka::BrokerStarted,
      zookeeper::LeaderEstablished, zookeeper::ServerStarted, zookeeper::ServingStopped,
      database::ServerStarted, sim::NodeCrashed, sim::NodeLostPower, sim::NodeExited,
      kafka::TopicDeleted, kafka::DeletionOrdered, kafka::ReplicasAssigned,
      kafka::client::RecordDelivered, kafka::OffsetCommitted, kafka::client::OffsetCommitFailed,
      kafka::client::PositionSet, kafka::client::PartitionsAssigned,
      kafka::client::PartitionsRevoked, kafka::client::BrokersLearnt, connect::SinkPutCompleted,
      connect::SinkOffsetsCommitted>();
  if (const auto* changed = event.as<zookeeper::ZnodeChanged>()) note_stored_state(*changed);
  if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
    auto& partition = partitions_[advanced->partition];
    // A deposed leader that is alone in its ISR still commits, but its successor has none of that.
    if (advanced->epoch >= partition.led_in || advanced->leader == partition.leader) {
      partition.high_watermark = std::max(partition.high_watermark, advanced->offset);
      partition.readable = std::max(partition.readable, advanced->offset);
    }
    partition.has_had_records = true;
  } else if (const auto* appended = event.as<kafka::BatchAppended>()) {
    if (appended->as_leader) partitions_[appended->partition].log_end = appended->last_offset + 1;
    if (!losses_.empty()) note_rewritten(appended->partition, appended->broker);
  } else if (const auto* truncated = event.as<kafka::LogTruncated>()) {
    note_rewritten(truncated->partition, truncated->broker);
  } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    auto& partition = partitions_[moved->partition];
    partition.replica_starts[moved->broker] = moved->log_start;
    if (partition.leader == moved->broker)
      partition.log_start = std::max(partition.log_start, moved->log_start);
  } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
    auto& partition = partitions_[elected->partition];
    // One that stood still after its write tells of it when its successor has long elected anew.
    if (elected->epoch < partition.epoch && broker_of_node(event.node_name) != controller_) return;
    partition.leader = elected->leader;
    partition.epoch = elected->epoch;
    // A controller that was held up tells of it when the leader may have changed that already.
    if (partition.led_in != elected->epoch) partition.isr = elected->isr;
    // A partition that is added after a reassignment can have another replication factor.
    if (const auto count = std::ssize(elected->replicas);
        elected->epoch == kafka::LeaderEpoch{0} && count > 0 &&
        count != replicas_of(elected->partition) && !assigned_.contains(elected->partition))
      assigned_[elected->partition].target = elected->replicas;
    partition.replicas = replicas_of(elected->partition);
    if (const auto move = assigned_.find(elected->partition); move != assigned_.end()) {
      auto& [target, is_moving, has_arrived] = move->second;
      has_arrived = elected->replicas == target && elected->isr.size() == target.size();
    }
  } else if (const auto* became = event.as<kafka::BecameLeader>()) {
    take_over(*became);
  } else if (const auto* altered = event.as<kafka::IsrAltered>()) {
    note_isr(altered->partition, altered->epoch, altered->isr);
  } else if (const auto* shrank = event.as<kafka::IsrShrank>()) {
    note_isr(shrank->partition, shrank->epoch, shrank->isr);
  } else if (const auto* expanded = event.as<kafka::IsrExpanded>()) {
    note_isr(expanded->partition, expanded->epoch, expanded->isr);
  } else if (const auto* created = event.as<kafka::TopicCreated>()) {
    replicas_[created->topic] = created->replicas;
  } else if (const auto deleting = TopicIncarnation::deleting_at(event)) {
    doomed_.on_fact(event);
    settings_.forget(kafka::topic_entity(deleting->name()));
  } else if (TopicIncarnation::ended_at(event)) {
    doomed_.on_fact(event);
  } else if (const auto* controller = event.as<kafka::ControllerElected>()) {
    controller_ = controller->broker;
    in_office_.insert(controller->broker);
    take_untold_elections();
    // The one before may have died between the last write of a move and telling of it.
    for (auto& [name, move] : assigned_) move.is_moving = move.is_moving && !move.has_arrived;
  } else if (const auto* resigned = event.as<kafka::ControllerResigned>()) {
    if (controller_ == resigned->broker) controller_.reset();
    in_office_.erase(resigned->broker);
  } else if (const auto* started = event.as<kafka::BrokerStarted>()) {
    serving_.insert(started->broker);
  } else if (event.as<zookeeper::LeaderEstablished>() != nullptr ||
             event.as<zookeeper::ServerStarted>() != nullptr) {
    zookeeper_leader_ = event.node_name;
  } else if (event.as<zookeeper::ServingStopped>() != nullptr) {
    if (zookeeper_leader_ == event.node_name) zookeeper_leader_.clear();
  } else if (event.as<database::ServerStarted>() != nullptr) {
    databases_.insert(std::string(event.node_name));
  } else if (event.as<sim::NodeCrashed>() != nullptr || event.as<sim::NodeLostPower>() != nullptr ||
             event.as<sim::NodeExited>() != nullptr) {
    databases_.erase(std::string(event.node_name));
    clients_.erase(std::string(event.node_name));
    const auto is_here = [&event](kafka::BrokerId id) {
      return broker_node(id) == event.node_name;
    };
    std::erase_if(in_office_, is_here);
    if (controller_ && is_here(*controller_)) controller_.reset();
    if (const auto broker = broker_of_node(event.node_name)) {
      serving_.erase(*broker);
      for (auto& [name, partition] : partitions_)
        partition.is_reloading |= partition.leader == *broker && partition.replicas == 1 &&
                                  partition.has_had_records &&
                                  event.as<sim::NodeLostPower>() != nullptr;

      settings_.forget(*broker);
    }
  } else if (!on_administration(event)) {
    on_client_fact(event);
  }
  if (doomed_.is_empty()) return;
  const auto is_doomed = [this](const auto& entry) { return doomed_.has_partition(entry.first); };
  erase_if(partitions_, is_doomed);
  std::erase_if(assigned_, is_doomed);
  std::erase_if(losses_, is_doomed);
  std::erase_if(stored_, is_doomed);
}

void ClusterView::note_stored_state(const zookeeper::ZnodeChanged& changed) {
  constexpr std::string_view before = "/brokers/topics/";
  constexpr std::string_view between = "/partitions/";
  std::string_view path = changed.path;
  // Each member of an ensemble tells of it, some much later.
  if (changed.zxid <= stored_up_to_ || !path.starts_with(before) || !path.ends_with("/state"))
    return;
  stored_up_to_ = changed.zxid;
  path = path.substr(before.size(), path.rfind('/') - before.size());
  const auto middle = path.rfind(between);
  if (middle == std::string_view::npos) return;
  if (const auto index = parse_number<std::int32_t>(path.substr(middle + between.size())))
    stored_[{std::string(path.substr(0, middle)), *index}] = changed.data;
}

// The controller before may have died between its write and telling of it.
void ClusterView::take_untold_elections() {
  for (const auto& [name, data] : std::exchange(stored_, {})) {
    const auto state = kafka::znode::read_state(data);
    const auto known = partitions_.find(name);
    if (!state || known == partitions_.end() || state->leader_epoch <= known->second.epoch)
      continue;
    known->second.leader = state->leader;
    known->second.epoch = state->leader_epoch;
    known->second.isr = state->isr;
  }
}

// A leader may hear of its change when the controller has gone on to the next epoch.
void ClusterView::note_isr(const kafka::TopicPartition& name, kafka::LeaderEpoch epoch,
                           const std::vector<kafka::BrokerId>& isr) {
  auto& partition = partitions_[name];
  if (epoch >= partition.epoch) partition.isr = isr;
}

std::map<kafka::TopicPartition, kafka::Offset> ClusterView::partitions_of_users() const {
  std::map<kafka::TopicPartition, kafka::Offset> partitions;
  for (const auto& [name, partition] : partitions_) {
    if (partition.epoch >= kafka::LeaderEpoch{0} && !kafka::is_internal(name.topic))
      partitions[name] = partition.high_watermark;
  }
  return partitions;
}

bool ClusterView::on_administration(const sim::TraceEvent& event) {
  if (const auto* assigned = event.as<kafka::ReplicasAssigned>()) {
    const auto& leaving = assigned->removing;
    auto& known = assigned_[assigned->partition];
    known = {.target = assigned->replicas,
             .is_moving = !assigned->adding.empty() || !leaving.empty()};
    std::erase_if(known.target, [&leaving](kafka::BrokerId id) {
      return std::find(leaving.begin(), leaving.end(), id) != leaving.end();
    });
    partitions_[assigned->partition].replicas = replicas_of(assigned->partition);
    return true;
  }
  return settings_.on_fact(event, serving_);
}

// One that is gone need not have it first.
bool ClusterView::is_under_way(const kafka::TopicPartition& partition,
                               const std::set<kafka::BrokerId>& gone) const {
  const auto found = assigned_.find(partition);
  return found != assigned_.end() && found->second.is_moving &&
         std::none_of(found->second.target.begin(), found->second.target.end(),
                      [&gone](kafka::BrokerId id) { return gone.contains(id); });
}

void ClusterView::on_client_fact(const sim::TraceEvent& event) {
  const auto reader = [](const auto& fact) -> const std::string& {
    return fact.group.empty() ? fact.client : fact.group;
  };
  if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
    auto& next = delivered_.of(reader(*delivered), delivered->partition);
    next = std::max(next, delivered->offset + 1);
  } else if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    note_commit(*commit);
  } else if (const auto* failed = event.as<kafka::client::OffsetCommitFailed>()) {
    commits_.of(failed->group, failed->partition).given_up.insert(failed->offset);
  } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
    // A failed commit may appear after a failover (K-INV-62), which only its next reader reports.
    if (set->why == "committed" || set->is_late_start())
      commits_.of(set->group, set->partition).offset = set->offset;
    auto& transacted = transacted_[{set->group, set->partition}];
    if (set->why != "seek") transacted = std::max(transacted, set->offset);
    // A sink that goes back passes through older states of its tables.
    if (set->group.starts_with("connect-")) {
      auto& put = put_[set->partition];
      put = std::min(put, set->offset);
    }
    auto& next = delivered_[{reader(*set), set->partition}];
    // A consumer takes its position along into the next topic of that name, until it is set anew.
    if (doomed_.ever_had(set->partition.topic)) next = set->offset;
    // What auto.offset.reset=latest or a seek leaves out nobody waits for.
    if (set->is_late_start() || set->why == "seek") next = std::max(next, set->offset);
    // Nor for what an operator has moved the group past.
    if (set->why == "committed" &&
        set->offset == commits_.of(set->group, set->partition).set_while_idle)
      next = std::max(next, set->offset);
    // Nor for what it had read and committed before a leader lost it.
    const auto before = read_before_loss_.find({reader(*set), set->partition});
    if (set->why == "committed" && before != read_before_loss_.end())
      next = std::max(next, std::min(set->offset, before->second));
  } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
    for (const auto& partition : assigned->partitions)
      readers_[{assigned->group, partition}] = event.node_name;
  } else if (const auto* revoked = event.as<kafka::client::PartitionsRevoked>()) {
    for (const auto& partition : revoked->partitions) {
      const auto found = readers_.find({revoked->group, partition});
      if (found != readers_.end() && found->second == event.node_name) readers_.erase(found);
    }
  } else if (const auto* learnt = event.as<kafka::client::BrokersLearnt>()) {
    auto& latest = clients_[std::string(event.node_name)];
    if (!was_before(learnt->client, latest.id)) latest = {learnt->client, learnt->brokers};
  } else if (const auto* put = event.as<connect::SinkPutCompleted>()) {
    auto& next = put_[put->partition];
    next = std::max(next, kafka::Offset(put->last + 1));
  } else if (const auto* committed = event.as<connect::SinkOffsetsCommitted>()) {
    // It goes beyond what errors.tolerance left out.
    auto& next = put_[committed->partition];
    next = std::max(next, kafka::Offset(committed->offset));
  }
}

std::string ClusterView::reader_of(const std::string& group,
                                   const kafka::TopicPartition& partition) const {
  const auto reader = readers_.find({group, partition});
  return reader == readers_.end() ? std::string() : reader->second;
}

std::map<kafka::TopicPartition, Phrase> ClusterView::sinks_behind(
    const std::vector<std::string>& topics) const {
  std::map<kafka::TopicPartition, Phrase> behind;
  if (topics.empty()) return behind;
  for (const auto& [partition, state] : partitions_) {
    if (std::find(topics.begin(), topics.end(), partition.topic) == topics.end()) continue;
    const auto next = put(partition);
    if (next >= state.high_watermark) continue;
    behind[partition] =
        Phrase("the sink is at offset {} of {} in {} (consumer lag {})", next, state.high_watermark,
               partition, state.high_watermark.value() - next.value());
  }
  return behind;
}

bool ClusterView::is_stranded(const std::string& machine,
                              const std::set<kafka::BrokerId>& gone) const {
  const auto client = clients_.find(machine);
  return client != clients_.end() && !client->second.brokers.empty() &&
         std::all_of(client->second.brokers.begin(), client->second.brokers.end(),
                     [&gone](kafka::BrokerId broker) { return gone.contains(broker); });
}

void ClusterView::take_over(const kafka::BecameLeader& fact) {
  // Its state is what is stored, also where whoever stored it died before stating so.
  auto& partition = partitions_[fact.partition];
  if (fact.epoch < partition.epoch) return;
  partition.is_reloading = false;
  partition.leader = fact.leader;
  partition.epoch = fact.epoch;
  partition.isr = fact.isr;
  partition.readable = fact.high_watermark;
  partition.log_end = fact.epoch_start;
  partition.log_start = std::max(partition.log_start,
                                 std::min(partition.replica_starts[fact.leader], fact.epoch_start));
  partition.replicas = replicas_of(fact.partition);
  const bool leads_again = partition.led_in == fact.epoch;
  partition.has_lost_history =
      leads_again && (partition.has_lost_history || fact.epoch_start < partition.high_watermark);
  partition.led_in = fact.epoch;
  take_back(fact);
  if (fact.epoch_start >= partition.high_watermark) return;
  // What it has not got nobody can be given any more: whether that is excused, checkers judge.
  // Others come in its place, and have yet to be read, unless nothing tells them from the lost: who
  // had read those goes on behind them.
  partition.high_watermark = fact.epoch_start;
  if (leads_again) return;
  auto& loss = losses_.emplace(fact.partition, Loss{.rewritten = {fact.leader}})->second;
  for (auto& [reader, next] : delivered_) {
    if (reader.second != fact.partition || next <= fact.epoch_start) continue;
    loss.read[reader.first] = next;
    auto& before = read_before_loss_[reader];
    before = std::max(before, std::exchange(next, fact.epoch_start));
  }
  if (const auto put = put_.find(fact.partition); put != put_.end())
    loss.put = std::exchange(put->second, std::min(put->second, fact.epoch_start));
}

void ClusterView::note_rewritten(const kafka::TopicPartition& partition, kafka::BrokerId broker) {
  for (auto [loss, end] = losses_.equal_range(partition); loss != end; ++loss)
    loss->second.rewritten.insert(broker);
}

// A leader that never followed the one who had lost them has the same records still: who had read
// them need not do so again.
void ClusterView::take_back(const kafka::BecameLeader& fact) {
  const auto raise = [&fact](kafka::Offset& next, kafka::Offset before) {
    next = std::max(next, std::min(before, fact.epoch_start));
  };
  for (auto [at, end] = losses_.equal_range(fact.partition); at != end; ++at) {
    const auto& loss = at->second;
    if (loss.rewritten.contains(fact.leader)) continue;
    for (const auto& [reader, before] : loss.read)
      raise(delivered_[{reader, fact.partition}], before);
    raise(put_[fact.partition], loss.put);
  }
}

std::int32_t ClusterView::replicas_of(const kafka::TopicPartition& partition) const {
  if (const auto assigned = assigned_.find(partition); assigned != assigned_.end())
    return static_cast<std::int32_t>(assigned->second.target.size());
  const auto found = replicas_.find(partition.topic);
  return found == replicas_.end() ? 0 : found->second;
}

std::optional<kafka::BrokerId> ClusterView::leader_of(
    const kafka::TopicPartition& partition) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end() || found->second.leader < kafka::BrokerId{0}) return std::nullopt;
  return found->second.leader;
}

std::map<kafka::TopicPartition, Phrase> ClusterView::unsettled_partitions(
    const std::set<kafka::BrokerId>& gone) const {
  std::map<kafka::TopicPartition, Phrase> unsettled;
  const auto away = static_cast<std::int32_t>(gone.size());
  for (const auto& [name, partition] : partitions_) {
    if (partition.epoch < kafka::LeaderEpoch{0}) continue;
    if (partition.leader < kafka::BrokerId{0}) {
      unsettled[name] = Phrase("{} has no leader", name);
    } else if (gone.contains(partition.leader)) {
      unsettled[name] = Phrase("the leader of {} is broker-{}, which is permanently down", name,
                               partition.leader);
    } else if (static_cast<std::int32_t>(partition.isr.size()) < partition.replicas - away) {
      unsettled[name] = Phrase("{} has {} of {} replicas in sync", name, partition.isr.size(),
                               partition.replicas - away);
    } else if (partition.is_reloading) {
      unsettled[name] = Phrase("broker-{} does not lead {} again yet", partition.leader, name);
    } else if (is_under_way(name, gone)) {
      unsettled[name] = Phrase("{} is still being reassigned", name);
    }
  }
  return unsettled;
}

bool ClusterView::can_spare(const std::set<kafka::BrokerId>& gone, int min_insync) const {
  const auto away = static_cast<std::int32_t>(gone.size());
  return std::all_of(partitions_.begin(), partitions_.end(), [&](const auto& entry) {
    const auto& partition = entry.second;
    if (partition.epoch < kafka::LeaderEpoch{0}) return true;
    const bool has_heir =
        std::any_of(partition.isr.begin(), partition.isr.end(), [&](kafka::BrokerId broker) {
          return serving_.contains(broker) && !gone.contains(broker);
        });
    return has_heir && partition.replicas - away >= min_insync;
  });
}

bool ClusterView::coordinates(const kafka::TopicPartition& partition,
                              const std::string& group) const {
  const auto count = std::count_if(partitions_.begin(), partitions_.end(), [](const auto& entry) {
    return entry.first.topic == kafka::offsets_topic;
  });
  if (count == 0) return false;
  return partition == kafka::offsets_partition(group, static_cast<std::int32_t>(count));
}

std::map<kafka::TopicPartition, std::vector<kafka::BrokerId>> ClusterView::orphaned_by(
    const std::set<kafka::BrokerId>& gone) const {
  std::map<kafka::TopicPartition, std::vector<kafka::BrokerId>> orphaned;
  for (const auto& [name, partition] : partitions_) {
    if (partition.epoch < kafka::LeaderEpoch{0}) continue;
    const bool all_gone =
        std::all_of(partition.isr.begin(), partition.isr.end(),
                    [&](kafka::BrokerId broker) { return gone.contains(broker); });
    if (all_gone) orphaned.emplace(name, partition.isr);
  }
  return orphaned;
}

kafka::Offset ClusterView::delivered(const std::string& group,
                                     const kafka::TopicPartition& partition) const {
  const auto found = delivered_.find({group, partition});
  const auto next = found == delivered_.end() ? kafka::Offset{} : found->second;
  const auto state = partitions_.find(partition);
  return state == partitions_.end()
             ? next
             : transactions_->next_visible(partition, std::max(next, state->second.log_start));
}

kafka::Offset ClusterView::put(const kafka::TopicPartition& partition) const {
  const auto found = put_.find(partition);
  const auto next = found == put_.end() ? kafka::Offset{} : found->second;
  const auto state = partitions_.find(partition);
  return state == partitions_.end()
             ? next
             : transactions_->next_visible(partition, std::max(next, state->second.log_start));
}

kafka::Offset ClusterView::committed_in_transactions(const std::string& group,
                                                     const kafka::TopicPartition& partition) const {
  const auto found = transacted_.find({group, partition});
  const auto start = partitions_.entries().at(partition).log_start;
  return transactions_->next_visible(
      partition, found == transacted_.end() ? start : std::max(start, found->second));
}

}  // namespace logquake::scenario
