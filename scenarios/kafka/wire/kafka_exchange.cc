#include "scenarios/kafka/wire/kafka_exchange.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "models/protocol/adapter_apis.h"
#include "models/protocol/admin.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/describe_cluster.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/produce.h"
#include "models/protocol/share_fetch.h"
#include "scenarios/kafka/wire/old_records.h"
#include "sim/base/format.h"

namespace logquake::kafka::door {
namespace {

using scenario::Advertise;
using scenario::KafkaExchange;
using scenario::TopicIds;
using Answers = std::vector<sim::Payload>;

constexpr std::int16_t fetches_by_id = 13;
constexpr std::int16_t deletes_by_id = 6;
constexpr std::int16_t produces_by_id = 13;
constexpr std::int16_t offsets_by_id = 10;

/// One question, whose answer `mend` changes.
template <class Request, class Mend>
KafkaExchange one(Request request, Mend mend) {
  return {{sim::Payload(std::move(request))}, [mend](const Answers& answers) {
            auto response = *answers.front().as<typename Request::Response>();
            mend(response);
            return sim::Payload(std::move(response));
          }};
}

template <class Endpoint>
void advertise_in(Endpoint& endpoint, const Advertise& advertise) {
  if (endpoint.host.empty()) return;
  const auto outside = advertise({endpoint.host, static_cast<std::uint16_t>(endpoint.port)});
  endpoint.host = outside.host;
  endpoint.port = outside.port;
}

KafkaExchange versions(const ApiVersionsRequest& request, const Release& release) {
  return one(request, [release](ApiVersionsResponse& response) {
    // A real broker lists the adapter's requests itself, and those that only it has.
    std::erase_if(response.api_keys, [&release](const auto& each) {
      return adapter_api(each.api_key) != nullptr ||
             (release.api(each.api_key) != nullptr ? !release.handled_versions(each.api_key)
                                                   : !release.has_further_apis);
    });
    for (auto& range : response.api_keys) {
      if (const auto* api = release.api(range.api_key))
        range = {api->key, api->oldest, api->newest};
      // Advertised although refused: librdkafka disables compression otherwise (K-API-0i).
      if (range.api_key == ApiKey::produce) range.min_version = 0;
    }
    if (response.error_code != ErrorCode::none) return;
    for (const auto& api : release.apis) {
      if (adapter_api(api.key) != nullptr)
        response.api_keys.push_back({api.key, api.oldest, api.newest});
    }
    if (release.features.share_groups && !release.has_further_apis)
      response.api_keys.push_back({scenario::streams_group_heartbeat, 0, 0});
    std::ranges::sort(response.api_keys, {}, &ApiVersionRange::api_key);
  });
}

bool asks_by_id(const MetadataRequest& request) {
  return request.topics && std::ranges::any_of(*request.topics, [](const auto& topic) {
           return !topic.topic_id.is_none();
         });
}

// K-API-3a
KafkaExchange metadata(MetadataRequest request, std::int16_t version, const TopicIds& ids,
                       const Advertise& advertise) {
  if (version == 0 && request.topics && request.topics->empty()) request.topics.reset();
  const bool by_id = asks_by_id(request);
  if (by_id) {
    std::erase_if(*request.topics, [](const auto& topic) { return topic.topic_id.is_none(); });
    for (auto& topic : *request.topics) topic = {.name = ids.name_of(topic.topic_id)};
    request.allow_auto_topic_creation = false;
  }
  return one(std::move(request), [&, by_id, version](MetadataResponse& response) {
    for (auto& broker : response.brokers) advertise_in(broker, advertise);
    for (auto& topic : response.topics) {
      const bool is_unknown = TopicIds::is_unknown(topic.name);
      if (!by_id || (!is_unknown && topic.error_code != ErrorCode::topic_authorization_failed))
        continue;
      topic = {.error_code = is_unknown ? ErrorCode::unknown_topic_id : topic.error_code,
               .topic_id = ids.id_of(topic.name),
               .has_no_name = version >= 12};
    }
  });
}

// Produce 13, OffsetCommit 10 and OffsetFetch 10 name topics by id (K-API-0j).
template <class Topics>
void resolve_ids(Topics& topics, const TopicIds& ids) {
  for (auto& topic : topics) topic.name = ids.name_of(std::exchange(topic.topic_id, {}));
}

template <class Topics, class Partitions>
void restore_ids(Topics& topics, Partitions partitions, TopicIds& ids) {
  for (auto& topic : topics) {
    topic.topic_id = ids.id_of(topic.name);
    for (auto& partition : topic.*partitions) {
      if (partition.error_code == ErrorCode::unknown_topic_or_partition) ids.doubt();
      if (TopicIds::is_unknown(topic.name)) partition.error_code = ErrorCode::unknown_topic_id;
    }
  }
}

KafkaExchange commit_by_id(OffsetCommitRequest request, TopicIds& ids) {
  resolve_ids(request.topics, ids);
  return one(std::move(request), [&ids](OffsetCommitResponse& response) {
    restore_ids(response.topics, &OffsetCommitTopicResult::partitions, ids);
  });
}

Outcome<KafkaExchange> produce(ProduceRequest request, std::int16_t version, TopicIds& ids) {
  if (version >= produces_by_id) resolve_ids(request.topic_data, ids);
  constexpr std::int16_t knows_batches = 3;
  constexpr std::int16_t knows_storage_errors = 4;  // K-ERR-2
  for (auto& topic : request.topic_data) {
    for (auto& partition : topic.partition_data) {
      if (version >= knows_batches) break;
      auto batch = as_batch(partition.records);
      if (!batch) return Error{ErrorCode::invalid_request, batch.error().message};
      partition.records = std::move(*batch);
    }
  }
  if (request.acks == 0) return KafkaExchange{{sim::Payload(std::move(request))}};
  return one(std::move(request), [version, &ids](ProduceResponse& response) {
    if (version >= produces_by_id)
      restore_ids(response.responses, &ProduceTopicResult::partition_responses, ids);
    for (auto& topic : response.responses) {
      for (auto& partition : topic.partition_responses) {
        if (version < knows_storage_errors &&
            partition.error_code == ErrorCode::kafka_storage_error)
          partition.error_code = ErrorCode::not_leader_or_follower;
      }
    }
  });
}

void mend_fetched(FetchTopicResult& topic, std::int16_t version, TopicIds& ids) {
  constexpr std::int16_t knows_timestamps = 2;
  constexpr std::int16_t knows_batches = 4;
  constexpr std::int16_t knows_storage_errors = 6;  // K-ERR-2
  topic.topic_id = ids.id_of(topic.topic);
  for (auto& partition : topic.partitions) {
    auto& error = partition.error_code;
    if (error != ErrorCode::none) ids.doubt();
    if (version >= fetches_by_id && TopicIds::is_unknown(topic.topic))
      error = ErrorCode::unknown_topic_id;
    if (version < knows_storage_errors && error == ErrorCode::kafka_storage_error)
      error = ErrorCode::not_leader_or_follower;
    if (version < knows_batches)
      partition.records = as_old_messages(partition.records, version < knows_timestamps ? 0 : 1);
  }
}

Outcome<KafkaExchange> fetch(FetchRequest request, std::int16_t version, TopicIds& ids) {
  if (std::max(request.replica_id, request.replica_state.replica_id) >= BrokerId(0))
    return Error{ErrorCode::invalid_request, "it fetches as a follower, which only brokers may"};
  request.replica_id = consumer_replica;
  if (version >= fetches_by_id) {
    for (auto& topic : request.topics) topic.topic = ids.name_of(std::exchange(topic.topic_id, {}));
    for (auto& topic : request.forgotten_topics)
      topic.topic = ids.name_of(std::exchange(topic.topic_id, {}));
  }
  return one(std::move(request), [&ids, version](FetchResponse& response) {
    for (auto& topic : response.responses) mend_fetched(topic, version, ids);
  });
}

/// ShareFetch and ShareAcknowledge.
template <class Request>
KafkaExchange share_session(Request request, const TopicIds& ids, const Advertise& advertise) {
  for (auto& topic : request.topics) topic.topic = ids.name_of(topic.topic_id);
  return one(std::move(request), [&advertise](Request::Response& response) {
    for (auto& endpoint : response.node_endpoints) advertise_in(endpoint, advertise);
  });
}

// K-API-2a
KafkaExchange offsets(ListOffsetsRequest request, std::int16_t version) {
  constexpr Timestamp earliest_local = -4;
  constexpr std::int16_t knows_tiers = 9;
  request.timeout_ms = 0;  // only for tiered storage
  for (auto& topic : request.topics) {
    for (auto& partition : topic.partitions) {
      if (partition.timestamp == earliest_local) partition.timestamp = earliest_timestamp;
      // Nothing is in tiered storage, so the lookups for it find no offset.
      if (version >= knows_tiers && partition.timestamp < earliest_local)
        partition.timestamp = std::numeric_limits<Timestamp>::max();
    }
  }
  return one(std::move(request), [version](ListOffsetsResponse& response) {
    for (auto& topic : response.topics) {
      for (auto& partition : topic.partitions) {
        if (version == 0 && partition.offset != no_offset)
          partition.old_style_offsets = {partition.offset};
        if (version < 5 && partition.error_code == ErrorCode::offset_not_available)  // K-REP-24
          partition.error_code = ErrorCode::leader_not_available;
      }
    }
  });
}

// K-API-10
KafkaExchange coordinators(const FindCoordinatorRequest& request, std::int16_t version,
                           const Advertise& advertise) {
  if (version < 4)
    return one(request, [&](FindCoordinatorResponse& found) { advertise_in(found, advertise); });
  KafkaExchange exchange;
  for (const auto& key : request.coordinator_keys)
    exchange.questions.emplace_back(FindCoordinatorRequest{key, request.key_type});
  exchange.answer = [&advertise, keys = request.coordinator_keys](const Answers& answers) {
    FindCoordinatorResponse all;
    for (std::size_t at = 0; at < keys.size(); ++at) {
      const auto& found = *answers[at].as<FindCoordinatorResponse>();
      all.coordinators.push_back(
          {keys[at], found.node_id, found.host, found.port, found.error_code, found.error_message});
      advertise_in(all.coordinators.back(), advertise);
    }
    return sim::Payload(std::move(all));
  };
  return exchange;
}

// K-API-9
KafkaExchange offsets_of_groups(OffsetFetchRequest request, bool by_id, TopicIds& ids) {
  KafkaExchange exchange;
  for (auto& group : request.groups) {
    if (by_id && group.topics) resolve_ids(*group.topics, ids);
    OffsetFetchRequest question{group.group_id, group.topics, request.require_stable};
    if (group.member_id || group.member_epoch >= 0)
      question.groups = {{group.group_id, group.member_id, group.member_epoch}};
    exchange.questions.emplace_back(std::move(question));
  }
  exchange.answer = [groups = request.groups, by_id, &ids](const Answers& answers) {
    OffsetFetchResponse all;
    for (std::size_t at = 0; at < groups.size(); ++at) {
      const auto& found = *answers[at].as<OffsetFetchResponse>();
      all.groups.push_back({groups[at].group_id, found.topics, found.error_code});
      if (by_id) restore_ids(all.groups.back().topics, &OffsetFetchTopicResult::partitions, ids);
    }
    return sim::Payload(std::move(all));
  };
  return exchange;
}

// K-API-9b: versions 0 and 1 have no field for the group's error, so each partition repeats it.
KafkaExchange offsets_without_group_error(const OffsetFetchRequest& request) {
  return one(request, [topics = request.topics](OffsetFetchResponse& response) {
    if (response.error_code == ErrorCode::none || !topics) return;
    response.topics.clear();
    for (const auto& topic : *topics) {
      auto& result = response.topics.emplace_back(OffsetFetchTopicResult{.name = topic.name});
      for (const auto index : topic.partition_indexes)
        result.partitions.push_back(
            {.partition_index = index, .metadata = "", .error_code = response.error_code});
    }
  });
}

// K-API-13
KafkaExchange one_leaves(const LeaveGroupRequest& request) {
  return one(LeaveGroupRequest{request.group_id, {{.member_id = request.member_id}}},
             [](LeaveGroupResponse& response) {
               if (response.error_code == ErrorCode::none && !response.members.empty())
                 response.error_code = response.members.front().error_code;
             });
}

// K-API-20
KafkaExchange deletion(const DeleteTopicsRequest& request, const TopicIds& ids) {
  DeleteTopicsRequest by_name{.timeout_ms = request.timeout_ms};
  for (const auto& topic : request.topics)
    by_name.topic_names.push_back(topic.name ? *topic.name : ids.name_of(topic.topic_id));
  return one(std::move(by_name), [&ids](DeleteTopicsResponse& response) {
    for (auto& topic : response.responses) {
      topic.topic_id = ids.id_of(topic.name);
      if (!TopicIds::is_unknown(topic.name) || topic.topic_id.is_none()) continue;
      topic = {.error_code = ErrorCode::unknown_topic_id,
               .topic_id = topic.topic_id,
               .has_no_name = true};
    }
  });
}

bool needs_ids(const RequestEnvelope& request, const TopicIds& ids) {
  const auto is_new = [&ids](const auto& topic) { return !ids.knows(topic.topic_id); };
  if (const auto* asked = request.body.as<ProduceRequest>())
    return request.api_version >= produces_by_id && std::ranges::any_of(asked->topic_data, is_new);
  if (const auto* asked = request.body.as<OffsetCommitRequest>())
    return request.api_version >= offsets_by_id && std::ranges::any_of(asked->topics, is_new);
  if (request.api_key == ApiKey::offset_fetch) return request.api_version >= offsets_by_id;
  if (const auto* asked = request.body.as<FetchRequest>()) {
    // A fetch session outlives its connection, and its later requests need not name any topic.
    return request.api_version >= fetches_by_id &&
           ((asked->session_epoch > 0 && !ids.has_learnt()) ||
            std::ranges::any_of(asked->topics, is_new) ||
            std::ranges::any_of(asked->forgotten_topics, is_new));
  }
  if (const auto* asked = request.body.as<ShareFetchRequest>())
    return std::ranges::any_of(asked->topics, is_new);
  if (const auto* asked = request.body.as<ShareAcknowledgeRequest>())
    return std::ranges::any_of(asked->topics, is_new);
  if (const auto* asked = request.body.as<MetadataRequest>()) return asks_by_id(*asked);
  const auto* asked = request.body.as<DeleteTopicsRequest>();
  return asked != nullptr &&
         std::ranges::any_of(asked->topics, [](const auto& topic) { return !topic.name; });
}

Outcome<KafkaExchange> exchange(const Release& release, const RequestEnvelope& request,
                                TopicIds& ids, const Advertise& advertise) {
  const auto& body = request.body;
  const auto version = request.api_version;
  const auto range = release.handled_versions(request.api_key);
  if (!range || !range->advertised) {
    return Error{
        ErrorCode::invalid_request,
        format("{} is not among the requests that it was offered", name_of(request.api_key))};
  }
  if (const auto* asked = body.as<ProduceRequest>()) return produce(*asked, version, ids);
  if (const auto* asked = body.as<OffsetCommitRequest>();
      asked != nullptr && version >= offsets_by_id)
    return commit_by_id(*asked, ids);
  if (const auto* asked = body.as<FetchRequest>()) return fetch(*asked, version, ids);
  if (const auto* asked = body.as<ShareFetchRequest>())
    return share_session(*asked, ids, advertise);
  if (const auto* asked = body.as<ShareAcknowledgeRequest>())
    return share_session(*asked, ids, advertise);
  if (const auto* asked = body.as<ApiVersionsRequest>()) return versions(*asked, release);
  if (const auto* asked = body.as<MetadataRequest>())
    return metadata(*asked, version, ids, advertise);
  if (const auto* asked = body.as<ListOffsetsRequest>()) return offsets(*asked, version);
  if (const auto* asked = body.as<FindCoordinatorRequest>())
    return coordinators(*asked, version, advertise);
  if (const auto* asked = body.as<OffsetFetchRequest>(); asked != nullptr && version >= 8)
    return offsets_of_groups(*asked, version >= offsets_by_id, ids);
  if (const auto* asked = body.as<OffsetFetchRequest>(); asked != nullptr && version < 2)
    return offsets_without_group_error(*asked);
  if (const auto* asked = body.as<LeaveGroupRequest>(); asked != nullptr && version < 3)
    return one_leaves(*asked);
  if (const auto* asked = body.as<DeleteTopicsRequest>();
      asked != nullptr && version >= deletes_by_id)
    return deletion(*asked, ids);
  if (const auto* asked = body.as<DescribeClusterRequest>()) {
    return one(*asked, [&advertise](DescribeClusterResponse& response) {
      for (auto& broker : response.brokers) advertise_in(broker, advertise);
    });
  }
  return KafkaExchange{{body}, [](const Answers& answers) { return answers.front(); }};
}

}  // namespace
}  // namespace logquake::kafka::door

namespace logquake::scenario {

bool needs_topic_ids(const kafka::RequestEnvelope& request, const TopicIds& ids) {
  return kafka::door::needs_ids(request, ids);
}

kafka::Outcome<KafkaExchange> exchange_for(const kafka::RequestEnvelope& request, TopicIds& ids,
                                           const Advertise& advertise) {
  return exchange_in(kafka::kafka_3_7(), request, ids, advertise);
}

kafka::Outcome<KafkaExchange> exchange_in(const kafka::Release& release,
                                          const kafka::RequestEnvelope& request, TopicIds& ids,
                                          const Advertise& advertise) {
  return kafka::door::exchange(release, request, ids, advertise);
}

}  // namespace logquake::scenario
