#include "scenarios/kafka/wire/authorization.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "models/broker/server/error_responses.h"
#include "models/protocol/admin.h"
#include "models/protocol/alter_configs.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/describe_topic_partitions.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/produce.h"
#include "models/protocol/share_fetch.h"
#include "models/protocol/share_group_messages.h"
#include "models/protocol/transaction_admin.h"
#include "models/protocol/transactions.h"
#include "sim/base/format.h"

namespace logquake::kafka::guarded {
namespace {

using scenario::KafkaExchange;
using Answers = std::vector<sim::Payload>;
using Op = AclOperation;

struct Resource {
  AclResource type;
  ErrorCode error;
  std::string_view word;
};
constexpr Resource topics{AclResource::topic, ErrorCode::topic_authorization_failed, "topic"};
constexpr Resource groups{AclResource::group, ErrorCode::group_authorization_failed, "group"};
constexpr Resource cluster{AclResource::cluster, ErrorCode::cluster_authorization_failed,
                           "cluster"};
constexpr Resource transactions{AclResource::transactional_id,
                                ErrorCode::transactional_id_authorization_failed,
                                "transactional id"};

constexpr std::array operation_names{"",
                                     "",
                                     "ALL",
                                     "READ",
                                     "WRITE",
                                     "CREATE",
                                     "DELETE",
                                     "ALTER",
                                     "DESCRIBE",
                                     "CLUSTER_ACTION",
                                     "DESCRIBE_CONFIGS",
                                     "ALTER_CONFIGS",
                                     "IDEMPOTENT_WRITE"};

/// Checks one question. After a check has failed the whole of it, later checks do nothing.
class Guard {
 public:
  Guard(const sim::Payload& question, std::int16_t version, const Permissions& permissions,
        bool auto_creates_topics, std::string& denial)
      : question_(question),
        version_(version),
        may_(permissions),
        auto_creates_topics_(auto_creates_topics),
        denial_(denial),
        exchange_{{question}, [](const Answers& answers) { return answers.front(); }} {}

  KafkaExchange checked(ApiKey key) && {
    check_topics(key);
    return std::move(exchange_);
  }

 private:
  void check_topics(ApiKey key) {
    switch (key) {
      case ApiKey::produce:
        if (const auto& id = as<ProduceRequest>().transactional_id)
          need(Op::write, transactions, *id);
        return need_each(Op::write, topics);
      case ApiKey::fetch:
        return check_fetch();
      case ApiKey::metadata:
        return check_metadata();
      case ApiKey::offset_for_leader_epoch:
        if (may_.allow(Op::cluster_action)) return;
        [[fallthrough]];
      case ApiKey::list_offsets:
        return need_each(Op::describe, topics);
      case ApiKey::describe_topic_partitions:
        if (as<DescribeTopicPartitionsRequest>().topics.empty())
          return hide(topics, &DescribeTopicPartitionsResponse::topics,
                      [](const auto& topic) { return topic.name.value_or(""); });
        return fail(topics.error, lacking(Op::describe, topics));
      case ApiKey::create_topics:
        if (may_.allow(Op::create)) return;
        return need_each(Op::create, topics);
      case ApiKey::delete_topics:
        return check_deletion();
      case ApiKey::delete_records:
        return need_each(Op::remove, topics);
      case ApiKey::create_partitions:
        return need_each(Op::alter, topics);
      case ApiKey::describe_producers:
        return need_each(Op::read, topics);
      case ApiKey::describe_configs:
        return check_configs(Op::describe_configs, &DescribeConfigsResponse::results);
      case ApiKey::alter_configs:
        return check_configs(Op::alter_configs, &AlterConfigsResponse::responses);
      case ApiKey::incremental_alter_configs:
        return check_configs(Op::alter_configs, &IncrementalAlterConfigsResponse::responses);
      default:
        return check_groups(key);
    }
  }

