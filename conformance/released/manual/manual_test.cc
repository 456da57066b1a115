#include <gtest/gtest.h>

#include <type_traits>

#include "logquake/judge.h"
#include "logquake/platform.h"
#include "logquake/simulate.h"

namespace {

using namespace logquake;

TEST(Manual, DrivesATopologyWithoutACluster) {
  streams::StreamsBuilder builder;
  builder.stream("orders")
      .group_by_key()
      .windowed_by(streams::TimeWindows::of_size_with_no_grace(10s))
      .count()
      .to_stream()
      .to("counts");
  streams::TopologyTestDriver driver(builder.build());

  ASSERT_TRUE(driver.pipe_input("orders", {"tea", "1", 1000}).ok());

  EXPECT_EQ(driver.read_output("counts").size(), 1U);
}

static_assert(std::is_class_v<streams::KafkaStreams> && std::is_class_v<queue::Channel>);
static_assert(std::is_same_v<decltype(queue::server({})), sim::Program>);
static_assert(requires(const scenario::Scenario& own) { scenario::reductions_of(own); });

/// A plugin overrides each optional function that the manual names.
struct OwnKit : scenario::Kit {
  std::vector<sim::Defect> defects() const override { return {}; }
  std::vector<sim::Probe> probes() const override { return {}; }
  std::vector<sim::YieldSite> yield_sites() const override { return {}; }
  std::vector<sim::BuggifySite> buggify_sites() const override { return {}; }
  std::vector<scenario::Shrinkable> shrinkable() const override { return {}; }
  report::Threads threads() const override { return scenario::threads_in(""); }
  std::string views() const override { return {}; }
  std::vector<scenario::Remedy> remedies(const scenario::Value&,
                                         const scenario::Symptom&) const override {
    return {};
  }
};

struct OwnWorld : scenario::World {
  std::vector<report::Timing> timings(const std::vector<report::Flow>&) const override {
    return {};
  }
};

}  // namespace
