#include "models/client/producer_core.h"

#include <algorithm>
#include <utility>

#include "models/client/defects.h"
#include "models/client/error_texts.h"
#include "models/client/facts.h"
#include "models/client/library_behaviour.h"
#include "models/client/probes.h"
#include "models/client/transaction_defects.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/wire/record_batch.h"
#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::kafka {

namespace {

struct SendMistakes {
  bool ignores_early_failure = false;
};

SendMistakes send_mistakes(sim::Node& node) {
  return {.ignores_early_failure = node.has(early_failure_ignored)};
}

}  // namespace

ProducerCore::ProducerCore(sim::Node& node, const ProducerConfig& config)
    : node_(node),
      config_(config),
      cluster_(node, config.client),
      accumulator_(config, node.random().split("accumulator/" + config.client.client_id),
                   Sequences(SequenceMistakes{.renumbers_after_lost_answer =
                                                  node.has(renumber_after_lost_answer)})),
      sticky_(node.random().split("partitioner/" + config.client.client_id), config.batch_size,
              config.partitioner_adaptive),
      named_(config.partitioning,
             node.random().split("named-partitioner/" + config.client.client_id)),
      mistakes_{.never_sends = node.has(never_sends)},
      progress_(node, "batches to finish"),
      lifecycle_(node, "the producer to need something") {
  const auto started =
      node.record(client::ProducerStarted{config.client.client_id, config.enable_idempotence});
  session_ = started.value();
  if (config.transactional_id)
    transactions_ = std::make_unique<TransactionManager>(cluster_, config, session_);
}

void ProducerCore::start() {
  const auto self = shared_from_this();
  const auto name = "producer/" + config_.client.client_id;
  node_.spawn(name + "/metadata", [self] { self->keep_metadata(); });
  node_.spawn(name + "/expiry", [self] { self->keep_expiring(); });
  if (transactions_)
    return node_.spawn(name + "/transaction", [self] { self->keep_adding_partitions(); });
  if (config_.enable_idempotence)
    node_.spawn(name + "/identity", [self] { self->keep_identity(); });
}

void ProducerCore::note_unknown_setting(const std::string& setting) {
  node_.record(client::SettingUnknown{config_.client.client_id, setting});
}

SendHandle ProducerCore::send(ProducerRecord record, SendCallback callback) {
  const auto deadline = deadline_after(node_.now(), config_.max_block);
  const auto id = next_send_;
  ++next_send_;
  auto state = std::make_shared<SendHandle::State>(node_);
  state->callback = std::move(callback);
  state->key_digest = client::digest_of(record.key);
  state->value_digest = client::digest_of(record.value);
  pending_[id] = state;
  const SendHandle handle(state);
  const auto refuse = [&](std::int32_t partition, const kafka::Error& error) {
    finish({id, {record.topic, partition}, error.code, error.message});
    return handle;
  };
  if (is_closing_)
    return refuse(-1, {ErrorCode::unknown_server_error,
                       "Cannot perform operation after producer has been closed"});
  if (fatal_) return refuse(-1, *fatal_);
  if (transactions_) {
    if (const auto open = transactions_->check_open(); !open) return refuse(-1, open.error());
  }

  state->topic = record.topic;
  const auto count = await_topic(record.topic, record.partition.value_or(-1));
  if (!count) return refuse(-1, count.error());
  const bool sticks = is_sticky(record);
  Record stored{record.timestamp.value_or(unix_milliseconds(node_.wall_clock())),
                std::move(record.key), std::move(record.value), std::move(record.headers)};
  TopicPartition partition{record.topic, record.partition.value_or(-1)};
  if (sticks) {
    partition.partition = choose_partition(record.topic, stored, *count);
  } else if (!record.partition) {
    partition.partition = config_.partitioning == Partitioning::built_in
                              ? partition_for_key(*stored.key, *count)
                              : ask_partitioner(record.topic, stored, *count);
  }
  const auto size = static_cast<std::int64_t>(wire::batch_header_bytes +
                                              wire::record_bytes(stored, 0, stored.timestamp));
  if (size > config_.max_request_size) {
    return refuse(partition.partition, {ErrorCode::message_too_large,
                                        format("The message is {} bytes when serialized which is "
                                               "larger than {}, which is the value of the "
                                               "max.request.size configuration.",
                                               size, config_.max_request_size)});
  }
  if (mistakes_.never_sends) {
    pretend_to_store(id, partition, stored);
    return handle;
  }
  if (const auto room = await_room(partition, stored, deadline); !room)
    return refuse(partition.partition, room.error());
  if (is_closed_) return handle;  // closed while it waited: finished already
  // The producer may have been fenced while this call waited for metadata or memory.
  if (transactions_) {
    if (const auto open = transactions_->check_open(); !open)
      return refuse(partition.partition, open.error());
  }
  state->sent = node_.record(client::RecordSent{config_.client.client_id, session_, id.value(),
                                                partition, state->key_digest, state->value_digest});
  const auto grown = accumulator_.append(id, partition, std::move(stored), node_.now());
  if (sticks) sticky_.count(partition.topic, grown);
  if (transactions_ && transactions_->include(partition)) lifecycle_.notify_all();
  wake_leader(partition);
  return handle;
}

