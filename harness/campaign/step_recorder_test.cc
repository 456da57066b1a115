#include "harness/campaign/step_recorder.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "harness/campaign/step_attack.h"
#include "harness/campaign/step_rarity.h"
#include "harness/scenario/run_facts.h"
#include "sim/injector.h"

namespace logquake::scenario::step_recorder_test {
namespace {

using Kind = RunStep::Kind;

struct Put {
  int put = 0;
  LOGQUAKE_FIELDS(put);
};

/// A client sends a request each second until 20 are answered, and a server writes each to a file.
struct RecordedStore {
  explicit RecordedStore(sim::FaultPlan plan = {}, bool is_watched = true) {
    if (is_watched) recorder.watch(simulation);
    simulation.add_node("server", [this](sim::Node& node) { serve(node); }, {.group = "servers"});
    simulation.add_node("client", [](sim::Node& node) {
      for (int answered = 0; answered < 20;) {
        node.sleep_for(1s);
        auto connection = node.connect({"server", 80}, 1s);
        if (connection && connection->send(Put{1}) && connection->receive(1s)) ++answered;
      }
    });
    simulation.injector().add_role("leader", [this](std::string_view) {
      return std::vector{sim::NodeId(simulation.now() < Instant(8s) ? 0 : 1)};
    });
    simulation.run_for(500ms);
    simulation.record(PhaseBegan{"load"});
    simulation.injector().arm(std::move(plan));
    simulation.run_for(20s);
  }

  void serve(sim::Node& node) {
    auto listener = node.listen(80).value();
    for (int number = 0; auto connection = listener.accept(1h); ++number) {
      if (!connection->receive(1s)) continue;
      node.yield({"before-write"});
      if (number == 7) node.probe({"seventh", ""});
      auto file = node.disk().open("log." + std::to_string(number), sim::Open::create).value();
      if (!file.append(Bytes(1)) || !file.sync()) failed.push_back(file.path());
      (void)connection->send(Put{0});
    }
  }

  RunStep step(Kind kind) const {
    const auto found = std::ranges::find(recorder.steps(), kind, &RunStep::kind);
    return found == recorder.steps().end() ? RunStep{} : *found;
  }

  sim::FaultPlan attack(Kind kind, FaultFamily family) const {
    const FaultTargets targets{.nodes = {{"server", "servers", {}}, {"client", "clients", {}}}};
    sim::Random random(1);
    sim::FaultPlan plan;
    for (int draw = 0; draw < 20 && plan.steps.empty(); ++draw)
      plan = draw_attack(step(kind), {{{family}}, targets, {}, {}}, random);
    return plan;
  }

  static sim::MessageTitle title(const sim::Payload& message) {
    return {message.as<Put>()->put == 1 ? "Put" : "", ""};
  }

  std::vector<std::string> failed;
  StepRecorder recorder{title, {"leader"}, 0s};
  sim::Simulation simulation;
};

TEST(StepRecorder, SeesEachKindOfStepAndLeavesTheRunAsItIs) {
  RecordedStore store;

  for (const auto kind : {Kind::yield, Kind::write, Kind::sync, Kind::file_change, Kind::request})
    EXPECT_EQ(store.step(kind).count, 20U);
  EXPECT_EQ(store.step(Kind::probe).name, "seventh");
  EXPECT_EQ(store.step(Kind::retry).count, 0U);
  EXPECT_EQ(store.simulation.trace().fingerprint(),
            RecordedStore({}, false).simulation.trace().fingerprint());
}

TEST(StepRecorder, LetsAnAttackFailExactlyTheRecordedWrite) {
  const RecordedStore store;

  EXPECT_EQ(RecordedStore(store.attack(Kind::write, FaultFamily::damage)).failed,
            std::vector{store.step(Kind::write).name});
  EXPECT_EQ(RecordedStore(store.attack(Kind::sync, FaultFamily::disk)).failed,
            std::vector{store.step(Kind::sync).name});
}

TEST(StepRecorder, SeesTheRetryAfterALostResponse) {
  const RecordedStore store;

  const auto retry =
      RecordedStore(store.attack(Kind::request, FaultFamily::refusal)).step(Kind::retry);

  EXPECT_EQ(retry.count, 1U);
  EXPECT_EQ((retry.at - store.step(Kind::request).at) / 1s, 1);
}

TEST(StepRecorder, MeasuresAFailoverOnlyDuringTheFault) {
  const auto failovers = [](Duration pause) {
    const sim::FaultStep step{sim::AtInstant{3s}, sim::Pause{"server", pause}};
    return RecordedStore({.steps = {step}}).recorder.outages().failovers();
  };

  EXPECT_EQ(failovers(10s).at("servers") / 1s, 4);
  EXPECT_TRUE(failovers(2s).empty());
}

TEST(StepRarity, PutsTheRareStepFirstMostlyButNotAlways) {
  const RunStep common{.id = 1, .context = 2, .count = 100};
  const RunStep rare{.id = 3, .context = 4, .count = 1};
  StepRarity rarity;
  for (int number = 0; number < 5; ++number) rarity.add_run(count_steps({common}), 1);
  sim::Random random(1);

  int firsts = 0;
  for (int draw = 0; draw < 1000; ++draw)
    firsts += rarity.rank({&common, &rare}, random).front().step == &rare ? 1 : 0;

  EXPECT_GT(firsts, 950);
  EXPECT_LT(firsts, 1000);
}

}  // namespace
}  // namespace logquake::scenario::step_recorder_test
