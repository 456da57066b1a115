// The ledger of real servers, proved on modelled brokers, into which bugs can be injected. A real
// Connect worker, here an idle script, is enough to make a run use that ledger.
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "scenarios/real_kafka/views/broker_faults.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/world/scripted_testing.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::scripted {
namespace {

using Causes = std::map<std::string, std::int64_t>;

class ReadBack : public ScriptedPrograms {
 protected:
  ReadBack() {
    scripts["sh"] = [](Process&) {};
  }

  static runs::Played play(const std::string& text, std::vector<std::string> defects = {}) {
    return runs::Played(text + "[connect]\nruntime = \"real\"\n", {.defects = std::move(defects)});
  }

  /// Broker 1 leads the topic `orders` from 2 s on, and gets 10 records a second from 4 s on.
  static std::string orders(std::string_view topic, std::string_view producer,
                            std::string_view length = "34s") {
    return format(R"(length = "{}"
[cluster]
version = "4.3"
controllers = 1
separate_controllers = true
properties = "default.replication.factor=3\noffsets.topic.num.partitions=1\nauto.leader.rebalance.enable=false"
[[topic]]
name = "orders"
properties = "{}"
[[workload]]
type = "produce"
topic = "orders"
after = "4s"
every = "100ms"
properties = "{}"
)",
                  length, topic, producer) +
           fault("0s",
                 R"(invoke = { action = "move-partition", argument = "orders-0 to=1,2,3" })") +
           fault("2s", R"(invoke = { action = "elect-leader", argument = "orders-0" })");
  }
  static std::string hit(std::string_view at, std::string_view kind, std::string_view node) {
    return fault(at, format("{} = {{ node = \"{}\" }}", kind, node));
  }
  static std::string leader_dies_ahead_of_followers() {
    return hit("9s", "pause", "broker-2") + hit("9s", "pause", "broker-3") +
           hit("12s", "process_crash", "broker-1") + hit("12.1s", "resume", "broker-2") +
           hit("12.1s", "resume", "broker-3") + hit("29s", "restart", "broker-1");
  }
  static std::string leader_answers_late() {
    return hit("7.05s", "pause", "broker-1") + hit("12.05s", "resume", "broker-1");
  }

  /// "loss: ENTRY" of each flow of that kind.
  static Causes causes(const runs::Played& played, std::string_view kind) {
    Causes all;
    for (const auto& flow : played.report.flows) {
      for (const auto& cause : flow.causes) {
        if (name_of(flow.kind) == kind && !cause.is_upstream)
          all[format("{}: {}", report::name_of(cause.harm), cause.entry)] += cause.count;
      }
    }
    return all;
  }

  /// The same causes as the models' own ledger finds, which sees every replica.
  static void expect_cause(const std::string& text, std::string_view kind, const char* cause) {
    const auto outside = play(text);
    EXPECT_EQ(outside.trouble(), "");
    const auto found = causes(outside, kind);
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found.begin()->first, cause);
    EXPECT_TRUE(causes(runs::Played(text), kind).contains(cause));
  }
  static void expect_caught(const std::string& text, const char* defect, const char* harm) {
    const auto played = play(text, {defect});
    ASSERT_FALSE(played.report.violations.empty()) << played.trouble();
    EXPECT_EQ(played.report.violations.front().checker, "read-back");
    EXPECT_PRED2(has, played.trouble(), harm);
  }
};

constexpr auto acks_1 = R"(acks=1\nenable.idempotence=false)";

TEST_F(ReadBack, CountsAllRecordsAndListsTheCheckersThatItLacks) {
  const auto played = play(orders("", "", "8s"));
  EXPECT_EQ(played.trouble(), "");
  ASSERT_EQ(played.report.flows.size(), 2U);
  EXPECT_GE(played.report.flows.front().total, 35);
  EXPECT_EQ(causes(played, "produce"), Causes());
  EXPECT_PRED2(has, played.report.flows.back().not_checked, "checkers need a model");
}

TEST_F(ReadBack, HasNoVerdictForAGroupThatReadsAMisspeltTopic) {
  const auto played =
      play(orders("", "", "8s") +
           "[[workload]]\ntype = \"consume\"\ngroup = \"g\"\ntopics = [\"ordres\"]\n");
  EXPECT_EQ(played.report.verdict, report::Verdict::unknown);
  EXPECT_PRED2(has, played.trouble(), "nothing was written to the topic \"ordres\"");
}

