#include "harness/scenario/fault_mix.h"

#include <gtest/gtest.h>

#include "harness/scenario/attack.h"
#include "harness/scenario/fault_reader.h"

namespace logquake::scenario {
namespace {

FaultTargets three_brokers() {
  FaultTargets targets;
  for (const auto* node : {"broker-1", "broker-2", "broker-3"})
    targets.nodes.push_back({node, "broker", {}});
  return targets;
}

std::string text_of(const std::vector<sim::FaultStep>& steps) {
  return to_toml(to_value(sim::FaultPlan{steps}));
}

const FaultMix everything{{fault_families.begin(), fault_families.end()}, {1, 2}};

TEST(FaultMix, IsAFunctionOfTheSeed) {
  const auto targets = three_brokers();

  EXPECT_EQ(text_of(draw_faults(everything, targets, 180s, 7)),
            text_of(draw_faults(everything, targets, 180s, 7)));
  EXPECT_NE(text_of(draw_faults(everything, targets, 180s, 7)),
            text_of(draw_faults(everything, targets, 180s, 8)));
}

TEST(FaultMix, AddsErrorsToAimedFaultsOnRequest) {
  auto targets = three_brokers();
  const auto plain = text_of(draw_faults({{FaultFamily::aimed}}, targets, 600s, 7));
  targets.errors.push_back({[](AttackScript& script) {
    script.at(0s, sim::Invoke{"fail-it", ""});
    return Duration::zero();
  }});
  const auto has_errors = [&targets](const FaultMix& mix) {
    return text_of(draw_faults(mix, targets, 600s, 7)).find("fail-it") != std::string::npos;
  };

  EXPECT_EQ(text_of(draw_faults({{FaultFamily::aimed}}, targets, 600s, 7)), plain);
  EXPECT_TRUE(has_errors({{FaultFamily::aimed}, {1, 4}, true}));
  EXPECT_FALSE(has_errors({{FaultFamily::aimed}, {0, 1}, true}));
  EXPECT_FALSE(has_errors({{FaultFamily::crash}, {1, 4}, true}));
}

TEST(FaultMix, DrawsNothingFromNothing) {
  EXPECT_TRUE(draw_faults({}, three_brokers(), 180s, 7).empty());
  EXPECT_TRUE(draw_faults(everything, {}, 180s, 7).empty());
}

TEST(FaultMix, StrikesWithinNineTenthsOfTheLoad) {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    for (const auto& step : draw_faults(everything, three_brokers(), 100s, seed)) {
      if (const auto* at = std::get_if<sim::AtInstant>(&step.when)) {
        EXPECT_LE(at->since_start, 90s);
      }
    }
  }
}

TEST(FaultMix, IsNoLongerThanARunCouldUse) {
  const FaultMix pauses{{FaultFamily::crash}, {1, 2}};

  const auto steps = draw_faults(pauses, three_brokers(), 8760h, 1);

  EXPECT_GT(steps.size(), 1000U);
  EXPECT_LT(steps.size(), 100'000U);
}

TEST(FaultMix, BringsBackWhateverItTakesDown) {
  int crashes = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const auto steps = draw_faults(everything, three_brokers(), 180s, seed, 5);
    for (std::size_t at = 0; at < steps.size(); ++at) {
      const bool goes_down = std::holds_alternative<sim::ProcessCrash>(steps[at].what) ||
                             std::holds_alternative<sim::PowerLoss>(steps[at].what);
      if (!goes_down) continue;
      ++crashes;
      ASSERT_LT(at + 1, steps.size());
      EXPECT_EQ(std::get<sim::AfterStep>(steps[at + 1].when).step, static_cast<int>(at) + 5);
      EXPECT_TRUE(std::holds_alternative<sim::Restart>(steps[at + 1].what));
    }
  }
  EXPECT_GT(crashes, 100);
}

TEST(FaultMix, TakesDownNoMoreThanAMinority) {
  struct Outage {
    Duration from, to;
  };
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    std::vector<Outage> outages;
    const auto steps = draw_faults(everything, three_brokers(), 180s, seed);
    for (std::size_t at = 0; at + 1 < steps.size(); ++at) {
      const auto* back = std::get_if<sim::AfterStep>(&steps[at + 1].when);
      if (back == nullptr) continue;
      const auto from = std::get<sim::AtInstant>(steps[at].when).since_start;
      outages.push_back({from, from + back->delay});
    }
    for (std::size_t one = 0; one < outages.size(); ++one) {
      for (std::size_t other = one + 1; other < outages.size(); ++other) {
        EXPECT_FALSE(outages[one].from < outages[other].to && outages[other].from < outages[one].to)
            << seed;
      }
    }
  }
}

TEST(FaultMix, SparesWhatItIsToldToSpare) {
  auto targets = three_brokers();
  targets.nodes[0].spared = {"crash", "network", "disk", "clock"};
  targets.nodes[1].spared = {"power_loss"};
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    for (const auto& step : draw_faults(everything, targets, 180s, seed)) {
      const auto text = sim::sentence_of(step.what);
      EXPECT_EQ(text.text().find("broker-1"), std::string::npos) << text;
      if (const auto* loss = std::get_if<sim::PowerLoss>(&step.what)) {
        EXPECT_EQ(loss->node, "broker-3");
      }
    }
  }
}

TEST(FaultMix, ReachesEveryKindOfItsFamilies) {
  std::set<std::string_view> kinds;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    for (const auto& step : draw_faults(everything, three_brokers(), 180s, seed))
      kinds.insert(sim::key_of(step.what));
  }

  EXPECT_EQ(kinds.size(), 25U);  // twenty-four of the families, and restart
}

