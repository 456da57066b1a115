#include "scenarios/real_kafka/world/broker_port.h"

#include <algorithm>
#include <deque>

#include "models/broker/group_facts.h"
#include "models/broker/replication_facts.h"
#include "models/broker/server/error_responses.h"
#include "models/broker/share_facts.h"
#include "models/broker/storage_facts.h"
#include "models/protocol/acknowledgements.h"
#include "models/protocol/acquired_batches.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/produce.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/frame.h"
#include "models/protocol/wire/primitives.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/nodes.h"
#include "scenarios/real_kafka/world/broker_messages.h"
#include "scenarios/real_kafka/world/idle_shares.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"

namespace logquake::scenario::real {
namespace {

class BrokerPort : public Interpreter {
 public:
  BrokerPort(std::shared_ptr<BrokerTraffic> traffic, std::string broker, std::string peer)
      : traffic_(std::move(traffic)),
        node_(std::move(broker)),
        id_(*broker_of_node(node_)),
        peer_(std::move(peer)) {}

  ~BrokerPort() override {
    for (const auto& open : open_) {
      const auto* fetch = open.request.body.as<kafka::ShareFetchRequest>();
      if (fetch != nullptr && !open.is_withheld)
        traffic_->unanswered.push_back({fetch->group_id.value_or("")});
    }
  }

  void on_message(const sim::Payload& message, Passage& passage) override {
    for (auto& fact : std::exchange(traffic_->unanswered, {})) passage.state(std::move(fact));
    if (const auto* request = message.as<kafka::RequestEnvelope>())
      return take_request(*request, passage);
    const auto* stream = message.as<StreamBytes>();
    if (stream == nullptr) return;
    unread_ += stream->content;
    for (auto frame = first_frame(view_of(unread_)); !frame.empty();
         frame = first_frame(view_of(unread_))) {
      take_broker_request(frame, passage);
      unread_.erase(0, frame.size());
    }
  }

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    const auto frame = first_frame(bytes);
    if (frame.empty() || open_.empty()) return 0;
    auto open = std::move(open_.front());
    open_.pop_front();
    const auto& request = open.request;
    const auto decode = [&] {
      return kafka::wire::decode_response(frame.subspan(length_bytes), request.api_key,
                                          kafka::version_of(request));
    };
    if (open.is_of_broker) {
      if (request.api_key == kafka::ApiKey::fetch) {
        if (const auto response = decode())
          note_fetch(*response->body.as<kafka::FetchResponse>(), passage);
      }
      if (open.fault && !open.fault->rule.holds_request) delay(passage, open.fault);
      passage.inward.emplace_back(response_to(request, frame));
    } else if (request.body.as<kafka::OpaqueFrame>() != nullptr) {
      answer(open, kafka::OpaqueFrame{{frame.begin() + length_bytes, frame.end()}}, passage);
    } else if (auto response = decode()) {
      note(request, response->body, passage);
      answer(open, std::move(response->body), passage);
    } else {
      passage.hang_up = response.error().message;
    }
    answer_without_broker(passage);
    return frame.size();
  }

  bool awaits_answer() const override { return false; }

 private:
  struct Open {
    kafka::RequestEnvelope request;  // as the broker gets it
    bool is_of_broker = false;
    bool is_withheld = false;  // a fault answers it, and the broker never gets it
    kafka::RequestFaults::Armed fault{};
    sim::Payload original{};  // the body before a fault took the parts that it fails
  };

  static void delay(Passage& passage, const kafka::RequestFaults::Armed& fault) {
    if (fault && fault->rule.delay > Duration::zero())
      passage.delay = [fault](sim::Node& node) { kafka::wait_for_delay(node, *fault); };
  }

  static bool only_delays(const kafka::RequestFault& rule) {
    return rule.error == kafka::ErrorCode::none && rule.drop == kafka::RequestFault::Drop::nothing;
  }

  kafka::RequestFaults::Armed fault_for(const kafka::RequestEnvelope& request, bool is_of_broker,
                                        Passage& passage) {
    const auto fault =
        traffic_->faults->hit(request, peer_, node_, [&](const kafka::RequestFault& rule) {
          return is_of_broker ? rule.topic.empty() : kafka::can_fail(request.body, rule);
        });
    if (!fault) return nullptr;
    using Drop = kafka::RequestFault::Drop;
    const auto& rule = fault->rule;
    const auto drop = is_of_broker && !only_delays(rule) ? Drop::connection : rule.drop;
    if (rule.holds_request || drop == Drop::request) delay(passage, fault);
    passage.state(kafka::RequestFailed{node_,
                                       std::string(name_of(request.api_key)),
                                       request.client_id,
                                       is_of_broker ? kafka::ErrorCode::none : rule.error,
                                       rule.delay,
                                       drop == Drop::nothing    ? ""
                                       : drop == Drop::request  ? "request"
                                       : drop == Drop::response ? "response"
                                                                : "connection",
                                       {},
                                       rule.holds_request});
    return fault;
  }

