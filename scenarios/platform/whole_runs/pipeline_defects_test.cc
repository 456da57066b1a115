// Defects of clients and of Connect: each scenario passes without the defect, and breaks its clause
// with it.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "models/client/defects.h"
#include "models/connect/defects.h"
#include "models/connect/facts.h"
#include "models/database/defects.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using report::Verdict;

const std::string stories = LOGQUAKE_SOURCE_DIR + "/scenarios/library/defects/";

class PipelineDefects : public ::testing::Test {
 protected:
  PipelineDefects() {
    catalog_.add(kafka_kit());
    catalog_.add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  }

  Scenario load(const std::string& name, const sim::Defect* defect) {
    Overrides overrides;
    if (defect != nullptr) overrides.defects = {std::string(defect->name)};
    Problems problems(name);
    auto scenario = load_scenario(name, catalog_, overrides, problems);
    EXPECT_TRUE(scenario.has_value()) << problems.to_text();
    return std::move(*scenario);
  }
  report::RunReport run_seed(const std::string& name, const sim::Defect* defect,
                             std::uint64_t seed) {
    return run(load(name, defect), {.seed = seed}).report;
  }

  Catalog catalog_;
};

std::set<std::string> broken_by(const report::RunReport& report) {
  std::set<std::string> clauses;
  for (const auto& violation : report.violations) clauses.insert(violation.clause);
  return clauses;
}

// K-INV-68, K-ASG-5.
TEST_F(PipelineDefects, ANewMemberGetsNothingOnlyIfTheOthersStickToAllTheyHave) {
  const auto right = run_seed(stories + "second-member.toml", nullptr, 1);
  const auto wrong = run_seed(stories + "second-member.toml", &kafka::stick_at_any_price, 1);

  EXPECT_EQ(right.verdict, Verdict::passed);
  EXPECT_EQ(broken_by(wrong), std::set<std::string>{"K-INV-68"});
}

// K-INV-69, K-CON-7.
TEST_F(PipelineDefects, AConsumerSkipsRecordsOnlyIfItForgetsItsPlaceAtANewLeader) {
  const auto right = run_seed(stories + "new-leader.toml", nullptr, 1);
  const auto wrong = run_seed(stories + "new-leader.toml", &kafka::reset_at_new_leader, 1);

  EXPECT_EQ(right.verdict, Verdict::passed);
  EXPECT_EQ(broken_by(wrong), std::set<std::string>{"K-INV-69"});
}

// K-INV-40, K-PRD-25.
TEST_F(PipelineDefects, ABatchIsInTheLogTwiceOnlyIfItIsRenumberedAfterALostAnswer) {
  const auto right = run_seed(stories + "lost-answer.toml", nullptr, 1);
  const auto wrong = run_seed(stories + "lost-answer.toml", &kafka::renumber_after_lost_answer, 1);

  EXPECT_EQ(right.verdict, Verdict::passed);
  EXPECT_EQ(broken_by(wrong), std::set<std::string>{"K-PRD-25"});
}

// C-INV-65, C-ERR-3.
TEST_F(PipelineDefects, ASinkGoesOnWithoutARecordThatFailsOnlyIfItToleratesAlways) {
  const auto right = run_seed(stories + "poison-record.toml", nullptr, 1);
  const auto wrong = run_seed(stories + "poison-record.toml", &connect::tolerate_always, 1);

  EXPECT_EQ(right.verdict, Verdict::passed);
  EXPECT_EQ(broken_by(wrong), std::set<std::string>{"C-INV-65"});
}

// C-ERR-4, C-ERR-5, C-JSI-51.
TEST_F(PipelineDefects, AnOffsetIsCommittedWithoutItsDeadLetterOnlyIfThatIsForgottenOrNotAwaited) {
  const auto story = stories + "slow-dead-letters.toml";

  EXPECT_EQ(run_seed(story, nullptr, 1).verdict, Verdict::passed);
  for (const auto* defect : {&connect::forget_dead_letters, &connect::commit_before_dead_letters})
    EXPECT_EQ(broken_by(run_seed(story, defect, 1)), std::set<std::string>{"C-INV-21"});
}

// C-INV-21, C-SNK-3.
TEST_F(PipelineDefects, ASinkOffsetRunsAheadOfTheDatabaseOnlyIfItIsCommittedBeforeThePut) {
  const auto wrong =
      run_seed("users-table-to-replica", &connect::commit_sink_offsets_before_put, 1);

  EXPECT_EQ(run_seed("users-table-to-replica", nullptr, 1).verdict, Verdict::passed);
  EXPECT_EQ(broken_by(wrong), std::set<std::string>{"C-INV-21"});
}

// C-INV-40.
TEST_F(PipelineDefects, ATaskRunsOnTwoWorkersOnlyIfOneKeepsWhatItShouldGiveUp) {
  for (const auto& [defect, seed] : {std::pair{&connect::keep_work_without_coordinator, 7U},
                                     std::pair{&connect::ignore_revocations, 1U}}) {
    EXPECT_EQ(run_seed("workers-swarm", nullptr, seed).verdict, Verdict::passed);
    EXPECT_TRUE(broken_by(run_seed("workers-swarm", defect, seed)).contains("C-INV-40"));
  }
}

