// K-INV-21, K-INV-22: works out from the segment files what retention and compaction had to keep.
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/config.h"
#include "models/broker/facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/segment_files.h"
#include "scenarios/kafka/views/transaction_log.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// One compaction of a group of segments: their bytes before, and the log on disk afterwards.
class CompactionAudit {
 public:
  /// `producer_age`: younger producers are certainly known to the log. `is_steady`: settings and clocks
  /// never changed, and the log was never truncated or reloaded.
  CompactionAudit(const kafka::LogCleaned& fact, kafka::Offset log_start, bool is_steady,
                  Duration producer_age, const TransactionLog& transactions)
      : transactions_(transactions),
        fact_(fact),
        log_start_(log_start),
        is_steady_(is_steady),
        producer_age_(producer_age) {}

  /// What it did wrong; empty if nothing.
  Phrase mistake(const sim::Disk& disk, const std::string& folder) && {
    const auto before = batches_in(fact_.input);
    if (before.empty()) return {};
    const auto last = before.back().header.last_offset();
    const auto segments = segment_files_in(disk, folder);
    auto at = segments.upper_bound(before.front().header.base_offset);
    if (at != segments.begin()) --at;
    for (; at != segments.end() && at->first <= last; ++at) {
      if (at->second.was_renamed_unsynced)
        return Phrase("swaps in {} before it is synced", at->second.path);
      for (auto& batch : batches_in(disk.peek(at->second.path, 0, at->second.size))) {
        const auto base = batch.header.base_offset;
        after_[base] = std::move(batch);
      }
    }
    for (const auto& batch : before) compare(batch);
    for (; at != segments.end() && !(keys_.empty() && producers_.empty()); ++at) {
      const auto later = batches_in(disk.peek(at->second.path, 0, at->second.size));
      if (later.empty() && at->second.size > 0) return mistake_;  // unreadable
      for (const auto& batch : later) {
        producers_.erase(batch.header.producer_id);
        for (const auto& each : batch.records)
          supersede(each.record, batch.header.base_offset + each.offset_delta);
      }
    }
    if (!keys_.empty()) return keys_.begin()->second;
    if (!producers_.empty())
      return Phrase("removes the last batch of producer {}", *producers_.begin());
    return mistake_;
  }

 private:
  using Batch = kafka::wire::RecordBatch;

  static std::vector<Batch> batches_in(ByteView bytes) {
    std::vector<Batch> batches;
    const auto views = kafka::wire::split(bytes);
    if (!views) return {};
    for (const auto& view : views->batches) {
      auto batch = kafka::wire::decode(view.bytes);
      if (!batch) return {};
      batches.push_back(std::move(*batch));
    }
    return batches;
  }

  bool is_hidden(kafka::Offset offset) const {
    return transactions_.next_visible(fact_.partition, offset) != offset;
  }

  void supersede(const kafka::Record& record, kafka::Offset offset) {
    if (record.key && offset < fact_.high_watermark && !is_hidden(offset))
      keys_.erase(std::string(logquake::text_of(*record.key)));
  }

  void compare(const Batch& old) {
    const auto& header = old.header;
    if (header.base_offset < log_start_) return;
    const bool is_kept = after_.contains(header.base_offset);
    const Batch& kept = after_[header.base_offset];
    producers_.erase(header.producer_id);
    if (!is_kept && is_steady_ && header.has_producer() &&
        header.max_timestamp > fact_.began_ms - producer_age_ / 1ms && producer_age_ > Duration{})
      producers_.insert(header.producer_id);
    if (is_steady_ && kept.header.has_delete_horizon && !header.has_delete_horizon &&
        kept.header.base_timestamp - fact_.began_ms < fact_.config->delete_retention / 1ms)
      mistake_ = Phrase("keeps the tombstones at offset {} for less than delete.retention.ms",
                        header.base_offset);
    auto survivor = kept.records.begin();
    for (const auto& each : old.records) {
      const auto offset = header.base_offset + each.offset_delta;
      supersede(each.record, offset);
      if (survivor == kept.records.end() || survivor->offset_delta != each.offset_delta) {
        note_removal(each.record, offset, header);
        continue;
      }
      if (survivor->record != each.record)
        mistake_ = Phrase("changes the record at offset {}", offset);
      ++survivor;
    }
  }

