#include "scenarios/kafka/views/clean_history.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "models/broker/storage_facts.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void CleanHistory::on_fact(const sim::TraceEvent& event) {
  now_ = event.id;
  transactions_.on_fact(event);

  kinds_.pass(event, [&] { read_fact(event); });
}

inline void CleanHistory::read_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::LogLoaded, kafka::LogStartMoved, kafka::BatchAppended,
                     kafka::LogFlushed, kafka::LogTruncated, kafka::BecameFollower,
                     kafka::BecameLeader, kafka::LeaderElected, sim::NodeLostPower,
                     sim::NodeLostDisk, kafka::ReplicaDeleted, kafka::TopicDeleted>();
  // These two see the logs as they were.
  if (const auto* loaded = event.as<kafka::LogLoaded>()) load(*loaded);
  if (const auto* moved = event.as<kafka::LogStartMoved>()) retire(*moved);
  logs_.on_fact(event);
  damage_.on_fact(event);
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    append(*appended);
  } else if (const auto* flushed = event.as<kafka::LogFlushed>()) {
    auto& durable = partitions_[flushed->partition].replicas[flushed->broker].durable;
    durable = std::max(durable, flushed->recovery_point);
  } else if (const auto* truncated = event.as<kafka::LogTruncated>()) {
    auto& replica = partitions_[truncated->partition].replicas[truncated->broker];
    replica.durable = std::min(replica.durable, truncated->to);
    replica.hollow_to = std::min(replica.hollow_to, truncated->to);
    replica.producers.clear();  // perhaps theirs was what was cut off
    const bool cuts_again = std::exchange(replica.cut_in, truncated->epoch) == truncated->epoch;
    replica.cut = {truncated->to, cuts_again ? replica.cut.to : truncated->from};
  } else if (const auto* follows = event.as<kafka::BecameFollower>()) {
    partitions_[follows->partition].replicas[follows->broker].leads_in.reset();
  } else if (const auto* became = event.as<kafka::BecameLeader>()) {
    lead(*became);
  } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
    if (elected->unclean) partitions_[elected->partition].unclean = elected->leader;
  } else if (const auto* lost = event.as<sim::NodeLostPower>()) {
    lose(lost->node, &Replica::lost_power);
  } else if (const auto* wiped = event.as<sim::NodeLostDisk>()) {
    lose(wiped->node, &Replica::lost_disk);
  } else if (const auto* gone = event.as<kafka::ReplicaDeleted>()) {
    partitions_[gone->partition].replicas.erase(gone->broker);
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    ended->erase_from(partitions_);
  }
}

const CleanHistory::Excuse* CleanHistory::excuse(const kafka::TopicPartition& partition,
                                                 kafka::Offset offset,
                                                 kafka::LeaderEpoch epoch) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end()) return nullptr;
  const auto& losses = found->second.losses;
  const auto next = losses.upper_bound({epoch, offset});
  if (next != losses.begin()) {
    const auto& [batch, loss] = *std::prev(next);
    if (batch.first == epoch && offset <= loss.last) return loss.excuse.get();
  }
  for (const auto& gap : found->second.lost_gaps) {
    if (epoch <= gap.last_epoch && gap.range.from <= offset && offset < gap.range.to)
      return gap.excuse.get();
  }
  return nullptr;
}

const CleanHistory::Excuse* CleanHistory::excuse(const kafka::TopicPartition& partition) const {
  const auto found = partitions_.find(partition);
  return found == partitions_.end() ? nullptr : found->second.latest.get();
}

const CleanHistory::Excuse* CleanHistory::excuse_from(const kafka::TopicPartition& partition,
                                                      kafka::Offset offset) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end()) return nullptr;
  const auto& losses = found->second.losses;
  for (auto loss = losses.rbegin(); loss != losses.rend(); ++loss) {
    if (offset <= loss->second.last) return loss->second.excuse.get();
  }
  return nullptr;
}

const CleanHistory::Excuse* CleanHistory::excuse_since(const kafka::TopicPartition& partition,
                                                       sim::EventId fact) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end() || found->second.lost_at < fact) return nullptr;
  return found->second.latest.get();
}

