// A test that reads a group gets every record, and controls offsets and transactions.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <set>

#include "harness/run/runner.h"
#include "property_tests/support/stepped.h"

namespace logquake::property::reading_steps_test {
namespace {

using namespace scenario;
using Offsets = std::vector<std::int64_t>;

constexpr const char* reading = R"(
[cluster]
properties = """
default.replication.factor=3
min.insync.replicas=2
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=1
"""
[[topic]]
name = "orders"
[[topic]]
name = "invoices"
[[workload]]
type = "produce"
topic = "orders"
every = "1s"
values = ["{n}"]
[[workload]]
type = "produce"
topic = "invoices"
count = 1
after = "1h"
properties = "transactional.id=billing"
[[workload]]
type = "consume"
group = "billing"
topics = ["orders"]
properties = "enable.auto.commit=false"
)";

Scenario platform(const std::string& more = "", const std::vector<std::string>& sets = {}) {
  return parse_scenario(reading + more, catalog_with_kafka(), sets);
}

Offsets offsets_of(const StepResult& result) {
  Offsets offsets;
  for (const auto& record : result.records) offsets.push_back(record.offset);
  return offsets;
}

std::int64_t committed(SteppedRun& run) {
  const auto& offsets = run.state().groups.at("billing").committed;
  return offsets.contains("orders-0") ? offsets.at("orders-0") : 0;
}

RC_GTEST_PROP(ReadingSteps, CommitNoRecordThatTheTestHasNotSeen, ()) {
  const auto automatic = *rc::gen::element<std::string>("true", "false");
  const auto scenario = platform(
      "", {"workload.2.properties=enable.auto.commit=" + automatic, "workload.2.members=2"});
  const auto own = rc::gen::element<std::string>("produce orders", "consume billing",
                                                 "consume billing within=1ms", "poll billing",
                                                 "commit billing", "try pause consumer-1 for=3s",
                                                 "try kill consumer-2", "try restart crashed");
  const auto seed = *rc::gen::inRange<std::uint64_t>(1, 1000);
  SteppedRun live(scenario, {.seed = seed});
  live.step("consume billing");
  std::set<std::int64_t> seen;
  for (const auto& words : *rc::gen::container<std::vector<std::string>>(
           20, rc::gen::weightedOneOf<std::string>({{4, own}, {1, steps::of_time()}}))) {
    const auto result = live.step(words);
    if (words.starts_with("consume")) {
      for (const auto offset : offsets_of(result)) seen.insert(offset);
    }
    for (auto offset = committed(live); offset-- > 0;) RC_ASSERT(seen.contains(offset));
  }

  const auto replayed = run(scenario_of(live.document(), catalog_with_kafka()), {.seed = seed});
  RC_ASSERT(replayed.report.fingerprint == live.finish().fingerprint);
}

TEST(ReadingSteps, ReturnWhatWorkAndAPendingStepHavePolled) {
  SteppedRun run(platform());
  run.work(4500ms);
  EXPECT_EQ(offsets_of(run.consume("billing")), (Offsets{0, 1, 2, 3, 4}));

  run.pause("consumer-1", 3s);
  run.produce("orders");
  EXPECT_EQ(run.step("consume billing within=1s").status, StepStatus::pending);
  run.advance(10s);
  EXPECT_EQ(run.commit("billing").status, StepStatus::failed);
  EXPECT_EQ(offsets_of(run.consume("billing")), Offsets{5});
  EXPECT_TRUE(run.commit("billing").is_done());
  EXPECT_EQ(committed(run), 6);
}

TEST(ReadingSteps, SeekAndCommitAChosenOffset) {
  SteppedRun run(platform());
  run.produce("orders", {.count = 3});
  EXPECT_EQ(run.seek("billing", {"orders-0", 1}).status, StepStatus::failed);
  run.consume("billing");

  EXPECT_TRUE(run.seek("billing", {"orders-0", 1}).is_done());
  EXPECT_EQ(offsets_of(run.consume("billing")), (Offsets{1, 2}));
  EXPECT_TRUE(run.commit("billing", {{"orders-0", 2}}).is_done());
  EXPECT_EQ(committed(run), 2);
  EXPECT_THROW(run.step("seek billing offset=1"), std::invalid_argument);
}

TEST(ReadingSteps, CommitRecordsAndOffsetsTogetherOrNotAtAll) {
  SteppedRun run(platform());
  run.produce("orders", {.count = 2});
  run.consume("billing");
  for (const bool commits : {false, true}) {
    EXPECT_TRUE(run.begin_transaction("invoices").is_done());
    EXPECT_TRUE(run.produce("invoices").is_done());
    EXPECT_TRUE(run.send_offsets("invoices", "billing").is_done());
    run.advance(1s);
    EXPECT_EQ(committed(run), 0);
    EXPECT_TRUE((commits ? run.commit_transaction("invoices") : run.abort_transaction("invoices"))
                    .is_done());
    run.advance(1s);
    EXPECT_EQ(committed(run), commits ? 2 : 0);
  }

  for (const auto& [broker, replica] : run.state().partitions.at("invoices-0").replicas) {
    std::vector<bool> aborted;
    for (const auto& record : replica.log) aborted.push_back(record.is_aborted);
    EXPECT_EQ(aborted, (std::vector{true, true, false, false})) << broker;
  }
  EXPECT_EQ(run.commit_transaction("invoices").message, "no transaction is open");
  EXPECT_THROW(run.begin_transaction("orders"), std::invalid_argument);
  EXPECT_EQ(run.finish().verdict, report::Verdict::passed);
}

TEST(ReadingSteps, OweAnOutputOnlyForWhatTheTestHasCommitted) {
  const auto scenario = platform(R"(
[[expect]]
checker = "leads-to"
from = "orders"
to = "invoices"
)");
  for (const bool commits_second : {false, true}) {
    SteppedRun run(scenario);
    run.produce("orders");
    run.produce("invoices", {.value = run.consume("billing").records.at(0).value});
    run.commit("billing");
    run.produce("orders");
    run.consume("billing");
    if (commits_second) run.commit("billing");

    EXPECT_EQ(run.finish().verdict,
              commits_second ? report::Verdict::violated : report::Verdict::passed);
    EXPECT_TRUE(run.depends_on_test());
  }
}

}  // namespace
}  // namespace logquake::property::reading_steps_test
