// The excuses of brokers, their clients, ZooKeeper and gossip.
#include "models/broker/facts.h"
#include "models/broker/transaction_facts.h"
#include "models/client/facts.h"
#include "models/client/transaction_facts.h"
#include "models/gossip/facts.h"
#include "models/zookeeper/client/recipes/recipe_facts.h"
#include "scenarios/excuse_tests/excuse_case.h"
#include "scenarios/platform/service_runs/pipelines_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::excuse_tests {
namespace {

namespace client = kafka::client;

const std::string one_group = "settle = \"20s\"\nlength = \"5s\"\n" + runs::one_broker +
                              runs::twenty_orders +
                              "[[workload]]\ntype = \"consume\"\ntopics = [\"orders\"]\n";

/// A setting keeps the group from reading. With a value that does not, the same stall is a bug.
ExcuseCase held_by(std::string excuse, const std::string& key, const std::string& holds,
                   const std::string& harmless) {
  return {std::move(excuse),
          {one_group, 1, {key + "=" + holds}},
          run_with({key + "=" + harmless}, "consumer.never-polls")};
}

const std::string three_servers = R"(
length = "5s"
settle = "20s"
[zookeeper]
servers = 3
[[workload]]
type = "counter"
)";

// Server 1 is away while the others go on; then one of them dies and the other loses its disk.
const std::string wiped_server = R"(
length = "25s"
settle = "120s"
zookeeper.servers = 3
workload = [{ type = "znodes", clients = 3, every = "50ms" }]
fault = [{ at = "2s", power_loss = { nodes = ["zookeeper-1"] } },
         { at = "6s", process_crash = { node = "zookeeper-3" } },
         { at = "6500ms", restart = { node = "zookeeper-3" } },
         { at = "14s", power_loss = { nodes = ["zookeeper-3"] } },
         { at = "14100ms", wipe_disk = { node = "zookeeper-2" } },
         { at = "15s", restart = { node = "zookeeper-2" } },
         { at = "15s", restart = { node = "zookeeper-1" } }]
)";

const std::string wiped_broker = R"(
length = "40s"
faults.unrestricted = true
cluster = { version = "3.7", brokers = 1, properties = "offsets.topic.replication.factor=1" }
topic = [{ name = "orders", properties = "flush.messages=1" }]
workload = [{ type = "produce", topic = "orders", count = 20 }]
fault = [{ at = "5s", wipe_disk.node = "broker-1" }, { at = "30s", restart.node = "broker-1" }]
)";

const std::string concurrent_sends = R"(
length = "60s"
topic = [{ name = "orders" }]
cluster.properties = "default.replication.factor=3"
fault = [{ at = "5s", invoke = { action = "fail-requests", argument = "Produce drop=response count=1" } }]
[[workload]]
type = "produce"
topic = "orders"
every = "100ms"
count = 100
library = "kafkajs"
properties = "enable.idempotence=true"
[[workload]]
type = "consume"
topics = ["orders"]
[[expect]]
checker = "order-per-key"
allow = ["loss"]
)";

const std::string wiped_gossip = R"(
length = "5s"
settle = "200s"
gossip = { nodes = 3, push-every = "10s", compare-every = "10s" }
workload = [{ type = "rumours" }]
fault = [{ at = "2s", wipe_disk = { node = "gossip-1" } }]
expect = [{ checker = "rumours-reach-all" }]
)";

}  // namespace

NearMiss committed_at_once() {
  return {.relay = [](const sim::TraceEvent& event, const Listener& listener) {
    if (event.as<client::PositionSet>() != nullptr ||
        event.as<client::PartitionsAssigned>() != nullptr ||
        event.as<client::OffsetCommitted>() != nullptr)
      return;
    listener(event);
    const auto* given = event.as<client::RecordDelivered>();
    if (given == nullptr) return;
    const client::OffsetCommitted commit{.client = given->client,
                                         .group = "another",
                                         .partition = given->partition,
                                         .offset = given->offset + 1};
    auto committed = event;
    committed.type = &sim::fact_type<client::OffsetCommitted>;
    committed.fact = &commit;
    listener(committed);
  }};
}