const CleanHistory::Excuse* CleanHistory::excuse_of_hole(const kafka::TopicPartition& partition,
                                                         kafka::Offset from,
                                                         kafka::Offset to) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end()) return nullptr;
  for (const auto& [broker, replica] : found->second.replicas) {
    if (!replica.hollow) continue;
    if (replica.hollow_from <= from && to <= replica.hollow_to) return replica.hollow.get();
    // Or compaction has taken the rest: no cleaner tells of batches that it did not find.
    const auto* log = logs_.find(partition, broker);
    if (log == nullptr || log->end <= to) continue;
    const auto first = log->batches.lower_bound(from);
    const auto end = log->batches.lower_bound(to);
    if (first != end && replica.hollow_from <= first->first &&
        std::prev(end)->second.last_offset < replica.hollow_to)
      return replica.hollow.get();
  }
  return nullptr;
}

CleanHistory::Tear CleanHistory::tear(const kafka::TopicPartition& partition) const {
  const auto found = partitions_.find(partition);
  return found == partitions_.end() ? Tear{} : Tear{found->second.torn_at, found->second.torn};
}

LOGQUAKE_HOT void CleanHistory::append(const kafka::BatchAppended& fact) {
  auto& partition = partitions_[fact.partition];
  auto& replica = partition.replicas[fact.broker];
  // Either it is what was lost, or what all have agreed on since.
  if (!replica.taken.empty())
    replica.taken.erase(replica.taken.begin(), replica.taken.upper_bound(fact.last_offset));
  if (replica.taken.empty()) {
    replica.gaps.clear();
    replica.miscounted.reset();
  }
  was_producer_new_ = fact.base_sequence >= 0 && replica.producers.insert(fact.producer_id).second;
  // A leader that is alone in its ISR goes on committing until it hears of the unclean election.
  if (fact.as_leader && partition.deposed && replica.leads_in == fact.epoch &&
      fact.epoch < partition.deposed_below) {
    partition.lose(fact.epoch, fact.base_offset, {fact.last_offset, partition.deposed});
    partition.latest = partition.deposed;
    partition.lost_at = now_;
  }
  if (fact.as_leader && partition.torn && fact.epoch == partition.led_in &&
      others_reach_beyond(fact)) {
    partition.lose(fact.epoch, fact.base_offset, {fact.last_offset, partition.torn});
    partition.lost_at = now_;
  }
}

bool CleanHistory::others_reach_beyond(const kafka::BatchAppended& fact) const {
  const auto logs = logs_.partitions().find(fact.partition);
  return logs != logs_.partitions().end() &&
         std::any_of(logs->second.replicas.begin(), logs->second.replicas.end(),
                     [&](const auto& entry) {
                       return entry.first != fact.broker && entry.second.end > fact.base_offset;
                     });
}

void CleanHistory::load(const kafka::LogLoaded& fact) {
  auto& replica = partitions_[fact.partition].replicas[fact.broker];
  const bool is_damaged = replica.lost_disk || damage_.has_lied(broker_node(fact.broker));
  const auto* log = logs_.find(fact.partition, fact.broker);
  if (replica.taken.empty()) replica.is_taken_by_disk = false;
  replica.is_taken_by_disk |= replica.lost_disk;
  const auto retired = std::exchange(replica.retired, {});
  if (replica.lost_power || is_damaged)
    replica.taken.insert(
        retired.lower_bound(replica.lost_disk ? fact.log_end
                                              : std::max(fact.log_end, replica.durable)),
        retired.end());
  if (replica.lost_disk && log != nullptr && fact.log_end < log->start) {
    // Retention had deleted these records here, but other replicas may still have them.
    for (const auto& [broker, other] : logs_.partitions().at(fact.partition).replicas)
      replica.taken.insert(other.batches.lower_bound(fact.log_end),
                           other.batches.lower_bound(log->start));
  }
  if (log != nullptr && fact.log_end < log->end) {
    replica.producers.clear();
    auto batch = log->batches.lower_bound(fact.log_end);
    auto next = fact.log_end;
    for (; batch != log->batches.end(); ++batch) {
      if (next < batch->first) replica.gaps.push_back({next, batch->first});
      next = batch->second.last_offset + 1;
      const bool was_synced = batch->second.last_offset < replica.durable;
      const bool was_in_cache = replica.lost_power && !was_synced;
      if (is_damaged || was_in_cache) replica.taken.insert(*batch);
      replica.is_taken_by_disk |= is_damaged && !was_in_cache;
    }
  }
  if (replica.lost_power && log != nullptr && replica.durable < fact.log_end) {
    replica.hollow_from =
        replica.hollow ? std::min(replica.hollow_from, replica.durable) : replica.durable;
    replica.hollow_to = fact.log_end;
    replica.hollow = std::make_shared<Excuse>(Excuse::by(
        excuses::lost_segment, Phrase("broker {} lost power before offsets {} to {} were synced, "
                                      "and may have lost a whole segment of them",
                                      fact.broker, replica.hollow_from, fact.log_end)));
  }
  replica.leads_in.reset();
  replica.lost_power = false;
  replica.lost_disk = false;
  replica.durable = std::min(replica.durable, fact.log_end);
}

