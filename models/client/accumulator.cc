#include "models/client/accumulator.h"

#include <algorithm>
#include <utility>

#include "models/client/error_texts.h"
#include "models/client/library_behaviour.h"
#include "models/protocol/wire/record_batch.h"
#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::kafka {
namespace {

constexpr auto header_bytes = static_cast<std::int64_t>(wire::batch_header_bytes);

std::int64_t bytes_in_batch(const ProducerBatch& batch, const Record& record) {
  const auto base = batch.records.empty() ? record.timestamp : batch.records.front().timestamp;
  return static_cast<std::int64_t>(wire::record_bytes(record, batch.count(), base));
}

}  // namespace

bool Accumulator::begins_batch(const TopicPartition& partition, const Record& record) const {
  const auto queue = queues_.find(partition);
  if (queue == queues_.end() || queue->second.batches.empty()) return true;
  const auto& last = batches_.at(queue->second.batches.back());
  return last.was_sent() || last.is_full ||
         last.bytes + bytes_in_batch(last, record) > config_.batch_size;
}

LOGQUAKE_HOT bool Accumulator::has_room(const TopicPartition& partition,
                                        const Record& record) const {
  if (!begins_batch(partition, record)) return true;
  const auto alone = header_bytes + bytes_in_batch({}, record);
  return used_ + std::max<std::int64_t>(config_.batch_size, alone) <= config_.buffer_memory;
}

ProducerBatch& Accumulator::new_batch(const TopicPartition& partition, Instant created) {
  const auto id = next_batch_;
  ++next_batch_;
  auto& batch = batches_[id];
  batch.id = id;
  batch.partition = partition;
  batch.created = created;
  batch.bytes = header_bytes;
  batch.ratio = ratios_.of(partition.topic);
  return batch;
}

void Accumulator::add(ProducerBatch& batch, Record record, SendId send) const {
  batch.plain_bytes += bytes_in_batch(batch, record);
  batch.bytes = header_bytes + (config_.compression == wire::Compression::none
                                    ? batch.plain_bytes
                                    : CompressionRatios::expected(batch.plain_bytes, batch.ratio));
  batch.records.push_back(std::move(record));
  batch.sends.push_back(send);
}

std::int64_t Accumulator::compressed(const ProducerBatch& batch) const {
  auto whole = wire::make_batch(batch.records);
  whole.header.compression = config_.compression;
  return (std::ssize(wire::encode(whole).value()) - header_bytes) * CompressionRatios::whole /
         batch.plain_bytes;
}

LOGQUAKE_HOT std::int64_t Accumulator::append(SendId send, const TopicPartition& partition,
                                              Record record, Instant now) {
  auto& queue = queues_[partition].batches;
  auto* batch = queue.empty() ? nullptr : &batches_.at(queue.back());
  if (batch && (batch->was_sent() || batch->is_full)) batch = nullptr;
  const bool has_lingered = batch &&
                            (config_.client.library->closes_batches_after_linger || rebatches()) &&
                            now - batch->created > config_.linger;
  if (has_lingered ||
      (batch && batch->bytes + bytes_in_batch(*batch, record) > config_.batch_size)) {
    batch->is_full = true;
    batch = nullptr;
  }
  const std::int64_t before = batch ? batch->bytes : 0;
  if (!batch) {
    batch = &new_batch(partition, now);
    queue.push_back(batch->id);
    const auto alone = batch->bytes + bytes_in_batch(*batch, record);
    batch->reserved = std::max<std::int64_t>(config_.batch_size, alone);
    used_ += batch->reserved;
  }
  add(*batch, std::move(record), send);
  if (batch->bytes >= config_.batch_size) batch->is_full = true;
  return batch->bytes - before;
}

std::deque<BatchId>::const_iterator Accumulator::next_in(const Queue& queue) const {
  if (!config_.client.library->retries_independently) return queue.batches.begin();
  return std::ranges::min_element(queue.batches, {}, [this](BatchId id) {
    return std::max(batches_.at(id).created, batches_.at(id).not_before);
  });
}

bool Accumulator::rebatches() const {
  return config_.client.library->rebatches_retries && !config_.enable_idempotence;
}

std::deque<BatchId>::const_iterator Accumulator::sendable_in(const Queue& queue, LeaderEpoch epoch,
                                                             Instant now) const {
  if (queue.batches.empty()) return queue.batches.end();
  const auto next = next_in(queue);
  const auto& batch = batches_.at(*next);
  const bool is_about_to_expire = config_.client.library->expires_whole_partitions &&
                                  !is_held(batch) &&
                                  now - batch.created >= config_.delivery_timeout;
  return backs_off(batch, epoch, now) || is_about_to_expire ? queue.batches.end() : next;
}

