// Which log is compacted next. One task for each directory. Source: K-RET-2,
// K-RET-3, K-RET-8; Kafka 3.7, LogCleaner, LogCleanerManager.
#include <algorithm>
#include <string>

#include "models/broker/log/directory_logs.h"
#include "models/broker/storage_facts.h"
#include "sim/base/setting_range.h"

namespace logquake::kafka {
namespace {

// Chosen: what a look at all logs takes at least, also where log.cleaner.backoff.ms is 0.
constexpr Duration one_look = 1ms;
constexpr std::int64_t bytes_of_a_key = 24;  // in the map of a cleaner, which fills it to 9/10

/// The dirty part of what a cleaner would look at, in millionths.
std::int64_t dirty_millionths(const Cleanable& log) {
  const auto total = log.clean_bytes + log.dirty_bytes;
  return total == 0 ? 0 : log.dirty_bytes * 1'000'000 / total;
}

/// min.cleanable.dirty.ratio, which has been checked when it was set.
std::int64_t least_millionths(const TopicConfig& config) {
  return billionths_value(config.min_cleanable_dirty_ratio).value_or(0) / 1000;
}

}  // namespace

void DirectoryLogs::run_cleaner() {
  while (!directory_.is_offline() && !stopped_) {
    const auto cleaned = clean_the_dirtiest();
    if (!cleaned || !apply_retention(true)) return;
    if (!*cleaned) node_.sleep_for(std::max(config_.log_cleaner_backoff, one_look));
  }
}

Outcome<bool> DirectoryLogs::clean_the_dirtiest() {
  Log* dirtiest = nullptr;
  Cleanable most;
  for (const auto& [partition, log] : logs_) {
    if (!log->config().compacts() || uncleanable_.contains(partition)) continue;
    const Cleanable range = log->cleanable();
    const bool is_due =
        range.dirty_bytes > 0 &&
        (range.is_overdue || dirty_millionths(range) > least_millionths(log->config()));
    if (!is_due || (dirtiest != nullptr && dirty_millionths(range) <= dirty_millionths(most)))
      continue;
    dirtiest = log.get();
    most = range;
  }
  if (dirtiest == nullptr) return false;
  const auto most_keys = config_.log_cleaner_dedupe_bytes / bytes_of_a_key * 9 / 10;
  if (const auto cleaned = dirtiest->clean(static_cast<std::size_t>(most_keys)); !cleaned) {
    if (directory_.is_offline() || stopped_) return cleaned.error();
    // Removed meanwhile, or unreadable: then it is left alone until the next start.
    const TopicPartition partition = dirtiest->partition();
    if (find(partition) == dirtiest && uncleanable_.insert(partition).second) {
      node_.record(LogUncleanable{
          .broker = config_.broker_id, .partition = partition, .why = cleaned.error().message});
    }
  }
  if (const auto written = checkpoint_first_dirty(); !written) return written.error();
  return true;
}

Outcome<> DirectoryLogs::checkpoint_first_dirty() {
  CheckpointedOffsets offsets;
  for (const auto& [partition, log] : logs_) {
    if (log->config().compacts()) offsets[partition] = log->first_dirty();
  }
  if (auto written = first_dirty_.write(offsets); !written)
    return failed("checkpoint the cleaner", written.error());
  return {};
}

}  // namespace logquake::kafka