  void check_groups(ApiKey key) {
    switch (key) {
      case ApiKey::find_coordinator: {
        const auto& request = as<FindCoordinatorRequest>();
        if (request.key_type == CoordinatorKeyType::share) return need(Op::cluster_action);
        return need(Op::describe,
                    request.key_type == CoordinatorKeyType::group ? groups : transactions,
                    request.key);
      }
      case ApiKey::join_group:
        return need(Op::read, groups, as<JoinGroupRequest>().group_id);
      case ApiKey::sync_group:
        return need(Op::read, groups, as<SyncGroupRequest>().group_id);
      case ApiKey::heartbeat:
        return need(Op::read, groups, as<HeartbeatRequest>().group_id);
      case ApiKey::leave_group:
        return need(Op::read, groups, as<LeaveGroupRequest>().group_id);
      case ApiKey::consumer_group_heartbeat:
        return check_subscription(as<ConsumerGroupHeartbeatRequest>());
      case ApiKey::offset_commit:
        need(Op::read, groups, as<OffsetCommitRequest>().group_id);
        return need_each(Op::read, topics);
      case ApiKey::offset_fetch:
        need(Op::describe, groups, as<OffsetFetchRequest>().group_id);
        if (as<OffsetFetchRequest>().topics)
          return fail(topics.error, lacking(Op::describe, topics));
        return hide(topics, &OffsetFetchResponse::topics, &OffsetFetchTopicResult::name);
      case ApiKey::offset_delete:
        need(Op::remove, groups, as<OffsetDeleteRequest>().group_id);
        return need_each(Op::read, topics);
      case ApiKey::describe_groups:
      case ApiKey::consumer_group_describe:
        return need_each(Op::describe, groups);
      case ApiKey::delete_groups:
        return need_each(Op::remove, groups);
      case ApiKey::list_groups:
        if (may_.allow(Op::describe)) return;
        return hide(groups, &ListGroupsResponse::groups, &ListedGroup::group_id);
      default:
        return check_share_groups(key);
    }
  }

  template <class Heartbeat>
  void check_subscription(const Heartbeat& request) {
    need(Op::read, groups, request.group_id);
    if (!request.subscribed_topic_names) return;
    for (const auto& name : *request.subscribed_topic_names) need(Op::describe, topics, name);
  }

  void check_share_groups(ApiKey key) {
    switch (key) {
      case ApiKey::share_group_heartbeat:
        return check_subscription(as<ShareGroupHeartbeatRequest>());
      case ApiKey::share_group_describe:
        return need_each(Op::describe, groups);
      case ApiKey::share_fetch:
        need(Op::read, groups, as<ShareFetchRequest>().group_id.value_or(""));
        return need_each(Op::read, topics);
      case ApiKey::share_acknowledge:
        need(Op::read, groups, as<ShareAcknowledgeRequest>().group_id.value_or(""));
        return need_each(Op::read, topics);
      case ApiKey::describe_share_group_offsets:
        for (const auto& each : as<DescribeShareGroupOffsetsRequest>().groups)
          need(Op::describe, groups, each.group_id);
        return;
      case ApiKey::alter_share_group_offsets:
        need(Op::read, groups, as<AlterShareGroupOffsetsRequest>().group_id);
        for (const auto& each : as<AlterShareGroupOffsetsRequest>().topics)
          need(Op::read, topics, each.topic_name);
        return;
      case ApiKey::delete_share_group_offsets:
        need(Op::remove, groups, as<DeleteShareGroupOffsetsRequest>().group_id);
        for (const auto& each : as<DeleteShareGroupOffsetsRequest>().topics)
          need(Op::read, topics, each.topic_name);
        return;
      default:
        return check_transactions(key);
    }
  }

  void check_transactions(ApiKey key) {
    constexpr std::int16_t added_by_brokers = 4;
    switch (key) {
      case ApiKey::init_producer_id:
        if (const auto& id = as<InitProducerIdRequest>().transactional_id)
          return need(Op::write, transactions, *id);
        if (may_.allow_on_some_topic(Op::write)) return;
        return need(Op::idempotent_write);
      case ApiKey::add_partitions_to_txn:
        if (version_ >= added_by_brokers) return need(Op::cluster_action);
        need(Op::write, transactions, as<AddPartitionsToTxnRequest>().transactional_id);
        return need_each(Op::write, topics);
      case ApiKey::add_offsets_to_txn:
        need(Op::write, transactions, as<AddOffsetsToTxnRequest>().transactional_id);
        return need(Op::read, groups, as<AddOffsetsToTxnRequest>().group_id);
      case ApiKey::txn_offset_commit:
        need(Op::write, transactions, as<TxnOffsetCommitRequest>().transactional_id);
        need(Op::read, groups, as<TxnOffsetCommitRequest>().group_id);
        return need_each(Op::read, topics);
      case ApiKey::end_txn:
        return need(Op::write, transactions, as<EndTxnRequest>().transactional_id);
      case ApiKey::describe_transactions:
        return need_each(Op::describe, transactions);
      case ApiKey::list_transactions:
        return hide(transactions, &ListTransactionsResponse::transaction_states,
                    &ListedTransaction::transactional_id);
      default:
        return check_cluster(key);
    }
  }