TEST_F(ReadBack, BlamesAcks1OnlyWhereTheProducerHasIt) {
  const auto faults = leader_dies_ahead_of_followers();
  expect_cause(orders("min.insync.replicas=2", acks_1) + faults, "produce", "loss: kafka.acks-1");
  const auto safe = orders("min.insync.replicas=2", "") + faults;
  EXPECT_EQ(causes(play(safe), "produce"), Causes());
  expect_caught(safe, "broker.ack-before-replication", "loss in");
}

TEST_F(ReadBack, DoesNotBlameAcks1WithoutANewLeader) {
  expect_caught(orders("", acks_1, "8s"), "broker.stores-nothing", "loss in");
}

TEST_F(ReadBack, BlamesAnUncleanElectionOnlyAfterOne) {
  const auto text = orders("unclean.leader.election.enable=true", "", "60s");
  expect_cause(text + hit("7s", "process_crash", "broker-3") +
                   hit("20s", "process_crash", "broker-2") +
                   hit("24s", "process_crash", "broker-1") + hit("36s", "restart", "broker-3") +
                   hit("48s", "restart", "broker-1") + hit("48s", "restart", "broker-2"),
               "produce", "loss: kafka.unclean-election");
  expect_caught(text + leader_dies_ahead_of_followers(), "broker.ack-before-replication",
                "loss in");
}

TEST_F(ReadBack, BlamesAPowerLossOnlyIfNoOtherReplicaCouldLead) {
  const auto text = orders("", "");
  expect_cause(text + fault("9s", R"(power_loss = { node = "all broker", fate = "lost" })") +
                   hit("10s", "restart", "all broker"),
               "produce", "loss: kafka.unsynced-power-loss");
  expect_caught(text + hit("9s", "pause", "broker-2") + hit("9s", "pause", "broker-3") +
                    hit("12s", "power_loss", "broker-1") + hit("12.1s", "resume", "broker-2") +
                    hit("12.1s", "resume", "broker-3") + hit("29s", "restart", "broker-1"),
                "broker.ack-before-replication", "loss in");
}

TEST_F(ReadBack, SeesRecordsThatOvertakeOthersInANewPartition) {
  const auto text = orders("", "metadata.max.age.ms=1000", "20s") + R"([[workload]]
type = "consume"
group = "billing"
members = 2
topics = ["orders"]
processing = "200ms"
per_record = true
properties = "max.poll.records=5\nmetadata.max.age.ms=1000"
)";
  EXPECT_EQ(causes(play(text), "consume"), Causes());
  expect_cause(
      text +
          fault("12s", R"(invoke = { action = "grow-topic", argument = "orders partitions=2" })"),
      "consume", "reordering: kafka.added-partitions");
}

TEST_F(ReadBack, TakesNoRecordForLostWhoseTombstoneHasExpired) {
  const auto played = play(R"(length = "60s"
[cluster]
version = "4.3"
properties = "log.cleaner.backoff.ms=500"
[[topic]]
name = "orders"
properties = "cleanup.policy=compact\nsegment.ms=1000\ndelete.retention.ms=1000\nmin.cleanable.dirty.ratio=0.01"
[[workload]]
type = "produce"
topic = "orders"
every = "500ms"
[[workload]]
type = "commands"
run = """
printf 'gone:1\\ngone:NULL\\n' | kafka-console-producer --bootstrap-server localhost:9092 --topic orders --property parse.key=true --property key.separator=: --property null.marker=NULL
"""
)");
  EXPECT_EQ(played.trouble(), "");
  ASSERT_EQ(causes(played, "produce").size(), 2U);
  EXPECT_EQ(causes(played, "produce").begin()->first, "filtering: kafka.compaction");
  EXPECT_EQ(causes(played, "produce").rbegin()->first, "filtering: kafka.expired-tombstone");
}

TEST_F(ReadBack, FailsAServerThatKeepsExitingUnlessItsDiskWasFull) {
  const auto after = [this](const std::string& other_fault) {
    scripts["sh"] = [starts = 0](Process& process) mutable {
      if (++starts > 1) process.emit(Kind::exit, 1);
    };
    // The run waits for the followers, and so for the worker's restarts.
    return play(
        orders("", "", "45s") + other_fault + hit("5s", "process_crash", "connect-1") +
            fault(
                "5s",
                R"(invoke = { action = "fail-requests", argument = "Fetch client=followers error=NOT_LEADER_OR_FOLLOWER" })"),
        {"replica.long-backoff"});
  };

  EXPECT_PRED2(has, after("").trouble(), "a server keeps exiting after healing");
  EXPECT_EQ(after(fault("4s", R"(disk_full = { node = "connect-1", for = "1s" })")).report.verdict,
            report::Verdict::unknown);
}

