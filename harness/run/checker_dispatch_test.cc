#include "harness/run/checker_dispatch.h"

#include <gtest/gtest.h>

#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario {
namespace {

template <class Base>
class ReportsDiskLoss : public Base {
 public:
  explicit ReportsDiskLoss(int& calls) : calls_(calls) {}
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    ++calls_;
    if (event.as<sim::NodeLostDisk>() != nullptr) findings.violation("T-1", "a disk is lost");
  }
  void at_end(const Ending& /*ending*/, Findings& /*findings*/) override {}

 private:
  int& calls_;
};

TEST(CheckerDispatch, OnlySelectiveCheckersSkipTheKindsThatTheyDoNotRead) {
  int plain = 0;
  int selective = 0;
  int violating_events = 0;
  CheckerDispatch dispatch;
  dispatch.watchers.push_back(
      {std::make_unique<ReportsDiskLoss<Checker>>(plain), Findings("plain")});
  dispatch.watchers.push_back(
      {std::make_unique<ReportsDiskLoss<SelectiveChecker>>(selective), Findings("selective")});
  sim::Simulation simulation;
  simulation.trace().subscribe(
      [&](const sim::TraceEvent& event) { violating_events += dispatch.deliver(event) ? 1 : 0; });

  for (int each = 0; each < 3; ++each) simulation.record(sim::NodeLostPower{});
  for (int each = 0; each < 2; ++each) simulation.record(sim::NodeLostDisk{});

  EXPECT_EQ(plain, 5);
  EXPECT_EQ(selective, 3);
  EXPECT_EQ(violating_events, 2);
}

class CountsAfterPowerLoss : public SelectiveChecker {
 public:
  CountsAfterPowerLoss(int& lost_disks, bool has_filter)
      : lost_disks_(lost_disks), has_filter_(has_filter) {}
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    const auto read = [&] {
      event.subscribe_to<sim::NodeLostPower, sim::NodeLostDisk>();
      is_counting_ |= event.as<sim::NodeLostPower>() != nullptr;
      if (!is_counting_) return;
      if (event.as<sim::NodeLostDisk>() != nullptr) ++lost_disks_;
    };
    has_filter_ ? kinds_.pass(event, read) : read();
  }
  void at_end(const Ending& /*ending*/, Findings& /*findings*/) override {}

 private:
  int& lost_disks_;
  bool has_filter_;
  bool is_counting_ = false;
  sim::KindFilter kinds_;
};

TEST(CheckerDispatch, AnEarlyReturnDoesNotEndTheDeliveryOfADeclaredKind) {
  for (const bool has_filter : {false, true}) {
    int lost_disks = 0;
    CheckerDispatch dispatch;
    dispatch.watchers.push_back(
        {std::make_unique<CountsAfterPowerLoss>(lost_disks, has_filter), Findings("counts")});
    sim::Simulation simulation;
    simulation.trace().subscribe([&](const sim::TraceEvent& event) { dispatch.deliver(event); });

    for (int each = 0; each < 2; ++each) simulation.record(sim::NodeLostDisk{});
    simulation.record(sim::NodeLostPower{});
    for (int each = 0; each < 3; ++each) simulation.record(sim::NodeLostDisk{});

    EXPECT_EQ(lost_disks, 3) << has_filter;
  }
}

}  // namespace
}  // namespace logquake::scenario
