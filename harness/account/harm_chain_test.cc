#include "harness/account/harm_chain.h"

#include <gtest/gtest.h>

namespace logquake::scenario::harm_chain_test {
namespace {

using Kinds = std::vector<std::string>;

AbnormalEvent abnormal(std::int64_t second, const std::string& kind,
                       Concern::Kind concerns = Concern::Kind::cluster, std::string name = {},
                       std::int32_t partition = -1) {
  return {{second, Duration(second * 1s).count(), "broker-1", kind, kind},
          "",
          concerns,
          std::move(name),
          partition};
}

/// The events' ids are their seconds. The harm shows in orders-0 at 50 s.
Kinds chain_of(const std::vector<AbnormalEvent>& events, const std::vector<Duration>& faults = {},
               Duration healthy_until = 1h) {
  report::RunReport report;
  report.facts = {{.id = sim::EventId(50),
                   .at = Instant(50s),
                   .kind = "harm",
                   .sentence = "harm",
                   .fields_json = R"({"partition":"orders-0"})"}};
  for (const auto at : faults) report.faults.push_back({.at = Instant(at)});
  const report::Violation violation{.facts = {sim::EventId(50)}};
  Kinds kinds;
  for (const auto& event :
       chain_to({.kind = report::HarmKind::loss, .violation = &violation}, report, events,
                [healthy_until](Instant at) { return at < Instant(healthy_until); }))
    kinds.push_back(event.kind);
  return kinds;
}

TEST(HarmChain, KeepsTheFirstEventAndThoseNearestToTheHarm) {
  EXPECT_EQ(chain_of({abnormal(10, "a"), abnormal(20, "b"), abnormal(30, "c"), abnormal(40, "d"),
                      abnormal(60, "later")}),
            (Kinds{"a", "c", "d", "harm"}));
}

TEST(HarmChain, LeavesOutOtherPartitionsAndSystems) {
  EXPECT_EQ(chain_of({abnormal(10, "other", Concern::Kind::topic, "orders", 1),
                      abnormal(20, "own", Concern::Kind::topic, "orders", 0),
                      abnormal(30, "database", Concern::Kind::database)}),
            (Kinds{"own", "harm"}));
}

TEST(HarmChain, BeginsAtTheLastFaultThatStruckAHealthyPlatform) {
  const std::vector events{abnormal(10, "a"), abnormal(30, "b")};

  EXPECT_EQ(chain_of(events, {5s, 25s}), (Kinds{"b", "harm"}));
  EXPECT_EQ(chain_of(events, {5s, 25s}, 6s), (Kinds{"a", "b", "harm"}));
}

TEST(HarmChain, IsEmptyIfNothingAbnormalCameBeforeTheHarm) {
  EXPECT_TRUE(chain_of({abnormal(60, "later")}).empty());
}

}  // namespace
}  // namespace logquake::scenario::harm_chain_test
