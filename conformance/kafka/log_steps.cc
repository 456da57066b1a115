#include "conformance/kafka/log_steps.h"

#include <algorithm>
#include <string>
#include <utility>

#include "models/protocol/delete_records.h"
#include "models/protocol/fetch.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "models/protocol/produce.h"
#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka::conformance {
namespace {

constexpr std::size_t batches_kept = 7;  // two more than a broker remembers (K-LOG-41)

template <class Number>
Number draw(sim::Random& random, std::int64_t low, std::int64_t high) {
  return static_cast<Number>(random.between(low, high));
}

}  // namespace

std::vector<Record> LogSteps::draw_records() {
  auto& random = session_.random();
  std::vector<Record> records(draw<std::size_t>(random, 1, 4));
  for (auto& record : records) {
    clock_ += 10;
    record.timestamp = session_.once_in(8) ? clock_ - random.between(0, 500) : clock_;
    if (!session_.once_in(10)) record.key = to_bytes(format("k{}", random.between(0, 9)));
    const auto size = session_.once_in(40) ? 3000 : draw<std::size_t>(random, 0, 60);
    if (!session_.once_in(15)) record.value = Bytes(size, std::byte{'v'});
    if (session_.once_in(10)) record.headers.push_back({"h", std::nullopt});
  }
  return records;
}

Bytes LogSteps::draw_batch(Written& log) {
  auto& random = session_.random();
  auto batch = wire::make_batch(draw_records());
  if (session_.once_in(4)) batch.header.compression = draw<wire::Compression>(random, 1, 4);
  if (session_.once_in(2)) {
    const ProducerId id(random.between(5000, 5002));
    const Producer& producer = log.producers[id];
    if (!producer.sent.empty() && session_.once_in(6)) return random.pick(producer.sent);
    batch.header.producer_id = id;
    batch.header.producer_epoch = producer.epoch;
    batch.header.base_sequence = producer.next_sequence;
    if (session_.once_in(12)) batch.header.base_sequence += draw<std::int32_t>(random, 1, 3);
    if (session_.once_in(15)) {
      const int epoch = std::max(producer.epoch.value() + (session_.once_in(3) ? -1 : 1), 0);
      batch.header.producer_epoch = ProducerEpoch(static_cast<std::int16_t>(epoch));
      if (!session_.once_in(4)) batch.header.base_sequence = 0;
    }
  }
  if (session_.once_in(80)) batch.header.base_offset = Offset(7);
  if (session_.once_in(80)) ++batch.header.last_offset_delta;
  auto bytes = wire::encode(batch).value();
  if (session_.once_in(80)) bytes.at(17) ^= std::byte{1};  // of its CRC
  return bytes;
}

void LogSteps::produce() {
  const auto partition = session_.any_partition();
  auto& log = logs_[partition];
  const auto bytes = draw_batch(log);
  ProduceRequest request{
      .acks = -1,
      .timeout_ms = 30'000,
      .topic_data = {{partition.topic, {{partition.partition, RecordData(bytes)}}}}};
  if (session_.once_in(3)) request.acks = session_.once_in(30) ? 2 : 1;
  const auto result = session_.call(session_.broker_for(partition), request)
                          .responses.at(0)
                          .partition_responses.at(0);
  if (result.error_code != ErrorCode::none || result.base_offset < log.end) return;
  const auto header = wire::read_header(bytes).value();
  log.end = result.base_offset + header.record_count;
  if (header.has_producer()) {
    auto& producer = log.producers[header.producer_id];
    producer.epoch = header.producer_epoch;
    producer.next_sequence = header.last_sequence() + 1;
    producer.sent.push_back(bytes);
    if (producer.sent.size() > batches_kept) producer.sent.erase(producer.sent.begin());
  }
  if (request.acks == 1) await_commit(partition);
}

void LogSteps::await_commit(const TopicPartition& partition) {
  const MetadataPartition& state = session_.partitions().at(partition);
  // Such topics need two replicas in sync, and commit nothing without (K-REP-22).
  const bool is_stuck = partition.topic.starts_with("safe") && state.isr_nodes.size() < 2;
  if (is_stuck || state.leader_id == no_broker) return;
  const ListOffsetsRequest request{
      .topics = {{partition.topic, {{partition.partition, no_leader_epoch, latest_timestamp}}}}};
  session_.until("all is committed", [&] {
    return session_.look(state.leader_id, request).topics.at(0).partitions.at(0).offset >=
           logs_[partition].end;
  });
}

void LogSteps::await_commits() {
  for (const auto& [partition, state] : session_.partitions()) await_commit(partition);
}

void LogSteps::forget_old_batches() {
  for (auto& [partition, log] : logs_) {
    for (auto& [id, producer] : log.producers) {
      if (!producer.sent.empty()) producer.sent = {producer.sent.back()};
    }
  }
}

Offset LogSteps::any_offset(const TopicPartition& partition) {
  const auto end = logs_[partition].end.value();
  const auto first = session_.once_in(3) ? 0 : std::max<std::int64_t>(end - 12, 0);
  return Offset(session_.random().between(first, end + 1));
}

void LogSteps::fetch() {
  const auto partition = session_.any_partition();
  FetchPartition asked{.partition = partition.partition};
  asked.current_leader_epoch = session_.epoch_for(partition);
  asked.fetch_offset = any_offset(partition);
  asked.partition_max_bytes = draw<std::int32_t>(session_.random(), 1, 500);
  FetchRequest request{.topics = {{partition.topic, {asked}}}};
  if (session_.once_in(4)) request.isolation_level = IsolationLevel::read_committed;
  // What a follower has committed depends on when it is asked.
  const auto known = session_.partitions().find(partition);
  const bool is_led = known != session_.partitions().end() && known->second.leader_id != no_broker;
  if (is_led && session_.once_in(4))
    request.topics[0].partitions[0].last_fetched_epoch = LeaderEpoch(
        draw<std::int32_t>(session_.random(), 0, known->second.leader_epoch.value() + 1));
  session_.call(is_led ? known->second.leader_id : session_.any_live(), request);
}

void LogSteps::list_offsets() {
  const auto partition = session_.any_partition();
  ListOffsetsPartition asked{.partition_index = partition.partition};
  asked.current_leader_epoch = session_.epoch_for(partition);
  asked.timestamp = session_.once_in(2)
                        ? session_.random().between(earliest_timestamp, latest_timestamp)
                        : clock_ - session_.random().between(0, 3000);
  session_.call(session_.broker_for(partition),
                ListOffsetsRequest{.topics = {{partition.topic, {asked}}}});
}

void LogSteps::ask_for_epoch() {
  const auto partition = session_.any_partition();
  const auto known = session_.partitions().find(partition);
  const auto latest = known == session_.partitions().end() ? 0 : known->second.leader_epoch.value();
  OffsetForLeaderPartition asked{.partition = partition.partition};
  asked.current_leader_epoch = session_.epoch_for(partition);
  asked.leader_epoch = LeaderEpoch(draw<std::int32_t>(session_.random(), 0, latest + 1));
  session_.call(session_.broker_for(partition),
                OffsetForLeaderEpochRequest{.topics = {{partition.topic, {asked}}}});
}

void LogSteps::delete_records() {
  const auto partition = session_.any_partition();
  const auto before = session_.once_in(8) ? no_offset : any_offset(partition);
  session_.call(session_.broker_for(partition),
                DeleteRecordsRequest{.topics = {{partition.topic, {{partition.partition, before}}}},
                                     .timeout_ms = 30'000});
}

}  // namespace logquake::kafka::conformance
