#include "scenarios/kafka/checkers/request_checkers.h"

#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/broker/consumer_group_facts.h"
#include "models/broker/coordinator/consumer_group_records.h"
#include "models/broker/coordinator/group_records.h"
#include "models/broker/facts.h"
#include "models/broker/transaction_facts.h"
#include "models/broker/transactions/transaction_state.h"
#include "models/client/consumer_steps.h"
#include "models/client/facts.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/produce.h"
#include "models/protocol/request_steps.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/transaction_marker.h"

namespace logquake::kafka::request_checkers_test {
namespace {

using scenario::testing::Clauses;

constexpr ProducerId producer{5};

/// One broker with one partition, or one client.
struct Steps : scenario::testing::Witness {
  explicit Steps(const scenario::CheckerFactory& checker, TopicPartition log = {"t", 0})
      : Witness(checker), partition(std::move(log)) {
    LeaderElected elected;
    BecameLeader leads;
    LogLoaded opened;
    GroupsLoaded loaded;
    elected.partition = leads.partition = opened.partition = loaded.partition = partition;
    state(elected).state(opened).state(leads).state(loaded);
  }

  void take(sim::Payload body) {
    request = {.api_key = ApiKey::heartbeat, .body = std::move(body)};
    state(RequestTaken{{}, request, 3});
  }
  Clauses answer(const sim::Payload& response) {
    return state(RequestHandled{{}, request, response, 3}).broken();
  }
  Clauses send(const sim::Payload& body) {
    return state(RequestIssued{{}, this, ++id, name, body}).broken();
  }
  void receive(const sim::Payload& response) { state(ResponseTaken{{}, this, id, name, response}); }

  Clauses append(const Bytes& batch) {
    auto bytes = batch;
    wire::set_base_offset(bytes, log_end);
    const auto header = wire::read_header(bytes).value();
    log_end = header.last_offset() + 1;
    return state(BatchAppended{partition,
                               {},
                               true,
                               {},
                               header.base_offset,
                               header.last_offset(),
                               0,
                               header.producer_id,
                               header.producer_epoch,
                               header.base_sequence,
                               bytes})
        .broken();
  }
  Clauses write(const std::vector<Record>& records, bool is_replicated = true) {
    append(wire::encode_records({}, records));
    if (is_replicated) state(HighWatermarkAdvanced{partition, {}, {}, log_end, log_end});
    return broken();
  }

  TopicPartition partition;
  std::string name = "c";
  RequestEnvelope request;
  CorrelationId id{0};
  Offset log_end{0};
};

Bytes numbered_batch(std::int16_t epoch, int sequence, bool is_transactional) {
  return wire::encode_records({.is_transactional = is_transactional,
                               .producer_id = producer,
                               .producer_epoch = ProducerEpoch(epoch),
                               .base_sequence = sequence},
                              {Record{}});
}
ProduceRequest produce_of(std::int16_t epoch, int sequence, bool is_transactional = false) {
  return {
      .topic_data = {{"t", {{0, RecordData(numbered_batch(epoch, sequence, is_transactional))}}}}};
}
ProduceResponse produced_with(ErrorCode error) { return {.responses = {{"t", {{0, error}}}}}; }

struct Coordinator : Steps {
  Coordinator() : Steps(scenario::groups_follow_requests(1), {"__consumer_offsets", 0}) {}

  Clauses form_group(bool is_replicated = true, int session_ms = 10'000) {
    const auto enter = [&](const char* to, int generation) {
      state(GroupStateChanged{"g", {}, to, Generation(generation), "a", {"a"}, ""});
    };
    take(JoinGroupRequest{"g", session_ms, 1000, "", {}, "consumer", {{"range", {}}}});
    state(GroupMemberJoined{"g", {}, "a", "", ""});
    enter("PreparingRebalance", 0);
    enter("CompletingRebalance", 1);
    answer(JoinGroupResponse{
        .generation_id = Generation(1), .leader = "a", .member_id = "a", .members = {{"a"}}});
    take(SyncGroupRequest{"g", Generation(1), "a"});
    const StoredMember member{"a", "", "", 1s, session_ms * 1ms, {{"range", {}}}, {}};
    write({group_record("g", StoredGroup{{"consumer", Generation(1), "range", "a", {member}}}, 0)},
          is_replicated);
    enter("Stable", 1);
    return answer(SyncGroupResponse{});
  }

