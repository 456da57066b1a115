// Kafka Streams on a cluster.
#include <gtest/gtest.h>

#include <string>

#include "models/streams/dsl/streams_builder.h"
#include "scenarios/platform/service_runs/runs_testing.h"
#include "sim/base/format.h"

namespace logquake::scenario::runs {
namespace {

std::string streams_text(const std::string& topology, const std::string& properties,
                         const std::string& rest, int instances = 1) {
  return one_broker + format(
                          "[[topic]]\nname = 'in'\nreplicas = 1\npartitions = {}\n[[topic]]\nname "
                          "= 'other'\nreplicas = 1\n"
                          "[[topic]]\nname = 'out'\nreplicas = 1\n[[streams]]\nname = "
                          "'app'\ninstances = {}\ntopology = '{}'\n"
                          "properties = '''\n{}\n'''\n{}",
                          instances, instances, topology, properties, rest);
}

std::string fed(const std::string& lines) {
  return format("[[workload]]\ntype = 'records'\nlines = \"{}\"\n", lines);
}
std::string giving(const std::string& records) {
  return format("[[expect]]\nchecker = 'outputs-are'\ntopic = 'out'\nrecords = [{}]\n", records);
}
std::string stopped_at(const std::string& time, const std::string& node = "app-1") {
  return format("[[fault]]\nat = '{}'\ninvoke = {{ action = 'stop-streams', argument = '{}' }}\n",
                time, node);
}

const std::string counter = R"(from "in" | group by key | count | to "out")";
const std::string hasty =
    "statestore.cache.max.bytes=0\nsession.timeout.ms=6000\ncommit.interval.ms=500\n";
const std::string steady =
    "[[workload]]\ntype = 'records'\ntopics = ['in']\nkeys = 8\ncount = 200\n";

// S-CFG-1, S-STO-5, S-STO-6.
TEST(StreamsOnACluster, MergesUpdatesInItsCacheUntilTheCommit) {
  const Played run(streams_text(
      counter, "", fed("in a:x@1\\nin b:x@2\\nin a:x@3") + giving("'b=1@2', 'a=2@3'")));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_GT(run.facts("streams.record-emitted").at(0).at.time_since_epoch(), 30s);
}

// S-APP-1, S-APP-2, S-APP-4, S-APP-7, S-NAM-1, S-STO-2.
TEST(StreamsOnACluster, NamesItsGroupTopicsAndClientsAfterTheApplication) {
  const Played run(
      streams_text(R"(from "in" | group by "{value}" | window 1s | count as "n" | to "out")",
                   hasty + "num.stream.threads=2\nrepartition.purge.interval.ms=1000", steady, 2));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_GT(run.count("client.offset-committed", "app-n-repartition-1"), 0U);
  EXPECT_GT(run.count("client.record-acknowledged", "app-n-changelog-1"), 0U);
  EXPECT_GT(run.count("client.partitions-assigned", "StreamThread-2-consumer"), 0U);
  for (const auto* task : {"0_0", "0_1", "1_0", "1_1"})
    EXPECT_GT(run.count("streams.task-started", task), 0U) << task;
  EXPECT_EQ(run.facts("streams.state-changed").at(0).sentence,
            "app-1 is REBALANCING in the application app");
}

// S-ASG-4, S-ASG-6, S-STO-4.
TEST(StreamsOnACluster, WaitsForItsOldSessionAfterARestartAndHasItsCheckpoint) {
  const Played run(streams_text(
      counter, "",
      fed("in a:x@1\\nwait 9s\\nin a:x@2") + stopped_at("2s") + giving("'a=1', 'a=2'")));
  const auto starts = run.facts("streams.task-started", "having restored 0 records");

  EXPECT_EQ(run.trouble(), "");
  ASSERT_EQ(starts.size(), 2U);
  EXPECT_GT(starts[1].at - starts[0].at, 43s);
}

// S-ASG-1 to S-ASG-3, S-ASG-7.
TEST(StreamsOnACluster, MovesATaskOnlyWhenItsTargetHasWarmedUp) {
  const Played run(
      "length = '100s'\n" +
      streams_text(counter,
                   hasty + "acceptable.recovery.lag=0\nprobing.rebalance.interval.ms=60000",
                   steady + "[[fault]]\nat = '1s'\nprocess_crash = { node = 'app-2' }\n"
                            "[[fault]]\nat = '25s'\nrestart = { node = 'app-2' }\n"
                            "[[fault]]\nat = '99s'\nheal_all = {}\n",
                   2));
  const auto starts = run.facts("streams.task-started", "app-2 runs");

  EXPECT_EQ(run.trouble(), "");
  ASSERT_EQ(starts.size(), 2U);
  EXPECT_GT(starts[1].at.time_since_epoch(), 85s);
  EXPECT_TRUE(has(starts[1].sentence, "restored 0 records")) << starts[1].sentence;
  EXPECT_EQ(run.count("streams.task-closed"), 1U) << "the other task runs on";
}

// S-ASG-5, S-GLD-35.
TEST(StreamsOnACluster, EndsWithAnErrorForAMissingTopicAndWhereItLooksAtPartitions) {
  const Played missing(streams_text(R"(from "nowhere" | to "out")", "", fed("in a:x@1")));
  const Played unlike(streams_text(
      R"(t = table "other"; from "in" | join t | group by "{value}" | count | to "out")", "",
      fed("in a:x@1"), 2));

  EXPECT_TRUE(has(missing.trouble(), "MissingSourceTopicException")) << missing.trouble();
  EXPECT_TRUE(has(unlike.trouble(), "Topics not co-partitioned: in has 2, other has 1"))
      << unlike.trouble();
  EXPECT_EQ(Played("streams-not-copartitioned").count("streams.record-emitted", "+null"), 9U);
}

// S-APP-8.
TEST(StreamsOnACluster, DoesWhatItsHandlerSays) {
  const auto text =
      streams_text(R"(from "in" | fail if "{key}" == "k1" | to "out")", hasty, fed("in k1:x@1"), 2);

  EXPECT_EQ(Played(text, {.sets = {"streams.0.on_failure=shutdown-application"}})
                .count("streams.state-changed", "is ERROR"),
            2U);
  EXPECT_GT(Played(text, {.sets = {"streams.0.on_failure=replace-thread"}})
                .count("streams.thread-failed"),
            5U);
}

// S-TIM-3.
TEST(StreamsOnACluster, TakesABacklogOfTwoTopicsByTimestamp) {
  const Played run(streams_text(R"(o = from "other"; from "in" | merge o | to "out")", hasty,
                                fed("wait 2s\\nin a:1@1\\nin a:3@3\\nother a:2@2\\nother a:4@4") +
                                    stopped_at("100ms") + giving("'a=1', 'a=2', 'a=3', 'a=4'")));

  EXPECT_EQ(run.trouble(), "");
}

// S-GLD-31, S-GLD-32, S-PRO-3.
TEST(StreamsOnACluster, RemembersAfterARestartWhatTheRealOneDoes) {
  const auto restarted = [](const std::string& steps, const std::string& lines,
                            const std::string& records) {
    return Played(streams_text(format(R"(from "in" | {} | to "out")", steps), hasty,
                               fed(lines) + stopped_at("2s") + giving(records)))
        .trouble();
  };

  EXPECT_EQ(restarted("group by key | window 10s | count | suppress",
                      "in k:x@1000\\nin k:x@25000\\nwait 12s\\nin k:x@4000\\nin k:x@26000",
                      "'[k@0..10000]=1', '[k@0..10000]=2'"),
            "");
  EXPECT_EQ(
      restarted("group by key | window 10s | count",
                "in k:x@1000\\nin k:x@2000\\nin k:x@500000\\nwait 12s\\nin k:x@4000",
                "'[k@0..10000]=1', '[k@0..10000]=2', '[k@500000..510000]=1', '[k@0..10000]=1'"),
      "");
  EXPECT_EQ(
      restarted("tick every 1s", "in k:x@1500\\nwait 12s\\nin k:x@1", "'tick=1500', 'tick=1500'"),
      "");
}

// S-APP-6, S-CFG-3.
TEST(StreamsOnACluster, JoinsAGlobalTableAndStampsByTheWallClock) {
  const Played run(streams_text(
      R"(g = global table "other"; from "in" | join g by "{value}" | to "out")",
      "default.timestamp.extractor=org.apache.kafka.streams.processor.WallclockTimestampExtractor",
      fed("other x:X@1\\nin a:x@2\\nin b:x@3") + giving("'a=x+X', 'b=x+X'"), 2));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.count("streams.record-emitted", "@17"), 2U);
}

TEST(StreamsOnACluster, RunsATopologyThatTheProgramBrings) {
  const auto doubled = [] {
    streams::StreamsBuilder builder;
    builder.stream("in")
        .map_values([](const auto&, const auto& value) { return *value + *value; })
        .to("out");
    return builder.build();
  };

  EXPECT_EQ(Played(streams_text("doubled", "", fed("in a:x@1") + giving("'a=xx'")), {},
                   {.topologies = {{"doubled", doubled}}})
                .trouble(),
            "");
  EXPECT_EQ(Played(streams_text(counter, hasty, fed("in a:x@1") + giving("'a=2'"))).trouble(),
            "record 1 of out is a=1@1, expected a=2");
}

}  // namespace
}  // namespace logquake::scenario::runs
