// Transactions in Kafka Streams and in listeners.
#include <gtest/gtest.h>

#include <array>
#include <string>
#include <vector>

#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::runs {

namespace {

Played exactly_once(const std::string& scenario, Texts sets = {}) {
  sets.insert(sets.begin(), {"streams.0.properties/processing.guarantee=exactly_once_v2",
                             "streams.0.properties/commit.interval.ms=5000",
                             "cluster.properties/transaction.state.log.replication.factor=1",
                             "cluster.properties/transaction.state.log.min.isr=1"});
  return Played(scenario, {.sets = std::move(sets)});
}

// S-EOS-2, S-EOS-3, S-EOS-4, S-EOS-6, S-EOS-12, S-INV-3, S-INV-17.
TEST(ExactlyOnceStreams, FencesAZombie) {
  const Played run("streams-exactly-once");

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.count("streams.transaction-lost", "TaskMigratedException"), 1U);
  EXPECT_GT(run.count("streams.record-emitted"), 11U);
  EXPECT_TRUE(run.report.anomalies.empty());
}

// S-EOS-7, S-EOS-11, S-EOS-13.
TEST(ExactlyOnceStreams, AbortsTheTransactionOfACrashedInstance) {
  const auto run = exactly_once(
      "streams-counted-again",
      {"streams.0.topology=from 'in' | group by key | count | to 'out'", "workload.0.every=200ms",
       "expect.0.records=['k=1', 'k=2', 'k=3', 'k=4', 'k=5']",
       "fault=[{on={fact='streams.record-taken', occurrence=4}, process_crash={node='counter-1'}}, "
       "{after={step=0, delay='100ms'}, restart={node='counter-1'}}]"});

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.count("transaction.abort-forced", "a new instance"), 1U);
  EXPECT_EQ(run.count("client.record-acknowledged", "out-0"), 8U);
}

TEST(ExactlyOnceStreams, CountsOnceAfterAnException) {
  const auto run = exactly_once("streams-counted-again",
                                {"expect.0.records=['k=1', 'k=2', 'k=3', 'k=4', 'k=5']"});

  EXPECT_EQ(run.trouble(), "");
  EXPECT_FALSE(run.excuses("S-AGG-4"));
}

// S-EOS-8.
TEST(ExactlyOnceStreams, StillReopensAWindowAfterARestart) {
  const auto run =
      exactly_once("streams-late-after-restart", {"streams.0.properties/commit.interval.ms=100"});

  EXPECT_EQ(run.trouble(), "");
  EXPECT_TRUE(run.excuses("S-WIN-13"));
}

// S-EOS-5, S-LSN-9.
TEST(TransactionalListener, RepeatsADatabaseWriteButNotASend) {
  const Played run("service-kafka-transaction");

  EXPECT_EQ(run.trouble(), "");
  EXPECT_TRUE(run.excuses("S-LSN-1"));
  EXPECT_TRUE(
      has(Played("service-kafka-transaction",
                 {.sets = {"service.1.listener.0.properties/isolation.level=read_uncommitted"}})
              .trouble(),
          "each order has one invoice"));
}

TEST(TransactionalListener, AbortsEachFailedAttemptAndCommitsTheDeadLetter) {
  const Played run(
      "service-kafka-transaction",
      {.sets = {"service.0.listener.0.do=send invoices\nif {order} == 2: fail",
                "service.0.listener.0.dead_letters=true", "expect.0.gives=['1', '3', '4', '5']",
                "expect.1.gives=[]", "fault=[]"}});

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.count("client.transaction-ended", "aborted"), 10U);
  EXPECT_EQ(run.count("service.event-sent", "orders.DLT"), 1U);
  EXPECT_FALSE(run.excuses("S-LSN-1"));
}

TEST(TransactionalSettings, AreRefusedWhereTheyCannotWork) {
  for (const auto& [scenario, setting, told] : std::vector<std::array<const char*, 3>>{
           {"streams-zombie", "streams.0.properties/transactional.id=t",
            "set processing.guarantee"},
           {"streams-zombie", "workload.0.properties/transactional.id=t",
            "does not use transactions"},
           {"streams-zombie", "streams.0.properties/processing.guarantee=exactly_once_v2",
            "needs 3 brokers"},
           {"streams-exactly-once", "streams.0.properties/commit.interval.ms=30000",
            "Transaction timeout 10000"},
           {"service-stock", "service.0.properties/transactional.id=t", "an outbox relay"},
           {"naive/service-stock", "service.0.properties/transactional.id=t",
            "only listeners can send"},
           {"listeners-swarm", "service.0.listener.0.properties/enable.auto.commit=true",
            "outside the transaction"}})
    EXPECT_TRUE(has(Played(scenario, {.sets = {setting}}).refusal, told)) << setting;
}

}  // namespace

}  // namespace logquake::scenario::runs
