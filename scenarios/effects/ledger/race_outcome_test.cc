#include "scenarios/effects/ledger/race_outcome.h"

#include <gtest/gtest.h>

#include <utility>

#include "reports/deviation_text.h"

namespace logquake::scenario::effects {
namespace {

/// The rows of `seats` and the records of `sold`, after the inputs 1 and 2.
struct RacedRun {
  std::vector<Fields> rows{};
  int records = 0;
  bool is_first_acknowledged = true;
  bool is_second_acknowledged = true;
};

class Races : public testing::Test {
 protected:
  Races() {
    const Input input{.sample = {.method = "POST", .path = "/seats"},
                      .effects = {{.place = seats_, .with = {{"price", "5"}}, .varies = {"token"}},
                                  {.place = sold_, .check = Effect::Check::may_repeat}}};
    plan_ = {.inputs = {input}, .race = Race{input, true}};
  }

  RaceOutcome outcome_of(const RacedRun& run) const {
    Observation seen{.sent = {{1}, {2}}, .first_input = 0s};
    seen.raced = {1, 2, run.is_first_acknowledged, run.is_second_acknowledged};
    for (const auto& row : run.rows) seen.items.push_back({seats_, "", {{1s, row}}});
    seen.items.insert(seen.items.end(), static_cast<std::size_t>(run.records),
                      {sold_, "", {{1s, {{"value", marker_of(1)}}}}});
    return race_outcome_of(plan_, seen);
  }

  std::string judged(const RacedRun& run, const std::vector<RacedRun>& serial) {
    plan_.race->serial.clear();
    for (const auto& each : serial) plan_.race->serial.push_back(outcome_of(each));
    auto deviation = race_deviation(plan_, outcome_of(run));
    if (!deviation) return "";
    const std::string kind(
        name_of(std::exchange(deviation->kind, report::Deviation::Kind::repeated)));
    return kind + ": " + report::state_text(*deviation);
  }

  static Fields row_of(int number, Fields more = {}) {
    more.insert({{"owner", marker_of(number)}, {"price", "5"}});
    return more;
  }

  const EffectPlace seats_{EffectPlace::Kind::table, "seats"};
  const EffectPlace sold_{EffectPlace::Kind::topic, "sold"};
  EffectsPlan plan_;
};

TEST_F(Races, LeaveOutIdsAndTimesButNoOtherValue) {
  const std::vector<RacedRun> serial{
      {{row_of(1, {{"token", "a"}, {"refused_at", "10:01"}, {"why", "full"}})}}};
  EXPECT_EQ(
      judged({{row_of(1, {{"token", "b"}, {"refused_at", "10:07"}, {"why", "full"}})}}, serial),
      "");
  EXPECT_EQ(judged({{row_of(1, {{"why", "busy"}})}}, serial),
            "race: its row in table seats has why=busy instead of full");
  EXPECT_EQ(judged({{row_of(1, {{"why", "full"}, {"price", "10"}})}}, serial),
            "race: its row in table seats has price=10 instead of 5");
}

TEST_F(Races, MayEndAsEitherOrderButNotAsBoth) {
  const std::vector<RacedRun> serial{{{row_of(1)}, 0, true, false}, {{row_of(2)}, 0, false, true}};
  EXPECT_EQ(judged(serial[1], serial), "");
  EXPECT_EQ(judged({{row_of(1), row_of(2)}}, serial),
            "race: it has 2 rows in table seats instead of 1");
  EXPECT_EQ(judged({{row_of(2)}}, serial),
            "race: both inputs were acknowledged, but only one took effect");
}

TEST_F(Races, MayRefuseAnInputOnlyIfItLeavesNothing) {
  const std::vector<RacedRun> serial{{{row_of(1), row_of(2)}, 1}, {{row_of(2)}, 0, false, true}};
  EXPECT_EQ(judged({{row_of(2)}, 0, false, true}, serial), "");
  EXPECT_EQ(judged({{row_of(2)}, 1, false, true}, serial),
            "race: it has 1 row in table seats instead of 2");
}

TEST_F(Races, CountARepeatedRecordOnlyOnRequest) {
  EXPECT_EQ(judged({{}, 2}, {{{}, 1}}), "repeated: it has 2 records in topic sold instead of 1");
  plan_.race->counts_repeats = true;
  EXPECT_EQ(judged({{}, 2}, {{{}, 1}}), "race: it has 2 records in topic sold instead of 1");
}

}  // namespace
}  // namespace logquake::scenario::effects
