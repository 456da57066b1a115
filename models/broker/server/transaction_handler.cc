#include "models/broker/server/transaction_handler.h"

#include <algorithm>
#include <map>
#include <set>

#include "models/broker/transaction_defects.h"

namespace logquake::kafka {

namespace {

struct VerificationMistakes {
  bool skips_offsets = false;
};

VerificationMistakes verification_mistakes(sim::Node& node) {
  return {.skips_offsets = node.has(offsets_unverified)};
}

/// Older clients know PRODUCER_FENCED as INVALID_PRODUCER_EPOCH.
ErrorCode fenced_for(ErrorCode error, bool knows_fenced) {
  return error == ErrorCode::producer_fenced && !knows_fenced ? ErrorCode::invalid_producer_epoch
                                                              : error;
}

OffsetCommitRequest as_offset_commit(const TxnOffsetCommitRequest& request) {
  OffsetCommitRequest plain{request.group_id, request.generation_id, request.member_id,
                            request.group_instance_id};
  for (const auto& topic : request.topics) {
    plain.topics.push_back({topic.name});
    for (const auto& each : topic.partitions)
      plain.topics.back().partitions.push_back({each.partition_index, each.committed_offset,
                                                each.committed_leader_epoch,
                                                each.committed_metadata});
  }
  return plain;
}

}  // namespace

void TransactionHandler::serve(RequestDispatcher& dispatcher) {
  const auto by_version = [this](const auto& request, const RequestContext& context) {
    return handle(request, context.api_version);
  };
  dispatcher.serve<InitProducerIdRequest>(by_version);
  dispatcher.serve<AddPartitionsToTxnRequest>(by_version);
  dispatcher.serve<AddOffsetsToTxnRequest>(by_version);
  dispatcher.serve<EndTxnRequest>(by_version);
  dispatcher.serve<TxnOffsetCommitRequest>(by_version);
  dispatcher.serve<WriteTxnMarkersRequest>(by_version);
}

InitProducerIdResponse TransactionHandler::handle(const InitProducerIdRequest& request,
                                                  std::int16_t version) {
  if (!request.transactional_id) return producer_ids.handle(request);
  auto response = coordinator.init(*request.transactional_id, request);
  response.error_code = fenced_for(response.error_code, version >= 4);
  return response;
}

AddPartitionsToTxnResponse TransactionHandler::handle(const AddPartitionsToTxnRequest& request,
                                                      std::int16_t version) {
  AddPartitionsToTxnResponse response;
  if (version < 4)
    response.results_by_topic = add({request.transactional_id, request.producer_id,
                                     request.producer_epoch, false, request.topics},
                                    version);
  for (const auto& each : request.transactions)
    response.results_by_transaction.push_back({each.transactional_id, add(each, version)});
  return response;
}

std::vector<AddPartitionsToTxnTopicResult> TransactionHandler::add(
    const AddPartitionsToTxnTransaction& transaction, std::int16_t version) {
  std::set<TopicPartition> known;
  std::set<TopicPartition> unknown;
  for (const auto& topic : transaction.topics) {
    for (const auto number : topic.partitions)
      (metadata.partition({topic.name, number}) != nullptr ? known : unknown)
          .insert({topic.name, number});
  }
  const ProducerIdentity producer{transaction.producer_id, transaction.producer_epoch};
  auto of_all = unknown.empty() ? ErrorCode::none : ErrorCode::operation_not_attempted;
  if (unknown.empty() && !transaction.verify_only)
    of_all = coordinator.add(transaction.transactional_id, producer, known);
  std::vector<AddPartitionsToTxnTopicResult> results;
  for (const auto& topic : transaction.topics) {
    results.push_back({topic.name});
    for (const auto number : topic.partitions) {
      auto error =
          unknown.contains({topic.name, number}) ? ErrorCode::unknown_topic_or_partition : of_all;
      if (error == ErrorCode::none && transaction.verify_only)
        error = coordinator.verify(transaction.transactional_id, producer, {topic.name, number});
      results.back().results_by_partition.push_back({number, fenced_for(error, version >= 2)});
    }
  }
  return results;
}

AddOffsetsToTxnResponse TransactionHandler::handle(const AddOffsetsToTxnRequest& request,
                                                   std::int16_t version) {
  const auto error =
      coordinator.add(request.transactional_id, {request.producer_id, request.producer_epoch},
                      {home_of(request.group_id)});
  return {.error_code = fenced_for(error, version >= 2)};
}

EndTxnResponse TransactionHandler::handle(const EndTxnRequest& request, std::int16_t version) {
  auto response = coordinator.end(request, version >= end_txn_of_v2);
  response.error_code = fenced_for(response.error_code, version >= 2);
  return response;
}

Outcome<PendingAppend> TransactionHandler::append(const TopicPartition& partition, Bytes batch,
                                                  const AppendConditions& conditions) {
  const auto found = replicas.find(partition);
  if (!found) return found.error();
  auto checked = conditions;
  if (partition.topic == offsets_topic) {
    // A load that is under way would miss the batch.
    if (!groups.groups().has_loaded(partition.partition))
      return Error{ErrorCode::not_leader_or_follower};
    checked.leader_epoch = (*found)->replica().leader_epoch();
  }
  const auto done =
      (*found)->append(RecordData(std::move(batch)), -1, AppendOrigin::coordinator, checked);
  if (!done) return Error{done.error().code};
  return PendingAppend{*found, *done};
}

Outcome<AppendConditions> TransactionHandler::admit_offsets(const TxnOffsetCommitRequest& request,
                                                            std::int16_t version) {
  const auto found = replicas.find(home_of(request.group_id));
  if (!found) return found.error();
  const bool is_v2 = version >= txn_offset_commit_of_v2;
  if (!is_v2 && verification_mistakes(node).skips_offsets) return AppendConditions{};
  auto admitted =
      verifier.admit(request.transactional_id,
                     {.producer_id = request.producer_id, .producer_epoch = request.producer_epoch},
                     **found, is_v2);
  if (admitted.is(ErrorCode::transaction_abortable) && version < 4)
    return Error{ErrorCode::invalid_txn_state};
  return admitted;
}

TxnOffsetCommitResponse TransactionHandler::handle(const TxnOffsetCommitRequest& request,
                                                   std::int16_t version) {
  // Unknown partitions are refused first, then the transaction is checked, and the member last.
  const auto exists = [this](const auto& topic, const auto& each) {
    return metadata.partition({topic.name, each.partition_index}) != nullptr;
  };
  const auto refusal = [&](ErrorCode error) {
    TxnOffsetCommitResponse refused;
    for (const auto& topic : request.topics) {
      refused.topics.push_back({topic.name});
      for (const auto& each : topic.partitions)
        refused.topics.back().partitions.push_back(
            {each.partition_index,
             exists(topic, each) ? error : ErrorCode::unknown_topic_or_partition});
    }
    return refused;
  };
  const bool has_known = std::ranges::any_of(request.topics, [&](const auto& topic) {
    return std::ranges::any_of(topic.partitions,
                               [&](const auto& each) { return exists(topic, each); });
  });
  if (!has_known) return refusal(ErrorCode::unknown_topic_or_partition);
  const auto conditions = admit_offsets(request, version);
  if (!conditions && groups.groups().has_loaded(home_of(request.group_id).partition))
    return refusal(offset_commit_error(conditions.error().code));
  std::vector<PendingAppend> appended;
  const auto write_offsets = [&](std::vector<Record> records) -> Outcome<Offset> {
    if (!conditions) return conditions.error();
    auto batch = wire::make_batch(std::move(records));
    batch.header.is_transactional = true;
    batch.header.producer_id = request.producer_id;
    batch.header.producer_epoch = request.producer_epoch;
    batch.header.base_sequence = 0;
    const auto done = append(home_of(request.group_id), wire::encode(batch).value(), *conditions);
    if (!done) return done.error();
    appended.push_back(*done);
    return done->append.appended.base_offset;
  };
  auto response = groups.offsets().commit_in_transaction(as_offset_commit(request),
                                                         request.producer_id, write_offsets);
  for (const auto error :
       replicas.wait_for_acknowledgement(appended, config.offsets_commit_timeout)) {
    for (auto& topic : response.topics) {
      for (auto& each : topic.partitions) {
        if (each.error_code == ErrorCode::none) each.error_code = offset_commit_error(error);
      }
    }
  }
  return {.topics = std::move(response.topics)};
}

WriteTxnMarkersResponse TransactionHandler::handle(const WriteTxnMarkersRequest& request,
                                                   std::int16_t /*version*/) {
  WriteTxnMarkersResponse response;
  for (const auto& marker : request.markers) response.markers.push_back(write(marker));
  return response;
}

WrittenTxnMarker TransactionHandler::write(const WritableTxnMarker& marker) {
  const auto batch = wire::encode_marker(marker.producer_id, marker.producer_epoch,
                                         {marker.transaction_result, marker.coordinator_epoch},
                                         unix_milliseconds(node.wall_clock()));
  std::map<TopicPartition, ErrorCode> errors;
  std::vector<PendingAppend> appended;
  for (const auto& topic : marker.topics) {
    for (const auto number : topic.partition_indexes) {
      const auto done =
          append({topic.name, number}, batch, {.is_v2 = marker.transaction_version >= 2});
      if (done) {
        appended.push_back(*done);
      } else {
        errors[{topic.name, number}] = done.error().code;
      }
    }
  }
  const auto replicated = replicas.wait_for_acknowledgement(appended, config.request_timeout);
  for (std::size_t at = 0; at < appended.size(); ++at) {
    const auto& partition = appended[at].partition->id();
    errors[partition] = replicated[at];
    if (partition.topic == offsets_topic && replicated[at] == ErrorCode::none)
      groups.offsets().on_marker(partition.partition, marker.producer_id,
                                 appended[at].append.appended.base_offset,
                                 marker.transaction_result);
  }
  WrittenTxnMarker written{marker.producer_id};
  for (const auto& [partition, error] : errors) {
    if (written.topics.empty() || written.topics.back().name != partition.topic)
      written.topics.push_back({partition.topic});
    written.topics.back().partitions.push_back({partition.partition, error});
  }
  return written;
}

}  // namespace logquake::kafka
