#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "models/client/facts.h"
#include "models/client/library_behaviour.h"
#include "models/client/member_facts.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "scenarios/real_kafka/clients/driven_clients.h"

namespace logquake::scenario::real {
namespace {

class RealConsumer : public DrivenConsumer {
 public:
  RealConsumer(sim::Node& node, DriverProcess& driver, const kafka::ConsumerConfig& config)
      : node_(node), driver_(driver), config_(config), client_(config.client.client_id) {
    if (config.reads_committed) node.record(kafka::client::ReadsCommitted{client_});
  }

  const std::string& group() const override { return config_.group_id; }

  kafka::Outcome<std::vector<kafka::ConsumerRecord>> poll() override {
    processing_since_.reset();
    const auto reply = driver_.call("poll");
    processing_since_ = node_.now();
    if (!reply) return reply.error();
    auto records = std::exchange(polled_, {});
    if (records.empty()) announce_starts();
    for (auto& each : records) deliver(each);
    return records;
  }

  bool has_more_of_fetch(const kafka::ConsumerRecord& record) const override {
    return delivers_single_records && record.offset < partitions_.at(record.partition).last_stored;
  }

  kafka::Outcome<> commit(const kafka::Offsets& offsets) override {
    return without_words(driver_.call("commit", words_of(offsets)));
  }

  void seek(const kafka::TopicPartition& partition, kafka::Offset offset) override {
    if (!driver_.call("seek", words_of({{partition, {offset}}}))) return;
    partitions_[partition].start = {offset, "seek"};
    announce_start(partition, partitions_[partition]);
  }

  void on_handler_failure(const kafka::Offsets& unconsumed) override {
    for (const auto& [partition, first] : unconsumed)
      partitions_[partition].start = {first.offset, "seek"};
    (void)driver_.call("fail", words_of(unconsumed));
  }

  void close() override {
    processing_since_.reset();
    (void)driver_.call("close-consumer");
  }

  void on_line(std::string_view verb, const DriverWords& words) override {
    if (verb != "record") return;
    polled_.push_back({.partition = {words.text(0), static_cast<std::int32_t>(words.number(1))},
                       .offset = kafka::Offset(words.number(2)),
                       .record = {.key = words.bytes(3), .value = words.bytes(4)}});
  }

  void on_request(const SeenRequest& seen) override {
    note_lost_commits();
    const auto& response = seen.response;
    if (response.empty()) {
      note_request(seen);
    } else if (const auto* fetched = response.as<kafka::FetchResponse>()) {
      note_fetch(*fetched);
    } else if (const auto* offsets = response.as<kafka::OffsetFetchResponse>()) {
      note_committed_offsets(*offsets);
    } else if (const auto* listed = response.as<kafka::ListOffsetsResponse>()) {
      note_reset(*seen.request.as<kafka::ListOffsetsRequest>(), *listed);
    } else if (const auto* committed = response.as<kafka::OffsetCommitResponse>()) {
      note_commit(seen, *committed);
    } else if (const auto* epochs = response.as<kafka::OffsetForLeaderEpochResponse>()) {
      for (const auto& topic : epochs->topics) {
        for (const auto& each : topic.partitions)
          partitions_[{topic.topic, each.partition}].epoch_end = each.end_offset;
      }
    }
  }

 private:
  struct Start {
    kafka::Offset offset;
    std::string_view why;
  };
  struct Partition {
    /// The library has looked this position up, but may still deliver records from its buffer.
    std::optional<Start> start;
    std::optional<Start> announced;
    bool needs_reset = false;
    kafka::Offset next = kafka::no_offset;
    kafka::Offset epoch_end = kafka::no_offset;  // where a truncated log may go on
    kafka::Offset last_stored = kafka::no_offset;
    std::int64_t session = 0;
  };

  void deliver(kafka::ConsumerRecord& record) {
    auto& partition = partitions_[record.partition];
    if (!partition.start && record.offset < partition.next && record.offset == partition.epoch_end)
      partition.start = {record.offset, "truncation"};
    if (config_.client.library->may_repeat_after_rebalance && !partition.start &&
        record.offset + 1 == partition.next && partition.announced &&
        partition.announced->offset == record.offset)
      partition.start = partition.announced;
    if (partition.start &&
        (record.offset != partition.next || record.offset == partition.start->offset))
      announce_start(record.partition, partition);
    partition.next = record.offset + 1;
    record.delivered = node_.record(kafka::client::RecordDelivered{
        client_, group(), partition.session, record.partition, record.offset, record.leader_epoch,
        kafka::client::digest_of(record.record.key),
        kafka::client::digest_of(record.record.value)});
  }

  void announce_start(const kafka::TopicPartition& name, Partition& partition) {
    const auto start = std::exchange(partition.start, std::nullopt);
    if (!start) return;
    partition.announced = start;
    const kafka::client::PositionSet fact{client_, group(), name, start->offset,
                                          std::string(start->why)};
    partition.session = node_.record(fact).value();
  }

  void announce_starts() {
    for (auto& [name, partition] : partitions_) announce_start(name, partition);
  }

