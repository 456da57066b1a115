#include "models/broker/server/error_responses.h"

#include <type_traits>
#include <utility>
#include <vector>

#include "models/broker/server/request_entries.h"

namespace logquake::kafka {
namespace injected {
namespace {

EntryFilter filter_of(const RequestFault& fault) {
  if (fault.topic.empty()) return nullptr;
  return [&fault](std::string_view name) { return name == fault.topic; };
}

class Failure {
 public:
  Failure(std::int16_t version, ErrorCode error, const EntryFilter& fails,
          const ExecuteRequest& execute)
      : version_(version), error_(error), fails_(fails), execute_(execute) {}

  /// Requests about configurations, those that describe groups, and all whose response has one error for the whole.
  template <class Request>
  typename Request::Response of(const Request& request) const {
    if constexpr (requires { request.resources; }) {
      auto [failed, response] = split(request);
      for (const auto& each : failed) {
        if constexpr (std::is_same_v<Request, DescribeConfigsRequest>) {
          response.results.push_back({error_, {}, each.resource_type, each.resource_name});
        } else {
          response.responses.push_back({error_, {}, each.resource_type, each.resource_name});
        }
      }
      return response;
    } else if constexpr (requires { request.group_ids; }) {
      auto [failed, response] = split(request);
      for (const auto& group : failed) response.groups.push_back({error_, {}, group});
      return response;
    } else {
      return {.error_code = error_};
    }
  }

  ProduceResponse of(const ProduceRequest& request) const {
    // A broker gives these only for a batch that is in its log. Clients take the last for a success.
    if (error_ == ErrorCode::not_enough_replicas_after_append ||
        error_ == ErrorCode::request_timed_out || error_ == ErrorCode::duplicate_sequence_number)
      return after_append(request);
    auto [failed, response] = split(request);
    for (const auto& topic : failed) {
      response.responses.push_back({topic.name});
      for (const auto& each : topic.partition_data)
        response.responses.back().partition_responses.push_back({each.index, error_});
    }
    return response;
  }

  FetchResponse of(FetchRequest request) const {
    // The session would not know what the client was told, so it is closed (K-API-1b).
    if (request.session_id != 0) (void)run(FetchRequest{.session_id = request.session_id});
    constexpr std::int16_t has_sessions = 7;
    if (version_ >= has_sessions && (error_ == ErrorCode::fetch_session_id_not_found ||
                                     error_ == ErrorCode::invalid_fetch_session_epoch ||
                                     error_ == ErrorCode::fetch_session_topic_id_error))
      return {.error_code = error_};
    request.session_epoch = -1;
    request.max_wait_ms = 0;  // an error is returned at once
    auto [failed, response] = split(request);
    for (const auto& topic : failed) {
      response.responses.push_back({topic.topic});
      for (const auto& each : topic.partitions)
        response.responses.back().partitions.push_back({each.partition, error_});
    }
    return response;
  }

  MetadataResponse of(MetadataRequest request) const {
    const auto failed = take_failed(request);
    auto response = run(request);  // clients need the list of brokers in any case
    for (auto& topic : response.topics) {
      if (is_about(topic, fails_)) topic = {error_, topic.name};
    }
    for (const auto& topic : failed) response.topics.push_back({error_, topic.name});
    return response;
  }

  OffsetFetchResponse of(const OffsetFetchRequest& request) const {
    constexpr std::int16_t has_group_error = 2;
    if (version_ >= has_group_error && !is_partition_error()) return {.error_code = error_};
    auto response = run(request);
    for (auto& topic : response.topics) {
      if (!is_about(topic, fails_)) continue;
      for (auto& each : topic.partitions)
        each = {.partition_index = each.partition_index, .metadata = "", .error_code = error_};
    }
    return response;
  }

  OffsetDeleteResponse of(const OffsetDeleteRequest& request) const {
    return is_partition_error() ? per_partition(request) : OffsetDeleteResponse{error_};
  }
  OffsetCommitResponse of(const OffsetCommitRequest& request) const {
    return per_partition(request);
  }
  ListOffsetsResponse of(const ListOffsetsRequest& request) const { return per_partition(request); }
  DeleteRecordsResponse of(const DeleteRecordsRequest& request) const {
    return per_partition(request);
  }

  OffsetForLeaderEpochResponse of(const OffsetForLeaderEpochRequest& request) const {
    auto [failed, response] = split(request);
    for (const auto& topic : failed) {
      response.topics.push_back({topic.topic});
      for (const auto& each : topic.partitions)
        response.topics.back().partitions.push_back({error_, each.partition});
    }
    return response;
  }

  ElectLeadersResponse of(const ElectLeadersRequest& request) const {
    auto [failed, response] = split(request);
    auto& results = response.replica_election_results;
    if (results.empty() && response.error_code == ErrorCode::none) response.error_code = error_;
    for (const auto& topic : failed) {
      results.push_back({topic.topic});
      for (const auto each : topic.partitions)
        results.back().partition_result.push_back({each, error_});
    }
    return response;
  }

