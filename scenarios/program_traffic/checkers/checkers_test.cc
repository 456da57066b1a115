#include "scenarios/program_traffic/checkers/checkers.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/run_facts.h"
#include "models/broker/group_facts.h"
#include "models/broker/replication_facts.h"
#include "models/broker/storage_facts.h"
#include "models/broker/transaction_facts.h"
#include "models/database/facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::traffic {
namespace {

kafka::RecordData batch_with(const std::string& value) {
  return kafka::RecordData(
      kafka::wire::encode(
          kafka::wire::make_batch({{.key = to_bytes("key"), .value = to_bytes(value)}}))
          .value());
}

/// One checker, and the events of two copies of the program "app", which reads in-0 as group "g".
class Script {
 public:
  explicit Script(std::unique_ptr<Checker> checker) : checker_(std::move(checker)) {
    add(ProgramStarted{"app"}).add(ProgramStarted{"app"}, "app-2").add(Joining{"app", "g", {"in"}});
  }

  template <class Fact>
  Script& add(const Fact& fact, const std::string& node = "app-1") {
    checker_->on_fact({.id = sim::EventId(++last_),
                       .cause = {},
                       .at = now_,
                       .node = sim::NodeId(0),
                       .node_name = node,
                       .type = &sim::fact_type<Fact>,
                       .fact = &fact},
                      findings_);
    return wait(1ms);
  }
  Script& wait(Duration time) {
    now_ += time;
    return *this;
  }
  Script& fetch(std::int64_t offset, const std::string& node = "app-1") {
    return add(Fetched{"app", {"in", 0}, offset, offset}, node);
  }
  Script& commit(std::int64_t offset, const std::string& node = "app-1") {
    add(CommitSent{"app", "g", {"in", 0}, offset}, node);
    add(kafka::OffsetCommitted{"g", {"in", 0}, {}, kafka::Offset(offset)}, "broker-1");
    return add(CommitAcknowledged{"app", "g", {"in", 0}, offset}, node);
  }
  Script& send(const std::string& transactional_id = "") {
    return add(ProduceSent{"app", {"out", 0}, 1, -1, transactional_id, batch_});
  }
  Script& send_with_acks_0() { return add(ProduceSent{"app", {"out", 0}, 1, 0, "", batch_}); }
  Script& store(const kafka::TopicPartition& partition) {
    kafka::BatchAppended appended;
    appended.partition = partition;
    appended.as_leader = true;
    appended.digest = kafka::wire::read_header(batch_.view())->crc;
    appended.bytes = batch_.view();
    kafka::HighWatermarkAdvanced advanced;
    advanced.partition = partition;
    advanced.offset = kafka::Offset(1);
    return add(appended, "broker-1").add(advanced, "broker-1");
  }
  Script& write(const std::string& value, const kafka::TopicPartition& partition = {"out", 0}) {
    batch_ = batch_with(value);
    return add(ProduceSent{"app", partition, 1, -1, "", batch_}).store(partition);
  }
  Script& kill() { return add(sim::NodeCrashed{"app-1"}); }
  Script& evict() {
    return add(Assigned{"app", "g", "m", 1}).add(kafka::GroupMemberRemoved{"g", {}, "m", ""});
  }
  Script& rebalance(const std::vector<std::size_t>& sizes) {
    for (const auto size : sizes)
      add(kafka::GroupAssigned{"g", {}, {}, std::vector<kafka::AssignedShare>(size)});
    return *this;
  }
  Script& transaction(const std::string& state) {
    return add(kafka::TransactionStateChanged{.transactional_id = "t", .to = state});
  }
  Script& connect(const std::shared_ptr<int>& connection, Duration every) {
    for (int count = 0; count < 40; ++count)
      add(Connected{"app", "database-1", count, connection}).wait(every);
    return *this;
  }

  /// Ends the run, and gives the excuses of its anomalies.
  std::string found(std::vector<std::string> pending = {}) {
    add(PhaseBegan{"healing"}).wait(75s);
    checker_->at_end({now_, true, verbatim(pending)}, findings_);
    EXPECT_TRUE(findings_.violations().empty());
    std::string names;
    for (const auto& anomaly : findings_.anomalies()) names += anomaly.excuse;
    return names;
  }

