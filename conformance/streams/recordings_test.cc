// The model beside what the real TopologyTestDriver did: the golden examples
// (S-GLD-1 to S-GLD-17), and one recording of drawn topologies (S-AGG-1 to S-AGG-5, S-APP-3,
// S-JOI-2 to S-JOI-11, S-NAM-2, S-NAM-5, S-OPS-1 to S-OPS-6, S-PRO-2, S-STO-1, S-STO-7, S-TIM-1,
// S-TIM-4, S-TIM-5, S-WIN-1 to S-WIN-4, S-WIN-7 to S-WIN-11).
#include <gtest/gtest.h>

#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "conformance/streams/transcript.h"
#include "scenarios/platform/service_runs/runs_testing.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::conformance {
namespace {

std::vector<StreamsExample> examples_in(const std::string& file) {
  return read_examples(LOGQUAKE_SOURCE_DIR + "/conformance/streams/testdata/" + file);
}

TEST(StreamsRecordings, AgreeWithTheTestDriver) {
  for (const auto* file : {"golden.txt", "drawn.txt"}) {
    const auto examples = examples_in(file);

    EXPECT_GE(examples.size(), 17U) << file;
    for (const auto& example : examples) EXPECT_EQ(difference_of(example), "");
  }
}

TEST(StreamsRecordings, TellAnotherOutput) {
  auto example = examples_in("golden.txt").front();
  example.steps.back().expected = "-";

  EXPECT_NE(difference_of(example).find("model: [a@10..20]=4@15"), std::string::npos);
}

TEST(StreamsRecordings, GoldenExamplesEndTheSameOnACluster) {
  for (const auto& example : examples_in("golden.txt")) {
    std::set<std::string> topics{"out"};
    std::string lines;
    std::vector<std::string> outputs;
    bool has_clock = false;
    for (const auto& [line, input, expected] : example.steps) {
      const bool is_wait = input.starts_with("clock");
      has_clock = has_clock || is_wait;
      if (!is_wait) topics.insert(input.substr(0, input.find(' ')));
      lines += (is_wait ? "wait 1100ms" : input) + '\n';
      std::istringstream records(expected == "-" ? "" : expected);
      for (std::string record; records >> record;) outputs.push_back('"' + record + '"');
    }
    std::string text = scenario::runs::one_broker;
    for (const auto& topic : topics)
      text += format("[[topic]]\nname = '{}'\nreplicas = 1\n", topic);
    // Where the wall clock matters, little of it passes between two records.
    text += format(
        "[[streams]]\nname = 'app'\nproperties = 'statestore.cache.max.bytes=0'\ntopology = "
        "'''\n{}'''\n"
        "[[workload]]\ntype = 'records'\nevery = '{}'\nlines = '''\n{}'''\n"
        "[[expect]]\nchecker = 'outputs-are'\ntopic = 'out'\nrecords = [{}]\n",
        example.words, has_clock ? "50ms" : "700ms", lines, joined(outputs));

    EXPECT_EQ(scenario::runs::Played(text).trouble(), "") << example.name;
  }
}

}  // namespace
}  // namespace logquake::conformance