  AlterPartitionReassignmentsResponse of(const AlterPartitionReassignmentsRequest& request) const {
    auto [failed, response] = split(request);
    if (response.responses.empty() && response.error_code == ErrorCode::none)
      response.error_code = error_;
    fail_partitions(failed, response.responses);
    return response;
  }

  CreateTopicsResponse of(const CreateTopicsRequest& request) const {
    auto [failed, response] = split(request);
    for (const auto& topic : failed)
      response.topics.push_back({.name = topic.name, .error_code = error_});
    return response;
  }

  DeleteTopicsResponse of(const DeleteTopicsRequest& request) const {
    auto [failed, response] = split(request);
    for (const auto& topic : failed) response.responses.push_back({topic, error_});
    return response;
  }

  CreatePartitionsResponse of(const CreatePartitionsRequest& request) const {
    auto [failed, response] = split(request);
    for (const auto& topic : failed) response.results.push_back({topic.name, error_});
    return response;
  }

  DescribeGroupsResponse of(const DescribeGroupsRequest& request) const {
    auto [failed, response] = split(request);
    for (const auto& group : failed) response.groups.push_back({error_, group});
    return response;
  }

  DeleteGroupsResponse of(const DeleteGroupsRequest& request) const {
    auto [failed, response] = split(request);
    for (const auto& group : failed) response.results.push_back({group, error_});
    return response;
  }

  JoinGroupResponse of(const JoinGroupRequest& request) const {
    return {.error_code = error_, .protocol_name = "", .member_id = request.member_id};
  }

  DescribeShareGroupOffsetsResponse of(const DescribeShareGroupOffsetsRequest& request) const {
    DescribeShareGroupOffsetsResponse response;
    for (const auto& group : request.groups)
      response.groups.push_back({group.group_id, {}, error_});
    return response;
  }

  ShareFetchResponse of(const ShareFetchRequest& request) const {
    return of_share_session(request);
  }
  ShareAcknowledgeResponse of(const ShareAcknowledgeRequest& request) const {
    return of_share_session(request);
  }

  template <class Operation>
  ShareStateResponse<Operation> of(const ShareStateRequest<Operation>& request) const {
    ShareStateResponse<Operation> response;
    for (const auto& topic : request.state_topics) {
      auto& results = response.results.emplace_back(topic.topic_id).partitions;
      for (const auto& each : topic.partitions) results.push_back({each.partition, error_});
    }
    return response;
  }

  /// Partitions are added all or none.
  AddPartitionsToTxnResponse of(const AddPartitionsToTxnRequest& request) const {
    constexpr std::int16_t between_brokers = 4;
    AddPartitionsToTxnResponse response;
    if (version_ >= between_brokers) response.error_code = error_;
    for (const auto& topic : request.topics) {
      const auto error = is_about(topic, fails_) || !is_partition_error()
                             ? error_
                             : ErrorCode::operation_not_attempted;
      response.results_by_topic.push_back({topic.name});
      for (const auto each : topic.partitions)
        response.results_by_topic.back().results_by_partition.push_back({each, error});
    }
    return response;
  }

  TxnOffsetCommitResponse of(const TxnOffsetCommitRequest& request) const {
    return per_partition(request);
  }
  DescribeProducersResponse of(const DescribeProducersRequest& request) const {
    return per_partition(request);
  }

  WriteTxnMarkersResponse of(const WriteTxnMarkersRequest& request) const {
    WriteTxnMarkersResponse response;
    for (const auto& marker : request.markers) {
      response.markers.push_back({marker.producer_id});
      fail_partitions(marker.topics, response.markers.back().topics);
    }
    return response;
  }

  DescribeTransactionsResponse of(const DescribeTransactionsRequest& request) const {
    auto [failed, response] = split(request);
    for (const auto& id : failed) response.transaction_states.push_back({error_, id});
    return response;
  }

  DescribeLogDirsResponse of(const DescribeLogDirsRequest& request) const {
    // Older versions report a denial as an empty list, and other errors per directory.
    constexpr std::int16_t has_top_level_error = 3;
    if (version_ >= has_top_level_error || error_ == ErrorCode::cluster_authorization_failed)
      return {.error_code = error_};
    auto response = run(request);
    for (auto& directory : response.results) directory = {error_, directory.log_dir};
    return response;
  }

  DescribeTopicPartitionsResponse of(const DescribeTopicPartitionsRequest& request) const {
    auto response = run(request);
    for (auto& topic : response.topics) {
      if (is_about(topic.name.value_or(""), fails_)) topic = {error_, topic.name};
    }
    return response;
  }

 private:
  /// In responses about a group's offsets, any other error is the whole group's.
  bool is_partition_error() const {
    return error_ == ErrorCode::unknown_topic_or_partition ||
           error_ == ErrorCode::topic_authorization_failed ||
           error_ == ErrorCode::unstable_offset_commit ||
           error_ == ErrorCode::group_subscribed_to_topic;
  }

