#include "models/broker/log/log.h"

#include <algorithm>
#include <mutex>

#include "models/broker/facts.h"
#include "models/broker/log/checkpoint_files.h"
#include "models/broker/probes.h"
#include "models/broker/storage_facts.h"
#include "models/broker/transaction_defects.h"
#include "sim/base/check.h"
#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

struct FencingMistakes {
  bool checks_guard_first = false;
};

AppendError append_error(const Error& error) { return {error.code, error.message, {}}; }

}  // namespace

Log::Log(LogDirectory& directory, TopicPartition partition, const CurrentTopicConfig& config)
    : directory_(directory),
      partition_(std::move(partition)),
      folder_(directory.folder_of(partition_)),
      config_(config),
      changing_(directory.node(), "changes of a log") {}

Outcome<std::unique_ptr<Log>> Log::open_following(LogDirectory& directory, TopicPartition partition,
                                                  const CurrentTopicConfig& config,
                                                  const LogStart& start) {
  std::unique_ptr<Log> log(new Log(directory, std::move(partition), config));
  if (auto loaded = log->load(start); !loaded) return loaded.error();
  return log;
}

std::int64_t Log::size_bytes() const {
  std::int64_t bytes = 0;
  for (const auto& [base, segment] : segments_) bytes += segment.size_bytes();
  return bytes;
}

Log::Segments::const_iterator Log::segment_of(Offset offset) const {
  const auto after = segments_.upper_bound(offset);
  return after == segments_.begin() ? after : std::prev(after);
}

// ---- writing ----

Result<Appended, AppendError> Log::append_as_leader(const RecordData& records, LeaderEpoch epoch,
                                                    AppendOrigin origin,
                                                    const AppendConditions& conditions) {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return append_error(usable.error());
  auto header = check_batch(records.view(), *config_, node().wall_clock(), origin);
  if (!header) return header.error();
  auto batch = as_stored(records.view(), *header, *config_);
  if (!batch) return batch.error();
  // Kafka rolls before it checks the producer, so a refused batch can start a segment.
  // Other batches roll only when they are written.
  if (header->is_transactional && needs_roll(*header)) {
    if (auto rolled = roll(log_end_); !rolled) return append_error(rolled.error());
  }
  if (header->has_producer() && origin == AppendOrigin::client &&
      !directory_.defects().sequences_unchecked) {
    if (const auto known = producers_.find_duplicate(*header)) {
      node().probe(duplicate_recognised);
      node().record(DuplicateBatch{.broker = directory_.broker(),
                                   .partition = partition_,
                                   .producer_id = header->producer_id,
                                   .base_sequence = header->base_sequence,
                                   .base_offset = known->base_offset});
      return Appended{.base_offset = known->base_offset,
                      .last_offset = known->last_offset,
                      .append_time = known->timestamp,
                      .is_duplicate = true};
    }
    if (auto fits = producers_.check(*header); !fits) {
      node().probe(sequence_refused);
      const FencingMistakes mistakes{.checks_guard_first = node().has(guard_before_epoch)};
      if (mistakes.checks_guard_first && conditions.guard &&
          *conditions.guard != transactions_.last_marker(header->producer_id))
        return append_error(Error{ErrorCode::invalid_txn_state});
      return append_error(fits.error());
    }
  }
  if (header->is_transactional || transactions_.is_open(header->producer_id) ||
      first_unverified_.contains(header->producer_id)) {
    const auto fits = header->is_control ? check_marker(*header, *batch, conditions.is_v2)
                                         : check_transaction(*header, origin, conditions);
    if (!fits) return append_error(fits.error());
  }
  node().yield(between_check_and_append);
  if (auto usable = check_usable(); !usable) return append_error(usable.error());
  if (epochs_.latest() != epoch) {
    return AppendError{ErrorCode::not_leader_or_follower,
                       logquake::format("append to {}: epoch {} is over", partition_, epoch),
                       {}};
  }
  return append_checked(std::move(*batch), *header, epoch);
}

