#include "models/broker/server/produce_handler.h"

#include <algorithm>
#include <utility>

#include "models/broker/facts.h"
#include "models/broker/replication_defects.h"
#include "models/broker/transactions/transaction_verifier.h"
#include "models/protocol/wire/record_batch.h"
#include "sim/base/small_vector.h"

namespace logquake::kafka {

namespace {

constexpr std::string_view admin_client =
    "__admin_client";  // may write to internal topics (K-LOG-16)

bool is_any_transactional(const ProduceRequest& request) {
  return std::ranges::any_of(request.topic_data, [](const ProduceTopic& topic) {
    return std::ranges::any_of(topic.partition_data, [](const ProducePartition& data) {
      return wire::has_transactional_bit(data.records.view()) &&
             wire::read_header(data.records.view()).ok();
    });
  });
}

/// Refusals that a broker expects come without (K-API-P3).
bool tells_log_start(ErrorCode refusal) {
  return refusal != ErrorCode::not_leader_or_follower && refusal != ErrorCode::message_too_large &&
         refusal != ErrorCode::record_list_too_large && refusal != ErrorCode::corrupt_message &&
         refusal != ErrorCode::kafka_storage_error;
}

/// What the defect broker.stores-nothing answers with: the offsets that the batch would have got.
Result<LeaderAppend, AppendError> pretend_to_append(const Partition& partition,
                                                    const RecordData& records) {
  const auto header = wire::read_header(records.view());
  if (!header || !partition.replica().is_leader())
    return AppendError{ErrorCode::not_leader_or_follower, "it leads nothing", {}};
  const Offset base = partition.log().log_end();
  return LeaderAppend{{.base_offset = base, .last_offset = base + header->last_offset_delta},
                      partition.replica().leader_epoch()};
}

}  // namespace

ProduceHandler::ProduceHandler(sim::Node& node, ReplicaManager& replicas,
                               const MetadataImage& metadata, TransactionVerifier* verifier)
    : node_(node),
      replicas_(replicas),
      metadata_(metadata),
      verifier_(verifier),
      mistakes_{
          .stores_nothing = node.has(stores_nothing),
          .acknowledges_early = node.has(stores_nothing) || node.has(ack_before_replication)} {}

ErrorCode ProduceHandler::check(const ProduceRequest& request, const TopicPartition& partition,
                                const RecordData& records, std::string_view client_id) const {
  if (metadata_.partition(partition) == nullptr) return ErrorCode::unknown_topic_or_partition;
  if (const auto error = check_request_shape(records.view()); error != ErrorCode::none)
    return error;
  if (request.acks < -1 || request.acks > 1) return ErrorCode::invalid_required_acks;
  if (is_internal(partition.topic) && client_id != admin_client)
    return ErrorCode::invalid_topic_exception;
  return ErrorCode::none;
}

void ProduceHandler::refuse(const TopicPartition& partition, ProducePartitionResult& result,
                            ErrorCode error, Offset appended_up_to) {
  result.error_code = error;
  result.base_offset = no_offset;
  result.log_append_time = no_timestamp;
  node_.record(ProduceRefused{.partition = partition,
                              .broker = replicas_.self(),
                              .error = std::string(name_of(error)),
                              .appended = appended_up_to != no_offset,
                              .last_offset = appended_up_to});
}

Outcome<AppendConditions> ProduceHandler::admit(const ProduceRequest& request, Partition& partition,
                                                const RecordData& records, std::int16_t version) {
  if (!request.transactional_id || !wire::has_transactional_bit(records.view()))
    return AppendConditions{};
  auto admitted = verifier_->admit(*request.transactional_id, *wire::read_header(records.view()),
                                   partition, version >= produce_of_v2);
  constexpr std::int16_t knows_abortable = 11;  // K-TXN-51
  if (admitted.is(ErrorCode::transaction_abortable) && version < knows_abortable)
    return Error{ErrorCode::invalid_txn_state};
  return admitted;
}

std::optional<PendingAppend> ProduceHandler::append(const ProduceRequest& request,
                                                    const TopicPartition& partition,
                                                    const RecordData& records,
                                                    ProducePartitionResult& result,
                                                    std::int16_t version) {
  const auto found = replicas_.find(partition);
  if (!found) {
    refuse(partition, result, found.error().code);
    return std::nullopt;
  }
  const auto conditions = admit(request, **found, records, version);
  if (!conditions) {
    refuse(partition, result, conditions.error().code);
    return std::nullopt;
  }
  auto done = mistakes_.stores_nothing
                  ? pretend_to_append(**found, records)
                  : (*found)->append(records, request.acks, AppendOrigin::client, *conditions);
  if (!done) {
    refuse(partition, result, done.error().code);
    result.error_message = done.error().message;
    if (tells_log_start(result.error_code)) result.log_start_offset = (*found)->log().log_start();
    for (const auto& record : done.error().records)
      result.record_errors.push_back({record.index, record.message});
    return std::nullopt;
  }
  result.base_offset = done->appended.base_offset;
  result.log_append_time = done->appended.append_time;
  result.log_start_offset = (*found)->log().log_start();
  return PendingAppend{*found, std::move(*done)};
}

ProduceResponse ProduceHandler::handle(const ProduceRequest& request, std::string_view client_id,
                                       std::int16_t version) {
  const bool lacks_id = (!request.transactional_id || verifier_ == nullptr) &&
                        is_any_transactional(request);  // K-LOG-12
  ProduceResponse response;
  std::vector<PendingAppend> appended;
  SmallVector<ProducePartitionResult*, 4> results;  // of those appended
  response.responses.reserve(request.topic_data.size());
  for (const auto& topic : request.topic_data) {
    response.responses.emplace_back().name = topic.name;
    auto& answers = response.responses.back().partition_responses;
    answers.reserve(topic.partition_data.size());  // `results` points into it
    for (const auto& data : topic.partition_data) {
      const TopicPartition partition{topic.name, data.index};
      auto& result = answers.emplace_back();
      result.index = data.index;
      const auto error = lacks_id ? ErrorCode::transactional_id_authorization_failed
                                  : check(request, partition, data.records, client_id);
      if (error != ErrorCode::none) {
        refuse(partition, result, error);
      } else if (auto done = append(request, partition, data.records, result, version)) {
        appended.push_back(std::move(*done));
        results.push_back(&result);
      }
    }
  }

  std::vector<ErrorCode> errors;
  if (request.acks == -1 && !appended.empty() && !mistakes_.acknowledges_early) {
    errors =
        replicas_.wait_for_acknowledgement(appended, std::chrono::milliseconds(request.timeout_ms));
  }
  errors.resize(appended.size(), ErrorCode::none);
  for (std::size_t i = 0; i < appended.size(); ++i) {
    const PendingAppend& done = appended[i];
    if (errors[i] != ErrorCode::none) {
      refuse(done.partition->id(), *results[i], errors[i], done.append.appended.last_offset);
      continue;
    }
    node_.record(ProduceAcknowledged{.partition = done.partition->id(),
                                     .leader = replicas_.self(),
                                     .epoch = done.append.epoch,
                                     .base_offset = done.append.appended.base_offset,
                                     .last_offset = done.append.appended.last_offset,
                                     .acks = request.acks});
  }
  return response;
}

bool has_error(const ProduceResponse& response) {
  return std::ranges::any_of(response.responses, [](const ProduceTopicResult& topic) {
    return std::ranges::any_of(topic.partition_responses, [](const ProducePartitionResult& result) {
      return result.error_code != ErrorCode::none;
    });
  });
}

}  // namespace logquake::kafka