bool Accumulator::backs_off(const ProducerBatch& batch, LeaderEpoch epoch, Instant now) const {
  return batch.was_sent() && now < batch.not_before &&
         (epoch <= batch.sent_to_epoch || !config_.client.library->skips_backoff_for_new_leader);
}

LOGQUAKE_HOT std::optional<Instant> Accumulator::ready_at(const std::vector<LedPartition>& led,
                                                          Instant now) const {
  std::optional<Instant> earliest;
  for (const auto& each : led) {
    const auto queue = queues_.find(each.partition);
    if (queue == queues_.end() || queue->second.batches.empty() || queue->second.is_muted) continue;
    const auto& first = batches_.at(*next_in(queue->second));
    const bool lingers = !first.was_sent() && !first.is_full && queue->second.batches.size() == 1 &&
                         flushes_ == 0 && !is_exhausted_;
    auto at = now;
    if (backs_off(first, each.epoch, now)) {
      at = first.not_before;
    } else if (config_.enable_idempotence && !sequences_.needs_identity() &&
               !sequences_.may_send(first, batches_)) {
      continue;  // an answer will bring it on
    } else if (lingers) {
      at = std::max(now, first.created + config_.linger);
    }
    if (!earliest || at < *earliest) earliest = at;
  }
  return earliest;
}

LOGQUAKE_HOT std::vector<BatchId> Accumulator::drain(BrokerId broker,
                                                     const std::vector<LedPartition>& led,
                                                     Instant now) {
  std::vector<BatchId> drained;
  settle();
  if (needs_identity() || led.empty()) return drained;
  auto& start = next_partition_[broker];
  std::int64_t size = 0;
  for (std::size_t i = 0; i < led.size(); ++i) {
    const auto at = (start + i) % led.size();
    const auto found = queues_.find(led[at].partition);
    if (found == queues_.end() || found->second.is_muted) continue;
    auto& queue = found->second;
    do {
      const auto next = sendable_in(queue, led[at].epoch, now);
      if (next == queue.batches.end()) break;
      auto& batch = batches_.at(*next);
      if (size + batch.bytes > config_.max_request_size && !drained.empty()) {
        start = at;
        return drained;
      }
      if (config_.enable_idempotence) {
        if (!sequences_.may_send(batch, batches_)) break;
        if (!batch.has_sequence()) sequences_.assign(batch, batches_);
      }
      if (config_.compression != wire::Compression::none && !batch.was_sent() && !batch.is_piece)
        ratios_.learn(batch.partition.topic, compressed(batch));
      queue.batches.erase(next);
      queue.is_muted = config_.max_in_flight == 1;
      batch.is_full = true;
      batch.is_on_the_wire = true;
      batch.sent_to_epoch = led[at].epoch;
      ++batch.attempts;
      size += batch.bytes;
      drained.push_back(batch.id);
    } while (rebatches() && size < config_.batch_size);
  }
  start = (start + 1) % led.size();
  return drained;
}

const ProducerBatch* Accumulator::find(BatchId batch) const {
  const auto found = batches_.find(batch);
  return found == batches_.end() ? nullptr : &found->second;
}

LOGQUAKE_HOT AccumulatorEffects Accumulator::on_success(BatchId id, Offset base_offset,
                                                        Timestamp log_append_time) {
  AccumulatorEffects effects;
  const auto* batch = find(id);
  if (!batch) return effects;  // it expired meanwhile
  if (config_.enable_idempotence) sequences_.on_acknowledged(*batch, base_offset);
  effects.done.reserve(batch->sends.size());
  for (std::size_t i = 0; i < batch->sends.size(); ++i) {
    auto& done = effects.done.emplace_back();
    done.send = batch->sends[i];
    done.partition = batch->partition;
    if (base_offset >= Offset{0}) done.offset = base_offset + static_cast<std::int64_t>(i);
    done.timestamp =
        log_append_time == no_timestamp ? batch->records[i].timestamp : log_append_time;
  }
  finish(id);
  settle();
  return effects;
}