Result<Appended, AppendError> Log::append_checked(Bytes batch, const wire::BatchHeader& header,
                                                  LeaderEpoch epoch) {
  wire::set_base_offset(batch, log_end_);
  wire::set_partition_leader_epoch(batch, epoch);
  Timestamp append_time = no_timestamp;
  if (config_->stamps_append_time()) {
    append_time = unix_milliseconds(node().wall_clock());
    wire::set_max_timestamp(batch, wire::TimestampType::log_append_time, append_time);
  }
  auto stored = wire::read_header(batch);
  if (!config_->stamps_append_time() && stored->max_timestamp != header.max_timestamp) {
    wire::set_max_timestamp(batch, wire::TimestampType::create_time, header.max_timestamp);
    stored = wire::read_header(batch);
  }
  if (auto written = write(batch, *stored, true); !written) return append_error(written.error());
  return Appended{.base_offset = stored->base_offset,
                  .last_offset = stored->last_offset(),
                  .append_time = append_time};
}

Outcome<Offset> Log::append_as_follower(const RecordData& records) {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return usable.error();
  auto batches = wire::split(records.view());
  if (!batches) return Error{ErrorCode::corrupt_message, batches.error().message};
  Offset expected = log_end_;
  for (const auto& batch : batches->batches) {
    if (!wire::is_intact(batch)) {
      return Error{ErrorCode::corrupt_message,
                   logquake::format("append to {}: a wrong checksum at offset {}", partition_,
                                    batch.header.base_offset)};
    }
    if (batch.header.base_offset < expected) {
      return Error{ErrorCode::offset_out_of_range,
                   logquake::format("append to {}: base offset {}, expected log end {} or more",
                                    partition_, batch.header.base_offset, expected)};
    }
    expected = batch.header.last_offset() + 1;
  }
  for (const auto& batch : batches->batches) {
    if (auto written = write(batch.bytes, batch.header, false); !written) return written.error();
  }
  return log_end_;
}

Outcome<> Log::write(ByteView batch, const wire::BatchHeader& header, bool as_leader) {
  if (needs_roll(header)) {
    if (auto rolled = roll(header.base_offset); !rolled) return rolled;
  }
  // The epoch is durable before its data can be seen (K-LOG-64).
  if (header.partition_leader_epoch >= LeaderEpoch{0} &&
      epochs_.assign(header.partition_leader_epoch, header.base_offset)) {
    note_change();
    if (auto saved = save_epochs(); !saved) return saved;
    node().yield(between_epoch_file_and_append);
  }
  if (auto appended = active().append(batch, header, node().wall_clock()); !appended) {
    return failed("append", appended.error());
  }
  log_end_ = header.last_offset() + 1;
  note_change();
  producers_.apply(header);
  if (header.is_transactional) {
    transactions_.apply(header, batch);
    first_unverified_.erase(header.producer_id);
  }
  node().record(BatchAppended{.partition = partition_,
                              .broker = directory_.broker(),
                              .as_leader = as_leader,
                              .epoch = header.partition_leader_epoch,
                              .base_offset = header.base_offset,
                              .last_offset = header.last_offset(),
                              .digest = header.crc,
                              .producer_id = header.producer_id,
                              .producer_epoch = header.producer_epoch,
                              .base_sequence = header.base_sequence,
                              .bytes = batch});
  if (log_end_ - recovery_point_ >= config_->flush_messages) return flush_below(log_end_);
  return {};
}

bool Log::needs_roll(const wire::BatchHeader& header) const {
  const Segment& segment = active();
  if (segment.is_empty()) return false;
  const auto bytes = static_cast<std::int64_t>(header.total_bytes());
  if (segment.size_bytes() + bytes > config_->segment_bytes) return true;
  if (header.last_offset() - segment.base_offset() > std::numeric_limits<std::int32_t>::max())
    return true;
  Duration limit = config_->compacts() ? std::min(config_->segment_age, config_->max_compaction_lag)
                                       : config_->segment_age;
  if (limit == Duration::max()) return false;
  if (config_->segment_jitter > Duration::zero()) {
    auto jitter = node().random().split(
        logquake::format("segment-jitter/{}/{}", partition_, segment.base_offset()));
    limit -= jitter.between(Duration::zero(), std::min(config_->segment_jitter, limit));
  }
  const bool has_timestamps = segment.first_timestamp() >= 0;
  const Duration age =
      has_timestamps
          ? Duration(std::chrono::milliseconds(header.max_timestamp - segment.first_timestamp()))
          : node().wall_clock() - segment.created();
  return age > limit;
}