TEST(FaultMix, DrawsAFamilyTheSameWithAndWithoutTheOthers) {
  const FaultMix clocks{{FaultFamily::clock}, {1, 2}};
  const auto only_clocks = [](const std::vector<sim::FaultStep>& steps) {
    std::vector<sim::FaultStep> found;
    for (const auto& step : steps) {
      if (std::holds_alternative<sim::ClockStep>(step.what) ||
          std::holds_alternative<sim::ClockDrift>(step.what)) {
        found.push_back(step);
      }
    }
    return found;
  };
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    EXPECT_EQ(text_of(draw_faults(clocks, three_brokers(), 180s, seed)),
              text_of(only_clocks(draw_faults(everything, three_brokers(), 180s, seed))));
  }
}

// ---- the families that a mix has to name ----

FaultTargets whole_platform() {
  auto targets = three_brokers();
  targets.nodes.push_back({"client-1", "client", {"network", "crash", "disk", "clock"}});
  targets.leader_roles = {"leader-of:orders-0", "controller"};
  targets.moments = {{"broker.became-leader", "broker"}, {"client.record-sent", "client"}};
  targets.admin_operations = {{"stop-broker", "broker-2"}};
  targets.sites = {"produce.before-append"};
  targets.clients = {"client-1"};
  return targets;
}

const FaultMix asked_for{{asked_fault_families.begin(), asked_fault_families.end()}, {1, 1}};

TEST(FaultMix, ReachesEveryKindOfTheFamiliesThatAreAskedFor) {
  std::set<std::string_view> kinds;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    for (const auto& step : draw_faults(asked_for, whole_platform(), 60s, seed))
      kinds.insert(sim::key_of(step.what));
  }

  EXPECT_EQ(kinds, (std::set<std::string_view>{"process_crash", "power_loss", "restart", "pause",
                                               "isolate", "hold", "fail_write", "torn_write",
                                               "bandwidth", "invoke", "wipe_disk"}));
}

TEST(FaultMix, LetsWhoTakesOverDieToo) {
  int successions = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    const FaultMix mix{{FaultFamily::succession}, {1, 1}};
    for (const auto& step : draw_faults(mix, whole_platform(), 60s, seed)) {
      const auto* death = std::get_if<sim::ProcessCrash>(&step.what);
      successions += death != nullptr && death->node == "leader-of:orders-0" &&
                     std::holds_alternative<sim::AfterStep>(step.when);
    }
  }
  EXPECT_GT(successions, 100);
}

TEST(FaultMix, StrikesAtMomentsWhoMayBeStruck) {
  const FaultMix mix{{FaultFamily::moment}, {1, 1}};
  int moments = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    for (const auto& step : draw_faults(mix, whole_platform(), 60s, seed)) {
      const auto* on = std::get_if<sim::OnFact>(&step.when);
      if (on == nullptr) continue;
      ++moments;
      EXPECT_EQ(on->kind, "broker.became-leader");  // clients are spared
    }
  }
  EXPECT_GT(moments, 100);
}

TEST(FaultMix, TakesDownAWholeGroupWhereAbsenceIsAskedFor) {
  const FaultMix mix{{FaultFamily::absence}, {1, 1}};
  int blackouts = 0;
  int long_absences = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    const auto steps = draw_faults(mix, whole_platform(), 5s, seed);  // one window
    std::set<std::string> struck;
    for (const auto& step : steps) {
      if (const auto* death = std::get_if<sim::ProcessCrash>(&step.what))
        struck.insert(death->node);
      const auto* after = std::get_if<sim::AfterStep>(&step.when);
      long_absences += steps.size() == 2 && after != nullptr && after->delay >= 20s;
    }
    blackouts += struck.size() == 3;
    EXPECT_FALSE(struck.contains("client-1")) << "it stands outside";
  }
  EXPECT_GT(blackouts, 3);
  EXPECT_GT(long_absences, 15);
}

TEST(FaultMix, StrikesClientsOnlyWhereTheyAreAskedFor) {
  const FaultMix mix{{FaultFamily::client}, {1, 1}};
  int steps = 0;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    for (const auto& step : draw_faults(mix, whole_platform(), 60s, seed)) {
      ++steps;
      EXPECT_NE(sim::sentence_of(step.what).text().find("client-1"), std::string::npos);
    }
  }
  EXPECT_GT(steps, 100);
}

TEST(FaultMix, NamesTheStepsOfAChainByTheirNumbers) {
  constexpr int first = 7;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const auto steps = draw_faults(asked_for, whole_platform(), 60s, seed, first);
    for (std::size_t at = 0; at < steps.size(); ++at) {
      const auto* after = std::get_if<sim::AfterStep>(&steps[at].when);
      if (after == nullptr) continue;
      EXPECT_GE(after->step, first);
      EXPECT_LT(after->step, first + static_cast<int>(at));
    }
  }
}

TEST(FaultMix, KeepsThePlansOfOldMixes) {
  auto targets = whole_platform();
  const auto before = text_of(draw_faults(everything, targets, 180s, 7));
  targets.leader_roles.clear();
  targets.moments.clear();
  targets.admin_operations.clear();
  targets.sites.clear();

  EXPECT_EQ(text_of(draw_faults(everything, targets, 180s, 7)), before);
}

}  // namespace
}  // namespace logquake::scenario