  void check_cluster(ApiKey key) {
    switch (key) {
      case ApiKey::api_versions:
      case ApiKey::describe_cluster:
        return;
      case ApiKey::describe_log_dirs:
      case ApiKey::describe_quorum:
      case ApiKey::list_partition_reassignments:
        return need(Op::describe);
      case ApiKey::write_txn_markers:
        if (may_.allow(Op::cluster_action)) return;
        [[fallthrough]];
      case ApiKey::add_raft_voter:
      case ApiKey::remove_raft_voter:
      case ApiKey::elect_leaders:
      case ApiKey::alter_partition_reassignments:
        return need(Op::alter);
      default:
        return need(Op::cluster_action);
    }
  }

  void check_fetch() {
    auto request = as<FetchRequest>();
    if (std::ranges::any_of(request.topics, lacking(Op::read, topics), &FetchTopic::topic)) {
      // A session would report the error only once, so the client is made to fetch without one.
      request.session_id = 0;
      question_ = request;
      if (request.session_epoch > 0) return fail(ErrorCode::fetch_session_id_not_found, nullptr);
      need_each(Op::read, topics);
      for (auto& question : exchange_.questions) {
        auto allowed = *question.as<FetchRequest>();
        allowed.max_wait_ms = request.max_wait_ms;
        question = std::move(allowed);
      }
      return;
    }
    // The session may hold topics that were allowed when it began.
    amend<FetchResponse>([is_denied = lacking(Op::read, topics)](auto& response, const Answers&) {
      for (auto& topic : response.responses) {
        if (!is_denied(topic.topic)) continue;
        for (auto& each : topic.partitions) each = {each.partition_index, topics.error};
      }
    });
  }

  void check_metadata() {
    if (!as<MetadataRequest>().topics)
      return hide(topics, &MetadataResponse::topics, &MetadataTopic::name);
    need_each(Op::describe, topics);
    auto creating = *exchange_.questions.front().as<MetadataRequest>();
    if (!auto_creates_topics_ || !creating.allow_auto_topic_creation || may_.allow(Op::create))
      return;
    MetadataRequest lookup{std::vector<MetadataRequestTopic>(), false};
    for (const auto& topic : std::exchange(*creating.topics, {}))
      (may_.allow(Op::create, topics.type, topic.name) ? creating : lookup)
          .topics->push_back(topic);
    if (lookup.topics->empty()) return;
    exchange_.questions = {creating, lookup};
    amend<MetadataResponse>([](auto& response, const Answers& answers) {
      for (auto topic : answers.back().as<MetadataResponse>()->topics) {
        if (topic.error_code == ErrorCode::unknown_topic_or_partition)
          topic.error_code = topics.error;
        response.topics.push_back(std::move(topic));
      }
    });
  }

  /// A client that may describe a topic is told that it does not exist.
  void check_deletion() {
    need_each(Op::remove, topics);
    if (!has_failed_) return;
    exchange_.questions.emplace_back(MetadataRequest{});
    amend<DeleteTopicsResponse>(
        [is_hidden = lacking(Op::describe, topics)](auto& response, const Answers& answers) {
          const auto& existing = answers.back().as<MetadataResponse>()->topics;
          for (auto& each : response.responses) {
            if (each.error_code == topics.error && !is_hidden(each.name) &&
                std::ranges::count(existing, each.name, &MetadataTopic::name) == 0)
              each.error_code = ErrorCode::unknown_topic_or_partition;
          }
        });
  }

  template <class Response, class Results>
  void check_configs(Op operation, Results Response::*results) {
    fail(topics.error, [may = may_, operation](std::string_view topic) {
      return topic.empty() ? !may.allow(operation) : !may.allow(operation, topics.type, topic);
    });
    amend<Response>([results](auto& response, const Answers&) {
      for (auto& each : response.*results) {
        if (each.error_code == topics.error && each.resource_type != ConfigResourceType::topic)
          each.error_code = cluster.error;
      }
    });
  }

