// Trace events for a program's connection to a broker.
#include <algorithm>
#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "models/protocol/admin.h"
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/consumer_protocol.h"
#include "models/protocol/envelope.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/metadata.h"
#include "models/protocol/produce.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/program_traffic/wire/observer.h"
#include "scenarios/program_traffic/wire/share_traffic.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"

namespace logquake::scenario::traffic {
namespace {

constexpr auto no_error = kafka::ErrorCode::none;

/// Only requests that change the cluster. A producer may describe its topic, and give up if it is missing.
bool is_admin_request(kafka::ApiKey key) {
  using enum kafka::ApiKey;
  constexpr std::array changes{create_topics,
                               delete_topics,
                               create_partitions,
                               delete_records,
                               alter_configs,
                               incremental_alter_configs,
                               alter_partition_reassignments,
                               elect_leaders,
                               delete_groups,
                               offset_delete};
  return std::ranges::count(changes, key) > 0;
}

template <class Request>
std::map<kafka::TopicPartition, std::int64_t> offsets_in(const Request& commit) {
  std::map<kafka::TopicPartition, std::int64_t> offsets;
  for (const auto& topic : commit.topics) {
    for (const auto& each : topic.partitions)
      offsets[kafka::TopicPartition{topic.name, each.partition_index}] =
          each.committed_offset.value();
  }
  return offsets;
}

kafka::RecordData batch_for(const kafka::ProduceRequest& request,
                            const kafka::TopicPartition& partition) {
  for (const auto& topic : request.topic_data) {
    for (const auto& each : topic.partition_data) {
      if (kafka::TopicPartition{topic.name, each.index} == partition) return each.records;
    }
  }
  return {};
}

template <class Topics>
void record_requested(const Topics& topics, bool creates, Passage& passage) {
  for (const auto& topic : topics)
    passage.facts.emplace_back([fact = TopicRequested{topic.name, creates}](sim::Node& node) {
      record_start_up(node, fact);
    });
}

class KafkaObserver : public Observer {
 public:
  using Observer::Observer;

  void on_connected(Passage& passage) override {
    Observer::on_connected(passage);
    record(passage, Connected{{}, server(), 0, while_open()});
  }

 private:
  void on_request(const sim::Payload& message, Passage& passage) override {
    const auto& request = *message.as<kafka::RequestEnvelope>();
    const auto& body = request.body;
    if (!request.is_internal && is_admin_request(request.api_key))
      record(passage, AdminRequestSent{{}, server(), std::string(name_of(request.api_key))});
    if (const auto* fetch = body.as<kafka::FetchRequest>()) {
      sent(*fetch, passage);
    } else if (const auto* produce = body.as<kafka::ProduceRequest>()) {
      sent(*produce, passage);
      if (produce->acks == 0) return;
    } else if (const auto* commit = body.as<kafka::OffsetCommitRequest>()) {
      for (const auto& [partition, offset] : offsets_in(*commit))
        record(passage, CommitSent{{}, commit->group_id, partition, offset, false});
    } else if (const auto* added = body.as<kafka::TxnOffsetCommitRequest>()) {
      for (const auto& [partition, offset] : offsets_in(*added))
        record(passage, CommitSent{{}, added->group_id, partition, offset, true});
    } else if (const auto* lookup = body.as<kafka::MetadataRequest>()) {
      if (lookup->topics) record_requested(*lookup->topics, false, passage);
    } else if (const auto* create = body.as<kafka::CreateTopicsRequest>()) {
      record_requested(create->topics, true, passage);
    } else if (const auto* join = body.as<kafka::JoinGroupRequest>()) {
      sent(*join, passage);
    } else if (const auto* beat = body.as<kafka::ConsumerGroupHeartbeatRequest>()) {
      if (beat->subscribed_topic_names && beat->member_epoch >= 0)
        record(passage, Joining{{}, beat->group_id, *beat->subscribed_topic_names});
    } else {
      shares_.on_request(body, passage);
    }
    unanswered_.push_back(body);
  }

  void on_response(const sim::Payload& message, Passage& passage) override {
    const auto* response = message.as<kafka::ResponseEnvelope>();
    if (response == nullptr || unanswered_.empty()) return;
    dispatch<kafka::FetchRequest, kafka::ProduceRequest, kafka::OffsetCommitRequest,
             kafka::TxnOffsetCommitRequest, kafka::OffsetFetchRequest, kafka::SyncGroupRequest,
             kafka::ConsumerGroupHeartbeatRequest, kafka::EndTxnRequest>(unanswered_.front(),
                                                                         response->body, passage);
    shares_.on_response(response->body, passage);
    unanswered_.pop_front();
  }

  template <class... Requests>
  void dispatch(const sim::Payload& request, const sim::Payload& response, Passage& passage) {
    const auto attempt = [&, this](const auto* question, const auto* answer) {
      if (question != nullptr && answer != nullptr) this->answered(*question, *answer, passage);
    };
    (attempt(request.as<Requests>(), response.as<typename Requests::Response>()), ...);
  }

  void sent(const kafka::FetchRequest& request, Passage& passage) {
    for (const auto& topic : request.topics) {
      for (const auto& each : topic.partitions) {
        const auto name = kafka::TopicPartition{topic.topic, each.partition};
        const auto offset = each.fetch_offset.value();
        auto& position = positions_[name];
        const bool reads_committed =
            request.isolation_level == kafka::IsolationLevel::read_committed;
        if (offset != position.next)
          record(passage, FetchStarted{{}, name, offset, reads_committed, while_open()});
        position = {offset, offset};
      }
    }
  }