// A power loss may take deleted records together with their deletion: the log then ends below where
// it began, and followers that still have them cut them off.
void CleanHistory::retire(const kafka::LogStartMoved& fact) {
  const auto* log = logs_.find(fact.partition, fact.broker);
  if (log == nullptr) return;
  auto& replica = partitions_[fact.partition].replicas[fact.broker];
  // A lost disk takes the synced ones too, whose offsets are then used again.
  const auto from = std::min(replica.durable, logs_.partitions().at(fact.partition).lowest_start());
  replica.retired.erase(replica.retired.begin(), replica.retired.lower_bound(from));
  for (auto batch = log->batches.lower_bound(from);
       batch != log->batches.end() && batch->second.last_offset < fact.log_start; ++batch)
    replica.retired.insert(replica.retired.end(), *batch);
}

void CleanHistory::lose(const std::string& node, bool Replica::*what) {
  const auto broker = broker_of_node(node);
  if (!broker) return;
  for (auto& [name, partition] : partitions_) {
    const auto replica = partition.replicas.find(*broker);
    if (replica != partition.replicas.end()) replica->second.*what = true;
  }
}

void CleanHistory::lead(const kafka::BecameLeader& fact) {
  auto& partition = partitions_[fact.partition];
  const auto led_in = std::exchange(partition.replicas[fact.leader].leads_in, fact.epoch);
  miscounts_.clear();
  if (fact.epoch < partition.led_in) return;  // others have led since: nobody follows it
  const bool leads_again = fact.epoch == partition.led_in;
  if (!leads_again) partition.torn.reset();
  if (led_in && *led_in < partition.led_in) count_on_cut_logs(partition, fact, *led_in);
  partition.led_in = fact.epoch;
  if (partition.unclean == fact.leader) lead_uncleanly(partition, fact);
  auto& taken = partition.replicas[fact.leader].taken;
  if (taken.empty()) return;
  auto why = std::exchange(partition.replicas[fact.leader].miscounted, nullptr);
  if (why == nullptr) why = std::make_shared<const Excuse>(why_taken(partition, fact.leader));
  partition.lose(taken, why);
  partition.lost_at = now_;
  for (const auto& gap : std::exchange(partition.replicas[fact.leader].gaps, {})) {
    partition.lost_gaps.push_back({{std::max(gap.from, fact.epoch_start), gap.to},
                                   std::prev(taken.end())->second.epoch,
                                   why});
  }
  if (leads_again) {
    partition.torn = why;
    partition.torn_at = fact.epoch_start;
  }
  taken.clear();
}

CleanHistory::Excuse CleanHistory::why_taken(const Partition& partition, kafka::BrokerId leader) {
  const auto& replica = partition.replicas.at(leader);
  const auto end = std::prev(replica.taken.end())->second.last_offset + 1;
  if (replica.is_taken_by_disk)
    return Excuse::by(excuses::lost_broker_disk,
                      Phrase("the disk of broker {} lost records below offset {}, and the broker "
                             "became leader without them",
                             leader, end));
  return Excuse::by(
      excuses::unsynced_power_loss,
      partition.replicas.size() == 1
          ? Phrase("the only replica, on broker {}, lost power before it had synced the records "
                   "below offset {}",
                   leader, end)
          : Phrase("broker {} lost unsynced records below offset {} in a power failure and "
                   "was elected leader before it had fetched them again",
                   leader, end));
}

void CleanHistory::count_on_cut_logs(Partition& partition, const kafka::BecameLeader& fact,
                                     kafka::LeaderEpoch led_in) {
  const auto* own = logs_.find(fact.partition, fact.leader);
  if (own == nullptr) return;
  for (const auto member : fact.isr) {
    auto& follower = partition.replicas[member];
    if (member == fact.leader || follower.cut_in <= led_in) continue;
    const auto first = own->first_cut_at(follower.cut.from);
    const auto end = own->first_cut_at(follower.cut.to);
    if (first >= end) continue;
    follower.taken.insert(first, end);
    follower.miscounted = std::make_shared<const Excuse>(Excuse::by(
        excuses::missed_leader, Phrase("broker {} missed another leader's epoch, and relies on "
                                       "records that broker {} truncated during that epoch",
                                       fact.leader, member)));
    miscounts_.push_back({member, std::prev(end)->second.last_offset + 1, follower.miscounted});
  }
}