AccumulatorEffects Accumulator::on_error(BatchId id, ErrorCode error, Offset log_start_offset,
                                         Instant now, const std::string& record_error) {
  const auto found = batches_.find(id);
  if (found == batches_.end()) return {};
  auto& batch = found->second;
  batch.is_on_the_wire = false;
  batch.was_unanswered |=
      error == ErrorCode::network_exception || error == ErrorCode::request_timed_out;
  const auto& library = *config_.client.library;
  if (library.retries_stale_leader_freely && error == ErrorCode::not_leader_or_follower)
    ++batch.free_retries;
  queues_[batch.partition].is_muted = false;
  if (error == ErrorCode::duplicate_sequence_number) return on_success(id, no_offset, no_timestamp);
  AccumulatorEffects effects;
  effects.refresh_metadata = library.refreshes_metadata_after(error);
  if (error == ErrorCode::message_too_large && batch.count() > 1) {
    split(batch);
    return effects;
  }
  const bool retries_left = batch.attempts - batch.free_retries - 1 < config_.retries;
  const bool has_time = is_held(batch) ||
                        (library.expires_on_failure_only && config_.enable_idempotence) ||
                        (now - batch.created < config_.delivery_timeout && retries_left);
  if (library.numbers_each_attempt && batch.has_sequence()) sequences_.take_back(batch);
  const bool may_retry = batch.has_sequence()
                             ? has_time && sequences_.may_retry(batch, error, log_start_offset)
                             : has_time && is_retriable(error);
  if (may_retry) {
    batch.not_before = now + backoff(batch.attempts);
    requeue(batch);
    effects.retried.push_back(id);
    settle();
    return effects;
  }
  if (config_.enable_idempotence) sequences_.on_failed(batch, error, retries_left);
  fail(batch, error,
       record_error.empty() ? format("{} record(s) for {}", batch.count(), batch.partition)
                            : record_error,
       effects);
  finish(id);
  settle();
  return effects;
}

void Accumulator::settle() {
  if (config_.enable_idempotence) sequences_.settle(batches_);
}

void Accumulator::requeue(ProducerBatch& batch) {
  auto& queue = queues_[batch.partition].batches;
  auto place = queue.begin();
  if (batch.has_sequence()) {
    place = std::find_if(queue.begin(), queue.end(), [&](BatchId other) {
      const auto& next = batches_.at(other);
      return !next.has_sequence() || next.base_sequence > batch.base_sequence;
    });
  } else if (config_.client.library->retries_in_order) {
    place = std::ranges::find_if(queue, [&batch](BatchId other) { return other > batch.id; });
  }
  queue.insert(place, batch.id);
}

// The pieces take over the place, the age and, where it has them, the numbers of the whole. A piece
// that is still too large is halved. Source: K-PRD-14; KAFKA-8350, mended after 3.7.
void Accumulator::split(ProducerBatch& batch) {
  const auto whole = batch;
  const auto most_bytes = whole.is_piece ? whole.bytes / 2 : std::int64_t{config_.batch_size};
  if (config_.compression != wire::Compression::none)
    ratios_.begin_anew(whole.partition.topic, compressed(whole));
  if (config_.enable_idempotence) sequences_.forget(whole);
  finish(whole.id);
  std::vector<ProducerBatch*> pieces;
  for (std::size_t i = 0; i < whole.records.size(); ++i) {
    auto* piece = pieces.empty() ? nullptr : pieces.back();
    if (!piece || piece->bytes + bytes_in_batch(*piece, whole.records[i]) > most_bytes) {
      piece = &new_batch(whole.partition, whole.created);
      piece->is_full = true;
      piece->is_piece = true;
      pieces.push_back(piece);
    }
    add(*piece, whole.records[i], whole.sends[i]);
  }
  auto sequence = whole.base_sequence;
  for (auto* piece : pieces) {
    piece->reserved = std::max<std::int64_t>(config_.batch_size, piece->bytes);
    used_ += piece->reserved;
    if (!whole.has_sequence()) continue;
    piece->producer_id = whole.producer_id;
    piece->producer_epoch = whole.producer_epoch;
    piece->base_sequence = sequence;
    sequence = wire::sequence_after(sequence, piece->count());
    sequences_.track(*piece, batches_);
  }
  for (auto piece = pieces.rbegin(); piece != pieces.rend(); ++piece) {
    if (whole.has_sequence()) {
      requeue(**piece);
    } else {
      queues_[whole.partition].batches.push_front((*piece)->id);
    }
  }
}

void Accumulator::fail(const ProducerBatch& batch, ErrorCode error, const std::string& message,
                       AccumulatorEffects& effects) {
  // An answer that refuses before appending settles the matter only for the first attempt
  // (K-ANO-21).
  const bool may_be_in_the_log =
      batch.is_on_the_wire || batch.attempts > 1 || error == ErrorCode::transaction_abortable ||
      error == ErrorCode::network_exception || error == ErrorCode::request_timed_out ||
      error == ErrorCode::not_enough_replicas_after_append ||
      error == ErrorCode::unknown_server_error || error == ErrorCode::not_leader_or_follower;
  for (const auto send : batch.sends) {
    SendDone done{send, batch.partition, error, message};
    done.is_indeterminate = batch.was_sent() && may_be_in_the_log;
    effects.done.push_back(std::move(done));
  }
}

