// Every setting of clients, topics and brokers that is obeyed here may stand at its extremes: a
// load may come to nothing by it, but no checker calls that a broken promise.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "models/broker/config_table.h"
#include "models/client/config_table.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

struct Texts {
  std::string broker;
  std::string topic;
  std::string producer;
  std::string consumer;
};

std::string scenario_with(std::string_view version, const Texts& texts) {
  return format(R"toml(length = "8s"
settle = "60s"
max-events = 300000
[cluster]
version = "{}"
properties = '''
{}
'''
[[topic]]
name = "t"
partitions = 2
replicas = 3
properties = '''
{}
'''
[[workload]]
type = "produce"
topic = "t"
every = "50ms"
count = 60
properties = '''
{}
'''
[[workload]]
type = "consume"
topics = ["t"]
members = 2
properties = '''
{}
'''
[[expect]]
checker = "order-per-key"
)toml",
                version, texts.broker, texts.topic, texts.producer, texts.consumer);
}

/// The lowest value that the row allows, and one far beyond its default; all of a choice.
std::vector<std::string> extremes_of(const SettingRow& row) {
  std::vector<std::string> values;
  const auto take = [&](std::string_view value) {
    const bool fits = !complaint_of(row.type, row.range, value);
    if (fits && value != row.otherwise) values.emplace_back(value);
    return fits;
  };
  if (row.type == SettingType::boolean) {
    take("true");
    take("false");
  } else if (row.type == SettingType::text && row.range.starts_with("[")) {
    auto choices = row.range.substr(1, row.range.size() - 2);
    while (!choices.empty()) {
      const auto end = std::min(choices.find(", "), choices.size());
      take(choices.substr(0, end));
      choices.remove_prefix(std::min(end + 2, choices.size()));
    }
  } else if (row.type == SettingType::int16 || row.type == SettingType::int32 ||
             row.type == SettingType::int64) {
    constexpr std::array<std::string_view, 4> low{"0", "1", "14", "1024"};
    (void)std::any_of(low.begin(), low.end(), take);
    constexpr std::array<std::string_view, 3> high{"2000000000", "30000", "100"};
    // No machine has room for more partitions.
    (void)std::any_of(high.begin() + (row.name.ends_with(".partitions") ? 2 : 0), high.end(), take);
  }
  return values;
}

struct Place {
  const char* name;
  SettingTable (*table)();
  std::string Texts::*text;
  std::string_view version = "4.3";
};

class SettingExtremes : public ::testing::TestWithParam<Place> {};

TEST_P(SettingExtremes, BreakNoPromise) {
  Catalog catalog;
  catalog.add(kafka_kit());
  int runs = 0;
  for (const auto& row : GetParam().table()) {
    if (row.use != SettingUse::obeyed) continue;
    for (const auto& value : extremes_of(row)) {
      const auto setting = format("{}={}", row.name, value);
      // No controller answers a KRaft broker within 1 ms, so nothing could converge.
      if (GetParam().version == "4.3" && setting.starts_with("controller.") &&
          (setting.ends_with(".request.timeout.ms=1") || setting.ends_with(".socket.timeout.ms=1")))
        continue;
      Texts texts;
      texts.*GetParam().text = setting;
      Problems problems("extremes.toml");
      // An extreme value may well stop a client for good.
      auto document = parse_document(
          "allow-dead-links = true\n" + scenario_with(GetParam().version, texts), problems);
      ASSERT_TRUE(document.has_value()) << problems.to_text();
      const auto scenario =
          read_scenario(std::move(*document), "./extremes.toml", catalog, {}, problems);
      if (!scenario) continue;  // refused, with the reason
      ++runs;
      const auto report = run(*scenario, {.seed = 1}).report;
      if (report.verdict == report::Verdict::crashed)
        ADD_FAILURE() << setting << ": " << report.stop;
      for (const auto& broken : report.violations)
        ADD_FAILURE() << setting << ": " << broken.clause << ": " << broken.message;
    }
  }
  EXPECT_GT(runs, 10);
}

INSTANTIATE_TEST_SUITE_P(
    Kafka, SettingExtremes,
    ::testing::Values(Place{"Producers", kafka::producer_settings, &Texts::producer},
                      Place{"Consumers", kafka::consumer_settings, &Texts::consumer},
                      Place{"Topics", kafka::topic_settings, &Texts::topic},
                      Place{"Brokers", kafka::broker_settings, &Texts::broker},
                      Place{"BrokersWithZooKeeper", kafka::broker_settings, &Texts::broker, "3.7"}),
    [](const auto& tested) { return std::string(tested.param.name); });

}  // namespace
}  // namespace logquake::scenario
