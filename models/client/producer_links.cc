// The producer's two tasks per broker: one sends Produce requests, the other handles their responses.
#include <algorithm>
#include <utility>

#include "models/client/facts.h"
#include "models/client/library_behaviour.h"
#include "models/client/probes.h"
#include "models/client/producer_core.h"
#include "models/protocol/milliseconds.h"
#include "models/protocol/wire/record_batch.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::kafka {
namespace {

bool asks_for_metadata(const ProduceResponse& response, const LibraryBehaviour& library) {
  return std::ranges::any_of(response.responses, [&library](const auto& topic) {
    return std::ranges::any_of(topic.partition_responses, [&library](const auto& each) {
      return library.refreshes_metadata_after(each.error_code);
    });
  });
}

}  // namespace

void ProducerCore::add_links() {
  if (is_closed_) return;
  for (const auto broker : cluster_.metadata().brokers()) {
    auto& link = links_[broker];
    if (link) continue;
    link = std::make_unique<Link>(node_);
    link->broker = broker;
    const auto self = shared_from_this();
    const auto name = format("producer/{}/broker-{}", config_.client.client_id, broker);
    auto* raw = link.get();
    node_.spawn(name + "/send", [self, raw] { self->send_to(*raw); });
    node_.spawn(name + "/receive", [self, raw] { self->receive_from(*raw); });
  }
}

void ProducerCore::wake_links() {
  for (auto& [id, link] : links_) link->work.notify_all();
}

void ProducerCore::wake_leader(const TopicPartition& partition) {
  const auto leader = cluster_.metadata().leader(partition);
  const auto link = leader ? links_.find(leader->leader_id) : links_.end();
  if (link == links_.end()) {
    cluster_.request_refresh();  // the metadata task makes links
  } else {
    link->second->work.notify_all();
  }
}

LOGQUAKE_HOT std::vector<LedPartition> ProducerCore::led_by(BrokerId broker) const {
  std::vector<LedPartition> led;
  accumulator_.for_each_waiting([&](const TopicPartition& partition) {
    const auto leader = cluster_.metadata().leader(partition);
    if (transactions_ && !transactions_->may_send(partition)) return;
    if (leader && leader->leader_id == broker) led.push_back({partition, leader->leader_epoch});
  });
  return led;
}

void ProducerCore::send_to(Link& link) {
  while (!is_closed_) {
    auto led = led_by(link.broker);
    link.leads_nothing = led.empty();
    const auto ready = accumulator_.ready_at(led, node_.now());
    if (!ready || static_cast<std::int32_t>(link.in_flight.size()) >= config_.max_in_flight ||
        accumulator_.needs_identity() || link.awaits_metadata) {
      link.work.wait();
      continue;
    }
    if (*ready > node_.now()) {
      link.work.wait(*ready - node_.now());
      continue;
    }
    auto* connection = cluster_.connection(link.broker);
    const bool was_connected = connection && connection->check_ready();
    if (!connection || !connection->connect()) {
      cluster_.request_refresh();
      if (config_.client.library->counts_failed_connects) charge_waiting_batches(link);
      hold_until_refresh(link);
      const auto retry_at =
          connection ? connection->next_attempt() : node_.now() + config_.client.retry_backoff;
      link.work.wait(std::max(retry_at - node_.now(), Duration(1)));
      continue;
    }
    // Connecting took time: look again at who leads what.
    if (!was_connected) led = led_by(link.broker);
    const auto drained = accumulator_.drain(link.broker, led, node_.now());
    if (drained.empty()) {
      link.work.wait(config_.client.retry_backoff);
    } else {
      transmit(link, *connection, drained);
    }
  }
}

void ProducerCore::charge_waiting_batches(const Link& link) {
  for (const auto id : accumulator_.drain(link.broker, led_by(link.broker), node_.now()))
    apply(accumulator_.on_error(id, ErrorCode::network_exception, no_offset, node_.now()),
          ErrorCode::network_exception);
}

void ProducerCore::hold_until_refresh(Link& link) const {
  if (config_.client.library->awaits_metadata_after_error && cluster_.wants_refresh())
    link.awaits_metadata = true;
}

ProduceRequest ProducerCore::request_of(const std::vector<BatchId>& batches) const {
  ProduceRequest request;
  request.acks = config_.acks;
  request.transactional_id = config_.transactional_id;
  request.timeout_ms =
      milliseconds(config_.replication_timeout.value_or(config_.client.request_timeout));
  for (auto next = batches.begin(); next != batches.end();) {
    const auto& batch = *accumulator_.find(*next++);
    std::vector<Record> rebatched;
    for (; next != batches.end() && accumulator_.find(*next)->partition == batch.partition;
         ++next) {
      if (rebatched.empty()) rebatched = batch.records;
      const auto& more = accumulator_.find(*next)->records;
      rebatched.insert(rebatched.end(), more.begin(), more.end());
    }
    wire::BatchHeader header;
    header.compression = config_.compression;
    header.is_transactional = transactions_ != nullptr;
    header.producer_id = batch.producer_id;
    header.producer_epoch = batch.producer_epoch;
    header.base_sequence = batch.base_sequence;
    if (request.topic_data.empty() || request.topic_data.back().name != batch.partition.topic) {
      request.topic_data.emplace_back().name = batch.partition.topic;
    }
    request.topic_data.back().partition_data.push_back(
        {batch.partition.partition,
         RecordData(wire::encode_records(header, rebatched.empty() ? batch.records : rebatched))});
  }
  return request;
}