  template <class Request>
  const Request& as() const {
    return *question_.as<Request>();
  }

  EntryFilter lacking(Op operation, const Resource& resource) const {
    return [may = may_, operation, type = resource.type](std::string_view name) {
      return !may.allow(operation, type, name);
    };
  }

  /// Also notes the denial.
  bool denies(Op operation, const Resource& resource, std::string_view name) {
    if (may_.allow(operation, resource.type, name)) return false;
    if (denial_.empty())
      denial_ =
          format("{} may not {} {} {}", may_.principal,
                 operation_names.at(static_cast<std::size_t>(operation)), resource.word, name);
    return true;
  }

  /// For the request as a whole.
  void need(Op operation, const Resource& resource = cluster,
            std::string_view name = cluster_resource) {
    if (denies(operation, resource, name)) fail(resource.error, nullptr);
  }

  /// For each entry that the request lists.
  void need_each(Op operation, const Resource& resource) {
    bool any = false;
    rest_without(resource.error, [&](std::string_view name) {
      return any = denies(operation, resource, name) || any;
    });
    if (any) fail(resource.error, lacking(operation, resource));
  }

  /// What the broker still has to execute: one request or none.
  Answers rest_without(ErrorCode error, const EntryFilter& fails) const {
    Answers rest;
    error_response_for(question_, version_, error, fails, [&rest](const sim::Payload& request) {
      rest = {request};
      return sim::Payload();
    });
    return rest;
  }

  void fail(ErrorCode error, const EntryFilter& fails) {
    if (std::exchange(has_failed_, true)) return;
    exchange_.questions = rest_without(error, fails);
    exchange_.answer = [question = question_, version = version_, error,
                        fails](const Answers& answers) {
      return error_response_for(question, version, error, fails,
                                [&answers](const sim::Payload&) { return answers.front(); });
    };
  }

  template <class Response, class Change>
  void amend(Change change) {
    exchange_.answer = [inner = exchange_.answer, change](const Answers& answers) {
      auto response = *inner(answers).template as<Response>();
      change(response, answers);
      return sim::Payload(std::move(response));
    };
  }

  /// A listing leaves out what the client may not describe.
  template <class Response, class List, class Name>
  void hide(const Resource& resource, List Response::*list, Name name) {
    amend<Response>(
        [is_hidden = lacking(Op::describe, resource), list, name](auto& response, const Answers&) {
          std::erase_if(response.*list,
                        [&](const auto& each) { return is_hidden(std::invoke(name, each)); });
        });
  }

  sim::Payload question_;
  std::int16_t version_;
  const Permissions& may_;
  bool auto_creates_topics_;
  std::string& denial_;
  KafkaExchange exchange_;
  bool has_failed_ = false;
};

}  // namespace
}  // namespace logquake::kafka::guarded

namespace logquake::scenario {

AuthorizedExchange authorize(const KafkaExchange& exchange, const kafka::RequestEnvelope& request,
                             const kafka::Permissions& permissions, bool auto_creates_topics) {
  AuthorizedExchange all;
  auto& questions = all.exchange.questions;
  std::vector<KafkaExchange> parts;
  for (const auto& question : exchange.questions) {
    parts.push_back(kafka::guarded::Guard(question, request.api_version, permissions,
                                          auto_creates_topics, all.denial)
                        .checked(request.api_key));
    questions.insert(questions.end(), parts.back().questions.begin(), parts.back().questions.end());
  }
  if (!exchange.answer) return all;
  // Only a broker that is reachable can deny a request.
  if (questions.empty()) questions.emplace_back(kafka::ApiVersionsRequest{});
  all.exchange.answer = [parts = std::move(parts),
                         whole = exchange.answer](const std::vector<sim::Payload>& answers) {
    std::vector<sim::Payload> merged;
    auto next = answers.begin();
    for (const auto& part : parts) {
      const auto first = std::exchange(next, next + std::ssize(part.questions));
      merged.push_back(part.answer(std::vector<sim::Payload>(first, next)));
    }
    return whole(merged);
  };
  return all;
}

}  // namespace logquake::scenario
