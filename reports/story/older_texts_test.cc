#include "reports/story/older_texts.h"

#include <gtest/gtest.h>

namespace logquake::report {
namespace {

using Kind = sim::Subject::Kind;
using Trigger = StruckFault::Trigger;

sim::Subject subject_of(std::string text) {
  sim::RecordedFact fact;
  fact.subject = std::move(text);
  return report::subject_of(fact);
}

TEST(OlderTexts, SayWhoseStateAFactTells) {
  for (const auto& subject :
       {sim::Subject{Kind::machine, "broker-1"}, sim::Subject{Kind::program, "broker-1"},
        sim::Subject{Kind::thing, "partition orders-0"}, sim::Subject{}}) {
    const auto read = subject_of(subject.text());

    EXPECT_EQ(read.kind, subject.kind) << subject.text();
    EXPECT_EQ(read.name, subject.name);
  }
}

TEST(OlderTexts, YieldToValues) {
  sim::RecordedFact fact;
  fact.subject = "node broker-1";
  fact.about = {Kind::thing, "node broker-1"};

  EXPECT_EQ(report::subject_of(fact).kind, Kind::thing);
}

StruckFault read(std::string sentence, std::string when) {
  RunReport report;
  for (const char* name : {"broker-1", "broker-2", "broker-10"})
    report.nodes.push_back({name, "broker"});
  return with_values(
      report,
      {.sentence = std::move(sentence), .when = std::move(when), .at = {}, .node = {}, .fact = {}});
}

TEST(OlderTexts, SayWhatAFaultWaitedFor) {
  const auto on_fact =
      read("broker-10 loses power", "on the 3rd broker.isr-shrank of partition=orders-0, broker=2");

  EXPECT_EQ(on_fact.trigger, Trigger::fact);
  EXPECT_EQ(on_fact.where,
            (std::map<std::string, std::string>{{"partition", "orders-0"}, {"broker", "2"}}));
  EXPECT_EQ(read("", "on the 1st broker.started").trigger, Trigger::fact);
  EXPECT_EQ(read("", "at 12s").trigger, Trigger::instant);
  EXPECT_EQ(read("", "2s after step 1").trigger, Trigger::step);
}

TEST(OlderTexts, SayWhichMachineAFaultNames) {
  EXPECT_EQ(read("the process on broker-10 crashes", "at 1s").node, "broker-10");
  EXPECT_EQ(read("the link from broker-1 to broker-2 is clogged", "at 1s").node, "");
  EXPECT_EQ(read("the network heals", "at 1s").node, "");
}

}  // namespace
}  // namespace logquake::report