  void take_request(const kafka::RequestEnvelope& request, Passage& passage) {
    Open open{request, false, false, fault_for(request, false, passage), request.body};
    // Simulated clients leave the version to the broker's side, and Kafka 3 lacks the newest.
    if (const auto range = traffic_->release.handled_versions(request.api_key);
        range && traffic_->negotiates_versions)
      open.request.api_version = std::min(kafka::version_of(request), range->max);
    if (open.fault && open.fault->rule.drop == kafka::RequestFault::Drop::request) {
      passage.hang_up.emplace();
      return;
    }
    // A real broker refuses a client without a name, and the models leave it out.
    if (const auto* hello = request.body.as<kafka::ApiVersionsRequest>();
        hello != nullptr && hello->client_software_name.empty())
      open.request.body = sim::Payload(kafka::ApiVersionsRequest{"logquake", "1"});
    // The models' version of OffsetFetch has no field for the epoch of a KIP-848 member.
    if (const auto* lookup = request.body.as<kafka::OffsetFetchRequest>();
        lookup != nullptr && !lookup->groups.empty())
      open.request.body = sim::Payload(
          kafka::OffsetFetchRequest{lookup->group_id, lookup->topics, lookup->require_stable});
    if (open.fault && open.fault->rule.error != kafka::ErrorCode::none) {
      open.is_withheld = true;
      (void)kafka::error_response(request.body, kafka::version_of(request), open.fault->rule,
                                  [&open](const sim::Payload& rest) {
                                    open.request.body = rest;
                                    open.is_withheld = false;
                                    return sim::Payload();
                                  });
    }
    if (!open.is_withheld) {
      const auto* opaque = request.body.as<kafka::OpaqueFrame>();
      const auto bytes =
          opaque != nullptr ? opaque->frame : kafka::wire::encode_request(open.request);
      if (!bytes) {
        passage.hang_up = bytes.error().message;
        return;
      }
      append_big_endian(passage.outward, bytes->size(), length_bytes);
      passage.tell(*bytes);
      if (const auto* fetch = open.request.body.as<kafka::ShareFetchRequest>())
        note_settlements(*fetch, passage);
      if (const auto* alone = open.request.body.as<kafka::ShareAcknowledgeRequest>())
        note_settlements(*alone, passage);
    }
    const auto* produce = request.body.as<kafka::ProduceRequest>();
    if (produce == nullptr || produce->acks != 0) {
      open_.push_back(std::move(open));
    } else if (open.fault) {
      passage.hang_up.emplace();  // how a producer with acks=0 hears of an error
    }
    answer_without_broker(passage);
  }

  // A follower's request cannot be answered in its place, so an error closes its connection.
  void take_broker_request(ByteView frame, Passage& passage) {
    const auto request = header_of(frame);
    const auto fault = fault_for(request, true, passage);
    if (fault && !only_delays(fault->rule)) {
      passage.hang_up.emplace();
      return;
    }
    open_.push_back({request, true, false, fault});
    passage.tell(frame);
  }

  void answer_without_broker(Passage& passage) {
    for (; !open_.empty() && open_.front().is_withheld; open_.pop_front())
      answer(open_.front(), {}, passage);
  }

  void answer(const Open& open, sim::Payload body, Passage& passage) {
    using Drop = kafka::RequestFault::Drop;
    if (open.fault) {
      const auto& rule = open.fault->rule;
      if (rule.error != kafka::ErrorCode::none)
        body = kafka::error_response(open.original, kafka::version_of(open.request), rule,
                                     [&body](const sim::Payload&) { return body; });
      if (!rule.holds_request) delay(passage, open.fault);
      is_mute_ = is_mute_ || rule.drop != Drop::nothing;
      if (rule.drop == Drop::connection) passage.hang_up.emplace();
    }
    if (!is_mute_)
      passage.inward.emplace_back(
          kafka::ResponseEnvelope{open.request.correlation_id, std::move(body)});
  }