void ProducerCore::transmit(Link& link, BrokerConnection& connection,
                            const std::vector<BatchId>& batches) {
  auto request = request_of(batches);
  node_.set_cause(sent_first(*accumulator_.find(batches.front())));
  for (const auto id : batches) {
    if (const auto& batch = *accumulator_.find(id); batch.reuses_sequence)
      node_.record(
          client::SequenceReused{config_.client.client_id, batch.partition, batch.base_sequence});
  }
  if (config_.acks == 0) {
    const auto sent = connection.send_unanswered(std::move(request));
    for (const auto id : batches) {
      if (sent) {
        apply(accumulator_.on_success(id, no_offset, no_timestamp), ErrorCode::none);
      } else {
        on_broken({{}, {id}, {}}, ErrorCode::network_exception);
      }
    }
    return;
  }
  const auto id = connection.send_in(
      transactions_ ? transactions_->produce_version() : std::int16_t{-1}, std::move(request));
  if (!id) {
    on_broken({{}, batches, {}}, ErrorCode::network_exception);
    return;
  }
  link.in_flight.push_back({*id, batches, node_.now(), &connection});
  link.answers.notify_all();
}

void ProducerCore::receive_from(Link& link) {
  while (!is_closed_) {
    if (link.in_flight.empty()) {
      link.answers.wait();
      continue;
    }
    const auto request = link.in_flight.front();
    // Not asked for by broker: metadata may have forgotten the broker since the request was sent.
    BrokerConnection* connection = request.connection;
    const auto& library = *config_.client.library;
    auto deadline = request.sent_at + config_.client.request_timeout;
    if (const auto* batch = accumulator_.find(request.batches.front());
        batch != nullptr && library.ends_requests_at_expiry)
      deadline = std::min(deadline, batch->created + config_.delivery_timeout +
                                        node_.random().between(Duration::zero(), Duration(1s)));
    const auto left = std::max(deadline - node_.now(), Duration::zero());
    const auto response = connection->await<ProduceResponse>(request.id, left);
    link.in_flight.pop_front();
    if (response) {
      on_response(request, *response);
    } else {
      on_broken(request, client_error(response.error()).code);
      if (library.counts_broken_connections) charge_waiting_batches(link);
    }
    if (!response || asks_for_metadata(*response, library)) hold_until_refresh(link);
    if (library.expires_whole_partitions || library.ends_requests_at_expiry)
      lifecycle_.notify_all();
    link.work.notify_all();
  }
}

void ProducerCore::on_response(const InFlight& request, const ProduceResponse& response) {
  const ProducePartitionResult* previous = nullptr;
  Offset next_offset = no_offset;  // Rebatched batches follow one another in the log.
  for (const auto id : request.batches) {
    const auto* batch = accumulator_.find(id);
    if (!batch) continue;  // expired meanwhile
    const ProducePartitionResult* result = nullptr;
    for (const auto& topic : response.responses) {
      for (const auto& partition : topic.partition_responses) {
        if (topic.name == batch->partition.topic && partition.index == batch->partition.partition)
          result = &partition;
      }
    }
    if (!result) {
      on_broken({{}, {id}, {}}, ErrorCode::unknown_server_error);
    } else if (result->error_code == ErrorCode::none) {
      const auto offset =
          std::exchange(previous, result) == result ? next_offset : result->base_offset;
      next_offset = offset + batch->count();
      apply(accumulator_.on_success(id, offset, result->log_append_time), ErrorCode::none);
    } else {
      if (result->error_code == ErrorCode::duplicate_sequence_number) {
        node_.probe(duplicate_acknowledged);
      }
      const auto& rejected = result->record_errors;
      const auto why =
          rejected.empty() ? "" : rejected.front().batch_index_error_message.value_or("");
      apply(
          accumulator_.on_error(id, result->error_code, result->log_start_offset, node_.now(), why),
          result->error_code);
    }
  }
}

void ProducerCore::on_broken(const InFlight& request, ErrorCode error) {
  node_.probe(produce_answer_lost);
  if (transactions_) transactions_->note_lost(ApiKey::produce);
  for (const auto id : request.batches)
    apply(accumulator_.on_error(id, error, no_offset, node_.now()), error);
}

}  // namespace logquake::kafka