  static void sent(const kafka::ProduceRequest& request, Passage& passage) {
    for (const auto& topic : request.topic_data) {
      for (const auto& each : topic.partition_data) {
        const auto header = kafka::wire::read_header(each.records.view());
        record(passage, ProduceSent{{},
                                    kafka::TopicPartition{topic.name, each.index},
                                    header ? header->record_count : 0,
                                    request.acks,
                                    request.transactional_id.value_or(""),
                                    each.records});
      }
    }
  }

  static void sent(const kafka::JoinGroupRequest& request, Passage& passage) {
    if (request.protocol_type != kafka::consumer_protocol_type || request.protocols.empty()) return;
    if (const auto subscription = kafka::decode_subscription(request.protocols.front().metadata))
      record(passage,
             Joining{{}, request.group_id, subscription->topics, request.session_timeout_ms});
  }

  void answered(const kafka::FetchRequest& /*request*/, const kafka::FetchResponse& response,
                Passage& passage) {
    for (const auto& topic : response.responses) {
      for (const auto& each : topic.partitions) {
        const auto split = kafka::wire::split(each.records.view());
        if (!split || split->batches.empty()) continue;
        const auto name = kafka::TopicPartition{topic.topic, each.partition_index};
        auto& position = positions_[name];
        position.next = split->batches.back().header.last_offset().value() + 1;
        auto batches = split->batches;
        std::erase_if(batches, [](const auto& batch) { return batch.header.is_control; });
        if (batches.empty()) continue;
        record(passage,
               Fetched{{},
                       name,
                       std::max(position.requested, batches.front().header.base_offset.value()),
                       batches.back().header.last_offset().value()});
      }
    }
  }

  static void answered(const kafka::ProduceRequest& request, const kafka::ProduceResponse& response,
                       Passage& passage) {
    for (const auto& topic : response.responses) {
      for (const auto& each : topic.partition_responses) {
        const auto name = kafka::TopicPartition{topic.name, each.index};
        if (each.error_code == no_error ||
            each.error_code == kafka::ErrorCode::duplicate_sequence_number) {
          record(passage, ProduceAcknowledged{{}, name, each.base_offset.value()});
        } else {
          record(passage,
                 ProduceFailed{
                     {}, name, std::string(name_of(each.error_code)), batch_for(request, name)});
        }
      }
    }
  }

  /// OffsetCommit and TxnOffsetCommit.
  template <class Commit>
  static void answered(const Commit& request, const typename Commit::Response& response,
                       Passage& passage) {
    auto offsets = offsets_in(request);
    for (const auto& topic : response.topics) {
      for (const auto& each : topic.partitions) {
        const auto name = kafka::TopicPartition{topic.name, each.partition_index};
        if (each.error_code == no_error) {
          record(passage, CommitAcknowledged{{},
                                             request.group_id,
                                             name,
                                             offsets[name],
                                             Commit::api_key == kafka::ApiKey::txn_offset_commit});
        } else {
          record(passage, CommitFailed{{},
                                       request.group_id,
                                       name,
                                       offsets[name],
                                       std::string(name_of(each.error_code))});
        }
      }
    }
  }

  static void answered(const kafka::OffsetFetchRequest& request,
                       const kafka::OffsetFetchResponse& response, Passage& passage) {
    for (const auto& topic : response.topics) {
      for (const auto& each : topic.partitions) {
        if (response.error_code != no_error || each.error_code != no_error) continue;
        record(passage, OffsetFetched{{},
                                      request.group_id,
                                      kafka::TopicPartition{topic.name, each.partition_index},
                                      each.committed_offset.value()});
      }
    }
  }

  static void answered(const kafka::SyncGroupRequest& request,
                       const kafka::SyncGroupResponse& response, Passage& passage) {
    const auto assignment = kafka::decode_assignment(response.assignment);
    if (response.error_code == no_error && assignment)
      record(passage,
             Assigned{{}, request.group_id, request.member_id, std::ssize(assignment->partitions)});
  }

  static void answered(const kafka::ConsumerGroupHeartbeatRequest& request,
                       const kafka::ConsumerGroupHeartbeatResponse& response, Passage& passage) {
    if (response.error_code != no_error || !response.assignment) return;
    Assigned assigned{{}, request.group_id, response.member_id.value_or(request.member_id)};
    for (const auto& topic : response.assignment->topic_partitions)
      assigned.partitions += std::ssize(topic.partitions);
    record(passage, std::move(assigned));
  }

  static void answered(const kafka::EndTxnRequest& request, const kafka::EndTxnResponse& response,
                       Passage& passage) {
    if (response.error_code == no_error)
      record(passage, TransactionEnded{{}, request.transactional_id, request.committed});
  }

  struct Position {
    std::int64_t requested = -1;  // a fetch session repeats only the offsets that change
    std::int64_t next = -1;
  };

  std::deque<sim::Payload> unanswered_;  // a broker answers in order
  std::map<kafka::TopicPartition, Position> positions_;
  ShareTraffic shares_;
};

}  // namespace

std::unique_ptr<Interpreter> kafka_observer(std::unique_ptr<Interpreter> inner,
                                            std::string server) {
  return std::make_unique<KafkaObserver>(std::move(inner), std::move(server));
}

}  // namespace logquake::scenario::traffic
