#include "scenarios/kafka/ledger/modelled_brokers.h"

#include <algorithm>

#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/base/phrase.h"
#include "sim/disk/disk.h"
#include "sim/node.h"
#include "sim/simulation.h"

namespace logquake::scenario::ledger {
namespace {

/// False if the segment is damaged or torn, or `visit` returns false. Reads it in pieces, because
/// it can have a gigabyte.
template <class Visit>
bool visit_stored_batches(const sim::File& file, const Visit& visit) {
  std::int64_t piece = 4 << 20;
  for (std::int64_t at = 0;;) {
    const auto bytes = file.read(at, piece);
    if (!bytes) return false;
    const bool is_last = at + piece >= file.size();
    const auto split = kafka::wire::split(*bytes);
    if (!split || (is_last && split->leftover > 0)) return false;
    if (!std::ranges::all_of(split->batches, visit)) return false;
    if (is_last) return true;
    at += piece - static_cast<std::int64_t>(split->leftover);
    if (split->batches.empty()) piece *= 2;
  }
}

class LogSearch {
 public:
  LogSearch(const PartitionRecords& records, std::span<Fate> fates, const CleanHistory& history)
      : records_(&records),
        fates_(fates),
        end_(records.begin() + std::ssize(fates)),
        history_(&history) {}

  void find_in_log(sim::Simulation* simulation, kafka::BrokerId broker, Fate fate) {
    const auto* log = history_->logs().find(records_->name, broker);
    if (log == nullptr || (simulation != nullptr && find_in_files(*simulation, broker, fate)))
      return;
    // Records that are being retired lie below the log's start: no need to search it.
    if (simulation == nullptr && end_ < records_->end()) return;
    // No disk, or a damaged or torn file that the broker has yet to recover: go by what it appended.
    for (const auto& [base, batch] : log->batches) {
      const auto is_it = [this, epoch = batch.epoch.value()](RecordNumber each) {
        return (*records_)[each].epoch == epoch;
      };
      const auto first = simulation == nullptr ? std::max(base, log->start) : base;
      for (auto offset = first.value(); offset <= batch.last_offset.value(); ++offset)
        found(records_->find(offset, is_it), fate);
    }
  }

 private:
  /// False where the files cannot be read to their ends.
  bool find_in_files(sim::Simulation& simulation, kafka::BrokerId broker, Fate fate) {
    auto* node = simulation.find_node(broker_node(broker));
    if (node == nullptr) return false;
    const auto& records = *records_;
    const auto folder = format("/{}/", records.name);
    // A segment may hold records below the log start offset, which no client can read.
    const auto start = history_->logs().find(records.name, broker)->start.value();
    const auto find_records = [&](const auto& view) {
      const auto& header = view.header;
      const auto is_same = [&](RecordNumber each) { return records[each].crc == header.crc; };
      // A deposed leader may have appended the same batch at overlapping offsets.
      const auto is_of_epoch = [&](RecordNumber each) {
        return is_same(each) && records[each].epoch == header.partition_leader_epoch.value();
      };
      const auto base = header.base_offset.value();
      if (records.find(header.last_offset().value(), is_same) != no_record) {
        for (auto offset = std::max(base, start); offset <= header.last_offset().value();
             ++offset) {
          const auto exact = records.find(offset, is_of_epoch);
          found(exact != no_record ? exact : records.find(offset, is_same), fate);
        }
        return true;
      }
      const auto batch = kafka::wire::decode(view.bytes);  // compaction has rewritten it
      if (!batch) return false;
      for (const auto& kept : batch->records) {
        const auto value = kafka::client::digest_of(kept.record.value);
        const auto is_it = [&](RecordNumber each) { return records[each].value == value; };
        if (base + kept.offset_delta >= start)
          found(records.find(base + kept.offset_delta, is_it), fate);
      }
      return true;
    };
    for (const auto& path : node->disk().list("")) {
      const bool is_segment = path.ends_with(".log") || path.ends_with(".log.swap");
      if (!is_segment || path.find(folder) == std::string::npos) continue;
      const auto file = node->disk().open(path, sim::Open::existing);
      if (!file || !visit_stored_batches(*file, find_records)) return false;
    }
    return true;
  }

  void found(RecordNumber number, Fate fate) {
    if (number != no_record && number < end_) {
      auto& known = fates_[static_cast<std::size_t>(number - records_->begin())];
      if (known == Fate::lost) known = fate;
    }
  }