void ProducerCore::pretend_to_store(SendId send, const TopicPartition& partition,
                                    const Record& record) {
  auto& state = *pending_.at(send);
  state.sent = node_.record(client::RecordSent{config_.client.client_id, session_, send.value(),
                                               partition, state.key_digest, state.value_digest});
  auto& next = mistakes_.made_up[partition];
  SendDone done{send, partition};
  done.offset = next;
  done.timestamp = record.timestamp;
  ++next;
  finish(done);
}

bool ProducerCore::is_sticky(const ProducerRecord& record) const {
  return config_.partitioning == Partitioning::built_in && !record.partition &&
         (!record.key || config_.partitioner_ignore_keys);
}

std::int32_t ProducerCore::ask_partitioner(const std::string& topic, const Record& record,
                                           std::int32_t count) {
  std::vector<std::int32_t> available;
  for (std::int32_t i = 0; i < count; ++i) {
    if (cluster_.metadata().leader({topic, i})) available.push_back(i);
  }
  const auto partition = named_.partition_for(topic, record.key, count, available);
  // Before 4.0 the Java client asks once more before it begins a batch. Round-robin so passes
  // over every other partition while each record begins one (KAFKA-9965).
  const bool asks_again = config_.client.library->asks_partitioner_twice &&
                          config_.partitioning == Partitioning::round_robin &&
                          accumulator_.begins_batch({topic, partition}, record);
  return asks_again ? named_.partition_for(topic, record.key, count, available) : partition;
}

std::int32_t ProducerCore::choose_partition(const std::string& topic, const Record& record,
                                            std::int32_t count) {
  std::vector<PartitionLoad> available;
  for (std::int32_t i = 0; i < count; ++i) {
    const TopicPartition partition{topic, i};
    if (cluster_.metadata().leader(partition))
      available.push_back({i, accumulator_.queued_batches(partition)});
  }
  const bool between_batches = accumulator_.begins_batch({topic, sticky_.current(topic)}, record);
  return sticky_.partition_for(topic, count, available, between_batches);
}

LOGQUAKE_HOT Outcome<> ProducerCore::await_room(const TopicPartition& partition,
                                                const Record& record, Instant deadline) {
  const auto has_room = [&] { return is_closed_ || accumulator_.has_room(partition, record); };
  if (has_room()) return {};
  accumulator_.set_exhausted(++waiting_for_room_ > 0);
  wake_links();
  const bool came =
      progress_.wait_until(has_room, std::max(deadline - node_.now(), Duration::zero()));
  accumulator_.set_exhausted(--waiting_for_room_ > 0);
  if (came) return {};
  return kafka::Error{
      ErrorCode::request_timed_out,
      format("Failed to allocate {} bytes within the configured max blocking time {} ms.",
             config_.batch_size, config_.max_block / 1ms)};
}

void ProducerCore::flush() {
  const auto next = next_send_;
  accumulator_.begin_flush();
  wake_links();
  progress_.wait_until([&] { return pending_.empty() || pending_.begin()->first >= next; });
  accumulator_.end_flush();
}

void ProducerCore::close(Duration timeout) {
  if (is_closed_) return;
  is_closing_ = true;
  accumulator_.begin_flush();
  wake_links();
  progress_.wait_until([&] { return pending_.empty(); }, timeout);
  abandon();
}

void ProducerCore::abandon() {
  if (is_closed_) return;
  is_closing_ = true;
  is_closed_ = true;
  apply(accumulator_.abort(ErrorCode::unknown_server_error, std::string(client::closed_producer)),
        ErrorCode::unknown_server_error);
  while (!pending_.empty()) {  // those that still wait for metadata or room
    finish({pending_.begin()->first,
            {pending_.begin()->second->topic, -1},
            ErrorCode::unknown_server_error,
            std::string(client::closed_producer)});
  }
  lifecycle_.notify_all();
  progress_.notify_all();
  cluster_.wake();
  if (transactions_) transactions_->close();
  for (auto& [id, link] : links_) {
    link->work.notify_all();
    link->answers.notify_all();
  }
}

Outcome<std::int32_t> ProducerCore::partitions_for(const std::string& topic) {
  return await_topic(topic, -1);
}

// The metadata that this fetches may also name the leader that another topic's batches wait for.
Outcome<std::int32_t> ProducerCore::await_topic(const std::string& topic, std::int32_t partition) {
  const auto asked = node_.now();
  auto count = cluster_.await_topic(topic, partition, config_.max_block);
  if (node_.now() == asked) return count;
  for (auto& [broker, link] : links_) {
    if (link->leads_nothing && !led_by(broker).empty()) link->work.notify_all();
  }
  return count;
}

bool ProducerCore::is_leader_missing() const {
  const auto waiting = accumulator_.waiting();
  return std::any_of(waiting.begin(), waiting.end(),
                     [&](const auto& partition) { return !cluster_.metadata().leader(partition); });
}