  void note(const kafka::RequestEnvelope& request, const sim::Payload& response, Passage& passage) {
    if (const auto* fetched = response.as<kafka::FetchResponse>()) {
      note_fetch(*fetched, passage);
    } else if (const auto* shared = response.as<kafka::ShareFetchResponse>()) {
      note_shares(*request.body.as<kafka::ShareFetchRequest>(), *shared, passage);
    } else if (const auto* acknowledged = response.as<kafka::ShareAcknowledgeResponse>()) {
      note_acknowledgements(*request.body.as<kafka::ShareAcknowledgeRequest>(), *acknowledged,
                            passage);
    } else if (const auto* produced = response.as<kafka::ProduceResponse>()) {
      note_produce(*request.body.as<kafka::ProduceRequest>(), *produced, passage);
    } else if (const auto* committed = response.as<kafka::OffsetCommitResponse>()) {
      note_commit(*request.body.as<kafka::OffsetCommitRequest>(), *committed, passage);
    } else if (const auto* added = response.as<kafka::TxnOffsetCommitResponse>()) {
      note_commit(*request.body.as<kafka::TxnOffsetCommitRequest>(), *added, passage);
    } else if (const auto* groups = response.as<kafka::DeleteGroupsResponse>()) {
      note_deletion(*groups, passage);
    } else if (const auto* deleted = response.as<kafka::OffsetDeleteResponse>()) {
      note_deletion(request.body.as<kafka::OffsetDeleteRequest>()->group_id, *deleted, passage);
    }
  }

  void note_deletion(const kafka::DeleteGroupsResponse& response, Passage& passage) const {
    for (const auto& each : response.results) {
      if (each.error_code != kafka::ErrorCode::none) continue;
      for (const auto& [partition, offset] : std::exchange(traffic_->commits[each.group_id], {}))
        passage.state(kafka::OffsetDeleted{each.group_id, id_, partition, offset});
    }
  }

  void note_deletion(const std::string& group, const kafka::OffsetDeleteResponse& response,
                     Passage& passage) const {
    for (const auto& topic : response.topics) {
      for (const auto& each : topic.partitions) {
        if (each.error_code != kafka::ErrorCode::none) continue;
        const kafka::TopicPartition partition{topic.name, each.partition_index};
        if (const auto commit = traffic_->commits[group].extract(partition))
          passage.state(kafka::OffsetDeleted{group, id_, partition, commit.mapped()});
      }
    }
  }

  /// The epoch in which this broker was last seen to lead the partition.
  kafka::LeaderEpoch epoch_of(const kafka::TopicPartition& partition) const {
    auto epoch = kafka::LeaderEpoch(0);
    const auto known = traffic_->cluster->partitions.find(partition);
    if (known == traffic_->cluster->partitions.end()) return epoch;
    for (const auto& term : known->second.terms) epoch = term.leader == id_ ? term.epoch : epoch;
    return epoch;
  }

  /// Where it is first seen, in a follower's fetch or in the producer's response.
  void note_batch(const kafka::TopicPartition& partition, ByteView batch, Passage& passage) {
    const auto header = kafka::wire::read_header(batch);
    if (!header || header->is_control || partition.topic.starts_with("__") ||
        !traffic_->logs[partition].batches.emplace(header->base_offset.value(), header->crc).second)
      return;
    passage.facts.emplace_back([partition, id = id_, header = *header,
                                bytes = Bytes(batch.begin(), batch.end())](sim::Node& node) {
      node.record(kafka::BatchAppended{partition, id, true, header.partition_leader_epoch,
                                       header.base_offset, header.last_offset(), header.crc,
                                       header.producer_id, header.producer_epoch,
                                       header.base_sequence, bytes});
    });
  }

  void note_fetch(const kafka::FetchResponse& response, Passage& passage) {
    for (const auto& topic : response.responses) {
      const auto name =
          topic.topic.empty() ? traffic_->cluster->topic_with(topic.topic_id) : topic.topic;
      if (name.empty() || name.starts_with("__")) continue;
      for (const auto& each : topic.partitions) {
        if (each.error_code != kafka::ErrorCode::none) continue;
        const kafka::TopicPartition partition{name, each.partition_index};
        if (const auto split = kafka::wire::split(each.records.view())) {
          for (const auto& batch : split->batches) note_batch(partition, batch.bytes, passage);
        }
        const std::pair reached(epoch_of(partition), each.high_watermark);
        auto& log = traffic_->logs[partition];
        if (reached <= log.high_watermark || log.batches.empty()) continue;
        log.high_watermark = reached;
        passage.state(kafka::HighWatermarkAdvanced{partition, id_, reached.first, reached.second,
                                                   reached.second});
      }
    }
  }

  void note_shares(const kafka::ShareFetchRequest& request,
                   const kafka::ShareFetchResponse& response, Passage& passage) {
    note_acknowledgements(request, response, passage);
    for (const auto& fact : idle_shares_.on_fetch(request, response, *traffic_))
      passage.state(fact);
    for (const auto& topic : response.responses) {
      for (const auto& each : topic.partitions) {
        const kafka::TopicPartition partition{traffic_->cluster->topic_with(topic.topic_id),
                                              each.partition_index};
        for (const auto& [batch, part] : acquired_batches(each)) {
          note_batch(partition, batch.bytes, passage);
          passage.state(kafka::ShareRecordsAcquired{
              request.group_id.value_or(""), partition, id_, epoch_of(partition).value(),
              request.member_id.value_or(""), part.first_offset, part.last_offset,
              part.delivery_count, batch.header.partition_leader_epoch});
        }
      }
    }
  }