// What any other replica has or had, and the new leader has not.
void CleanHistory::lead_uncleanly(Partition& partition, const kafka::BecameLeader& fact) const {
  partition.unclean.reset();
  const auto why = std::make_shared<Excuse>(Excuse::by(
      excuses::unclean_election,
      Phrase("broker {} was elected leader although it was not in the ISR", fact.leader)));
  partition.deposed = why;
  partition.deposed_below = fact.epoch;
  const auto* own = logs_.find(fact.partition, fact.leader);
  const auto is_missing = [&](const auto& entry) {
    if (entry.second.epoch >= fact.epoch) return false;
    // Lost to nobody's mistake.
    if (entry.first < fact.epoch_start &&
        logs_.is_compacted(fact.partition, entry.first, entry.second.epoch))
      return false;
    if (own == nullptr) return true;
    const auto same = own->batches.find(entry.first);
    // A retried batch has the same digest in another epoch.
    return same == own->batches.end() || same->second.digest != entry.second.digest ||
           same->second.epoch != entry.second.epoch;
  };
  const auto lose_missing = [&](const LoggedBatches& batches) {
    LoggedBatches missing;
    std::copy_if(batches.begin(), batches.end(), std::inserter(missing, missing.end()), is_missing);
    partition.lose(missing, why);
    if (!missing.empty()) partition.lost_at = now_;
  };
  for (const auto& [broker, replica] : partition.replicas) {
    lose_missing(replica.taken);
    if (const auto* log = logs_.find(fact.partition, broker)) lose_missing(log->batches);
  }
  // The new leader also reuses the offsets beyond its log end that compaction has emptied elsewhere.
  const auto logs = logs_.partitions().find(fact.partition);
  if (logs == logs_.partitions().end()) return;
  const auto& compacted = logs->second.compacted;
  for (auto gone = compacted.lower_bound(fact.epoch_start); gone != compacted.end(); ++gone) {
    if (gone->second < fact.epoch)
      partition.lost_gaps.push_back({{gone->first, gone->first + 1}, gone->second, why});
  }
}

void CleanHistory::Partition::lose(const LoggedBatches& batches,
                                   const std::shared_ptr<const Excuse>& why) {
  for (const auto& [base, batch] : batches) {
    lose(batch.epoch, base, {batch.last_offset, why});
    latest = why;
  }
}

// Batches of one epoch overlap where its leader gave their offsets out twice (K-REP-37).
void CleanHistory::Partition::lose(kafka::LeaderEpoch epoch, kafka::Offset base, Loss loss) {
  const auto next = losses.upper_bound({epoch, loss.last});
  if (next != losses.begin() && std::prev(next)->first.first == epoch)
    loss.last = std::max(loss.last, std::prev(next)->second.last);
  losses.erase(losses.lower_bound({epoch, base}), next);
  losses.emplace(std::pair(epoch, base), std::move(loss));
}

Grant CleanHistory::loss_under(const TransactionLog::Transaction& transaction) const {
  for (const auto& [name, partition] : partitions_) {
    if (partition.latest &&
        (transaction.partitions.contains(name) || name.topic == kafka::transactions_topic))
      return {partition.latest->entry,
              Phrase("{} has lost records: {}", name, partition.latest->why)};
  }
  if (!transaction.state_rolled_back) return {};
  return {
      &excuses::unreplicated_transaction_state,
      Phrase("a new transaction coordinator acted on an unreplicated state, and failed before its "
             "successor had it"),
      {*transaction.state_rolled_back}};
}

Grant CleanHistory::grant_for(const TransactionLog::Transaction& transaction) const {
  if (auto lost = loss_under(transaction)) return lost;
  const auto request = transactions_->late_request(transaction);
  if (!request) return {};
  return {&excuses::late_transaction_request,
          Phrase("a request of an earlier transaction with the same producer epoch arrived late "
                 "(KAFKA-17754)"),
          {*request}};
}

}  // namespace logquake::scenario