void ProducerCore::keep_metadata() {
  while (!is_closed_) {
    // A send() that waited for a new topic may have made the refresh that a link waits for.
    const bool is_awaited =
        std::ranges::any_of(links_, [](const auto& each) { return each.second->awaits_metadata; });
    if (!cluster_.wants_refresh() && !is_leader_missing() && !is_awaited) {
      // A send() that waited for a new topic may have fetched the metadata that names a new broker.
      const auto lacks_link = [this](const TopicPartition& partition) {
        const auto leader = cluster_.metadata().leader(partition);
        return leader && !links_.contains(leader->leader_id);
      };
      if (std::ranges::any_of(accumulator_.waiting(), lacks_link)) add_links();
      cluster_.wait_for_request(config_.client.metadata_max_age);
      continue;
    }
    (void)cluster_.refresh();  // what failed is asked for again
    add_links();
    for (auto& [broker, link] : links_) link->awaits_metadata = false;
    if (config_.client.library->expires_on_failure_only) expire_leaderless_batches();
    wake_links();
    cluster_.pause_after_refresh();
  }
}

void ProducerCore::expire_leaderless_batches() {
  for (const auto& partition : accumulator_.waiting()) {
    if (!cluster_.metadata().leader(partition))
      apply(accumulator_.expire_queued(partition, node_.now()), ErrorCode::request_timed_out);
  }
}

// An InitProducerId to any broker, before the first batch. Source: K-PRD-21.
void ProducerCore::keep_identity() {
  while (!is_closed_) {
    if (!accumulator_.needs_identity()) {
      lifecycle_.wait();
      continue;
    }
    auto answer = cluster_.call_any(InitProducerIdRequest{});
    if (is_closed_) return;
    const auto error = answer ? answer->error_code : answer.error().code;
    if (error == ErrorCode::none) {
      accumulator_.set_identity(answer->producer_id, answer->producer_epoch);
      node_.record(client::ProducerIdentified{config_.client.client_id, answer->producer_id,
                                              answer->producer_epoch});
      wake_links();
    } else if (is_retriable(error)) {
      node_.sleep_for(config_.client.retry_backoff);
    } else {
      fatal_ = kafka::Error{error, "initialize the producer id"};
      apply(accumulator_.abort(error, "initialize the producer id"), error);
      return;
    }
  }
}

void ProducerCore::keep_expiring() {
  while (!is_closed_) {
    const auto patience = std::max<Duration>(config_.delivery_timeout, 1ms);  // it may be 0
    const auto next = accumulator_.next_expiry().value_or(deadline_after(node_.now(), patience));
    if (next > node_.now()) {
      lifecycle_.wait(next - node_.now());
      continue;
    }
    node_.probe(batch_expired);
    apply(accumulator_.expire(node_.now()), ErrorCode::request_timed_out);
    wake_links();
  }
}

sim::EventId ProducerCore::sent_first(const ProducerBatch& batch) const {
  const auto found = batch.sends.empty() ? pending_.end() : pending_.find(batch.sends.front());
  return found == pending_.end() ? sim::EventId() : found->second->sent;
}

void ProducerCore::apply(const AccumulatorEffects& effects, ErrorCode error) {
  for (const auto id : effects.retried) {
    const auto& batch = *accumulator_.find(id);
    node_.record(client::BatchRetried{config_.client.client_id, batch.partition, error,
                                      batch.attempts, batch.count(), batch.base_sequence},
                 sent_first(batch));
  }
  for (const auto& done : effects.done) finish(done);
  if (transactions_) drop_doomed_batches();
  if (effects.refresh_metadata) cluster_.request_refresh();
  if (accumulator_.needs_identity()) lifecycle_.notify_all();
  progress_.notify_all();
  if (!effects.retried.empty()) wake_links();
}

LOGQUAKE_HOT void ProducerCore::finish(const SendDone& done) {
  const auto found = pending_.find(done.send);
  if (found == pending_.end()) return;
  const auto state = std::move(found->second);
  pending_.erase(found);
  const auto& client = config_.client.client_id;
  if (done.error == ErrorCode::none) {
    node_.record(client::RecordAcknowledged{client, session_, done.send.value(), done.partition,
                                            done.offset, config_.acks, config_.enable_idempotence,
                                            state->key_digest, state->value_digest},
                 state->sent);
    state->result = RecordMetadata{done.partition, done.offset, done.timestamp};
  } else {
    node_.record(client::RecordFailed{client, session_, done.send.value(), done.partition,
                                      done.error, done.is_indeterminate, done.message},
                 state->sent);
    state->result = kafka::Error{done.error, done.message};
    const bool is_ignored =
        state->sent == sim::EventId() && send_mistakes(node_).ignores_early_failure;
    if (transactions_ && !is_closed_ && !is_ignored)
      transactions_->on_send_failed(state->result->error());
  }
  if (state->callback) state->callback(*state->result);
  state->finished.notify_all();
  progress_.notify_all();
}

}  // namespace logquake::kafka
