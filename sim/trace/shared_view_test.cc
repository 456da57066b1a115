#include "sim/trace/shared_view.h"

#include <gtest/gtest.h>

#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/kind_filter.h"

namespace logquake::sim {
namespace {

struct Paid {
  static constexpr std::string_view kind = "test.paid";
  static constexpr Level level = Level::debug;
  std::int64_t amount = 0;
  LOGQUAKE_FIELDS(amount);
};

struct Balance {
  std::int64_t sum = 0;
  void on_fact(const TraceEvent& event) {
    if (const auto* paid = event.as<Paid>()) sum += paid->amount;
  }
};

void feed(Simulation& simulation, SharedView<Balance>& view) {
  simulation.trace().subscribe([&view](const TraceEvent& event) { view.on_fact(event); });
}

TEST(SharedView, IsOneForAllListenersAndTakesEachFactOnce) {
  SharedView<Balance> one;
  SharedView<Balance> other;
  Simulation simulation;
  feed(simulation, one);
  feed(simulation, other);
  const auto third = SharedView<Balance>().fed_by(simulation.trace());

  simulation.record(Paid{3});
  simulation.record(Paid{4});

  EXPECT_EQ(one->sum, 7);
  EXPECT_EQ(&*other, &*one);
  EXPECT_EQ(third.get(), &*one);
}

TEST(SharedView, IsAnotherUnderAnotherNameOrInAnotherRun) {
  Simulation simulation;
  Simulation beside;
  const auto poor = SharedView<Balance>("poor", {0}).fed_by(simulation.trace());
  const auto rich = SharedView<Balance>("rich", {100}).fed_by(simulation.trace());
  const auto elsewhere = SharedView<Balance>("poor", {0}).fed_by(beside.trace());

  simulation.record(Paid{3});

  EXPECT_EQ(poor->sum, 3);
  EXPECT_EQ(rich->sum, 103);
  EXPECT_EQ(elsewhere->sum, 0);
}

TEST(SharedView, ShowsEachFactToAPreviewBeforeAnyListenerHasGivenIt) {
  Simulation simulation;
  const auto first = SharedView<Balance>().fed_by(simulation.trace());
  std::vector<std::int64_t> seen;
  SharedView<Balance> second([&](const TraceEvent&) { seen.push_back(first->sum); });
  feed(simulation, second);

  for (const int amount : {3, 4, 5}) simulation.record(Paid{amount});

  EXPECT_EQ(seen, (std::vector<std::int64_t>{3, 7}));
  EXPECT_EQ(second->sum, 12);
}

struct SelectiveBalance {
  static constexpr bool is_selective = true;
  std::int64_t sum = 0;
  void on_fact(const TraceEvent& event) {
    if (const auto* paid = event.as<Paid>()) sum += paid->amount;
  }
};

TEST(SharedView, ASelectiveListenerGetsTheKindsThatItsViewReads) {
  Simulation simulation;
  const auto first = SharedView<SelectiveBalance>().fed_by(simulation.trace());
  SharedView<SelectiveBalance> second;
  std::vector<std::int64_t> seen;
  simulation.trace().subscribe_selective([&](const TraceEvent& event) {
    second.on_fact(event);
    seen.push_back(second->sum);
  });

  for (const int amount : {3, 4, 5}) {
    simulation.record(NodeCrashed{});
    simulation.record(Paid{amount});
  }

  EXPECT_EQ(seen, (std::vector<std::int64_t>{0, 3, 7, 12}));
}

TEST(SharedView, LeavesACopyBehind) {
  SharedView<Balance> view;
  Simulation simulation;
  feed(simulation, view);
  simulation.record(Paid{3});

  const auto copy = view;
  simulation.record(Paid{4});

  EXPECT_EQ(copy->sum, 3);
}

TEST(KindFilter, SkipsOnlyTheKindsThatItsOwnFunctionIgnores) {
  KindFilter reading;
  KindFilter ignoring;
  Balance balance;
  int ignored = 0;
  Simulation simulation;
  simulation.trace().subscribe_selective([&](const TraceEvent& event) {
    reading.pass(event, [&] { balance.on_fact(event); });
    ignoring.pass(event, [&] { ++ignored; });
  });

  for (int amount = 1; amount <= 3; ++amount) simulation.record(Paid{amount});

  EXPECT_EQ(balance.sum, 6);
  EXPECT_EQ(ignored, 1);
}

}  // namespace
}  // namespace logquake::sim