  template <class Request>
  void note_acknowledgements(const Request& request, const Request::Response& response,
                             Passage& passage) const {
    for (const auto& [id, index, first, last, type] :
         confirmed_acknowledgements(request, response)) {
      if (type == kafka::AcknowledgeType::renew) continue;
      const kafka::TopicPartition partition{traffic_->cluster->topic_with(id), index};
      passage.state(kafka::ShareRecordsSettled{
          request.group_id.value_or(""), partition, id_, epoch_of(partition).value(), first, last,
          kafka::settled_by::text_of(type), type != kafka::AcknowledgeType::release});
    }
  }

  void note_settlements(const auto& request, Passage& passage) const {
    for (const auto& [id, index, first, last, type] : acknowledgements_in(request.topics)) {
      if (type == kafka::AcknowledgeType::accept || type == kafka::AcknowledgeType::reject)
        passage.state(kafka::ShareSettlementBegan{request.group_id.value_or(""),
                                                  {traffic_->cluster->topic_with(id), index},
                                                  first,
                                                  last,
                                                  kafka::settled_by::text_of(type)});
    }
  }

  void note_produce(const kafka::ProduceRequest& request, const kafka::ProduceResponse& response,
                    Passage& passage) {
    std::map<kafka::TopicPartition, kafka::RecordData> sent;
    for (const auto& topic : request.topic_data) {
      for (const auto& each : topic.partition_data) sent[{topic.name, each.index}] = each.records;
    }
    for (const auto& topic : response.responses) {
      for (const auto& each : topic.partition_responses) {
        const kafka::TopicPartition partition{topic.name, each.index};
        if (each.error_code != kafka::ErrorCode::none)
          passage.state(kafka::ProduceRefused{
              partition, id_, std::string(name_of(each.error_code)),
              each.error_code == kafka::ErrorCode::not_enough_replicas_after_append});
        const auto view = sent[partition].view();
        const auto header = kafka::wire::read_header(view);
        if (each.error_code != kafka::ErrorCode::none || each.base_offset == kafka::no_offset ||
            !header)
          continue;
        Bytes batch(view.begin(), view.end());
        kafka::wire::set_base_offset(batch, each.base_offset);
        kafka::wire::set_partition_leader_epoch(batch, epoch_of(partition));
        // The response to a duplicate has a logAppendTime under CreateTime too (K-LOG-41).
        const bool is_stored_as_sent =
            traffic_->logs[partition].batches.contains({each.base_offset.value(), header->crc});
        if (each.log_append_time != kafka::no_timestamp && !is_stored_as_sent)
          kafka::wire::set_max_timestamp(batch, kafka::wire::TimestampType::log_append_time,
                                         each.log_append_time);
        note_batch(partition, batch, passage);
        passage.state(
            kafka::ProduceAcknowledged{partition, id_, epoch_of(partition), each.base_offset,
                                       each.base_offset + header->last_offset_delta, request.acks});
      }
    }
  }

  /// OffsetCommit and TxnOffsetCommit.
  template <class Request>
  void note_commit(const Request& request, const typename Request::Response& response,
                   Passage& passage) const {
    std::map<kafka::TopicPartition, kafka::Offset> offsets;
    for (const auto& topic : request.topics) {
      for (const auto& each : topic.partitions)
        offsets[{topic.name, each.partition_index}] = each.committed_offset;
    }
    for (const auto& topic : response.topics) {
      for (const auto& each : topic.partitions) {
        const kafka::TopicPartition partition{topic.name, each.partition_index};
        if (each.error_code != kafka::ErrorCode::none) continue;
        traffic_->commits[request.group_id][partition] = offsets[partition];
        if (request.generation_id == kafka::no_generation)
          passage.state(kafka::OffsetCommitAdmitted{request.group_id, id_, "", kafka::no_generation,
                                                    kafka::no_generation});
        passage.state(kafka::OffsetCommitted{request.group_id, partition, id_, offsets[partition]});
      }
    }
  }

  std::shared_ptr<BrokerTraffic> traffic_;
  std::string node_;
  kafka::BrokerId id_;
  std::string peer_;
  std::string unread_;  // of another broker's requests
  std::deque<Open> open_;
  IdleShares idle_shares_;
  bool is_mute_ = false;  // responses come in order, so none can follow a dropped one
};

}  // namespace

std::unique_ptr<Interpreter> broker_port(std::shared_ptr<BrokerTraffic> traffic, std::string broker,
                                         std::string peer) {
  return std::make_unique<BrokerPort>(std::move(traffic), std::move(broker), std::move(peer));
}

}  // namespace logquake::scenario::real
