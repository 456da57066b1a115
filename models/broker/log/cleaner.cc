#include "models/broker/log/cleaner.h"

#include <algorithm>
#include <utility>

#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka {
namespace {

void note_removed(std::vector<OffsetRange>& removed, Offset first, Offset last) {
  if (!removed.empty() && first <= removed.back().last + 1) {
    removed.back().first = std::min(removed.back().first, first);
    removed.back().last = std::max(removed.back().last, last);
  } else {
    removed.push_back({first, last});
  }
}

class BatchCleaner {
 public:
  BatchCleaner(const NewestOffsets& newest, const CleaningRules& rules)
      : newest_(newest), rules_(rules) {}

  Outcome<> clean(const wire::BatchView& view) {
    if (view.header.is_control) return clean_marker(view);
    if (view.header.is_transactional && rules_.with_data != nullptr)
      rules_.with_data->insert(view.header.producer_id);
    const bool is_aborted =
        rules_.transactions != nullptr && rules_.transactions->is_aborted(view.header);
    auto batch = wire::decode(view.bytes);
    if (!batch) return batch.error();
    const auto horizon =
        view.header.has_delete_horizon ? std::optional(view.header.base_timestamp) : std::nullopt;
    std::vector<wire::BatchRecord> kept;
    bool has_tombstone = false;
    for (auto& element : batch->records) {
      const Offset offset = view.header.base_offset + element.offset_delta;
      if (is_aborted || !is_kept(element.record, offset, horizon)) {
        note_removed(cleaned_.removed, offset, offset);
        continue;
      }
      has_tombstone = has_tombstone || !element.record.value;
      kept.push_back(std::move(element));
    }
    if (kept.empty() && !ends_a_producer(view.header)) {
      note_removed(cleaned_.removed, view.header.base_offset, view.header.last_offset());
      return {};
    }
    const bool needs_horizon = has_tombstone && !horizon;
    if (kept.size() == batch->records.size() && !needs_horizon) return keep(view);
    batch->records = std::move(kept);
    return rewrite(*batch, needs_horizon);
  }
  Cleaned take() && { return std::move(cleaned_); }

 private:
  // A marker outlives its transaction's records by delete.retention.ms, so that a consumer which has read those still finds it (K-RET-6).
  Outcome<> clean_marker(const wire::BatchView& view) {
    const auto& header = view.header;
    if (rules_.with_data == nullptr || rules_.with_data->erase(header.producer_id) > 0 ||
        rules_.transactions->last_marker(header.producer_id) == header.base_offset)
      return keep(view);
    if (!header.has_delete_horizon) {
      auto batch = wire::decode(view.bytes);
      if (!batch) return batch.error();
      return rewrite(*batch, true);
    }
    if (rules_.now < header.base_timestamp) return keep(view);
    note_removed(cleaned_.removed, header.base_offset, header.base_offset);
    return {};
  }

  bool is_kept(const Record& record, Offset offset, std::optional<Timestamp> horizon) const {
    if (offset >= newest_.end()) return true;
    if (!record.key) return false;
    if (const auto found = newest_.find(*record.key); found && offset < *found) return false;
    return record.value || !horizon || rules_.now < *horizon;
  }

  /// The last sequence of a producer is read from its last batch, which may be empty.
  bool ends_a_producer(const wire::BatchHeader& header) const {
    const auto last = rules_.last_of_producers.find(header.producer_id);
    return header.has_producer() && last != rules_.last_of_producers.end() &&
           last->second == header.last_offset();
  }

  Outcome<> keep(const wire::BatchView& view) {
    cleaned_.batches.insert(cleaned_.batches.end(), view.bytes.begin(), view.bytes.end());
    return {};
  }

  Outcome<> rewrite(wire::RecordBatch& batch, bool needs_horizon) {
    auto& header = batch.header;
    if (batch.records.empty()) {
      header.compression = wire::Compression::none;
      header.has_delete_horizon = false;
      header.base_timestamp = no_timestamp;
    } else {
      if (needs_horizon) {
        header.has_delete_horizon = true;
        header.base_timestamp = rules_.now + rules_.delete_retention_ms;
      } else if (!header.has_delete_horizon) {
        header.base_timestamp = batch.records.front().record.timestamp;
      }
      if (header.timestamp_type == wire::TimestampType::create_time) {
        header.max_timestamp = no_timestamp;
        for (const auto& element : batch.records)
          header.max_timestamp = std::max(header.max_timestamp, element.record.timestamp);
      }
    }
    const auto bytes = wire::encode(batch);
    if (!bytes) return bytes.error();
    cleaned_.rewritten.push_back({header.base_offset, wire::read_header(*bytes)->crc});
    cleaned_.batches.insert(cleaned_.batches.end(), bytes->begin(), bytes->end());
    return {};
  }

  const NewestOffsets& newest_;
  const CleaningRules& rules_;
  Cleaned cleaned_;
};

}  // namespace

Outcome<bool> NewestOffsets::read(ByteView batches, Offset from,
                                  const TransactionIndex* transactions) {
  const auto views = wire::split(batches);
  if (!views) return views.error();
  for (const auto& view : views->batches) {
    if (view.header.last_offset() < from) continue;
    if (!view.header.is_control &&
        (transactions == nullptr || !transactions->is_aborted(view.header))) {
      const auto batch = wire::decode(view.bytes);
      if (!batch) return batch.error();
      for (const auto& [delta, record] : batch->records) {
        const Offset offset = view.header.base_offset + delta;
        if (offset < from || !record.key) continue;
        if (newest_.size() >= most_keys_ && !newest_.contains(*record.key)) return false;
        newest_[*record.key] = offset;
      }
    }
    end_ = view.header.last_offset() + 1;
  }
  return true;
}

std::optional<Offset> NewestOffsets::find(const Bytes& key) const {
  const auto found = newest_.find(key);
  if (found == newest_.end()) return std::nullopt;
  return found->second;
}

Outcome<Cleaned> clean_batches(ByteView batches, const NewestOffsets& newest,
                               const CleaningRules& rules) {
  const auto views = wire::split(batches);
  if (!views) return views.error();
  BatchCleaner cleaner(newest, rules);
  for (const auto& view : views->batches) {
    if (auto cleaned = cleaner.clean(view); !cleaned) return cleaned.error();
  }
  return std::move(cleaner).take();
}

}  // namespace logquake::kafka
