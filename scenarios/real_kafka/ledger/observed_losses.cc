// Why real brokers lost a record. Nothing inside them can be seen, so a cause is inferred from the faults,
// and from the leaders and ISRs that clients saw.
#include <algorithm>

#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/real_kafka/ledger/observed_brokers.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/disk/page_cache.h"

namespace logquake::scenario::real {
namespace {

/// The smallest ISR that was seen around that time.
std::size_t in_sync_at(const ClusterState::Partition& partition, Instant at,
                       Duration metadata_delay) {
  auto size = partition.replicas.size();
  for (const auto& term : partition.terms) {
    if (term.since > at + metadata_delay) break;
    if (term.since <= at)
      size = term.isr.size();
    else if (term.leader != kafka::no_broker)
      size = std::min(size, term.isr.size());
  }
  return size;
}

/// Whether the broker led at or after that time without another replica to catch up from.
bool led_alone_since(const ClusterState::Partition& partition, kafka::BrokerId broker, Instant at) {
  const auto& terms = partition.terms;
  for (std::size_t index = 0; index < terms.size(); ++index) {
    const auto& term = terms[index];
    const bool is_over = index + 1 < terms.size() && terms[index + 1].since <= at;
    if (is_over || term.leader != broker) continue;
    // The ISR may have grown again before the new leader was first seen.
    const auto* before = index > 0 && term.since > at ? &terms[index - 1] : nullptr;
    if (term.isr.size() == 1 ||
        (before != nullptr && term.epoch > before->epoch && before->isr.size() <= 1))
      return true;
  }
  return false;
}

/// Whether the broker was the first to lead after all replicas had been down. Nobody answers
/// Metadata requests then, so the ISR is not seen to shrink.
bool led_first_since(const ClusterState::Partition& partition, const BrokerFaults& faults,
                     kafka::BrokerId broker, Instant at) {
  return std::ranges::any_of(faults.restarts, [&](const auto& restart) {
    const auto first = std::ranges::find_if(partition.terms, [&restart](const auto& term) {
      return term.since > restart.first && term.leader != kafka::no_broker;
    });
    return restart.first >= at && first != partition.terms.end() && first->leader == broker &&
           std::ranges::all_of(partition.replicas,
                               [&restart](auto each) { return restart.second.contains(each); });
  });
}

}  // namespace

std::size_t ObservedBrokers::least_in_sync(const ClusterState::Partition& partition) const {
  const auto least =
      parse_number<std::size_t>(cluster_.config(partition.id.topic, "min.insync.replicas"));
  return std::min(least.value_or(1), partition.replicas.size());
}

ledger::Outcome ObservedBrokers::why_lost(const PartitionRecords& records,
                                          const StoredRecord& record) const {
  const auto lost = [&record](AllowedBy cause, Phrase why) {
    return Outcome{ledger::Column::lost, std::move(cause), std::move(why), record.fact};
  };
  const auto known = cluster_.partitions.find(records.name);
  if (known == cluster_.partitions.end())
    return lost(excuses::deleted_topic, Phrase("the topic was deleted"));
  const auto& partition = known->second;
  const auto answered = acknowledged_at(record);
  const auto fault = loss_by_fault(partition, record.at,
                                   faults_.has_had_disk_faults
                                       ? Instant::max()
                                       : answered + sim::PageCache::write_back + metadata_delay);
  if (fault && fault->entry == &excuses::unclean_election) return lost(*fault->entry, fault->why);
  const bool is_single = partition.replicas.size() == 1;
  if (record.is_acknowledged && record.acks == 0 && faults_.has_had_faults && !(fault && is_single))
    return lost(causes::acks_0, Phrase("the producer does not wait for acknowledgements"));
  // acks=all would have acknowledged a committed record too, so there `acks` is not the cause.
  const auto in_sync = in_sync_at(partition, answered, metadata_delay);
  const bool was_committed =
      record.was_committed || (in_sync == 1 && least_in_sync(partition) == 1);
  if (record.acks == 1 && !was_committed &&
      (fault || partition.terms.back().epoch.value() > record.epoch))
    return lost(excuses::acks_1,
                fault ? fault->why : Phrase("the leader changed before a follower had them"));
  if (!fault) return lost(causes::none, Phrase("they are missing from the leader's log"));
  return lost(is_single      ? causes::single_replica
              : in_sync == 1 ? causes::one_in_sync
                             : *fault->entry,
              fault->why);
}

// Without a response the port shows a record only when somebody fetches it.
ledger::Outcome ObservedBrokers::why_unstored(const PartitionRecords& records,
                                              const UnstoredSend& send, Instant /*now*/) const {
  const StoredRecord unseen{
      .offset = -1, .fact = send.fact, .at = send.at, .is_acknowledged = true};
  const auto fate = fate_of_missing(records, unseen);
  if (fate == Fate::leaderless) return why_unreadable(records, unseen);
  if (fate == Fate::deleted)
    return {ledger::Column::removed, excuses::deleted_topic, Phrase("the topic was deleted")};
  if (end_.logs.at(records.name).start > 0) return {};  // retention is no loss of the topic's
  if (!faults_.has_had_faults &&
      cluster_.config(records.topic, "cleanup.policy").find("compact") != std::string::npos)
    return {ledger::Column::removed, causes::compaction,
            Phrase("compaction removed them before anybody fetched them")};
  return why_lost(records, unseen);
}

ledger::BrokerView::Loss ObservedBrokers::loss_by_fault(const ClusterState::Partition& partition,
                                                        Instant written,
                                                        Instant unsynced_until) const {
  for (const auto& term : partition.terms) {
    if (term.is_unclean && term.since + metadata_delay > written)
      return CleanHistory::Excuse::by(
          excuses::unclean_election,
          Phrase("broker {} was elected leader although it was not in the ISR", term.leader));
  }
  Loss loss;
  int best = 0;
  for (const auto& [at, broker, spares_synced] : faults_.data_faults) {
    if ((spares_synced && (at < written || at > unsynced_until)) ||
        !(led_alone_since(partition, broker, at) ||
          led_first_since(partition, faults_, broker, at)))
      continue;
    // A wipe also cuts the power, but no fsync would have saved the records. A disk fault
    // from before the write is the least likely cause.
    const int rank = spares_synced ? 2 : at < written ? 1 : 3;
    if (rank <= best) continue;
    best = rank;
    loss = CleanHistory::Excuse::by(
        spares_synced ? excuses::unsynced_power_loss : excuses::lost_broker_disk,
        Phrase("broker {} {} and then led the partition without another replica to fetch them from",
               broker,
               spares_synced ? Phrase("lost power before they were synced,")
                             : Phrase("lost data on its disk,")));
  }
  return loss;
}

// Which offsets a fault took is known only for records that passed a port, and markers do not.
ledger::BrokerView::Loss ObservedBrokers::loss_in(const kafka::TopicPartition& partition,
                                                  std::optional<std::int64_t> /*from*/) const {
  return loss_since(partition, {});
}

ledger::BrokerView::Loss ObservedBrokers::loss_since(const kafka::TopicPartition& partition,
                                                     ledger::AppendTime since) const {
  const auto known = cluster_.partitions.find(partition);
  return known == cluster_.partitions.end()
             ? Loss()
             : loss_by_fault(known->second, since.at, Instant::max());
}

ledger::BrokerView::Loss ObservedBrokers::loss_of_offsets(const std::string& group,
                                                          ledger::AppendTime since) const {
  return loss_since(ledger::offsets_partition_of(group, cluster_.partitions), since);
}

bool ObservedBrokers::may_start_beyond(const kafka::TopicPartition& partition,
                                       std::int64_t offset) const {
  return !end_.logs.contains(partition) || log_start(partition) > offset;
}

// A transaction is atomic only while none of its logs loses records.
Grant ObservedBrokers::why_torn(const Transaction& transaction) const {
  auto logs = transaction.partitions;
  for (const auto& each : transaction.offsets)
    logs.insert(ledger::offsets_partition_of(each.group, cluster_.partitions));
  for (const auto& [name, partition] : cluster_.partitions) {
    if (!logs.contains(name) && partition.id.topic != kafka::transactions_topic) continue;
    // One that repeats the input of a torn transaction begins after the loss.
    const auto since = transaction.offsets.empty() ? beginnings_.at(transaction.began) : Instant();
    if (const auto loss = loss_by_fault(partition, since, Instant::max())) return loss->grant();
  }
  return {};
}

}  // namespace logquake::scenario::real
