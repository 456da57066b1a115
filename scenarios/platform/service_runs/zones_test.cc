// Zones as targets of faults, and the writes that stop when one of them fails.
#include <gtest/gtest.h>

#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::zones_test {
namespace {

using runs::has;
using runs::Played;

/// The first zone loses power for 40 s.
std::string with_zones(std::string_view cluster, std::string_view more = "") {
  return format(R"(length = "60s"
topic = [{{ name = "orders", partitions = 6 }}]
workload = [{{ type = "produce", topic = "orders", every = "100ms" }}]
fault = [{{ at = "5s", power_loss.node = "all zone-1" }}, {{ at = "45s", restart.node = "all zone-1" }}]
{}
[cluster]
version = "4.3"
separate_controllers = true
properties = "default.replication.factor=3\nmin.insync.replicas=2"
{}
)",
                more, cluster);
}

std::string zone_finding(const Played& run) {
  EXPECT_EQ(run.trouble(), "");
  for (const auto& each : run.report.anomalies) {
    if (has(each.message, "takes no writes while zone")) return each.message;
  }
  return "";
}

TEST(Zones, TwoStopWritesWhenOneFails) {
  const Played run(with_zones("brokers = 4\nzones = 2"));

  EXPECT_PRED2(has, zone_finding(run), "takes no writes while zone zone-1 is down");
  EXPECT_EQ(run.count("node.lost-power"), 4U);  // two brokers and two voters
}

TEST(Zones, ThreeSurviveTheLossOfOne) {
  const Played run(with_zones("brokers = 6\nzones = 3"));

  EXPECT_EQ(zone_finding(run), "");
  EXPECT_EQ(run.count("node.lost-power"), 3U);
}

TEST(Zones, ThreeDoNotHelpBrokersWithoutRacks) {
  const Played run(with_zones("brokers = 4\nzones = 3\nrack_aware = false"));

  EXPECT_PRED2(has, zone_finding(run), "2 of its 3 replicas are there");
}

TEST(Zones, AMajorityOfVotersInOneStopsWrites) {
  const Played run(with_zones(
      "zones = 3", R"(zone = [{ name = "zone-1", nodes = ["controller-1", "controller-2"] }])"));

  EXPECT_TRUE(zone_finding(run).ends_with(
      "2 of the quorum's 3 members are there, so no leader or ISR can change"));
}

TEST(Zones, RefuseAnUnknownNodeAndOneInTwoZones) {
  EXPECT_PRED2(has,
               Played(with_zones("zones = 3", R"(zone = [{ name = "a", nodes = ["broker-9"] }])"),
                      {.is_checked = true})
                   .refusal,
               "no node \"broker-9\"");
  EXPECT_PRED2(has,
               Played(with_zones("zones = 3", R"(zone = [{ name = "a", nodes = ["broker-2"] },
                                                         { name = "b", nodes = ["broker-2"] }])"))
                   .refusal,
               "broker-2 is in zone a already");
}

}  // namespace
}  // namespace logquake::scenario::zones_test
