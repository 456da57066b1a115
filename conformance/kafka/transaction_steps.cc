#include "conformance/kafka/transaction_steps.h"

#include <algorithm>
#include <vector>

#include "models/protocol/fetch.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/produce.h"
#include "models/protocol/transaction_admin.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka::conformance {

namespace {

constexpr std::int32_t longest_transaction_ms = 900'000;  // transaction.max.timeout.ms
constexpr std::int32_t short_transaction_ms = 2000;

}  // namespace

TransactionSteps::Producer& TransactionSteps::any_producer() {
  const auto name = format("x{}", session_.random().between(1, 4));
  return producers_.try_emplace(name, Producer{name}).first->second;
}

TransactionSteps::Identity TransactionSteps::claimed_by(const Producer& producer) {
  auto identity = producer.identity;
  if (session_.once_in(10) && identity.epoch.value() > 0) identity.epoch = identity.epoch - 1;
  if (session_.once_in(40)) ++identity.epoch;
  if (session_.once_in(50)) identity.id = Identity{}.id;
  return identity;
}

BrokerId TransactionSteps::broker_for(std::string_view topic, const std::string& key) {
  return session_.once_in(25) ? session_.any_live() : session_.coordinator(topic, key);
}

std::int16_t TransactionSteps::version_between(int oldest, int newest) {
  return static_cast<std::int16_t>(session_.random().between(oldest, newest));
}

std::string TransactionSteps::any_group() { return format("g{}", session_.random().between(1, 2)); }

void TransactionSteps::act(Producer& producer) {
  if (session_.once_in(producer.is_fenced ? 2 : 16)) {
    init(producer);
  } else if (session_.once_in(3)) {
    end(producer);
  } else if (session_.once_in(4)) {
    commit_offset(producer);
  } else {
    produce(producer);
  }
  await_markers(producer);
}

void TransactionSteps::adopt(Producer& producer, Identity identity) {
  if (identity != producer.identity) producer.sequences.clear();
  producer.identity = identity;
  producer.is_fenced = false;
}

void TransactionSteps::await_markers(const Producer& producer) {
  session_.until("a transaction is complete", [&] {
    const auto state = session_
                           .look(session_.coordinator(transactions_topic, producer.name),
                                 DescribeTransactionsRequest{{producer.name}})
                           .transaction_states.at(0)
                           .transaction_state;
    return !state.starts_with("Prepare") && !(producer.times_out && state == "Ongoing");
  });
}

void TransactionSteps::init(Producer& producer) {
  InitProducerIdRequest request{producer.name, longest_transaction_ms};
  if (session_.once_in(25)) ++request.transaction_timeout_ms;
  const auto claimed = claimed_by(producer);
  if (session_.once_in(2)) {
    request.producer_id = claimed.id;
    if (!session_.once_in(20)) request.producer_epoch = claimed.epoch;
  }
  init(producer, request);
}

void TransactionSteps::init(Producer& producer, const InitProducerIdRequest& request) {
  const auto broker = session_.coordinator(transactions_topic, producer.name);
  // The broker may have to fetch a block of ids first. This also uses up id 0.
  session_.until("a broker has producer ids", [&] {
    return session_.look(broker, InitProducerIdRequest{}).error_code == ErrorCode::none;
  });
  const auto asked = session_.send(broker, request, 0, version_between(3, 5));
  const auto response = session_.await<InitProducerIdResponse>(asked);
  if (response.error_code == ErrorCode::none) {
    session_.transcript().name_producer(response.producer_id);
    adopt(producer, {response.producer_id, response.producer_epoch});
    producer.times_out = request.transaction_timeout_ms == short_transaction_ms;
    producer.is_v2 = session_.is_kafka_4() && session_.once_in(2);
  }
  if (response.error_code == ErrorCode::concurrent_transactions) producer.is_fenced = true;
  session_.write(asked, response);
  await_markers(producer);
}

