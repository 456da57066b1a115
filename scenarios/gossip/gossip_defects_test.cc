// The gossip scenario passes as it stands, and each defect of the model is caught in it; the
// checkers, besides, on facts made by hand.
#include <gtest/gtest.h>

#include <string>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/checker_testing.h"
#include "harness/scenario/scenario.h"
#include "models/gossip/defects.h"
#include "models/gossip/facts.h"
#include "scenarios/gossip/gossip_kit.h"
#include "scenarios/gossip/rumours_reach_all.h"

namespace logquake::scenario {
namespace {

using gossip::NodeStarted;
using gossip::RumourAcknowledged;
using gossip::RumourHeard;
using gossip::RumourId;
using testing::Clauses;
using testing::Witness;

Clauses broken_in(std::uint64_t seeds, const std::vector<std::string>& defects,
                  const std::string& name = "gossip") {
  Catalog catalog;
  catalog.add(gossip_kit()).add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  Problems problems("gossip");
  const auto scenario = load_scenario(name, catalog, {.defects = defects}, problems);
  EXPECT_TRUE(scenario.has_value()) << problems.to_text();
  Clauses clauses;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    for (const auto& violation : run(*scenario, {.seed = seed}).report.violations)
      clauses.insert(violation.clause);
  }
  return clauses;
}

TEST(GossipDefects, AreCaughtByTheClauseThatEachBreaks) {
  constexpr std::uint64_t seeds = 10;

  EXPECT_EQ(broken_in(seeds, {}), Clauses{});
  EXPECT_EQ(broken_in(seeds, {std::string(gossip::skip_anti_entropy.name)}), Clauses{"G-INV-1"});
  EXPECT_TRUE(
      broken_in(seeds, {std::string(gossip::forget_after_restart.name)}).contains("G-INV-2"));
}

TEST(GossipDefects, LeaveNoRunGreenWhereNothingIsKept) {
  const std::vector<std::string> defects{std::string(gossip::stores_nothing.name)};

  EXPECT_EQ(broken_in(1, defects), Clauses{"G-INV-2"}) << "it forgets in its first power loss";
  EXPECT_EQ(broken_in(1, defects, "gossip-swarm"), Clauses{"G-INV-1"});
}

TEST(RumoursReachAll, BreaksWhereANodeMissesAnAcknowledgedRumour) {
  const auto factory = rumours_reach_all({"a", "b"});
  const RumourHeard by_a{.node = "a", .rumour = RumourId(7), .from = "teller", .by = "tell"};
  const RumourHeard by_b{.node = "b", .rumour = RumourId(7), .from = "a", .by = "push"};
  const RumourAcknowledged acknowledged{.node = "a", .rumour = RumourId(7)};

  EXPECT_EQ(Witness(factory).state(by_a).state(acknowledged).state(by_b).end().broken(), Clauses{});
  EXPECT_EQ(Witness(factory).state(by_a).state(acknowledged).end().broken(), Clauses{"G-INV-1"});
  // Nothing is promised for rumours that nobody acknowledged, and before all has healed.
  EXPECT_EQ(Witness(factory).state(by_a).end().broken(), Clauses{});
  EXPECT_EQ(Witness(factory).state(by_a).state(acknowledged).end(false).broken(), Clauses{});
  // What a start has lost is not known any more.
  EXPECT_EQ(Witness(factory)
                .state(by_a)
                .state(acknowledged)
                .state(by_b)
                .state(NodeStarted{.node = "b", .known = {}})
                .end()
                .broken(),
            Clauses{"G-INV-1"});
}

TEST(AcknowledgedRumoursSurvive, BreaksWhereAStartHasForgottenOne) {
  const auto factory = acknowledged_rumours_survive();
  const RumourAcknowledged acknowledged{.node = "a", .rumour = RumourId(7)};

  EXPECT_EQ(Witness(factory)
                .state(acknowledged)
                .state(NodeStarted{.node = "a", .known = {RumourId(7)}})
                .end()
                .broken(),
            Clauses{});
  EXPECT_EQ(
      Witness(factory).state(acknowledged).state(NodeStarted{.node = "a", .known = {}}).broken(),
      Clauses{"G-INV-2"});
  EXPECT_EQ(
      Witness(factory).state(acknowledged).state(NodeStarted{.node = "b", .known = {}}).broken(),
      Clauses{});
}

TEST(AcknowledgedRumoursSurvive, ExcusesByADamagedDiskWhatItHeld) {
  const RumourAcknowledged before{.node = "a", .rumour = RumourId(7)};
  const RumourAcknowledged after{.node = "a", .rumour = RumourId(8)};
  const NodeStarted damaged{.node = "a", .known = {}, .disk_is_damaged = true};
  const NodeStarted sound{.node = "a", .known = {}};

  Witness witness(acknowledged_rumours_survive());
  witness.state(before).state(damaged).state(sound);
  EXPECT_EQ(witness.excused(), Clauses{"G-INV-2"});
  EXPECT_EQ(witness.broken(), Clauses{});

  EXPECT_EQ(witness.state(after).state(sound).broken(), Clauses{"G-INV-2"});
}

TEST(AcknowledgedRumoursSurvive, ProvesNothingWhereNobodyStartsAgain) {
  const RumourAcknowledged acknowledged{.node = "a", .rumour = RumourId(7)};
  const auto doubts = [&](bool is_asked_for) {
    return Witness(acknowledged_rumours_survive(is_asked_for))
        .state(NodeStarted{.node = "a", .known = {}})
        .state(acknowledged)
        .end()
        .unknowns()
        .size();
  };

  EXPECT_EQ(doubts(true), 1U);
  EXPECT_EQ(doubts(false), 0U);
}

TEST(RumourKnowledge, TellsWhatDisksTookFromWhatNodesForgot) {
  const auto taken_when = [](bool other_is_damaged) {
    RumourKnowledge knowledge({"a", "b"});
    const auto state = [&knowledge]<class Fact>(const Fact& fact) {
      knowledge.on_fact({.type = &sim::fact_type<Fact>, .fact = &fact});
    };
    state(RumourHeard{.node = "a", .rumour = RumourId(7)});
    state(RumourHeard{.node = "b", .rumour = RumourId(7)});
    state(NodeStarted{.node = "a", .known = {}, .disk_is_damaged = true});
    state(NodeStarted{.node = "b", .known = {}, .disk_is_damaged = other_is_damaged});
    return knowledge.was_taken(RumourId(7));
  };

  EXPECT_TRUE(taken_when(true));
  EXPECT_FALSE(taken_when(false));
}

// A node loses its disk before it has told anybody what it knows.
TEST(GossipDefects, AreNoLostDisks) {
  Catalog catalog;
  catalog.add(gossip_kit());
  const auto report_of = [&catalog](const std::vector<std::string>& sets) {
    Problems problems("wiped.toml");
    auto document = parse_document(R"(
length = "5s"
settle = "200s"
[gossip]
nodes = 3
push-every = "10s"
compare-every = "10s"
[[workload]]
type = "rumours"
[[fault]]
at = "2s"
wipe_disk = { node = "gossip-1" }
[[expect]]
checker = "rumours-reach-all"
)",
                                   problems);
    const auto scenario =
        read_scenario(std::move(*document), "wiped.toml", catalog, {.sets = sets}, problems);
    EXPECT_TRUE(scenario.has_value()) << problems.to_text();
    return run(*scenario, {.seed = 1}).report;
  };

  const auto excused = report_of({"expect.+.allow=loss"});
  EXPECT_EQ(excused.verdict, report::Verdict::passed) << excused.stop;
  Clauses clauses;
  for (const auto& anomaly : excused.anomalies) clauses.insert(anomaly.clause);
  EXPECT_EQ(clauses, (Clauses{"G-INV-1", "G-INV-2"}));
  EXPECT_EQ(report_of({std::string(forbid_assignment) + "loss"}).verdict,
            report::Verdict::violated);
}

}  // namespace
}  // namespace logquake::scenario