TEST(BrokerFaults, CountAPowerLossOnlyIfItTookData) {
  real::BrokerFaults sent;
  const auto state = [&sent]<class Fact>(const Fact& fact, Duration at) {
    sim::TraceEvent event{.type = &sim::fact_type<Fact>, .fact = &fact};
    event.at = Instant(at);
    event.node_name = "broker-1";
    sent.on_fact(event);
  };

  state(sim::NodeLostPower{.node = "broker-1"}, 1s);
  state(ProgramStarted{}, 2s);
  state(sim::NodeLostPower{.node = "broker-1"}, 3s);
  state(sim::NodeLostPower{.node = "broker-1"}, 8s);
  state(ProgramStarted{}, 9s);
  EXPECT_TRUE(sent.data_faults.empty());

  state(ProgramLostFiles{"broker", "orders-0/00000000000000000000.log"}, 9s);
  ASSERT_EQ(sent.data_faults.size(), 2U);
  EXPECT_EQ(sent.data_faults.front().at, Instant(3s));
}

TEST_F(ReadBack, BlamesRetriesOnlyWithoutIdempotence) {
  expect_cause(orders("", R"(enable.idempotence=false\nrequest.timeout.ms=2000)", "18s") +
                   leader_answers_late(),
               "produce", "duplicates: kafka.retry-without-idempotence");
  const auto safe = orders("", "request.timeout.ms=2000", "18s") + leader_answers_late();
  EXPECT_EQ(causes(play(safe), "produce"), Causes());
  expect_caught(safe, "log.skip-sequence-check", "duplicates in");
}

TEST_F(ReadBack, ExcusesAGroupsRepeatsAfterACrashButNotItsGaps) {
  const auto with_commits_every = [](int ms) {
    return orders("", "", "20s") +
           format(R"([[workload]]
type = "consume"
group = "billing"
topics = ["orders"]
processing = "200ms"
properties = "session.timeout.ms=6000\nauto.offset.reset=earliest\nauto.commit.interval.ms={}"
)",
                  ms) +
           hit("13.5s", "process_crash", "consumer-1") + hit("15s", "restart", "consumer-1");
  };
  expect_cause(with_commits_every(5000), "consume", "duplicates: kafka.at-least-once-commits");
  EXPECT_EQ(play(with_commits_every(100)).trouble(), "");
  expect_caught(with_commits_every(100), "consumer.commit-before-delivery", "loss in");
}

// Only unanswered fetches of a real broker can hide a delivery, and a fault alone excuses nothing.
TEST_F(ReadBack, CatchesASharedRecordThatIsArchivedEarlyAfterAFault) {
  const auto text = orders("", "", "14s") + R"([[workload]]
type = "share"
topics = ["orders"]
members = 1
poison_every = 20
on_failure = "release"
properties = "share.acknowledgement.mode=explicit"
)" + leader_answers_late();
  const auto sound = play(text);
  EXPECT_EQ(sound.trouble(), "");
  EXPECT_TRUE(causes(sound, "consume").contains("loss: share.delivery-limit"));

  const auto played = play(text, {"share.archives-early"});
  EXPECT_TRUE(played.broken().contains("K-INV-100")) << played.trouble();
}

// The copies are committed minutes after the faults have healed, just before the run would end.
TEST_F(ReadBack, TakesNoRecordForLostThatAConsumerIsStillProcessing) {
  const auto played = play(orders("", "", "6s") + R"([[workload]]
type = "consume"
group = "billing"
topics = ["orders"]
processing = "30min"
per_record = true
properties = "auto.offset.reset=earliest\nenable.auto.commit=false\nmax.poll.interval.ms=3600000"
)");

  EXPECT_EQ(played.report.verdict, report::Verdict::unknown) << played.trouble();
  EXPECT_GT(played.report.flows.front().pending, 0);
  EXPECT_EQ(played.report.flows.front().lost, 0);
}

TEST_F(ReadBack, ReadsTheLastCopiesOfALateTransaction) {
  const runs::Played played(
      orders("", "", "6s") + R"([[topic]]
name = "invoices"
[[workload]]
type = "consume"
group = "billing"
topics = ["orders"]
to = "invoices"
producer_properties = "transactional.id=billing\ntransaction.timeout.ms=600000"
properties = "auto.offset.reset=earliest"
[connect]
runtime = "real"
)",
      {.sets = {"cluster.properties/group.initial.rebalance.delay.ms=200000"}});

  EXPECT_EQ(played.trouble(), "");
  EXPECT_EQ(played.report.flows.size(), 4U);
  for (const auto& flow : played.report.flows) EXPECT_EQ(flow.delivered, flow.total) << flow.to;
}

}  // namespace
}  // namespace logquake::scenario::scripted
