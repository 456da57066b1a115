// Every excuse of the catalogue covers one run, and does not cover a near miss.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <map>
#include <memory>
#include <set>
#include <sstream>
#include <stdexcept>
#include <utility>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/hazard_watch.h"
#include "harness/scenario/run_facts.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/facts.h"
#include "models/postgres/facts.h"
#include "scenarios/excuse_tests/excuse_case.h"
#include "scenarios/gossip/gossip_kit.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/hazards/hazards.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"

namespace logquake::scenario::excuse_tests {
namespace {

const std::vector<ExcuseByUnitTests> by_unit_tests{
    {"hazard.zombie-fencing-timeout", "FencingTimeout, IsAHazardOfKafka3",
     "FencingTimeout, IsNoHazardOfKafka4"},
    {"zookeeper.local-read", "ZookeeperConsistentReads, MayBeStale",
     "ZookeeperConsistentReads, ShowTheSessionsOwnWrites"},
    {"zookeeper.deposed-sync", "ZookeeperSyncs, AreExcusedAtADeposedLeader",
     "ZookeeperSyncs, WaitForWhatWasAcknowledgedBefore"},
    {"kafka.renumbered-batch",
     "OrderPerKey, ExcusesADuplicateOfWhatWasRenumberedWhenAnotherRecordWasRefused",
     "OrderPerKey, BreaksWhereOneRecordIsAtTwoOffsets"},
    {"kafka.reused-epoch", "StuckFollower, IsExcusedWhereItsLeaderCameBackInItsEpochWithLess",
     "StuckFollower, IsNotExcusedWhereItsLeaderCameBackWithEverything"},
    {"kafka.dropped-epochs", "StuckFollower, IsExcusedBelowWhereItsLeadersLogHadBegunBefore",
     "StuckFollower, IsToldAndNotExcusedWhereEpochsSayWhatToCut"},
    {"kafka.deleted-topic", "RowsConverge, ExcusesWhatRetentionAndTheDeletionOfTheTopicTook",
     "RowsConverge, BreaksWhereARowNeverArrivesOnceAllIsHealed"},
    {"kafka.retention", "RowsConverge, ExcusesWhatRetentionAndTheDeletionOfTheTopicTook",
     "RowsConverge, BreaksWhereARowNeverArrivesOnceAllIsHealed"},
    {"database.damaged-disk", "CommittedTransactionsSurvive, ExcusesWhatWentWithTheServersOwnDisk",
     "CommittedTransactionsSurvive, BreaksWhereAnotherServerLostItsDisk"},
    {"cdc.deleted-schema-history", "Outages, NameADeletedSchemaHistory",
     "Outages, LeaveOutTheDeletionOfAnotherTopic"},
    // These report what clients saw and excuse no broken invariant, so a near miss reports nothing.
    {"client.failed-write", "Outages, CountFailedSendsAndNameTheMinimumOfReplicas",
     "Outages, LeaveOutAFailover"},
    {"client.long-stall", "Outages, CountFailedSendsAndNameTheMinimumOfReplicas",
     "Outages, LeaveOutAFailover"},
    {"kafka.zone-loss", "Zones, TwoStopWritesWhenOneFails", "Zones, ThreeSurviveTheLossOfOne"},
    {"client.fatal-error", "Outages, NameASharedTransactionalId",
     "Outages, LeaveOutProducersWithIdsOfTheirOwn"},
    // Findings about programs are never violations by themselves, so a near miss reports nothing.
    {"program.early-commit", "ProgramCommits, ReportsAKillAfterAnEarlyCommit",
     "ProgramCommits, IgnoresAFilter"},
    {"program.acks-0", "ProgramSends, ReportsAnUnstoredSendWithAcks0",
     "ProgramSends, IgnoresSendsThatAreStoredOrRedone"},
    {"program.lost-send", "ProgramSends, ReportsACommitAfterAnUnstoredSend",
     "ProgramSends, IgnoresSendsThatAreStoredOrRedone"},
    {"program.zombie-write", "ProgramZombies, ReportsAWriteAfterATakeover",
     "ProgramZombies, IgnoresMembersThatHoldNothingOrHaveRejoined"},
    {"program.rebalance-storm", "ProgramRebalances, ReportsAStorm",
     "ProgramRebalances, IgnoresFaultsAndScaling"},
    {"program.lasting-lag", "ProgramLag, ReportsRecordsThatAreNeverConsumed",
     "ProgramLag, IgnoresAClusterThatHasNotRecovered"},
    {"program.open-transaction", "ProgramTransactions, ReportsOneThatStaysOpenOrTimesOut",
     "ProgramTransactions, IgnoresThoseOfKilledProcesses"},
    {"program.connection-leak", "ProgramConnections, ReportsALeak",
     "ProgramConnections, IgnoresPoolsAndClosedConnections"},
    // These have both halves in one test.
    {"kafka.deposed-controller",
     "StuckFollower, IsExcusedWhereADeposedControllerMadeItsLeaderGiveUp",
     "StuckFollower, IsExcusedWhereADeposedControllerMadeItsLeaderGiveUp"},
    {"kafka.empty-static-assignment",
     "InheritedShares, AreEmptyWhereANewLifeGetsNothingWithoutARebalance",
     "InheritedShares, AreEmptyWhereANewLifeGetsNothingWithoutARebalance"},
    {"jdbc.unordered-versions",
     "RowsConverge, ExcusesAnEarlierVersionOnlyWhereItCameFromAnotherPartition",
     "RowsConverge, ExcusesAnEarlierVersionOnlyWhereItCameFromAnotherPartition"},
    {"connect.zombie-sink", "TableIsFold, ExcusesOnlyWhatATaskHadInHandWhenItWasGivenUp",
     "TableIsFold, ExcusesOnlyWhatATaskHadInHandWhenItWasGivenUp"},
    {"connect.lost-dead-letter", "NoSilentDrop, ExcusesAMissingDeadLetterOnlyByAFault",
     "NoSilentDrop, ExcusesAMissingDeadLetterOnlyByAFault"}};

std::vector<ExcuseCase> all_cases() {
  auto cases = kafka_cases();
  for (const auto& more :
       {connect_cases(), postgres_cdc_cases(), service_cases(), postgres_server_cases()})
    cases.insert(cases.end(), more.begin(), more.end());
  return cases;
}

const Catalog& whole_catalog() {
  static const auto* made = [] {
    auto* catalog = new Catalog;
    catalog->add(gossip_kit()).add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
    return catalog;
  }();
  return *made;
}

/// With the settings that its seed draws, and without what it forbids.
Scenario scenario_for(const CoveredRun& run, const NearMiss& changes = {}) {
  Overrides overrides{.sets = run.sets, .defects = {}};
  overrides.sets.insert(overrides.sets.end(), changes.sets.begin(), changes.sets.end());
  if (!changes.defect.empty()) overrides.defects.push_back(changes.defect);
  Problems problems("excuse.toml");
  std::optional<Scenario> read;
  if (run.scenario.find('\n') == std::string::npos) {
    read = load_scenario(format("{}/scenarios/library/{}.toml", LOGQUAKE_SOURCE_DIR, run.scenario),
                         whole_catalog(), overrides, problems);
  } else if (auto document = parse_document(run.scenario, problems)) {
    read = read_scenario(std::move(*document), "excuse.toml", whole_catalog(), overrides, problems);
  }
  if (!read) throw std::invalid_argument(problems.to_text());
  auto scenario = for_seed(*read, run.seed).value();
  scenario.bans = {.internal = scenario.bans.internal, .allows_dead_links = true};
  scenario.forbidden.clear();
  return scenario;
}

/// A second set of checkers, which gets a run's facts through the relay of a near miss.
class SecondOpinion {
 public:
  SecondOpinion(const Scenario& scenario, NearMiss near_miss) : near_miss_(std::move(near_miss)) {
    for (const auto& factory : scenario.checkers)
      judges_.emplace_back(factory.make(), Findings(factory.name));
  }