  template <class Request, class Response = typename Request::Response>
  Response run(const Request& request) const {
    const sim::Payload body = execute_(request);
    const auto* response = body.as<Response>();
    return response != nullptr ? *response : Response{};
  }

  template <class Request>
  using Entries = std::remove_pointer_t<decltype(entries_of(std::declval<Request&>()))>;

  template <class Request>
  Entries<Request> take_failed(Request& request) const {
    Entries<Request> failed;
    if (auto* entries = entries_of(request)) {
      for (const auto& entry : std::exchange(*entries, {}))
        (is_about(entry, fails_) ? failed : *entries).push_back(entry);
    }
    return failed;
  }

  template <class Request>
  struct Split {
    Entries<Request> failed;
    typename Request::Response response_to_rest{};
  };

  template <class Request>
  Split<Request> split(Request request) const {
    Split<Request> parts{take_failed(request)};
    if (const auto* rest = entries_of(request); rest != nullptr && !rest->empty())
      parts.response_to_rest = run(request);
    return parts;
  }

  /// The broker gets the request without what fails, so that the epoch of the session advances.
  template <class Request>
  typename Request::Response of_share_session(Request request) const {
    if (error_ == ErrorCode::share_session_not_found ||
        error_ == ErrorCode::invalid_share_session_epoch ||
        error_ == ErrorCode::share_session_limit_reached ||
        error_ == ErrorCode::group_authorization_failed)
      return {.error_code = error_};
    constexpr bool fetches = std::is_same_v<Request, ShareFetchRequest>;
    const auto failed = take_failed(request);
    if constexpr (fetches) {
      // The client takes these partitions for members of its session, unless it may not read them.
      for (auto topic :
           error_ == ErrorCode::topic_authorization_failed ? decltype(failed)() : failed) {
        for (auto& each : topic.partitions) each.acknowledgement_batches.clear();
        request.topics.push_back(std::move(topic));
        request.max_records = 0;
      }
    }
    auto response = run(request);
    for (const auto& topic : failed) {
      auto& results = response.responses.emplace_back(topic.topic_id).partitions;
      for (const auto& each : topic.partitions) {
        results.push_back({each.partition_index, error_});
        results.back().current_leader = {};
        if constexpr (fetches) {
          if (!each.acknowledgement_batches.empty()) results.back().acknowledge_error_code = error_;
        }
      }
    }
    return response;
  }

  template <class Topics, class Results>
  void fail_partitions(const Topics& topics, Results& results) const {
    for (const auto& topic : topics) {
      results.push_back({topic.name});
      if constexpr (requires { topic.partition_indexes; }) {
        for (const auto each : topic.partition_indexes)
          results.back().partitions.push_back({each, error_});
      } else {
        for (const auto& each : topic.partitions)
          results.back().partitions.push_back(
              {.partition_index = each.partition_index, .error_code = error_});
      }
    }
  }

  template <class Request>
  typename Request::Response per_partition(const Request& request) const {
    auto [failed, response] = split(request);
    fail_partitions(failed, response.topics);
    return response;
  }

  ProduceResponse after_append(const ProduceRequest& request) const {
    auto response = run(request);
    for (auto& topic : response.responses) {
      for (auto& each : topic.partition_responses) {
        if (is_about(topic, fails_) && each.error_code == ErrorCode::none) each.error_code = error_;
      }
    }
    return response;
  }

  std::int16_t version_;
  ErrorCode error_;
  const EntryFilter& fails_;
  const ExecuteRequest& execute_;
};

}  // namespace
}  // namespace injected

bool can_fail(const sim::Payload& request, const RequestFault& fault) {
  if (fault.error == ErrorCode::none) {
    const auto* produce = request.as<ProduceRequest>();
    // With acks=0 there is no response to delay or to drop.
    if (produce != nullptr && produce->acks == 0 && fault.drop != RequestFault::Drop::connection &&
        fault.drop != RequestFault::Drop::request && !fault.holds_request)
      return false;
    if (fault.topic.empty()) return true;
  }
  bool found = false;
  injected::visit_request(request, [&](auto typed) {
    const auto* entries = injected::entries_of(typed);
    found = entries == nullptr;
    if (found) return;
    for (const auto& entry : *entries)
      found = found || injected::is_about(entry, injected::filter_of(fault));
  });
  return found;
}

sim::Payload error_response(const sim::Payload& request, std::int16_t version,
                            const RequestFault& fault, const ExecuteRequest& execute) {
  return error_response_for(request, version, fault.error, injected::filter_of(fault), execute);
}

sim::Payload error_response_for(const sim::Payload& request, std::int16_t version, ErrorCode error,
                                const EntryFilter& fails, const ExecuteRequest& execute) {
  const injected::Failure failure(version, error, fails, execute);
  sim::Payload response;
  injected::visit_request(request, [&](const auto& typed) { response = failure.of(typed); });
  return response;
}

}  // namespace logquake::kafka
