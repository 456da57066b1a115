// What is kept of facts.
#include "sim/trace/trace.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "sim/base/fields.h"
#include "sim/base/format.h"
#include "sim/simulation.h"
#include "sim/testing/run_program.h"
#include "sim/trace/recorder.h"

namespace logquake::sim::trace_test {
namespace {

using testing::run_program;

struct Said {
  static constexpr std::string_view kind = "test.said";
  static constexpr Level level = Level::info;
  std::string what;
  LOGQUAKE_FIELDS(what);
};

/// Says whose state it is, or not.
struct Became {
  static constexpr std::string_view kind = "test.became";
  static constexpr Level level = Level::info;
  std::string what;
  std::string whose;
  LOGQUAKE_FIELDS(what, whose);
  std::string state() const { return what; }
  std::string subject() const { return whose; }
};

struct Ping {
  std::int64_t number = 0;
  LOGQUAKE_FIELDS(number);
};

TEST(Trace, FactsNameTheirCauses) {
  Simulation simulation;
  Recorder recorder(simulation.trace(), Level::info);
  simulation.add_node("server-1", [](Node& node) {
    auto listener = node.listen(7);
    auto connection = listener->accept();
    (void)connection->receive(forever);
    node.record(Said{"heard"});
    node.sleep_for(1h);
  });
  run_program(simulation, [](Node& node) {
    auto connection = node.connect({"server-1", 7}, 1s);
    node.record(Said{"asked"});
    (void)connection->send(Ping{1});
    node.sleep_for(1s);
  });

  EventId asked;
  for (const auto& fact : recorder.facts()) {
    if (fact.fields_line == "what=asked") asked = fact.id;
    if (fact.fields_line == "what=heard") {
      EXPECT_EQ(fact.cause, asked);
    }
  }
  EXPECT_NE(asked, EventId{});
}

TEST(Trace, AStateIsThatOfItsNodeWhereNobodyElseIsNamed) {
  Simulation simulation;
  Recorder recorder(simulation.trace(), Level::info);
  run_program(simulation, [](Node& node) {
    node.record(Became{"leader", ""});
    node.record(Became{"open", "session 7"});
    node.record(Said{"nothing of states"});
  });

  std::vector<std::string> subjects;
  std::string name;
  for (const auto& fact : recorder.facts()) {
    if (!fact.kind.starts_with("test.")) continue;
    subjects.push_back(fact.subject);
    name = fact.node;
  }

  EXPECT_EQ(subjects, (std::vector<std::string>{"state of " + name, "session 7", ""}));
}

struct Stepped {
  static constexpr std::string_view kind = "test.stepped";
  static constexpr Level level = Level::debug;
  std::int64_t number = 0;
  LOGQUAKE_FIELDS(number);
};

TEST(Recorder, KeepsTheLastOfMoreFactsThanItMay) {
  Simulation simulation;
  std::vector<EventId> told;
  const auto tell = [&told](const RecordedFact& fact) { told.push_back(fact.id); };
  Recorder recorder(simulation.trace(), {.least = Level::debug, .most_facts = 10, .tell = tell});
  run_program(simulation, [](Node& node) {
    for (std::int64_t number = 0; number < 100; ++number) {
      if (number % 25 == 0) node.record(Said{"a quarter"});
      node.record(Stepped{number});
      node.sleep_for(1s);
    }
  });

  std::vector<std::string> followed;
  std::vector<std::string> steps;
  for (const auto& fact : recorder.facts()) {
    if (fact.kind == Said::kind) followed.push_back(fact.fields_line);
    if (fact.kind != Stepped::kind) continue;
    steps.push_back(fact.fields_line);
    EXPECT_GT(fact.at, recorder.whole_since());
  }
  EXPECT_EQ(followed.size(), 4U);
  EXPECT_GE(steps.size(), 5U);
  EXPECT_LE(steps.size(), 10U);
  EXPECT_EQ(steps.back(), "number=99");
  EXPECT_EQ(steps.front(), format("number={}", 100 - steps.size()));
  EXPECT_TRUE(std::is_sorted(told.begin(), told.end()));
  EXPECT_EQ(std::ssize(told), recorder.left_out() + std::ssize(recorder.facts()));
  EXPECT_GE(told.size(), 104U);
}

}  // namespace
}  // namespace logquake::sim::trace_test
