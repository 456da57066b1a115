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

TEST(ShareGroups, ARecordThatAlwaysFailsIsLost) {
  const auto wrong = workers({"workload.1.poison_every=2"});
  EXPECT_TRUE(property_fails_with("share.delivery.count.limit", [&] { expect_steps_pass(wrong); }));
}

}  // namespace share_group_properties