void Accumulator::finish(BatchId id) {
  const auto found = batches_.find(id);
  auto& queue = queues_[found->second.partition];
  queue.batches.erase(std::remove(queue.batches.begin(), queue.batches.end(), id),
                      queue.batches.end());
  if (found->second.is_on_the_wire) queue.is_muted = false;
  used_ -= found->second.reserved;
  batches_.erase(found);
}

bool Accumulator::is_held(const ProducerBatch& batch) const {
  const auto& library = *config_.client.library;
  if (batch.is_on_the_wire)
    return library.expires_whole_partitions || library.ends_requests_at_expiry;
  return library.expires_whole_partitions && batch.was_unanswered && config_.enable_idempotence;
}

std::map<TopicPartition, Instant> Accumulator::expirable_partitions() const {
  std::map<TopicPartition, Instant> oldest;
  if (config_.client.library->expires_on_failure_only) return oldest;
  for (const auto& [id, batch] : batches_) {
    auto& created = oldest.try_emplace(batch.partition, batch.created).first->second;
    created = std::min(created, batch.created);
  }
  for (const auto& [id, batch] : batches_) {
    if (is_held(batch)) oldest.erase(batch.partition);
  }
  return oldest;
}

AccumulatorEffects Accumulator::expire(Instant now) {
  std::vector<BatchId> expired;
  const auto partitions = expirable_partitions();
  for (const auto& [id, batch] : batches_) {
    const auto oldest = partitions.find(batch.partition);
    if (oldest == partitions.end()) continue;
    const auto since =
        config_.client.library->expires_whole_partitions ? oldest->second : batch.created;
    if (now - since >= config_.delivery_timeout) expired.push_back(id);
  }
  return fail_expired(expired, now);
}

AccumulatorEffects Accumulator::expire_queued(const TopicPartition& partition, Instant now) {
  std::vector<BatchId> expired;
  for (const auto id : queues_[partition].batches) {
    if (now - batches_.at(id).created >= config_.delivery_timeout) expired.push_back(id);
  }
  return fail_expired(expired, now);
}

AccumulatorEffects Accumulator::fail_expired(const std::vector<BatchId>& expired, Instant now) {
  AccumulatorEffects effects;
  for (const auto id : expired) {
    const auto& batch = batches_.at(id);
    if (config_.enable_idempotence) {
      sequences_.forget(batch);
      if (batch.has_sequence()) sequences_.mark_unresolved(batch.partition);
    }
    const auto waited =
        std::chrono::duration_cast<std::chrono::milliseconds>(now - batch.created).count();
    fail(batch, ErrorCode::request_timed_out,
         format("Expiring {} record(s) for {}:{} ms has passed since batch creation", batch.count(),
                batch.partition, waited),
         effects);
    finish(id);
  }
  settle();
  return effects;
}

std::optional<Instant> Accumulator::next_expiry() const {
  std::optional<Instant> next;
  for (const auto& [partition, created] : expirable_partitions())
    next = std::min(next.value_or(Instant::max()), created + config_.delivery_timeout);
  return next;
}

AccumulatorEffects Accumulator::abort(ErrorCode error, const std::string& message) {
  AccumulatorEffects effects;
  while (!batches_.empty()) {
    const auto& batch = batches_.begin()->second;
    if (config_.enable_idempotence) sequences_.forget(batch);
    fail(batch, error, message, effects);
    finish(batch.id);
  }
  return effects;
}

std::vector<TopicPartition> Accumulator::waiting() const {
  std::vector<TopicPartition> partitions;
  for_each_waiting([&](const TopicPartition& partition) { partitions.push_back(partition); });
  return partitions;
}

std::int64_t Accumulator::queued_batches(const TopicPartition& partition) const {
  const auto queue = queues_.find(partition);
  return queue == queues_.end() ? 0 : static_cast<std::int64_t>(queue->second.batches.size());
}

// 100 ms, doubled each time up to 1 s, 20 % more or less. Source: K-PRD-11.
Duration Accumulator::backoff(std::int32_t attempts) {
  auto wait = config_.client.retry_backoff;
  for (std::int32_t i = 1; i < attempts && wait < config_.client.retry_backoff_max; ++i) wait *= 2;
  const auto fifth = wait / 5;
  wait += random_.between(-fifth, fifth);
  return std::min(wait, config_.client.retry_backoff_max);
}

AccumulatorEffects Accumulator::drop_queued(ErrorCode error, bool also_retried) {
  AccumulatorEffects effects;
  for (auto next = batches_.begin(); next != batches_.end();) {
    const auto& batch = (next++)->second;
    if (batch.is_on_the_wire || (batch.has_sequence() && !also_retried)) continue;
    sequences_.forget(batch);
    fail(batch, error, std::string(client::aborted_batch), effects);
    finish(batch.id);
  }
  return effects;
}

}  // namespace logquake::kafka