void TransactionSteps::time_out() {
  Producer& producer = any_producer();
  // The first request may only abort the open transaction.
  for (int attempt = 0; attempt < 2; ++attempt)
    init(producer, {producer.name, short_transaction_ms});
  produce(producer);
  await_markers(producer);
  producer.is_fenced = session_.once_in(2);
  for (int step = 0; step < 3; ++step) act(producer);
  init(producer, {producer.name, longest_transaction_ms});
}

void TransactionSteps::add_partition(const Producer& producer, const TopicPartition& partition) {
  const auto [id, epoch] = claimed_by(producer);
  AddPartitionsToTxnRequest request{
      {}, producer.name, id, epoch, {{partition.topic, {partition.partition}}}};
  const auto other = session_.any_partition();
  if (session_.once_in(3) && other.topic != partition.topic)
    request.topics.push_back({other.topic, {other.partition}});
  const auto broker = broker_for(transactions_topic, producer.name);
  session_.call(broker, request, version_between(1, 3));
}

void TransactionSteps::produce(Producer& producer) {
  const auto partition = session_.any_partition();
  if (!producer.is_v2 && !session_.once_in(4)) add_partition(producer, partition);
  const auto claimed = claimed_by(producer);
  Record record;
  record.timestamp = ++clock_;
  auto batch = wire::make_batch(std::vector<Record>(session_.once_in(3) ? 2 : 1, record));
  batch.header.is_transactional = !session_.once_in(30) || claimed != producer.identity;
  batch.header.producer_id = claimed.id;
  batch.header.producer_epoch = claimed.epoch;
  batch.header.base_sequence = producer.sequences[partition] + (session_.once_in(15) ? 1 : 0);
  auto bytes = wire::encode(batch).value();
  if (session_.once_in(10) && producer.last_batches.contains(partition))
    bytes = producer.last_batches[partition];
  ProduceRequest request{
      producer.name, -1, 30'000, {{partition.topic, {{partition.partition, RecordData(bytes)}}}}};
  if (session_.once_in(60)) request.transactional_id.reset();
  const auto version = producer.is_v2 ? produce_of_v2 : version_between(10, 11);
  const auto result = session_.call(session_.broker_for(partition), request, version)
                          .responses.at(0)
                          .partition_responses.at(0);
  if (result.error_code != ErrorCode::none) return;
  const auto header = wire::read_header(bytes).value();
  if (header.producer_epoch == producer.identity.epoch)
    producer.sequences[partition] = header.last_sequence() + 1;
  producer.last_batches[partition] = bytes;
  last_appended_[partition] = std::max(last_appended_[partition], result.base_offset);
}

void TransactionSteps::commit_offset(const Producer& producer) {
  const auto group = any_group();
  const auto [id, epoch] = claimed_by(producer);
  if (!producer.is_v2 && !session_.once_in(5)) {
    const auto broker = broker_for(transactions_topic, producer.name);
    session_.call(broker, AddOffsetsToTxnRequest{producer.name, id, epoch, group},
                  version_between(1, 4));
  }
  const auto partition = session_.any_partition();
  TxnOffsetCommitRequest request{producer.name, group, id, epoch};
  request.topics = {
      {partition.topic, {{partition.partition, Offset(session_.random().between(1, 999))}}}};
  if (session_.once_in(20)) request.member_id = "stranger";
  if (session_.once_in(20)) request.generation_id = Generation(7);
  const auto version = producer.is_v2 ? txn_offset_commit_of_v2 : version_between(3, 4);
  session_.call(broker_for(offsets_topic, group), request, version);
}

void TransactionSteps::end(Producer& producer) {
  const auto [id, epoch] = claimed_by(producer);
  const EndTxnRequest request{producer.name, id, epoch, session_.once_in(2)};
  const auto version = producer.is_v2 ? end_txn_of_v2 : version_between(1, 4);
  const auto response =
      session_.call(broker_for(transactions_topic, producer.name), request, version);
  if (response.error_code == ErrorCode::none && producer.is_v2)
    adopt(producer, {response.producer_id, response.producer_epoch});
}

// Neither epoch is above the coordinator's, whose own markers would then be refused for ever.
void TransactionSteps::write_marker() {
  const Producer& producer = any_producer();
  const auto partition = session_.any_partition();
  WritableTxnMarker marker{producer.identity.id,
                           std::min(claimed_by(producer).epoch, producer.identity.epoch),
                           session_.once_in(2),
                           {{partition.topic, {partition.partition}}}};
  marker.transaction_version = static_cast<std::int8_t>(version_between(1, 2));
  session_.call(session_.broker_for(partition), WriteTxnMarkersRequest{{marker}});
}

void TransactionSteps::fetch() {
  const auto partition = session_.any_partition();
  const auto known = session_.partitions().find(partition);
  const auto leader =
      known == session_.partitions().end() ? session_.any_live() : known->second.leader_id;
  const auto level =
      session_.once_in(4) ? IsolationLevel::read_uncommitted : IsolationLevel::read_committed;
  if (session_.once_in(4)) {
    session_.call(leader, DescribeProducersRequest{{{partition.topic, {partition.partition}}}});
    session_.call(leader,
                  ListOffsetsRequest{
                      .isolation_level = level,
                      .topics = {{partition.topic,
                                  {{partition.partition, no_leader_epoch, latest_timestamp}}}}});
    return;
  }
  const FetchPartition from{
      .partition = partition.partition,
      .fetch_offset =
          std::max(Offset(0), last_appended_[partition] - session_.random().between(0, 12)),
      .partition_max_bytes = static_cast<std::int32_t>(session_.random().between(1, 900))};
  const auto asked = session_.send(
      leader, FetchRequest{.isolation_level = level, .topics = {{partition.topic, {from}}}});
  auto response = session_.await<FetchResponse>(asked);
  auto& result = response.responses.at(0).partitions.at(0);
  // A real broker also lists transactions behind the returned batches, up to its next index entry.
  const auto batches = wire::split(result.records.view()).value().batches;
  if (result.aborted_transactions)
    std::erase_if(*result.aborted_transactions, [&](const AbortedTransaction& each) {
      return batches.empty() || each.first_offset > batches.back().header.last_offset();
    });
  session_.write(asked, response);
}

void TransactionSteps::fetch_offsets() {
  OffsetFetchRequest request{.group_id = any_group(), .require_stable = !session_.once_in(3)};
  const auto partition = session_.any_partition();
  if (session_.once_in(2)) request.topics = {{partition.topic, {partition.partition}}};
  session_.call(session_.coordinator(offsets_topic, request.group_id), request);
}

void TransactionSteps::commit_plain_offset() {
  OffsetCommitRequest request{any_group()};
  const auto partition = session_.any_partition();
  request.topics = {
      {partition.topic, {{partition.partition, Offset(session_.random().between(1, 999))}}}};
  session_.call(session_.coordinator(offsets_topic, request.group_id), request);
}

void TransactionSteps::describe() {
  const auto name = session_.once_in(20) ? "unknown" : any_producer().name;
  if (session_.once_in(4)) {
    ListTransactionsRequest request;
    if (session_.once_in(2)) request.state_filters = {"Ongoing", "CompleteAbort", "Nonsense"};
    if (session_.once_in(4) && session_.is_kafka_4()) request.transactional_id_pattern = "x[12]";
    session_.call(session_.any_live(), request);
  } else if (session_.once_in(10)) {
    session_.call(session_.any_live(),
                  FindCoordinatorRequest{name, CoordinatorKeyType::transaction});
  } else {
    session_.call(broker_for(transactions_topic, name), DescribeTransactionsRequest{{name}});
  }
}

}  // namespace logquake::kafka::conformance
