// Share groups: every record is processed, unless its handler always fails.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "logquake/platform.h"
#include "logquake/test.h"

namespace share_group_properties {

using namespace logquake::scenario;

/// `sets` change it as `--set` does.
Scenario workers(const std::vector<std::string>& sets = {}) {
  return parse_scenario(R"(
    topic = [{ name = "jobs", replicas = 3 }]

    [cluster]
    properties = '''
    min.insync.replicas=2
    offsets.topic.num.partitions=1
    share.coordinator.state.topic.num.partitions=1
    '''

    [[workload]]
    type = "produce"
    topic = "jobs"
    every = "500ms"

    [[workload]]
    type = "share"
    group = "workers"
    topics = ["jobs"]
    processing = "300ms"
    fails_every = 2
    on_failure = "release"
    properties = "share.acknowledgement.mode=explicit"
    group_properties = "share.delivery.count.limit=10"

    [[expect]]
    forbid = "loss"
  )",
                        catalog_with_kafka(), sets);
}

RC_GTEST_PROP(ShareGroups, ProcessEveryRecord, ()) { expect_steps_pass(workers()); }

ClientRecord next_record(SteppedRun& run) { return run.consume("workers").records.at(0); }

TEST(ShareGroups, TheTestReleasesARecordAndAcceptsItsSecondDelivery) {
  SteppedRun run(workers({"workload.1.members=1"}));
  const auto jobs = [&run] {
    return run.state().share_groups.at("workers").partitions.at("jobs-0");
  };
  using Records = std::vector<PlatformState::ShareRecord>;
  run.produce("jobs", {.value = "first"});

  EXPECT_EQ(next_record(run).value, "first");
  EXPECT_EQ(jobs().records, (Records{{0, "acquired", 1, "sharer-1"}}));
  EXPECT_FALSE(run.consume("workers").is_done());  // The record lacks its acknowledgement.
  EXPECT_FALSE(run.acknowledge("workers", {"jobs-0", 1}).is_done());
  EXPECT_TRUE(run.acknowledge("workers", {"jobs-0", 0}, "release").is_done());
  EXPECT_TRUE(run.commit("workers").is_done());
  EXPECT_EQ(jobs().records, (Records{{0, "available", 1, ""}}));

  EXPECT_EQ(next_record(run).offset, 0);
  EXPECT_EQ(jobs().records, (Records{{0, "acquired", 2, "sharer-1"}}));
  run.acknowledge("workers", {"jobs-0", 0});
  run.commit("workers");
  EXPECT_EQ(jobs(), (PlatformState::SharePartition{.start_offset = 1}));
  EXPECT_EQ(run.finish().verdict, logquake::report::Verdict::passed);
}

TEST(ShareGroups, ARecordThatTheTestRejectsIsLost) {
  SteppedRun run(workers());
  run.produce("jobs");
  run.acknowledge("workers", {"jobs-0", next_record(run).offset}, "reject");

  EXPECT_THROW(run.seek("workers", {"jobs-0", 0}), std::invalid_argument);
  EXPECT_THROW(run.acknowledge("workers", {"jobs-0", 0}, "drop"), std::invalid_argument);
  EXPECT_EQ(run.finish().verdict, logquake::report::Verdict::violated);
}

TEST(ShareGroups, ALimitThatFallsWhileARecordIsHeldArchivesItWithoutAViolation) {
  SteppedRun run(workers({"workload.1.members=1", R"(expect=[{ allow = "loss" }])"}));
  run.produce("jobs");
  next_record(run);
  run.acknowledge("workers", {"jobs-0", 0}, "release");
  next_record(run);
  run.shell("operator-1",
            "kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type groups "
            "--entity-name workers --add-config share.delivery.count.limit=2");
  run.advance(std::chrono::seconds(2));
  run.acknowledge("workers", {"jobs-0", 0}, "release");
  run.commit("workers");

  EXPECT_EQ(run.state().share_groups.at("workers").partitions.at("jobs-0").start_offset, 1);
  EXPECT_EQ(run.finish().verdict, logquake::report::Verdict::passed);
}

TEST(ShareGroups, ARecordThatAlwaysFailsIsLost) {
  const auto wrong = workers({"workload.1.poison_every=2"});
  EXPECT_TRUE(property_fails_with("share.delivery.count.limit", [&] { expect_steps_pass(wrong); }));
}

}  // namespace share_group_properties
