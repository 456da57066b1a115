#include "scenarios/kafka/views/stuck_followers.h"

#include <algorithm>

#include "models/broker/facts.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

void StuckFollowers::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::PartitionFailed, kafka::IsrChangeAbandoned, kafka::ControllerElected,
                     kafka::BecameFollower, kafka::BecameLeader, kafka::BatchAppended,
                     kafka::LogStartMoved, kafka::TopicDeleted>();
  if (const auto* failed = event.as<kafka::PartitionFailed>()) {
    give_up(*failed);
  } else if (const auto* abandoned = event.as<kafka::IsrChangeAbandoned>()) {
    give_up(*abandoned);
  } else if (const auto* elected = event.as<kafka::ControllerElected>()) {
    if (elected->epoch < controller_epoch_) return;
    controller_epoch_ = elected->epoch;
    controller_ = format("broker-{}", elected->broker);
  } else if (const auto* follows = event.as<kafka::BecameFollower>()) {
    partitions_[follows->partition].stuck.erase(follows->broker);  // it tries again
  } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
    auto& partition = partitions_[leads->partition];
    partition.stuck.erase(leads->leader);
    partition.abandoned.reset();
    auto& from = partition.led_again_from;
    if (leads->epoch > partition.led_in) partition.written = leads->epoch_start;
    if (leads->epoch == partition.led_in && leads->epoch_start < partition.written)
      from = std::min(from.value_or(leads->epoch_start), leads->epoch_start);
    partition.led_in = std::max(partition.led_in, leads->epoch);
  } else if (const auto* appended = event.as<kafka::BatchAppended>()) {
    if (!appended->as_leader) return;
    auto& partition = partitions_[appended->partition];
    if (appended->epoch == partition.led_in)
      partition.written = std::max(partition.written, appended->last_offset + 1);
  } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    auto& start = partitions_[moved->partition].starts[moved->broker];
    start = std::max(start, moved->log_start);
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    ended->erase_from(partitions_);
  }
}

void StuckFollowers::give_up(const kafka::PartitionFailed& fact) {
  auto& partition = partitions_[fact.partition];
  auto& stuck = partition.stuck[fact.broker];
  stuck = {fact.sentence(), std::nullopt};
  if (partition.led_again_from && *partition.led_again_from < fact.log_end) {
    stuck.excuse = CleanHistory::Excuse::by(
        excuses::reused_epoch,
        Phrase("{}: a leader restarted within its own epoch and reused offsets", stuck.said));
  } else if (fact.log_end < partition.starts[fact.leader]) {
    stuck.excuse = CleanHistory::Excuse::by(
        excuses::dropped_epochs,
        Phrase("{}: a restart brought back records whose epochs the leader had dropped",
               stuck.said));
  }
}

void StuckFollowers::give_up(const kafka::IsrChangeAbandoned& fact) {
  auto& partition = partitions_[fact.partition];
  if (fact.epoch < partition.led_in) return;
  partition.abandoned = {fact.sentence(), std::nullopt};
  // The one in office knows every partition that has a leader.
  if (fact.controller != controller_)
    partition.abandoned->excuse = CleanHistory::Excuse::by(
        excuses::deposed_controller,
        Phrase("{}: that controller had been replaced and had not noticed", fact.sentence()));
}

std::string StuckFollowers::why(const kafka::TopicPartition& partition) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end()) return {};
  const auto& known = found->second;
  if (!known.stuck.empty()) return known.stuck.begin()->second.said;
  return known.abandoned ? known.abandoned->said : std::string();
}

std::optional<CleanHistory::Excuse> StuckFollowers::excuse(
    const kafka::TopicPartition& partition, const std::set<kafka::BrokerId>& gone) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end()) return std::nullopt;
  for (const auto& [broker, stuck] : found->second.stuck) {
    if (stuck.excuse && !gone.contains(broker)) return stuck.excuse;
  }
  return found->second.abandoned ? found->second.abandoned->excuse : std::nullopt;
}

}  // namespace logquake::scenario
