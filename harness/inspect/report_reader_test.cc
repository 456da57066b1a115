#include "harness/inspect/report_reader.h"

#include <gtest/gtest.h>

#include <string>

#include "reports/machine/json_report.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::string line_with(const std::string& id, const std::string& cause, const std::string& at) {
  return format(
      R"({{"id":{},"cause":{},"at_ns":{},"node":"a","kind":"k.k","level":"info","sentence":"s","fields":{{"x":0.5}}}})",
      id, cause, at);
}

TEST(ReportReader, TakesWholeNumbersForWhatATraceCounts) {
  report::RunReport report;

  ASSERT_TRUE(parse_trace(line_with("7", "3", "1000") + "\n", report));

  ASSERT_EQ(report.facts.size(), 1U);
  EXPECT_EQ(report.facts.front().id, sim::EventId(7));
  EXPECT_EQ(report.facts.front().fields_line, "x=0.5");  // a model's own may be what it likes
}

TEST(ReportReader, OpensAFlowWhoseKindAPluginNamed) {
  report::RunReport written;
  written.flows.push_back({.kind = report::PipelineStage::route, .total = 7});
  auto json = report::json_report(written);
  const std::string kind = R"("route")";
  json.replace(json.find(kind), kind.size(), R"("gossip")");

  const auto read = parse_result(json);

  ASSERT_TRUE(read) << read.error().message;
  ASSERT_EQ(read->flows.size(), 1U);
  EXPECT_EQ(read->flows.front().kind, report::PipelineStage::none);
  EXPECT_EQ(read->flows.front().total, 7);
}

TEST(ReportReader, RefusesFractionsWhereATraceCounts) {
  for (const auto& line : {line_with("7.5", "3", "1000"), line_with("7", "3.25", "1000"),
                           line_with("7", "3", "1000.5"), line_with("7", "3", "1e3")}) {
    report::RunReport report;

    const auto read = parse_trace(line_with("6", "0", "0") + "\n" + line + "\n", report);

    ASSERT_FALSE(read) << line;
    EXPECT_EQ(read.error().code, ErrorCode::corrupt);
    EXPECT_TRUE(read.error().message.starts_with("trace.jsonl:2: ")) << read.error().message;
  }
}

TEST(ReportReader, ReadsWhatFaultsWaitedFor) {
  report::RunReport report;
  report.faults = {
      {.sentence = "broker-1 loses power",
       .when = "on the 3rd broker.isr-shrank of partition=orders-0",
       .at = Instant(3s),
       .node = "broker-1",
       .fact = sim::EventId(7),
       .trigger = report::StruckFault::Trigger::fact,
       .where = {{"partition", "orders-0"}}},
      {.sentence = "everything heals", .when = "at 4s", .at = {}, .node = {}, .fact = {}}};

  const auto read = parse_result(report::json_report(report));

  ASSERT_TRUE(read) << read.error().message;
  ASSERT_EQ(read->faults.size(), 2U);
  EXPECT_EQ(read->faults[0].trigger, report::StruckFault::Trigger::fact);
  EXPECT_EQ(read->faults[0].where, report.faults[0].where);
  // As runs of before have it.
  EXPECT_EQ(read->faults[1].trigger, report::StruckFault::Trigger::untold);
}

}  // namespace
}  // namespace logquake::scenario
