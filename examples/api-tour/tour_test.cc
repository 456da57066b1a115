// A simulated program, one run of a Kafka scenario, and a property of many runs.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "logquake/judge.h"
#include "logquake/platform.h"
#include "logquake/simulate.h"
#include "logquake/test.h"

namespace {

using namespace logquake;
using namespace logquake::scenario;

Catalog kafka_catalog() {
  Catalog catalog;
  catalog.add(kafka_kit());
  return catalog;
}

// The leader is partitioned from its followers and crashes half a second later.
Value leader_failure(std::string_view acks, int partitions) {
  const auto text = format(R"(
name = "leader-failure"
length = "10s"
[cluster]
properties = "min.insync.replicas=2"
[[topic]]
name = "orders"
replicas = 3
partitions = {}
[[workload]]
type = "produce"
topic = "orders"
every = "50ms"
properties = "acks={}"
[[fault]]
at = "5s"
stall = {{ from = "leader-of:orders-0", to = "all broker", for = "1s" }}
[[fault]]
at = "5500ms"
process_crash = {{ node = "leader-of:orders-0" }}
[[expect]]
forbid = "loss"
)",
                           partitions, acks);
  Problems problems("leader-failure.toml");
  return parse_document(text, problems).value();
}

TEST(Tour, SleepsInSimulatedTime) {
  sim::testing::run_program([](sim::Node& node) {
    const auto start = node.now();
    node.sleep_for(30min);
    EXPECT_GE(node.now() - start, 30min);
  });
}

TEST(Tour, AcksOneLosesRecords) {
  const auto catalog = kafka_catalog();
  const auto result = run(scenario_of(leader_failure("1", 1), catalog), {.seed = 1});
  EXPECT_EQ(result.report.verdict, report::Verdict::violated);
}

RC_GTEST_PROP(Tour, AcksAllLosesNothing, ()) {
  const auto catalog = kafka_catalog();
  const auto document = leader_failure("all", *rc::gen::inRange(1, 5));
  expect_run_passes(*drawn_cases(rc::gen::just(document), catalog), catalog);
}

}  // namespace