Outcome<> Log::roll(Offset base_offset) {
  LOGQUAKE_CHECK(base_offset >= log_end_, "a new segment starts after all batches");
  auto segment = Segment::create(node().disk(), folder_, base_offset, node().wall_clock());
  if (!segment) return failed("roll", segment.error());
  segments_.insert_or_assign(base_offset, std::move(*segment));
  note_change();
  if (auto taken = take_snapshot(base_offset, false); !taken) return taken;
  node().probe(segment_rolled);
  node().record(SegmentRolled{
      .broker = directory_.broker(), .partition = partition_, .base_offset = base_offset});
  directory_.ask_for_flush(partition_);
  return {};
}

Outcome<Offset> Log::begin_epoch(LeaderEpoch epoch) {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return usable.error();
  if (epochs_.assign(epoch, log_end_)) {
    note_change();
    if (auto saved = save_epochs(); !saved) return saved.error();
  }
  return log_end_;
}

// ---- watermarks ----

Offset Log::set_high_watermark(Offset offset) {
  LOGQUAKE_CHECK(log_start_ <= log_end_, "a log does not start after its end");
  const Offset before = high_watermark_;
  high_watermark_ = std::clamp(offset, log_start_, log_end_);
  if (high_watermark_ != before) note_change();
  return high_watermark_;
}

bool Log::raise_high_watermark(Offset offset) {
  const Offset before = high_watermark_;
  return set_high_watermark(std::max(offset, before)) > before;
}

// ---- truncation ----

Outcome<> Log::truncate_to(Offset offset) {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return usable;
  if (offset < segments_.begin()->first) return restart_locked(offset);
  if (offset >= log_end_) {
    if (!epochs_.truncate_from_end(offset)) return {};
    note_change();
    return save_epochs();
  }

  ++truncations_;
  while (active().base_offset() > offset) {
    if (auto gone = discard(active()); !gone) return gone;
    segments_.erase(std::prev(segments_.end()));
    note_change();
  }
  // An offset inside a batch takes the whole batch with it: batches are never cut.
  const BatchPlace* first = active().find(offset);
  const Offset end = first == nullptr ? offset : std::min(offset, first->base_offset);
  if (first != nullptr) {
    if (auto cut = active().truncate(first->position, node().wall_clock()); !cut) {
      return failed("truncate", cut.error());
    }
    note_change();
  }
  epochs_.truncate_from_end(end);
  transactions_.truncate(end);
  high_watermark_ = std::min(high_watermark_, end);
  log_start_ = std::min(log_start_, end);
  log_end_ = end;
  recovery_point_ = std::min(recovery_point_, end);
  first_dirty_ = std::min(first_dirty_, end);
  LOGQUAKE_CHECK(active().base_offset() <= log_end_ && active().find(log_end_) == nullptr,
                 "a truncated log has no batch from its end on");
  note_change();
  if (auto rebuilt = rebuild_producers(); !rebuilt) return rebuilt;
  return save_epochs();
}

Offset Log::end_if_cut_at(Offset offset) const {
  if (offset >= log_end_) return log_end_;
  const auto segment = segment_of(offset);
  const BatchPlace* first = segment == segments_.end() ? nullptr : segment->second.find(offset);
  return first == nullptr ? offset : std::min(offset, first->base_offset);
}

Outcome<> Log::restart_at(Offset offset) {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return usable;
  if (auto restarted = restart_locked(offset); !restarted) return restarted;
  tell_log_start();
  return {};
}

Outcome<> Log::restart_locked(Offset offset) {
  ++truncations_;
  for (const auto& [base, segment] : segments_) {
    if (auto gone = discard(segment); !gone) return gone;
  }
  auto fresh = Segment::create(node().disk(), folder_, offset, node().wall_clock());
  if (!fresh) return failed("restart", fresh.error());
  segments_.clear();
  segments_.emplace(offset, std::move(*fresh));
  producers_.clear();
  transactions_ = {};
  epochs_.clear();
  log_start_ = high_watermark_ = log_end_ = first_dirty_ = offset;
  note_change();
  recovery_point_ = std::min(recovery_point_, offset);
  if (auto done = remove_snapshots([](Offset) { return true; }); !done) return done;
  return save_epochs();
}