  const PartitionRecords* records_;
  std::span<Fate> fates_;
  RecordNumber end_;
  const CleanHistory* history_;
};

}  // namespace

void ModelledBrokers::locate(const PartitionRecords& records, std::span<Fate> fates,
                             sim::Simulation* simulation) const {
  const auto logs = history_->logs().partitions().find(records.name);
  if (logs == history_->logs().partitions().end()) return;
  LogSearch search(records, fates, *history_);
  search.find_in_log(simulation, records.leader, Fate::in_log);
  for (const auto& [broker, log] : logs->second.replicas) {
    if (!records.is_led) search.find_in_log(simulation, broker, Fate::leaderless);
  }
}

std::optional<std::int64_t> ModelledBrokers::log_end(const PartitionRecords& records) const {
  const auto* log = history_->logs().find(records.name, records.leader);
  return log == nullptr || !records.is_led ? std::nullopt : std::optional(log->end.value());
}

std::optional<TransactionLog::Visibility> ModelledBrokers::visibility(
    const PartitionRecords& records, const StoredRecord& record) const {
  const auto* batch = history_->transactions().batch_at(records.name, kafka::Offset(record.offset));
  if (batch == nullptr || batch->transaction != record.transaction) return std::nullopt;
  return batch->visibility;
}

Outcome ModelledBrokers::why_lost(const PartitionRecords& records,
                                  const StoredRecord& record) const {
  const auto lost = [&](AllowedBy allowed_by, Phrase why) {
    return Outcome{Column::lost, std::move(allowed_by), std::move(why), record.fact};
  };
  const kafka::Offset offset(record.offset);
  const auto* excuse = history_->excuse(records.name, offset, kafka::LeaderEpoch(record.epoch));
  if (excuse == nullptr) excuse = history_->excuse_of_hole(records.name, offset, offset + 1);
  if (excuse != nullptr && excuse->entry == &excuses::unclean_election)
    return lost(excuses::unclean_election, excuse->why);
  // acks=all would have acknowledged a committed record too, so there `acks` is not the cause.
  const bool is_superseded =
      !records.is_led || record.epoch < records.epoch.value() || record.at <= records.led_since;
  if (record.is_acknowledged && record.acks != -1 && !record.was_committed &&
      (excuse != nullptr || is_superseded)) {
    // That a segment may have been lost is no reason, if another leader never had the record.
    const bool is_hole_of_former_leader = excuse != nullptr &&
                                          excuse->entry == &excuses::lost_segment &&
                                          record.epoch < records.epoch.value();
    return lost(record.acks == 0 ? causes::acks_0 : excuses::acks_1,
                excuse != nullptr && !is_hole_of_former_leader
                    ? excuse->why
                    : Phrase("the leader changed before a follower had them"));
  }
  if (excuse == nullptr)
    return lost(causes::none, Phrase("they are missing from the leader's log"));
  if (records.replicas == 1) return lost(causes::single_replica, excuse->why);
  if (records.survives_power_loss && record.was_committed && record.in_sync > 1 &&
      (excuse->entry == &excuses::unsynced_power_loss ||
       excuse->entry == &excuses::lost_broker_disk))
    return lost(causes::none, Phrase("an eligible leader replica lacked them: {}", excuse->why));
  if (record.in_sync == 1) return lost(causes::one_in_sync, excuse->why);
  return lost(
      excuse->entry == &excuses::lost_segment ? excuses::unsynced_power_loss : *excuse->entry,
      excuse->why);
}

Outcome ModelledBrokers::why_unreadable(const PartitionRecords& /*records*/,
                                        const StoredRecord& /*record*/) const {
  return pending(Phrase("the partition has no leader"));
}

Outcome ModelledBrokers::why_unstored(const PartitionRecords& /*records*/, const UnstoredSend& send,
                                      Instant now) const {
  if (now - send.at < time_in_flight) return pending(Phrase("they are in flight to the broker"));
  return {Column::lost, causes::acks_0,
          Phrase("the producer does not wait for acknowledgements, and no broker appended them"),
          send.fact};
}

BrokerView::Loss ModelledBrokers::loss_in(const kafka::TopicPartition& partition,
                                          std::optional<std::int64_t> from) const {
  const auto* loss =
      from ? history_->excuse_from(partition, kafka::Offset(*from)) : history_->excuse(partition);
  return loss == nullptr ? Loss() : *loss;
}

BrokerView::Loss ModelledBrokers::loss_since(const kafka::TopicPartition& partition,
                                             AppendTime since) const {
  const auto* loss = history_->excuse_since(partition, since.fact);
  return loss == nullptr ? Loss() : *loss;
}

BrokerView::Loss ModelledBrokers::loss_of_offsets(const std::string& group,
                                                  AppendTime since) const {
  return loss_since(offsets_partition_of(group, history_->logs().partitions()), since);
}

bool ModelledBrokers::may_start_beyond(const kafka::TopicPartition& partition,
                                       std::int64_t offset) const {
  const auto logs = history_->logs().partitions().find(partition);
  return logs == history_->logs().partitions().end() ||
         logs->second.start_beyond(kafka::Offset(offset));
}

}  // namespace logquake::scenario::ledger