  void note_removal(const kafka::Record& record, kafka::Offset offset,
                    const kafka::wire::BatchHeader& header) {
    const auto lag = fact_.config->min_compaction_lag / 1ms;
    if (is_steady_ && lag > 0 && header.max_timestamp > fact_.began_ms - lag)
      mistake_ = Phrase("removes offset {} within min.compaction.lag.ms", offset);
    const bool has_expired =
        !record.value && header.has_delete_horizon && header.base_timestamp <= fact_.began_ms;
    if (!record.key || has_expired || is_hidden(offset)) return;
    keys_[std::string(logquake::text_of(*record.key))] =
        record.value
            ? format("removes offset {}, the newest committed record of its key", offset)
            : format("removes the tombstone at offset {} within delete.retention.ms", offset);
  }

  const TransactionLog& transactions_;
  const kafka::LogCleaned& fact_;
  kafka::Offset log_start_;
  bool is_steady_;
  Duration producer_age_;
  std::map<kafka::Offset, Batch> after_;
  // Removals that are mistakes unless something newer follows.
  std::map<std::string, std::string> keys_;
  std::set<kafka::ProducerId> producers_;
  Phrase mistake_;
};

class RemovalsAreAllowed : public SelectiveChecker {
 public:
  explicit RemovalsAreAllowed(Duration producer_age) : producer_age_(producer_age) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::LogLoaded, kafka::BecameLeader, kafka::LogTruncated,
                       kafka::LogStartMoved, kafka::SegmentDeleted, kafka::LogCleaned,
                       sim::FaultStruck, kafka::SettingsObeyed, kafka::SettingsChanged>();
    transactions_.on_fact(event);
    if (const auto* loaded = event.as<kafka::LogLoaded>()) {
      auto& partition = partitions_[loaded->partition];
      const bool is_first = !partition.logs.contains(event.node);
      partition.logs[event.node] = {std::string(loaded->folder), loaded->log_start, is_first};
      partition.released = std::max(partition.released, loaded->log_start);
    } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
      partitions_[leads->partition].logs[event.node].has_led = true;
    } else if (const auto* cut = event.as<kafka::LogTruncated>()) {
      partitions_[cut->partition].logs[event.node].is_steady = false;
    } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
      check_start(*moved, event, findings);
    } else if (const auto* deleted = event.as<kafka::SegmentDeleted>()) {
      check_retention(*deleted, event, findings);
    } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
      check_compaction(*cleaned, event, findings);
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      damage_.on_fact(event);
      is_steady_ = is_steady_ && !struck->fault.starts_with("clock_");
    } else if (const auto* obeyed = event.as<kafka::SettingsObeyed>()) {
      const auto [known, is_new] = settings_.try_emplace(obeyed->entity, obeyed->settings);
      is_steady_ = is_steady_ && known->second == obeyed->settings;
    } else if (event.as<kafka::SettingsChanged>() != nullptr) {
      is_steady_ = false;
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (compactions_ > 0)
      findings.promise("K-INV-21",
                       Phrase("{} compactions kept the newest record of each key", compactions_));
    if (deletions_ > 0)
      findings.promise("K-INV-22",
                       Phrase("{} segments deleted, each beyond its retention", deletions_));
  }

 private:
  struct Log {
    std::string folder;
    kafka::Offset start;
    bool is_steady = false;
    bool has_led = false;  // so it may have served DeleteRecords
  };
  struct Partition {
    std::map<sim::NodeId, Log> logs;
    kafka::Offset released;  // retention or a leader has given up what is below
  };

  void check_start(const kafka::LogStartMoved& fact, const sim::TraceEvent& event,
                   Findings& findings) {
    auto& partition = partitions_[fact.partition];
    auto& log = partition.logs[event.node];
    if (!log.has_led && fact.log_start > partition.released)
      findings.violation("K-INV-22",
                         Phrase("{}: follower {} moves its log start offset to {}, but no replica "
                                "has deleted anything from offset {} on",
                                fact.partition, fact.broker, fact.log_start, partition.released));
    log.start = fact.log_start;
    partition.released = std::max(partition.released, fact.log_start);
  }

  static bool is_beyond_retention(const kafka::SegmentDeleted& fact, const std::string& folder,
                                  const sim::Node& broker) {
    const auto& config = *fact.config;
    const auto& disk = broker.disk();
    const auto file = disk.inspect(folder + '/' + kafka::Segment::file_name(fact.base_offset));
    if (!file || !config.deletes()) return false;
    if (config.retention_bytes >= 0) {
      std::int64_t left = -file->size;
      for (const auto& [base, each] : segment_files_in(disk, folder)) left += each.size;
      if (left >= config.retention_bytes) return true;
    }
    if (config.retention < Duration{}) return false;
    const auto bytes = disk.peek(file->path, 0, file->size);
    const auto all = kafka::wire::split(bytes);
    const auto limit = unix_milliseconds(broker.wall_clock()) - config.retention / 1ms;
    // Without timestamps the file's modification time counts, which the disk does not keep.
    return !all || std::ranges::all_of(all->batches, [limit](const auto& batch) {
      return batch.header.max_timestamp < 0 || batch.header.max_timestamp <= limit;
    });
  }

  void check_retention(const kafka::SegmentDeleted& fact, const sim::TraceEvent& event,
                       Findings& findings) {
    auto& partition = partitions_[fact.partition];
    const auto& log = partition.logs[event.node];
    partition.released = std::max(partition.released, fact.end_offset);
    if (fact.config == nullptr || damage_.has_lied(event.node_name)) return;
    ++deletions_;
    if (fact.end_offset <= log.start || is_beyond_retention(fact, log.folder, *event.machine))
      return;
    findings.violation("K-INV-22",
                       Phrase("{}: broker {} deletes offsets {} to {}, which cleanup.policy={}, "
                              "retention.bytes={} and retention.ms={} require it to keep",
                              fact.partition, fact.broker, fact.base_offset, fact.end_offset - 1,
                              fact.config->cleanup_policy, fact.config->retention_bytes,
                              fact.config->retention / 1ms));
  }

  void check_compaction(const kafka::LogCleaned& fact, const sim::TraceEvent& event,
                        Findings& findings) {
    if (fact.config == nullptr || damage_.has_lied(event.node_name)) return;
    ++compactions_;
    const auto& log = partitions_[fact.partition].logs[event.node];
    const auto mistake = is_steady_ && !fact.config->compacts()
                             ? Phrase("runs although cleanup.policy does not ask for it")
                             : CompactionAudit(fact, log.start, is_steady_ && log.is_steady,
                                               producer_age_, *transactions_)
                                   .mistake(event.machine->disk(), log.folder);
    if (!mistake.empty())
      findings.violation("K-INV-21", Phrase("{}: compaction on broker {} {}", fact.partition,
                                            fact.broker, mistake));
  }

  Duration producer_age_;
  std::map<kafka::TopicPartition, Partition> partitions_;
  std::map<std::string, std::string> settings_;  // by entity, as first applied
  DiskDamage damage_;
  sim::SharedView<TransactionLog> transactions_;
  bool is_steady_ = true;
  std::int64_t compactions_ = 0;
  std::int64_t deletions_ = 0;
};

}  // namespace

CheckerFactory removals_are_allowed(Duration producer_age) {
  return factory_of<RemovalsAreAllowed>("removals-are-allowed", producer_age);
}

}  // namespace logquake::scenario
