// What the recordings of conformance/streams do not reach.
#include "models/streams/dsl/streams_builder.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "models/streams/operators/patterns.h"
#include "models/streams/text_dsl/topology_words.h"
#include "models/streams/topology/test_driver.h"
#include "sim/base/text.h"

namespace logquake::streams {
namespace {

std::string piped(TopologyTestDriver& driver, const std::string& topic, Record record) {
  const auto done = driver.pipe_input(topic, std::move(record));
  if (!done) return done.error().message;
  std::vector<std::string> texts;
  for (const auto& output : driver.read_output("out")) texts.push_back(to_string(output));
  return joined(texts, " ");
}

Aggregator appending(const std::string& sign) {
  return [sign](const Data&, const Data& value, const Data& aggregate) {
    return *aggregate + sign + *value;
  };
}

// S-AGG-6.
TEST(StreamsBuilder, CogroupsSeveralStreamsIntoOneAggregate) {
  StreamsBuilder builder;
  const auto left = builder.stream("left").group_by_key().cogroup(appending("<"));
  left.cogroup(builder.stream("right").group_by_key(), appending(">"))
      .windowed_by(TimeWindows::of_size_with_no_grace(10ms))
      .aggregate("", {}, Materialized::as("both"))
      .to_stream()
      .to("out");
  TopologyTestDriver driver(builder.build());

  EXPECT_EQ(piped(driver, "left", {"k", "a", 1}), "[k@0..10]=<a@1");
  EXPECT_EQ(piped(driver, "right", {"k", "b", 2}), "[k@0..10]=<a>b@2");
  EXPECT_EQ(driver.state_store("both")->all().size(), 1U);
}

// S-OPS-7, S-OPS-8.
TEST(StreamsBuilder, GivesAResultTheHeadersOfWhatTriggeredIt) {
  StreamsBuilder builder;
  std::string seen;
  const auto in =
      builder.stream("in").filter_not([](const Data& key, const Data&) { return !key; });
  in.foreach ([&seen](const Data& key, const Data&) { seen += *key; });
  in.flat_map([](const Data& key, const Data& value) {
      return std::vector<KeyValue>{{key, value}, {value, key}};
    })
      .peek([&seen](const Data&, const Data& value) { seen += *value; })
      .group_by_key()
      .count()
      .to_stream()
      .to("out");
  TopologyTestDriver driver(builder.build());
  EXPECT_EQ(piped(driver, "in", {"a", "b", 5, {{"trace", "1"}}}), "a=1@5 b=1@5");

  ASSERT_TRUE(driver.pipe_input("in", {"a", "a", 6, {{"trace", "2"}}}));

  EXPECT_EQ(driver.read_output("out").back().headers, (Headers{{"trace", "2"}}));
  EXPECT_EQ(seen, "abaaaa");
}

// S-PRO-1, S-PRO-4 to S-PRO-6.
TEST(Topology, IsBuiltByHandAndRepartitionsNothingByItself) {
  Topology topology;
  topology.add_source("source", "in")
      .add_processor("last", supplier_of([](const Record& record, ProcessorContext& context) {
                       auto& store = context.state_store("values");
                       if (const auto before = store.get("last"))
                         context.forward(record.with_key(before->value), *record.key);
                       store.put("last", record.value, context.current_stream_time());
                     }),
                     {"source"})
      .add_state_store({"values"}, {"last"})
      .add_sink("good", "out", {"last"})
      .add_sink("bad", "elsewhere", {"last"});
  TopologyTestDriver driver(topology);

  EXPECT_EQ(piped(driver, "in", {"good", "1", 1}), "");
  EXPECT_EQ(piped(driver, "in", {"good", "2", 2}), "1=2@2");
  EXPECT_EQ(piped(driver, "in", {"bad", "3", 3}), "");
  EXPECT_TRUE(piped(driver, "in", {"ugly", "4", 4}).starts_with("Unknown downstream node: ugly"));
  EXPECT_EQ(topology.sub_topologies().size(), 1U);
  EXPECT_EQ(piped(driver, "out", {}), "Unknown topic: out");
}

// S-PRO-7, S-PRO-8.
TEST(Patterns, ExpireByTheWallClockAndDeduplicateWithinRetention) {
  TopologyTestDriver timer(*topology_in_words(R"(from "in" | expire after 5s | to "out")"));
  TopologyTestDriver once(*topology_in_words(
      R"(from "in" | deduplicate "{value.id}" within 10ms | map values "{value.id}" | to "out")"));

  EXPECT_EQ(piped(timer, "in", {"a", "x", 1}), "");
  ASSERT_TRUE(timer.advance_wall_clock_time(4s));
  EXPECT_EQ(piped(timer, "in", {"b", "y", 2}), "");
  ASSERT_TRUE(timer.advance_wall_clock_time(1s));
  EXPECT_EQ(piped(timer, "in", {"b", {}, 3}), "a=x@5000");
  EXPECT_EQ(piped(once, "in", {"a", R"({"id": 7})", 1}), "a=7@1");
  EXPECT_EQ(piped(once, "in", {"b", R"({"id": 7})", 9}), "");
  EXPECT_EQ(piped(once, "in", {"a", R"({"id": 7})", 30}), "a=7@30");
  EXPECT_EQ(once.dropped_records(), 1);
}

// S-PRO-3.
TEST(TopologyInWords, ExpiresByStreamTimeOnlyWhenARecordArrives) {
  TopologyTestDriver timer(
      *topology_in_words(R"(from "in" | expire after 5s by stream time | to "out")"));

  EXPECT_EQ(piped(timer, "in", {"a", "x", 1000}), "");
  ASSERT_TRUE(timer.advance_wall_clock_time(60s));
  EXPECT_EQ(piped(timer, "in", {"b", "y", 5999}), "");
  EXPECT_EQ(piped(timer, "in", {"c", "z", 6000}), "a=x@6000");
}

// S-NAM-3, S-NAM-6, S-STO-3, S-APP-5, S-WIN-6.
TEST(TopologyInWords, SaysWhatIsWrongAndWhere) {
  const std::map<std::string, std::pair<std::size_t, std::string>> wrong{
      {R"(from "a" | group by key)", {23, "expected | and an aggregation"}},
      {R"(from "a" | to "b" | to "c")", {18, "the previous step has no output"}},
      {"from \"a\n", {5, "this \" is not closed"}},
      {R"(from "a" | map values "{vlaue}")",
       {22, "unknown placeholder {vlaue}; did you mean \"value\"?"}},
      {R"(from "a" | group by key | window 1s every 2s | count)",
       {42, "Invalid topology: Window advancement"}},
      {R"(from "a" | group by key | count | suppress)",
       {34, "Invalid topology: Window close time"}},
      {R"(from "a"; table "a")", {16, "Invalid topology: Topic a has already been registered"}},
      {R"(members = table "a"; from "b" | join member)",
       {37, "expected the name of a stream or a table, found \"member\"; did"}}};

  for (const auto& [words, expected] : wrong) {
    const auto read = topology_in_words(words);

    ASSERT_FALSE(read) << words;
    EXPECT_EQ(read.error().offset, expected.first) << words;
    EXPECT_TRUE(read.error().message.starts_with(expected.second)) << read.error().message;
  }
  EXPECT_TRUE(topology_in_words("table 'a' | to 'b'")->stores().empty());
  EXPECT_TRUE(topology_in_words("from 'a'\r\n  | group by key # 주문\n  | count as 'n'\n")
                  ->stores()
                  .contains("n"));
}

}  // namespace
}  // namespace logquake::streams