// ---- upkeep ----

Outcome<> Log::flush_below(Offset offset, bool also_active) {
  if (offset <= recovery_point_ && !also_active) return {};
  const std::int64_t truncations = truncations_;
  std::vector<sim::File> files;
  for (auto at = segment_of(recovery_point_); at != segments_.end(); ++at) {
    if (at->first >= offset && !also_active) break;
    files.push_back(at->second.file());
  }
  if (directory_.defects().flush_skips_a_segment && !files.empty()) files.pop_back();
  for (auto& file : files) {
    if (auto synced = file.sync(); !synced) return failed("flush", synced.error());
  }
  node().yield(between_sync_and_recovery_point);
  if (truncations != truncations_) {
    node().probe(flush_straddled_truncation);
    return {};
  }
  last_flush_ = node().now();
  if (offset > recovery_point_) {
    // A follower of a compacted log rolls ahead of its end, just before it appends there.
    LOGQUAKE_CHECK(offset <= std::max(log_end_, active().base_offset()),
                   "the recovery point is within the log");
    recovery_point_ = offset;
    node().record(LogFlushed{
        .broker = directory_.broker(), .partition = partition_, .recovery_point = recovery_point_});
  }
  return {};
}

Outcome<> Log::flush() {
  if (auto usable = check_usable(); !usable) return usable;
  return flush_below(log_end_);
}

Outcome<> Log::flush_rolled() {
  if (auto usable = check_usable(); !usable) return usable;
  const Offset base = active().base_offset();
  if (auto flushed = flush_snapshot(base); !flushed) return flushed;
  return flush_below(base);
}

Outcome<> Log::flush_if_due() {
  if (config_->flush_interval == Duration::max() ||
      node().now() - last_flush_ < config_->flush_interval)
    return {};
  return flush();
}

void Log::expire_producers(Duration expiration) {
  producers_.expire(unix_milliseconds(node().wall_clock()), expiration, &transactions_);
  transactions_.forget_markers(Offset{0}, log_start_ - 1);
}

Outcome<> Log::close() {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return usable;
  auto flushed = take_snapshot(log_end_, true);
  // Also where nothing was appended: a cut that no sync has seen would be undone by a power loss.
  if (flushed) flushed = flush_below(log_end_, true);
  closed_ = true;
  note_change();
  return flushed;
}

Outcome<> Log::remove() {
  const std::lock_guard lock(changing_);
  if (auto usable = check_usable(); !usable) return usable;
  closed_ = true;
  note_change();
  const auto high = node().random().next();
  const auto low = node().random().next();
  const std::string doomed = logquake::format("{}.{:016x}{:016x}-delete/", folder_, high, low);
  for (const auto& path : node().disk().list(folder_)) {
    const auto name = path.substr(path.rfind('/') + 1);
    if (auto moved = directory_.discard(path, doomed + name, config_->file_delete_delay); !moved) {
      return failed("remove", moved.error());
    }
  }
  return {};
}

Outcome<> Log::discard(const Segment& segment) {
  const std::string path = segment.path();
  if (auto status = directory_.discard(path, path + ".deleted", config_->file_delete_delay);
      !status) {
    return failed("delete a segment", status.error());
  }
  return {};
}

Outcome<> Log::save_epochs() {
  const std::string path = folder_ + "/" + std::string(leader_epoch_file);
  if (auto status = write_atomically(node(), path, epochs_.text()); !status) {
    return failed("write leader epochs", status.error());
  }
  return {};
}

Outcome<> Log::check_usable() const {
  if (!closed_ && !directory_.is_offline()) return {};
  return Error{ErrorCode::kafka_storage_error,
               logquake::format("{}: the log is {}", partition_, closed_ ? "closed" : "offline")};
}

Error Log::failed(std::string_view deed, const logquake::Error& error) const {
  directory_.fail(logquake::format("{} {}", deed, partition_), error);
  return Error{ErrorCode::kafka_storage_error,
               logquake::format("{} {}: {}", deed, partition_, to_string(error))};
}

}  // namespace logquake::kafka
