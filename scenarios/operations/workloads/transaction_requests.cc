// One transaction under protocol v1 or v2, with fenced and misplaced requests at each stage.
#include "models/protocol/init_producer_id.h"
#include "models/protocol/transaction_admin.h"
#include "models/protocol/transactions.h"
#include "scenarios/operations/workloads/request_script.h"

namespace logquake::scenario::operations {
namespace {

using Init = kafka::InitProducerIdRequest;
using End = kafka::EndTxnRequest;  // also stands for the producer that it identifies

constexpr std::int32_t transaction_timeout_ms = 3000;  // chosen: abandoned ones end within the run

kafka::AddPartitionsToTxnRequest addition(const RequestScript& script, const End& producer,
                                          std::int32_t partition = 0) {
  return {{},
          producer.transactional_id,
          producer.producer_id,
          producer.producer_epoch,
          {{script.caller.plan.topic, {partition}}}};
}

kafka::AddOffsetsToTxnRequest offsets_addition(const End& producer) {
  return {producer.transactional_id, producer.producer_id, producer.producer_epoch,
          producer.transactional_id};
}

kafka::ProduceRequest batch_of(const RequestScript& script, const End& producer,
                               std::int32_t sequence) {
  auto request = script.produce({.is_transactional = true,
                                 .producer_id = producer.producer_id,
                                 .producer_epoch = producer.producer_epoch,
                                 .base_sequence = sequence});
  request.transactional_id = producer.transactional_id;
  return request;
}

void reject_producer(RequestScript& script, std::string_view flaw, const End& producer) {
  script.reject("K-TXN-15", flaw, addition(script, producer));
  script.reject("K-TXN-15", flaw, offsets_addition(producer));
  script.reject("K-TXN-16", flaw, with(producer, &End::committed, true));
}

void reject_strangers(RequestScript& script, const End& producer) {
  auto stranger = producer;
  if (script.caller.one_in(2)) {
    stranger.producer_id = producer.producer_id + 1'000'000;
  } else {
    stranger.producer_epoch = kafka::ProducerEpoch(1000);
  }
  reject_producer(script, "with a wrong producer id or epoch", stranger);
}

End initialise(RequestScript& script, const std::string& id) {
  const Init init{id, transaction_timeout_ms};
  reject_producer(script, "of an unknown transactional id", {id});
  script.reject("K-API-22", "with an empty id", with(init, &Init::transactional_id, ""));
  script.reject("K-API-22", "without a timeout", with(init, &Init::transaction_timeout_ms, 0));
  script.reject("K-API-22", "with a producer id but no epoch",
                with(init, &Init::producer_id, kafka::ProducerId(1)));
  auto given = script.step(init);
  if (script.caller.one_in(2)) {
    const Init bump{id, transaction_timeout_ms, given.producer_id, given.producer_epoch};
    given = script.step(bump);
    const auto again = script.step(bump);
    if (given.producer_id == bump.producer_id && again.producer_id == bump.producer_id)
      script.expect(given.producer_epoch > bump.producer_epoch &&
                        again.producer_epoch == given.producer_epoch,
                    "K-TXN-14", "a repeated InitProducerId raises the epoch once");
    script.reject("K-TXN-14", "with a wrong epoch",
                  with(bump, &Init::producer_epoch, kafka::ProducerEpoch(1000)));
    script.reject("K-TXN-14", "with a wrong producer id",
                  with(bump, &Init::producer_id, bump.producer_id + 1'000'000));
  }
  return {id, given.producer_id, given.producer_epoch};
}

void commit_offset(RequestScript& script, const End& producer) {
  const auto& id = producer.transactional_id;
  script.step(offsets_addition(producer));
  script.to_coordinator(id);
  kafka::TxnOffsetCommitRequest commit{id, id, producer.producer_id, producer.producer_epoch};
  commit.topics = {{script.caller.plan.topic, {{0}}}};
  script.step(commit);
  const auto fetched =
      script.step(kafka::OffsetFetchRequest{id, {{{script.caller.plan.topic, {0}}}}});
  if (script.is_running())
    script.expect(fetched.topics.at(0).partitions.at(0).committed_offset == kafka::no_offset,
                  "K-API-9", "OffsetFetch returns no offset of an open transaction");
  commit.topics[0].partitions[0].partition_index = 1'000'000;
  script.reject("K-API-8", "for an unknown partition", commit);
}

}  // namespace

void transaction_script(RequestScript& script) {
  using enum kafka::ApiKey;
  auto& caller = script.caller;
  const auto id = caller.fresh_name();
  const bool is_v2 =
      caller.platform.cluster.release.features.transaction_version == 2 && !caller.one_in(3);
  script.use_version(add_partitions_to_txn, 3);  // later ones are for brokers
  if (!is_v2) {
    script.use_version(produce, 9);
    script.use_version(txn_offset_commit, 3);
    script.use_version(end_txn, 3);
  }
  script.to_coordinator(id, kafka::CoordinatorKeyType::transaction);
  auto producer = initialise(script, id);
  script.reject("K-TXN-16", "that commits nothing", with(producer, &End::committed, true));
  script.reject("K-API-24", "for an unknown partition", addition(script, producer, 1'000'000));
  if (!is_v2) script.step(addition(script, producer));
  if (caller.one_in(2)) commit_offset(script, producer);

  script.to_leader();
  script.reject("K-API-P4", "of a transactional batch without a transactional id",
                with(batch_of(script, producer, 0), &kafka::ProduceRequest::transactional_id, {}));
  script.step(batch_of(script, producer, 0));
  script.send(kafka::DescribeProducersRequest{{{caller.plan.topic, {0}}}});

  script.to_coordinator(id, kafka::CoordinatorKeyType::transaction);
  reject_strangers(script, producer);
  script.send(kafka::DescribeTransactionsRequest{{id}});
  script.send(kafka::ListTransactionsRequest{{"Ongoing", "Unknown"}, {producer.producer_id}});
  if (caller.one_in(6)) return;  // it times out
  if (caller.one_in(3)) {
    script.step(Init{id, transaction_timeout_ms});
    reject_producer(script, "of a fenced producer", producer);
    script.to_leader();
    return script.reject("K-TXN-30", "of a fenced producer", batch_of(script, producer, 1));
  }
  producer.committed = caller.one_in(2);
  script.step(producer);
  script.reject("K-TXN-16", "with the opposite result",
                with(producer, &End::committed, !producer.committed));
  script.step(producer);  // as if the response were lost
  reject_strangers(script, producer);

  script.to_leader();
  const kafka::WritableTxnMarker stale{.producer_id = producer.producer_id,
                                       .producer_epoch = kafka::ProducerEpoch(1000),
                                       .topics = {{caller.plan.topic, {0}}},
                                       .coordinator_epoch = -1};
  script.reject("K-LOG-46", "of an earlier coordinator", kafka::WriteTxnMarkersRequest{{stale}});
}

}  // namespace logquake::scenario::operations