 private:
  std::unique_ptr<Checker> checker_;
  Findings findings_{"checker"};
  kafka::RecordData batch_ = batch_with("first");
  Instant now_{};
  std::int64_t last_ = 0;
};

TEST(ProgramCommits, ReportsAKillAfterAnEarlyCommit) {
  EXPECT_EQ(Script(early_commits()).fetch(0).commit(1).send().fetch(1).commit(2).kill().found(),
            "program.early-commit");
}

TEST(ProgramCommits, IgnoresAProgramThatWritesForRequests) {
  Script script(early_commits());
  HttpAnswered answer;
  answer.program = "app";

  script.fetch(0).commit(1).send().add(answer, "http-1").fetch(1).commit(2).kill();

  EXPECT_EQ(script.found(), "");
}

TEST(ProgramCommits, IgnoresAFilter) {
  EXPECT_EQ(Script(early_commits()).fetch(0).send().commit(1).fetch(1).commit(2).kill().found(),
            "");
}

TEST(ProgramCommits, IgnoresRecordsThatAreFetchedAgain) {
  Script script(early_commits());

  script.fetch(0).commit(1).send().fetch(1).commit(2).kill().fetch(1, "app-2");

  EXPECT_EQ(script.found(), "");
}

TEST(ProgramSends, ReportsACommitAfterAnUnstoredSend) {
  EXPECT_EQ(Script(lost_sends()).fetch(0).send().commit(1).found(), "program.lost-send");
}

TEST(ProgramSends, ReportsAnUnstoredSendWithAcks0) {
  EXPECT_EQ(Script(lost_sends()).send_with_acks_0().found(), "program.acks-0");
}

TEST(ProgramSends, IgnoresSendsThatAreStoredOrRedone) {
  EXPECT_EQ(Script(lost_sends()).send_with_acks_0().store({"out", 0}).found(), "");
  EXPECT_EQ(Script(lost_sends()).fetch(0).send_with_acks_0().kill().found(), "");
  EXPECT_EQ(Script(lost_sends()).fetch(0).send().store({"out", 1}).send().commit(1).found(), "");
  EXPECT_EQ(Script(lost_sends()).fetch(0).fetch(1).send().commit(1).kill().found(), "");
  EXPECT_EQ(Script(lost_sends()).fetch(0).send().fetch(0).commit(1).found(), "");
}

TEST(ProgramSends, IgnoresARejectedSendThatIsReplaced) {
  const auto after_rejection = [](const kafka::TopicPartition& partition,
                                  const std::string& value) {
    Script script(lost_sends());
    script.fetch(0).send().add(ProduceFailed{"app", {"out", 0}, "UNKNOWN_SERVER_ERROR"});
    return script.write(value, partition).commit(1).found();
  };

  EXPECT_EQ(after_rejection({"in.DLT", 0}, "first"), "");
  EXPECT_EQ(after_rejection({"out", 0}, "with a new timestamp"), "");
  EXPECT_EQ(after_rejection({"audit", 0}, "first"), "program.lost-send");
}

TEST(ProgramZombies, ReportsAWriteAfterATakeover) {
  for (const std::string value : {"same", "other"}) {
    Script script(zombie_writes());

    script.write("same").fetch(0).evict().commit(1, "app-2").write(value);

    EXPECT_EQ(script.found(), value == "same" ? "" : "program.zombie-write");
  }
}

TEST(ProgramZombies, IgnoresMembersThatHoldNothingOrHaveRejoined) {
  Script idle(zombie_writes());
  Script back(zombie_writes());

  idle.fetch(0).commit(1).evict().commit(2, "app-2");
  back.fetch(0).evict().commit(1, "app-2").add(Assigned{"app", "g", "new", 1});

  EXPECT_EQ(idle.write("1").write("2").found(), "");
  EXPECT_EQ(back.write("1").write("2").found(), "");
}

TEST(ProgramZombies, ReportsOnlyCommitsThatChangeRows) {
  for (const std::int64_t rows : {0, 1}) {
    Script script(zombie_writes());

    script.add(Connected{"app", "database-1", 7}).fetch(0).evict().commit(1, "app-2");
    script.add(database::TransactionCommitted{{}, rows, 7}, "database-1");

    EXPECT_EQ(script.found(), rows == 0 ? "" : "program.zombie-write");
  }
}

TEST(ProgramRebalances, ReportsAStorm) {
  EXPECT_EQ(Script(rebalance_storms()).rebalance({2, 2, 1, 2, 2, 2, 2}).found(),
            "program.rebalance-storm");
}

TEST(ProgramRebalances, IgnoresFaultsAndScaling) {
  EXPECT_EQ(
      Script(rebalance_storms()).rebalance({1, 2, 2, 3, 3, 4, 4, 5, 5, 6, 6, 5, 4, 3, 2}).found(),
      "");
  EXPECT_EQ(
      Script(rebalance_storms()).add(sim::FaultStruck{}).rebalance({2, 2, 2, 2, 2, 2}).found(), "");
}

TEST(ProgramLag, ReportsRecordsThatAreNeverConsumed) {
  EXPECT_EQ(Script(lasting_lag()).store({"in", 0}).found(), "program.lasting-lag");
  EXPECT_EQ(Script(lasting_lag()).store({"in", 0}).fetch(0).commit(0).found(),
            "program.lasting-lag");
}

TEST(ProgramLag, CountsAReaderWithoutAGroupOnlyWhileItFollowsTheTopicOfOthers) {
  const auto open = std::make_shared<int>();
  const auto reading = [](const std::shared_ptr<int>& connection) {
    Script script(lasting_lag());
    script.add(FetchStarted{"app", {"out", 0}, 0, false, connection});
    return script;
  };

  EXPECT_EQ(reading(open).store({"out", 0}).found(), "program.lasting-lag");
  EXPECT_EQ(reading(nullptr).store({"out", 0}).kill().found(), "program.lasting-lag");
  EXPECT_EQ(reading(nullptr).store({"out", 0}).found(), "");
  EXPECT_EQ(reading(open).write("state").found(), "");
}

TEST(ProgramLag, IgnoresOnlyAnInjectedFailureOfTheLastCommit) {
  const auto after = [](std::string_view error) {
    Script script(lasting_lag());
    script.store({"in", 0}).fetch(0).add(CommitSent{"app", "g", {"in", 0}, 1});
    return script.add(CommitFailed{"app", "g", {"in", 0}, 1, std::string(error)}).found();
  };

  EXPECT_EQ(after(injected_error), "");
  EXPECT_EQ(after("UNKNOWN_MEMBER_ID"), "program.lasting-lag");
}

TEST(ProgramLag, IgnoresAClusterThatHasNotRecovered) {
  EXPECT_EQ(Script(lasting_lag()).store({"in", 0}).found({"in-0 has no leader"}), "");
}

TEST(ProgramLag, GoesByTheFetchesOfTheLatestProcessWithoutCommits) {
  EXPECT_EQ(Script(lasting_lag()).store({"in", 0}).fetch(0).found(), "");
  EXPECT_EQ(
      Script(lasting_lag()).store({"in", 0}).fetch(0).kill().add(ProgramStarted{"app"}).found(),
      "program.lasting-lag");
}

TEST(ProgramTransactions, ReportsOneThatStaysOpenOrTimesOut) {
  EXPECT_EQ(Script(open_transactions()).transaction("Ongoing").send("t").found(),
            "program.open-transaction");
  EXPECT_EQ(Script(open_transactions())
                .transaction("Ongoing")
                .send("t")
                .wait(1min)
                .transaction("PrepareAbort")
                .found(),
            "program.open-transaction");
}

TEST(ProgramTransactions, IgnoresThoseOfKilledProcesses) {
  EXPECT_EQ(Script(open_transactions()).transaction("Ongoing").send("t").kill().found(), "");
}

TEST(ProgramConnections, ReportsALeak) {
  const auto open = std::make_shared<int>();

  EXPECT_EQ(Script(connection_leaks()).connect(open, 1s).found(), "program.connection-leak");
}

TEST(ProgramConnections, IgnoresPoolsAndClosedConnections) {
  const auto open = std::make_shared<int>();

  EXPECT_EQ(Script(connection_leaks()).connect(open, 30ms).found(), "");
  EXPECT_EQ(Script(connection_leaks()).connect(nullptr, 1s).found(), "");
}

}  // namespace

}  // namespace logquake::scenario::traffic