std::vector<ExcuseCase> kafka_cases() {
  const std::string consumer = "workload.1.properties/";
  const std::string broker = "cluster.properties/";
  const auto stalled = run_with({}, "consumer.never-polls");
  const auto idempotent =
      with<client::RecordAcknowledged>([](auto& fact) { fact.is_idempotent = true; });
  return {
      {"kafka.no-quorum",
       {runs::with_a_voter_gone(2)},
       run_with({"cluster.brokers=3", "cluster.controllers=3"}, "consumer.never-polls")},
      {"kafka.client-is-gone",
       {one_group,
        1,
        {R"(healing.gone=["consumer-1"])",
         R"(fault=[{ at = "2s", process_crash = { node = "consumer-1" } }])"}},
       run_with({"workload.1.members=2"}, "consumer.never-polls")},
      {"kafka.slow-poll",
       {runs::slow_consumer()},
       run_with({consumer + "max.poll.interval.ms=60000"}, "consumer.never-polls")},
      {"share.slow-poll",
       {"share-leader-failover",
        1,
        {"fault=[]", "workload.1.members=1", "workload.1.processing=20s",
         "workload.1.properties/max.poll.records=500"}},
       run_with(
           {"workload.1.processing=10ms",
            R"(fault=[{ at = "9s", invoke = { action = "fail-requests", argument = "WriteShareGroupState error=INVALID_REQUEST count=1 client=followers" } }])"},
           "share.lock-lost-in-rollback")},
      {"kafka.slow-transaction", {runs::slow_copier()}, run_with({}, "consumer.never-polls")},
      {"kafka.acks-1", {"kafka-acks-1"}, with<kafka::ProduceAcknowledged>([](auto& fact) {
         fact.acks = -1;
       })},
      {"kafka.unsynced-power-loss", {"kafka-unnoticed-restart"}, without<sim::NodeLostPower>()},
      {"kafka.lost-disk", {wiped_broker}, without<sim::NodeLostDisk>()},
      {"kafka.lost-segment", {races + "lost-segment", 152}, without<sim::NodeLostPower>()},
      {"kafka.unclean-election",
       {"kafka-unclean-election"},
       with<kafka::LeaderElected>([](auto& fact) { fact.unclean = false; })},
      {"kafka.missed-leader",
       {races + "missed-leader", 65033758},
       with<kafka::LogTruncated>([](auto& fact) { fact.epoch = kafka::LeaderEpoch(0); })},
      {"kafka.expired-offset",
       {"../platform/testdata/inputs/group-away-too-long"},
       without<kafka::OffsetExpired>()},
      {"kafka.retry-without-idempotence", {"kafka-duplicates"}, idempotent},
      {"kafka.overtaking-retry", {"groups-swarm", 700052}, idempotent},
      {"kafka.reused-sequence", {concurrent_sends}, without<client::SequenceReused>()},
      {"kafka.forgotten-sequence", {"replication-swarm", 700894}, without<kafka::ProduceRefused>()},
      {"kafka.unknown-producer",
       {races + "unknown-producer", 86},
       with<kafka::BatchAppended>([](auto& fact) { fact.base_sequence = 0; })},
      {"kafka.long-timeout",
       {"length = \"5s\"\n" + runs::one_broker + runs::twenty_orders +
        "[[workload]]\ntype = \"consume\"\ntopics = [\"orders\"]\nprocessing = \"100s\"\n"},
       run_with({}, "consumer.never-polls")},
      {"kafka.isr-is-gone", {"groups-swarm", 69005465, {"settle=60s"}}, stalled},
      {"kafka.stale-metadata", {"groups-swarm", 9210022}, stalled},
      {"kafka.compacted-end", {races + "compacted-end", 71}, stalled},
      held_by("kafka.no-offsets-topic", broker + "offsets.topic.replication.factor", "2", "1"),
      held_by("kafka.group-timeouts", broker + "group.initial.rebalance.delay.ms", "600000",
              "3000"),
      {"kafka.short-poll-interval",
       {one_group, 1, {consumer + "max.poll.interval.ms=1", "strategy=random:20us"}},
       run_with({consumer + "max.poll.interval.ms=100"}, "consumer.never-polls")},
      held_by("kafka.no-offset-reset", consumer + "auto.offset.reset", "none", "latest"),
      held_by("kafka.refused-session-timeout", consumer + "session.timeout.ms", "5999", "6000"),
      held_by("kafka.small-offsets-segment", broker + "offsets.topic.segment.bytes", "14", "1024"),
      {"kafka.long-fetch-backoff",
       {"length = \"5s\"\nsettle = \"5s\"\n[cluster]\n" + runs::twenty_orders,
        1,
        {"topic.0.replicas=3", "workload.0.properties=acks=1",
         broker + "replica.lag.time.max.ms=1000", broker + "replica.fetch.backoff.ms=600000"}},
       run_with({broker + "replica.fetch.backoff.ms=30000"})},

      {"kafka.late-transaction-request",
       {"transaction-late-commit", 1, {"expect=[]"}},
       without<client::TransactionRequestLost>()},
      {"kafka.unreplicated-transaction-state",
       {"transactions-swarm", 9211931},
       with<kafka::TransactionStateChanged>([](auto& fact) {
         fact.coordinator_epoch = {};
         fact.transactional_id += "-other";  // Otherwise the next excuse covers it.
       })},
      {"kafka.stale-transaction-coordinator",
       {"transactions-swarm", 9210082},
       with<kafka::TransactionStateChanged>([](auto& fact) { fact.transactional_id += "-other"; })},
      {"kafka.hanging-transaction",
       {"transaction-hanging", 1, {"expect=[]"}},
       found_by("leaders-fence-producers",
                run_with({broker + "transaction.partition.verification.enable=true"},
                         "txn.offsets-unverified"))},

      {"zookeeper.lost-disk", {wiped_server}, without<sim::NodeLostDisk>()},
      {"zookeeper.forgotten-epoch",
       {"zookeeper-wide-swarm", 71000044},
       without<sim::NodeLostDisk>()},
      {"zookeeper.no-force-sync",
       {three_servers, 1, {"zookeeper.zoo_cfg=forceSync=no"}},
       judged_as({"zookeeper.zoo_cfg=forceSync=yes"})},
      {"zookeeper.fenced-holder",
       {"zookeeper-expiry-against-pause"},
       with<zookeeper::ResourceUsed>([](auto& fact) { fact.accepted = true; })},
      {"zookeeper.no-quorum",
       {three_servers, 1, {R"(healing.gone=["zookeeper-1", "zookeeper-2"])"}},
       run_with({R"(healing.gone=["zookeeper-1"])", "settle=1ms"})},
      {"zookeeper.long-init-limit",
       {"zookeeper-swarm", 7, {"settle=4s"}},
       run_with({"settle=1ms"})},

      {"gossip.damaged-disk", {wiped_gossip}, with<gossip::NodeStarted>([](auto& fact) {
         fact.disk_is_damaged = false;
       })},
      {"gossip.lost-rumour",
       {wiped_gossip},
       found_by("rumours-reach-all",
                run_with({"fault.0.at=0s", "settle=5s"}, "gossip.skip-anti-entropy"))},
  };
}

}  // namespace logquake::scenario::excuse_tests