// C-INV-31.
TEST_F(PipelineDefects, ATaskStaysWithoutAWorkerOnlyIfNobodyAsksAgainAfterTheDelay) {
  const auto story = stories + "worker-back-too-soon.toml";

  EXPECT_EQ(run_seed(story, nullptr, 2).verdict, Verdict::passed);
  EXPECT_EQ(broken_by(run_seed(story, &connect::forget_rebalance_delay, 2)),
            std::set<std::string>{"C-INV-31"});
}

// C-INV-64, C-DBZ-31.
TEST_F(PipelineDefects, RowsFallBetweenSnapshotAndStreamOnlyIfThePositionIsReadLast) {
  const auto story = stories + "busy-snapshot.toml";

  EXPECT_EQ(run_seed(story, nullptr, 1).verdict, Verdict::passed);
  EXPECT_EQ(broken_by(run_seed(story, &connect::position_after_snapshot, 1)),
            std::set<std::string>{"C-INV-64"});
}

// C-INV-15.
TEST_F(PipelineDefects, APartOfATransactionIsLostOnlyIfARestartSkipsToTheNext) {
  const auto story = stories + "long-transaction.toml";

  EXPECT_EQ(run_seed(story, nullptr, 1).verdict, Verdict::passed);
  EXPECT_EQ(broken_by(run_seed(story, &connect::skip_rest_of_transaction, 1)),
            std::set<std::string>{"C-INV-15"});
}

// C-INV-80.
TEST_F(PipelineDefects, TablesPartFromTheirLogOnlyIfCommitOrRecoveryBreakTheirOrder) {
  EXPECT_EQ(run_seed("database-swarm", nullptr, 3).verdict, Verdict::passed);
  EXPECT_TRUE(broken_by(run_seed("database-swarm", &database::recovers_all_prepared, 3))
                  .contains("C-INV-80"));
}

// C-INV-82, C-DB-72.
TEST_F(PipelineDefects, AReplicaPartsFromItsPrimaryOnlyIfItsPositionIsNotInItsTransactions) {
  EXPECT_EQ(run_seed("replicas-swarm", nullptr, 4).verdict, Verdict::passed);
  EXPECT_EQ(broken_by(run_seed("replicas-swarm", &database::replica_position_apart, 4)),
            std::set<std::string>{"C-INV-82"});
  EXPECT_EQ(broken_by(run_seed("replicas-swarm", &database::semi_sync_one_behind, 1)),
            std::set<std::string>{"C-DB-72"});
}

// C-DBZ-71, 72.
TEST_F(PipelineDefects, AChunksRowOvertakesItsChangeOnlyIfTheWindowKeepsIt) {
  EXPECT_EQ(run_seed("tables-incremental-snapshot", nullptr, 1).verdict, Verdict::passed);
  EXPECT_EQ(broken_by(run_seed("tables-incremental-snapshot", &connect::keep_stale_window, 1)),
            std::set<std::string>{"C-DBZ-72"});
}

/// Counts the offsets of the users that are stored while the orders wait for their leader.
class StoredMeanwhile : public Checker {
 public:
  explicit StoredMeanwhile(std::int64_t& count) : count_(count) {}
  void on_fact(const sim::TraceEvent& event, Findings&) override {
    if (event.as<sim::NodeCrashed>() != nullptr) is_stuck_ = true;
    if (event.as<sim::NodeStarted>() != nullptr) is_stuck_ = false;
    const auto* stored = event.as<connect::SourceOffsetsCommitted>();
    if (stored != nullptr && is_stuck_ && stored->in_flight > 0 &&
        stored->source_partition.find("users") != std::string::npos) {
      ++count_;
    }
  }
  void at_end(const Ending&, Findings&) override {}

 private:
  std::int64_t& count_;
  bool is_stuck_ = false;
};

// C-SRC-4: source partitions are independent of each other (C-SRC-3).
TEST_F(PipelineDefects, OffsetsOfOneTableWaitForAnotherOnlyIfACommitWaitsForAllInFlight) {
  const auto stored_meanwhile = [&](const sim::Defect* defect) {
    std::int64_t count = 0;
    auto scenario = load(stories + "stuck-partition.toml", defect);
    scenario.checkers.push_back(
        {"stored-meanwhile", [&count] { return std::make_unique<StoredMeanwhile>(count); }});
    const auto report = run(scenario, {.seed = 1}).report;
    EXPECT_EQ(broken_by(report),
              defect == nullptr ? std::set<std::string>{} : std::set<std::string>{"C-SRC-4"});
    return count;
  };

  EXPECT_GE(stored_meanwhile(nullptr), 5);
  EXPECT_EQ(stored_meanwhile(&connect::offset_commit_waits_for_all_in_flight), 0);
}

}  // namespace
}  // namespace logquake::scenario