  void note_request(const SeenRequest& seen) {
    const auto& request = seen.request;
    const auto* beat = request.as<kafka::ConsumerGroupHeartbeatRequest>();
    if (const auto* lookup = request.as<kafka::OffsetFetchRequest>()) {
      // Every library looks up the offsets of the partitions that it has just been assigned.
      kafka::client::PartitionsAssigned assigned{client_, group()};
      for (const auto& topic : lookup->topics.value_or(std::vector<kafka::OffsetFetchTopic>())) {
        for (const auto index : topic.partition_indexes)
          assigned.partitions.push_back({topic.name, index});
      }
      node_.record(assigned);
    } else if (request.as<kafka::OffsetCommitRequest>() != nullptr) {
      commits_.push_back(seen);
    } else if (request.as<kafka::LeaveGroupRequest>() != nullptr ||
               (beat != nullptr && beat->member_epoch < 0)) {
      if (processing_since_ && node_.now() - *processing_since_ >= config_.max_poll_interval - 1s)
        node_.record(kafka::client::PollIntervalExceeded{group()});
    } else if (request.as<kafka::JoinGroupRequest>() != nullptr ||
               (beat != nullptr && beat->topic_partitions)) {
      announce_starts();  // The next owner's position must come later in the trace.
    }
  }

  void note_fetch(const kafka::FetchResponse& response) {
    for (const auto& topic : response.responses) {
      for (const auto& each : topic.partitions) {
        auto& partition = partitions_[{topic.topic, each.partition_index}];
        partition.needs_reset |= each.error_code == kafka::ErrorCode::offset_out_of_range;
        if (each.error_code == kafka::ErrorCode::none)
          partition.last_stored = each.high_watermark - 1;
      }
    }
  }

  void note_committed_offsets(const kafka::OffsetFetchResponse& response) {
    for (const auto& topic : response.topics) {
      for (const auto& each : topic.partitions) {
        if (response.error_code != kafka::ErrorCode::none ||
            each.error_code != kafka::ErrorCode::none)
          continue;
        auto& partition = partitions_[{topic.name, each.partition_index}];
        partition.needs_reset = each.committed_offset == kafka::no_offset;
        if (!partition.needs_reset) partition.start = {each.committed_offset, "committed"};
      }
    }
  }

  // Some libraries ask for both ends of the log, whatever auto.offset.reset says.
  void note_reset(const kafka::ListOffsetsRequest& request,
                  const kafka::ListOffsetsResponse& response) {
    std::set<kafka::TopicPartition> asked;
    for (const auto& topic : request.topics) {
      for (const auto& each : topic.partitions) {
        const auto policy =
            each.timestamp == kafka::earliest_timestamp ? kafka::OffsetReset::earliest
            : each.timestamp == kafka::latest_timestamp ? kafka::OffsetReset::latest
                                                        : kafka::OffsetReset::by_duration;
        if (policy == config_.auto_offset_reset) asked.insert({topic.name, each.partition_index});
      }
    }
    for (const auto& topic : response.topics) {
      for (const auto& each : topic.partitions) {
        const kafka::TopicPartition name{topic.name, each.partition_index};
        if (each.error_code == kafka::ErrorCode::none && each.offset != kafka::no_offset &&
            asked.contains(name) && std::exchange(partitions_[name].needs_reset, false))
          partitions_[name].start = {each.offset, name_of(config_.auto_offset_reset)};
      }
    }
  }

  void note_commit(const SeenRequest& seen, const kafka::OffsetCommitResponse& response) {
    const auto sent = std::ranges::find_if(commits_, [&seen](const SeenRequest& each) {
      return each.connection.lock() == seen.connection.lock();
    });
    if (sent != commits_.end()) commits_.erase(sent);
    std::map<kafka::TopicPartition, kafka::ErrorCode> errors;
    for (const auto& topic : response.topics) {
      for (const auto& each : topic.partitions)
        errors[{topic.name, each.partition_index}] = each.error_code;
    }
    record_commit(seen, errors);
  }

  void note_lost_commits() {
    std::erase_if(commits_, [this](const SeenRequest& each) {
      if (each.connection.expired()) record_commit(each, {});
      return each.connection.expired();
    });
  }

  /// A partition that `errors` lacks got no response.
  void record_commit(const SeenRequest& seen,
                     const std::map<kafka::TopicPartition, kafka::ErrorCode>& errors) {
    const auto& request = *seen.request.as<kafka::OffsetCommitRequest>();
    for (const auto& topic : request.topics) {
      for (const auto& each : topic.partitions) {
        const kafka::TopicPartition name{topic.name, each.partition_index};
        const auto error =
            errors.contains(name) ? errors.at(name) : kafka::ErrorCode::network_exception;
        if (error == kafka::ErrorCode::none) {
          node_.record(kafka::client::OffsetCommitted{client_, group(), request.member_id,
                                                      request.generation_id, name,
                                                      each.committed_offset});
        } else {
          node_.record(kafka::client::OffsetCommitFailed{client_, group(), name,
                                                         each.committed_offset, error});
        }
      }
    }
  }

  sim::Node& node_;
  DriverProcess& driver_;
  kafka::ConsumerConfig config_;
  std::string client_;
  std::vector<kafka::ConsumerRecord> polled_;
  std::map<kafka::TopicPartition, Partition> partitions_;
  std::vector<SeenRequest> commits_;  // without a response yet
  std::optional<Instant> processing_since_;
};

}  // namespace

std::shared_ptr<DrivenConsumer> driven_consumer(sim::Node& node, DriverProcess& driver,
                                                const kafka::ConsumerConfig& config) {
  return std::make_shared<RealConsumer>(node, driver, config);
}

}  // namespace logquake::scenario::real