  Clauses commit(int offset, bool is_replicated = true) {
    take(OffsetCommitRequest{.group_id = "g", .topics = {{"t", {{0, Offset(offset)}}}}});
    write({offset_record({"g", {"t", 0}}, CommittedOffset{Offset(offset), no_leader_epoch, ""}, 0)},
          is_replicated);
    return answer(OffsetCommitResponse{.topics = {{"t", {{0}}}}});
  }
};

TEST(GroupsFollowRequests, AnAssignmentIsReplicatedFirst) {
  EXPECT_EQ(Coordinator().form_group(true), Clauses{});
  EXPECT_EQ(Coordinator().form_group(false), Clauses{"K-GRP-18"});
}

TEST(GroupsFollowRequests, OnlyTheCurrentGenerationIsServed) {
  Coordinator group;
  group.form_group();
  group.take(HeartbeatRequest{"g", Generation(1), "a"});
  EXPECT_EQ(group.answer(HeartbeatResponse{}), Clauses{});
  group.take(HeartbeatRequest{"g", Generation(0), "a"});
  EXPECT_EQ(group.answer(HeartbeatResponse{}), Clauses{"K-API-12"});
  EXPECT_EQ(group.commit(1), (Clauses{"K-API-12", "K-API-8"}));
}

TEST(GroupsFollowRequests, ASessionLastsItsTimeout) {
  const auto expire = [](int session_ms) {
    Coordinator group;
    group.form_group(true, session_ms);
    return group.state(GroupMemberRemoved{"g", {}, "a", "let its session expire"}).broken();
  };
  EXPECT_EQ(expire(2), Clauses{});
  EXPECT_EQ(expire(3), Clauses{"K-GRP-12"});
}

TEST(GroupsFollowRequests, OffsetsAreThoseOfTheLog) {
  Coordinator group;
  const auto fetch = [&](int offset) {
    group.take(OffsetFetchRequest{"g"});
    return group.answer(
        OffsetFetchResponse{.topics = {{"t", {{0, Offset(offset), no_leader_epoch, ""}}}}});
  };
  group.commit(1);
  group.commit(2);
  EXPECT_EQ(fetch(2), Clauses{});
  EXPECT_EQ(fetch(1), Clauses{"K-OFS-6"});
  EXPECT_EQ(group.commit(2, false), (Clauses{"K-OFS-5", "K-OFS-6"}));
}

TEST(GroupsFollowRequests, APendingCommitBlocksExpiry) {
  Coordinator group;
  group.take(OffsetCommitRequest{.group_id = "g", .topics = {{"t", {{0}}}}});
  EXPECT_EQ(group.state(OffsetExpired{"g", {}, {"t", 1}, {}, "Empty"}).broken(), Clauses{});
  EXPECT_EQ(group.state(OffsetExpired{"g", {}, {"t", 0}, {}, "Empty"}).broken(),
            Clauses{"K-OFS-7"});
}

TEST(GroupsFollowRequests, AKip848HeartbeatNeedsItsEpochAndAReplicatedState) {
  const auto heartbeat = [](int epoch, bool is_replicated) {
    Coordinator group;
    group.state(ConsumerGroupUpdated{
        .group = "g", .epoch = 2, .assignment_epoch = 2, .members = {{"a", 2}}});
    const ConsumerGroupData data{2, 2, 0, {{"a", {.epoch = 2}}}};
    group.write(ConsumerGroupLog().begin_write("g", encode_consumer_group(data), 0), is_replicated);
    group.take(ConsumerGroupHeartbeatRequest{"g", "a", epoch});
    return group.answer(ConsumerGroupHeartbeatResponse{.member_epoch = 2});
  };
  EXPECT_EQ(heartbeat(2, true), Clauses{});
  EXPECT_EQ(heartbeat(1, true), Clauses{"K-GRP-41"});
  EXPECT_EQ(heartbeat(2, false), Clauses{"K-GRP-42"});
}

/// It starts at time 0, with a timeout of 100 ms.
struct OngoingTransaction : Steps {
  OngoingTransaction()
      : Steps(scenario::transactions_follow_requests(1h), {"__transaction_state", 0}) {
    take(InitProducerIdRequest{"x", 100});
    enter(TransactionPhase::empty, 0, 0);
    answer(InitProducerIdResponse{.producer_id = producer, .producer_epoch = ProducerEpoch(0)});
    take(AddOffsetsToTxnRequest{"x", producer, ProducerEpoch(0), "g"});
    partitions = {{"t", 0}};
    enter(TransactionPhase::ongoing, 0, 0);
    answer(AddOffsetsToTxnResponse{});
  }
  Clauses enter(TransactionPhase phase, std::int16_t epoch, Timestamp now) {
    write({transaction_record("x",
                              TransactionState{producer,
                                               ProducerEpoch(epoch),
                                               100,
                                               phase,
                                               {partitions.begin(), partitions.end()},
                                               now,
                                               0},
                              0, now)});
    return state(TransactionStateChanged{"x",
                                         {},
                                         producer,
                                         ProducerEpoch(epoch),
                                         std::string(name_of(phase)),
                                         partitions})
        .broken();
  }
  std::vector<TopicPartition> partitions;
};

TEST(TransactionsFollowRequests, AForcedAbortFencesAfterTheTimeout) {
  EXPECT_EQ(OngoingTransaction().enter(TransactionPhase::prepare_abort, 1, 101), Clauses{});
  EXPECT_EQ(OngoingTransaction().enter(TransactionPhase::prepare_abort, 1, 100),
            Clauses{"K-INV-58"});
  EXPECT_EQ(OngoingTransaction().enter(TransactionPhase::prepare_abort, 0, 101),
            Clauses{"K-INV-58"});
}

TEST(TransactionsFollowRequests, ACommitIsPreparedBeforeItsResponse) {
  for (const bool is_prepared : {true, false}) {
    OngoingTransaction transaction;
    transaction.take(EndTxnRequest{"x", producer, ProducerEpoch(0), true});
    if (is_prepared) transaction.enter(TransactionPhase::prepare_commit, 0, 1);
    EXPECT_EQ(transaction.answer(EndTxnResponse{}), is_prepared ? Clauses{} : Clauses{"K-TXN-16"});
  }
}

TEST(LeadersFenceProducers, AMarkerFencesOlderEpochsAndCoordinators) {
  const auto marker = [](int coordinator_epoch) {
    return wire::encode_marker(producer, ProducerEpoch(1), {true, coordinator_epoch}, 0);
  };
  const auto after_marker = [&](const Bytes& batch, bool verifies = false) {
    Steps leader(scenario::leaders_fence_producers(verifies, 24h));
    leader.append(marker(3));
    return leader.append(batch);
  };
  EXPECT_EQ(after_marker(marker(3)), Clauses{});
  EXPECT_EQ(after_marker(marker(2)), Clauses{"K-LOG-46"});
  EXPECT_EQ(after_marker(numbered_batch(1, 0, true)), Clauses{});
  EXPECT_EQ(after_marker(numbered_batch(0, 0, true)), Clauses{"K-LOG-52"});
  EXPECT_EQ(after_marker(numbered_batch(1, 0, true), true), Clauses{"K-API-P4"});
}

TEST(LeadersFenceProducers, OnlyAGapIsOutOfOrder) {
  const auto refuse = [](int sequence) {
    Steps leader(scenario::leaders_fence_producers(true, 24h));
    leader.append(numbered_batch(0, 0, false));
    leader.take(produce_of(0, sequence));
    leader.state(ProduceRefused{
        .partition = {"t", 0}, .broker = {}, .error = "OUT_OF_ORDER_SEQUENCE_NUMBER"});
    return leader.answer(produced_with(ErrorCode::out_of_order_sequence_number));
  };
  EXPECT_EQ(refuse(0), Clauses{"K-LOG-41"});
  EXPECT_EQ(refuse(1), Clauses{"K-LOG-43"});
  EXPECT_EQ(refuse(2), Clauses{});
}

struct IdentifiedProducer : Steps {
  IdentifiedProducer() : Steps(scenario::producers_follow_responses()) {
    receive(InitProducerIdResponse{.producer_id = producer, .producer_epoch = ProducerEpoch(0)});
    state(client::ProducerIdentified{name, producer, ProducerEpoch(0)});
  }
};

TEST(ProducersFollowResponses, ABatchIsRepeatedOrRenumberedOnlyForAReason) {
  const auto resend = [](ErrorCode error, std::int16_t epoch) {
    IdentifiedProducer sender;
    sender.send(produce_of(0, 0));
    sender.receive(produced_with(error));
    return sender.send(produce_of(epoch, 0));
  };
  EXPECT_EQ(resend(ErrorCode::request_timed_out, 0), Clauses{});
  EXPECT_EQ(resend(ErrorCode::none, 0), Clauses{"K-PRD-22"});
  EXPECT_EQ(resend(ErrorCode::out_of_order_sequence_number, 1), Clauses{});
  EXPECT_EQ(resend(ErrorCode::request_timed_out, 1), Clauses{"K-PRD-25"});
}

TEST(ProducersFollowResponses, ATransactionNeedsAProducerId) {
  const auto begin_with = [](ProducerId id) {
    return IdentifiedProducer()
        .state(client::TransactionBegan{"c", 1, id, ProducerEpoch(0)})
        .broken();
  };
  EXPECT_EQ(begin_with(producer), Clauses{});
  EXPECT_EQ(begin_with(no_producer_id), Clauses{"K-TXN-1"});
}

TEST(ProducersFollowResponses, APartitionIsAddedBeforeItsFirstBatch) {
  const auto send_after = [](ErrorCode error) {
    IdentifiedProducer sender;
    sender.state(client::TransactionBegan{"c", 1, producer, ProducerEpoch(0)});
    sender.send(AddPartitionsToTxnRequest{{}, "x", producer, ProducerEpoch(0)});
    sender.receive(AddPartitionsToTxnResponse{.results_by_topic = {{"t", {{0, error}}}}});
    return sender.send(produce_of(0, 0, true));
  };
  EXPECT_EQ(send_after(ErrorCode::none), Clauses{});
  EXPECT_EQ(send_after(ErrorCode::concurrent_transactions), Clauses{"K-TXN-3"});
}

struct AssignedConsumer : Steps {
  AssignedConsumer(int committed, const char* start)
      : Steps(scenario::consumers_follow_responses()) {
    ConsumerConfig config;
    config.client.client_id = name;
    config.uses_consumer_protocol = true;
    state(client::ConsumerCalled{{}, config, client::ConsumerCalled::Call::open});
    state(client::PartitionsAssigned{"c", "g", "a", Generation(1), {{"t", 0}}});
    receive(OffsetFetchResponse{.topics = {{"t", {{0, Offset(committed)}}}}});
    state(client::PositionSet{"c", "g", {"t", 0}, Offset(7), start});
  }
};

TEST(ConsumersFollowResponses, APositionIsResetOnlyWithoutACommit) {
  EXPECT_EQ(AssignedConsumer(-1, "latest").broken(), Clauses{});
  EXPECT_EQ(AssignedConsumer(3, "latest").broken(), Clauses{"K-INV-69"});
  EXPECT_EQ(AssignedConsumer(3, "committed").broken(), Clauses{"K-CON-6"});
}

TEST(ConsumersFollowResponses, PollRetriesWhatIsRetriable) {
  AssignedConsumer consumer(7, "committed");
  EXPECT_EQ(
      consumer.state(client::PollFailed{{}, consumer.name, ErrorCode::fenced_instance_id}).broken(),
      Clauses{});
  EXPECT_EQ(
      consumer.state(client::PollFailed{{}, consumer.name, ErrorCode::not_coordinator}).broken(),
      Clauses{"K-CON-4"});
}

TEST(ConsumersFollowResponses, AutoCommitComesBeforeARevocation) {
  const auto revoke_after_commit = [](int offset) {
    return AssignedConsumer(7, "committed")
        .state(client::RecordDelivered{"c", "g", 0, {"t", 0}, Offset(7)})
        .state(client::OffsetCommitted{"c", "g", "a", Generation(1), {"t", 0}, Offset(offset)})
        .state(client::PartitionsRevoked{"c", "g", "a", Generation(1), false, {{"t", 0}}})
        .broken();
  };
  EXPECT_EQ(revoke_after_commit(8), Clauses{});
  EXPECT_EQ(revoke_after_commit(7), Clauses{"K-CON-8"});
}

}  // namespace
}  // namespace logquake::kafka::request_checkers_test