  void hear(sim::TraceEvent event) {
    event.trace = nullptr;  // or they would share their views with the run's own checkers
    const Listener listener = [this](const sim::TraceEvent& heard) {
      for (auto& [checker, findings] : judges_) {
        if (findings.violations().empty()) checker->on_fact(heard, findings);
      }
    };
    if (near_miss_.relay) {
      near_miss_.relay(event, listener);
    } else {
      listener(event);
    }
    // While the servers still run, because table-is-mirrored reads their tables.
    if (const auto* phase = event.as<PhaseBegan>(); phase != nullptr && phase->phase == "judging")
      end({event.at, true, {}});
  }

  Texts objections(const report::RunReport& report) {
    end({Instant(report.simulated),
         report.pending.empty(),
         report.pending,
         {},
         texts_of(report.pending)});
    Texts texts;
    for (const auto& [checker, findings] : judges_) {
      if (near_miss_.is_unknown) {
        for (const auto& why : findings.unknowns())
          texts.push_back(findings.checker() + ": " + why);
      }
      for (const auto& each : findings.violations())
        texts.push_back(each.checker + ": " + each.message);
    }
    return texts;
  }

 private:
  void end(const Ending& ending) {
    if (std::exchange(has_ended_, true)) return;
    for (auto& [checker, findings] : judges_) {
      if (findings.violations().empty()) checker->at_end(ending, findings);
    }
  }

  NearMiss near_miss_;
  bool has_ended_ = false;
  std::vector<std::pair<std::unique_ptr<Checker>, Findings>> judges_;
};

/// Whether a watch explains this message, as a violation of any rule that hazards can break.
bool is_explained(const std::string& message,
                  const std::vector<std::unique_ptr<Checker>>& watches) {
  std::vector<std::string> subjects;  // an anomaly keeps none, so every word counts as one
  std::istringstream words(message);
  for (std::string word; words >> word;)
    subjects.push_back(word.substr(0, word.find_first_of(":,")));
  for (const auto* clause : {"K-INV-17", "K-INV-80", "K-INV-81", "K-ANO-3", "Z-INV-22"}) {
    for (const auto& watch : watches) {
      if (watch->explain({.checker = "liveness",
                          .clause = clause,
                          .message = message,
                          .facts = {},
                          .detail = "",
                          .subjects = subjects}))
        return true;
    }
  }
  return false;
}

/// A corrected model shifts the timing of a run, and a rare race may then be missed. To find it
/// again with the same settings and faults, try EXCUSE_STRATEGY=random:Nus for several N.
ExcuseCase with_chosen_strategy(ExcuseCase own) {
  if (const char* strategy = std::getenv("EXCUSE_STRATEGY"))
    own.covered.sets.push_back(format("strategy={}", strategy));
  return own;
}

class Excuses : public ::testing::TestWithParam<std::size_t> {};

TEST_P(Excuses, CoverARunAndNotItsNearMiss) {
  const auto [excuse, covered, near_miss] = with_chosen_strategy(all_cases().at(GetParam()));
  const auto scenario = scenario_for(covered);
  const auto other = scenario_for(
      near_miss.scenario.empty() ? covered : CoveredRun{near_miss.scenario}, near_miss);
  SecondOpinion control(scenario, {.is_unknown = near_miss.is_unknown});
  SecondOpinion second(other, near_miss);
  RunRequest request;
  request.seed = covered.seed;
  if (!near_miss.runs_again) {
    request.watch = [&](sim::Simulation& simulation) {
      simulation.trace().subscribe([&](const sim::TraceEvent& event) {
        control.hear(event);
        second.hear(event);
      });
    };
  }

  const auto report = run(scenario, request).report;

  ASSERT_EQ(report.violations.empty(), !covered.fails_otherwise)
      << (report.violations.empty() ? report.stop : report.violations.front().message);
  std::set<std::string> checkers;
  for (const auto& anomaly : report.anomalies) {
    if (anomaly.excuse == excuse)
      checkers.insert(near_miss.checker.empty() ? anomaly.checker : near_miss.checker);
  }
  ASSERT_FALSE(checkers.empty()) << "it is not covered: " << report.stop;
  Texts objections;
  if (near_miss.runs_again) {
    if (!near_miss.scenario.empty()) request.seed = 1;
    const auto again = run(other, request).report;
    if (near_miss.is_unknown) objections = texts_of(again.doubts);
    for (const auto& each : again.violations)
      objections.push_back(each.checker + ": " + each.message);
  } else {
    objections = second.objections(report);
    for (const auto& anyway : control.objections(report)) std::erase(objections, anyway);
  }
  const auto red = std::ranges::find_if(objections, [&checkers](const std::string& each) {
    return checkers.contains(each.substr(0, each.find(':')));
  });
  ASSERT_TRUE(red != objections.end())
      << "the near miss is green; " << ::testing::PrintToString(objections);
  std::cout << excuse << " does not cover " << *red << '\n';
}

INSTANTIATE_TEST_SUITE_P(Catalogue, Excuses, ::testing::Range<std::size_t>(0, all_cases().size()),
                         [](const auto& tested) {
                           auto name = all_cases().at(tested.param).excuse;
                           std::ranges::replace(name, '.', '_');
                           std::ranges::replace(name, '-', '_');
                           return name;
                         });

/// The checkers' violations for pg-table-to-table without faults, if they get altered trace events.
std::string violations_of_wal_run(const NearMiss& alteration) {
  const auto scenario =
      scenario_for({"pg-table-to-table",
                    1,
                    {"fault=[]", "length=50s", "connector.0.json/heartbeat.interval.ms=1000"}});
  SecondOpinion checkers(scenario, alteration);
  const auto report =
      run(scenario, {.seed = 1,
                     .watch =
                         [&](sim::Simulation& simulation) {
                           simulation.trace().subscribe(
                               [&](const sim::TraceEvent& event) { checkers.hear(event); });
                         }})
          .report;
  EXPECT_EQ(report.verdict, report::Verdict::passed);
  return ::testing::PrintToString(checkers.objections(report));
}

// PG-INV-9, 10, 12: the rules that no injected bug violates.
TEST(WalCheckers, FindOverlapReorderingLagAndTimeouts) {
  const auto read_late = [held = std::optional<connect::RecordRead>()](
                             const sim::TraceEvent& event, const Listener& listener) mutable {
    const auto* read = event.as<connect::RecordRead>();
    if (read != nullptr && read->key == "7" && !held) {
      held = *read;
      return;
    }
    listener(event);
    if (read == nullptr || read->key != "8") return;
    auto late = event;
    late.fact = &held.value();
    listener(late);
  };
  const auto time_out = [](sim::TraceEvent event, const Listener& listener) {
    listener(event);
    if (event.as<postgres::StreamStarted>() == nullptr) return;
    const postgres::StreamEnded ended{.slot = "debezium", .host = "connect-1", .timed_out = true};
    event.type = &sim::fact_type<postgres::StreamEnded>;
    event.fact = &ended;
    listener(event);
  };
  const std::map<std::string, NearMiss> cases{
      {"the snapshot of its new slot already had",
       with<connect::TableScanned>([](auto& fact) { fact.seen_commit += 10; })},
      {"after a later change", {read_late}},
      {"its slot has not passed", without<postgres::SlotMoved>()},
      {"wal_sender_timeout", {time_out}}};

  for (const auto& [message, alteration] : cases)
    EXPECT_PRED_FORMAT2(::testing::IsSubstring, message, violations_of_wal_run(alteration));
}

class KnownHazards : public ::testing::TestWithParam<std::size_t> {};

// The near miss is the same violation, for a watch that has not seen the hazard's cause.
TEST_P(KnownHazards, AreNamedOnlyWithTheirEvidence) {
  const auto [excuse, covered, near_miss] = with_chosen_strategy(hazard_cases().at(GetParam()));
  const auto scenario = scenario_for(covered);
  std::vector<std::unique_ptr<Checker>> informed;
  std::vector<std::unique_ptr<Checker>> uninformed;
  for (const auto& factory : scenario.checkers) {
    if (!factory.name.ends_with("-hazards")) continue;
    informed.push_back(factory.make());
    uninformed.push_back(factory.make());
  }
  Findings unused("");
  const auto hear = [&, &relay = near_miss.relay](const sim::TraceEvent& event) {
    for (const auto& watch : informed) watch->on_fact(event, unused);
    relay(event, [&](const sim::TraceEvent& heard) {
      for (const auto& watch : uninformed) watch->on_fact(heard, unused);
    });
  };

  const auto report =
      run(scenario,
          {.seed = covered.seed,
           .watch = [&](sim::Simulation& simulation) { simulation.trace().subscribe(hear); }})
          .report;

  EXPECT_EQ(report.violations.size(), 0U);
  const auto named = std::ranges::find(report.anomalies, excuse, &report::Anomaly::excuse);
  ASSERT_TRUE(named != report.anomalies.end()) << report.stop;
  EXPECT_TRUE(is_explained(named->message, informed));
  EXPECT_FALSE(is_explained(named->message, uninformed));
}

INSTANTIATE_TEST_SUITE_P(Catalogue, KnownHazards,
                         ::testing::Range<std::size_t>(0, hazard_cases().size()));

TEST(HazardSubjects, AreMatchedWhateverTheMessageSays) {
  report::Violation violation;
  violation.message = "group audit lags in orders-1";
  violation.subjects = {"team/billing/orders-12"};

  for (const auto* name : {"team/billing", "orders-12"})
    EXPECT_TRUE(hazards::names(violation, name));
  for (const auto* name : {"audit", "orders-1"}) EXPECT_FALSE(hazards::names(violation, name));
}

bool explains_a_fencing_timeout(bool is_kafka_3) {
  const connect::TaskFailed failed{.connector = "source",
                                   .reason = "Failed to perform zombie fencing: REQUEST_TIMED_OUT"};
  std::vector<std::unique_ptr<Checker>> watches;
  watches.push_back(hazards::of_connectors(is_kafka_3).make());
  Findings unused("");
  watches.front()->on_fact({.type = &sim::fact_type<connect::TaskFailed>, .fact = &failed}, unused);
  return is_explained("9 rows never arrived: task source-0 is FAILED: " + failed.reason, watches);
}

TEST(FencingTimeout, IsAHazardOfKafka3) { EXPECT_TRUE(explains_a_fencing_timeout(true)); }
TEST(FencingTimeout, IsNoHazardOfKafka4) { EXPECT_FALSE(explains_a_fencing_timeout(false)); }

TEST(ExcuseCatalogue, HasTwoTestsForEachEntry) {
  std::string unit_tests;
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator(LOGQUAKE_SOURCE_DIR + "/scenarios")) {
    if (!entry.path().string().ends_with("_test.cc")) continue;
    std::ifstream file(entry.path());
    unit_tests.append(std::istreambuf_iterator<char>(file), {});
  }
  std::set<std::string> tested;
  for (const auto& each : all_cases()) tested.insert(each.excuse);
  for (const auto& each : hazard_cases()) tested.insert(each.excuse);
  for (const auto& [excuse, covered, near_miss] : by_unit_tests) {
    tested.insert(excuse);
    for (const auto& test : {covered, near_miss})
      EXPECT_NE(unit_tests.find("(" + test + ")"), std::string::npos)
          << "there is no test " << test;
  }

  std::set<std::string> untested;
  std::set<std::string> listed;
  for (const auto& kit : {gossip_kit(), kafka_kit(), zookeeper_kit(), services_kit()}) {
    for (const auto* excuse : kit->excuses()) listed.emplace(excuse->name);
  }
  std::ranges::set_symmetric_difference(listed, tested, std::inserter(untested, untested.end()));

  EXPECT_EQ(untested, std::set<std::string>{});
}

}  // namespace
}  // namespace logquake::scenario::excuse_tests
