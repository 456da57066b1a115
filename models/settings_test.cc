// The tables of settings beside the real ones, which conformance/kafka/record has written down.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "models/broker/config.h"
#include "models/broker/config_table.h"
#include "models/client/config.h"
#include "models/client/config_table.h"
#include "models/connect/worker/worker_config.h"
#include "models/connect/worker/worker_config_table.h"
#include "models/settings_page.h"
#include "models/zookeeper/server_settings.h"
#include "models/zookeeper/zoo_cfg.h"
#include "sim/testing/golden_file.h"

namespace logquake {
namespace {

using Lines = std::vector<std::string>;

const std::string source = LOGQUAKE_SOURCE_DIR;

std::string text_of(const std::string& path) {
  std::ifstream in(source + path);
  std::ostringstream text;
  text << in.rdbuf();
  EXPECT_FALSE(text.str().empty()) << path;
  return text.str();
}

std::map<std::string, SettingTable> tables() {
  return {{"topic", kafka::topic_settings()},          {"broker", kafka::broker_settings()},
          {"producer", kafka::producer_settings()},    {"consumer", kafka::consumer_settings()},
          {"admin", kafka::admin_settings()},          {"worker", connect::worker_settings()},
          {"zookeeper", zookeeper::zoo_cfg_settings()}};
}

struct RealSetting {
  std::string system, name, type, otherwise, range;
};

std::vector<RealSetting> real_settings() {
  std::vector<RealSetting> settings;
  std::istringstream lines(text_of("/models/testdata/settings.tsv"));
  for (std::string line; std::getline(lines, line);) {
    std::istringstream fields(line);
    RealSetting setting;
    for (auto* field :
         {&setting.system, &setting.name, &setting.type, &setting.otherwise, &setting.range})
      std::getline(fields, *field, '\t');
    settings.push_back(std::move(setting));
  }
  return settings;
}

TEST(Settings, HaveEveryOneOfTheRealSystems) {
  const auto real = real_settings();
  const auto ours = tables();
  ASSERT_GT(real.size(), 800U);

  for (const auto& setting : real) {
    SCOPED_TRACE(setting.system + " " + setting.name);
    const auto* row = find_setting(ours.at(setting.system), setting.name);
    ASSERT_NE(row, nullptr);
    if (setting.type.empty()) continue;  // ZooKeeper has no types
    EXPECT_EQ(name_of(row->type), setting.type);
    std::string otherwise = setting.otherwise;
    for (std::size_t at = 0; (at = otherwise.find("class ")) != std::string::npos;)
      otherwise.erase(at, std::string_view("class ").size());
    EXPECT_EQ(row->otherwise, otherwise);
    // Kafka says some ranges elsewhere, when it starts.
    const bool is_said = setting.range.starts_with("[") && !setting.range.starts_with("[0.8") &&
                         !setting.range.starts_with("[part");
    if (is_said || setting.range.starts_with("(case")) {
      EXPECT_EQ(row->range, setting.range);
    }
  }
}

TEST(Settings, AreObeyedOrHaveAReason) {
  for (const auto& [system, table] : tables()) {
    for (const auto& row : table) {
      SCOPED_TRACE(system + " " + std::string(row.name));
      EXPECT_EQ(row.why.empty(), row.use == SettingUse::obeyed);
      EXPECT_EQ(find_setting(table, row.name), &row) << "it is there twice";
      if (row.otherwise == "required" || row.otherwise == "null" || row.otherwise.empty()) continue;
      EXPECT_EQ(complaint_of(row.type, row.range, row.otherwise), std::nullopt);
    }
  }
}

/// Another valid value than the default.
Lines other_values(const SettingRow& row) {
  Lines values;
  for (const auto* value : {"true",
                            "false",
                            "7",
                            "1",
                            "0",
                            "2",
                            "3",
                            "100",
                            "7000",
                            "20000",
                            "50000",
                            "none",
                            "earliest",
                            "compact",
                            "LogAppendTime",
                            "no",
                            "0.7",
                            "a:1",
                            "http://:1234",
                            "sticky",
                            "rebootstrap",
                            "consumer",
                            "range",
                            "read_committed",
                            "murmur2",
                            "lz4",
                            "2.6",
                            "org.apache.kafka.common.replica.RackAwareReplicaSelector",
                            "org.apache.kafka.connect.storage.StringConverter"}) {
    if (value != row.otherwise && !complaint_of(row.type, row.range, value))
      values.emplace_back(value);
  }
  return values;
}

/// The rows that claim to be obeyed, and make no difference to what `read` returns.
template <class Read>
Lines idle(SettingTable table, const Read& read) {
  Lines names;
  const auto usual = read(std::string(), std::string());
  EXPECT_TRUE(usual.has_value());
  for (const auto& row : table) {
    if (row.use != SettingUse::obeyed || row.name.ends_with('*')) continue;
    const auto values = other_values(row);
    const bool differs = std::any_of(values.begin(), values.end(), [&](const auto& value) {
      const auto changed = read(std::string(row.name), value);
      return changed && *changed != *usual;
    });
    if (!differs) names.emplace_back(row.name);
  }
  return names;
}

template <class Config>
auto config_reader(Config config) {
  return [config](const std::string& name, const std::string& value) {
    auto all = config;
    if (!name.empty()) all[name] = value;
    return all;
  };
}

template <class Value, class From>
std::optional<Value> value_of(const From& result) {
  return result ? std::optional<Value>(*result) : std::nullopt;
}

TEST(Settings, ThatAreObeyedReachTheModels) {
  const auto broker = config_reader(kafka::Properties{});
  EXPECT_EQ(
      idle(kafka::broker_settings(),
           [&](const std::string& name, const std::string& value) {
             return value_of<kafka::BrokerConfig>(kafka::BrokerConfig::from(broker(name, value)));
           }),
      // The cluster reads these for all of its controllers.
      (Lines{"controller.quorum.auto.join.enable", "controller.quorum.bootstrap.servers"}));
  EXPECT_EQ(
      idle(kafka::topic_settings(),
           [&](const std::string& name, const std::string& value) {
             return value_of<kafka::TopicConfig>(kafka::TopicConfig{}.with(broker(name, value)));
           }),
      Lines{});
  const auto client =
      config_reader(kafka::Config{{"bootstrap.servers", "a:1"}, {"group.id", "group"}});
  EXPECT_EQ(idle(kafka::producer_settings(),
                 [&](const std::string& name, const std::string& value) {
                   return value_of<kafka::ProducerConfig>(
                       kafka::parse_producer_config(client(name, value)));
                 }),
            Lines{});
  EXPECT_EQ(idle(kafka::consumer_settings(),
                 [&](const std::string& name, const std::string& value) {
                   auto config = client(name, value);
                   if (name == "group.remote.assignor") config["group.protocol"] = "consumer";
                   return value_of<kafka::ConsumerConfig>(kafka::parse_consumer_config(config));
                 }),
            Lines{});
  EXPECT_EQ(
      idle(kafka::admin_settings(),
           [&](const std::string& name, const std::string& value) {
             return value_of<kafka::ClientConfig>(kafka::parse_admin_config(client(name, value)));
           }),
      Lines{});
  EXPECT_EQ(idle(zookeeper::zoo_cfg_settings(),
                 [](const std::string& name, const std::string& value) {
                   return value_of<zookeeper::ServerSettings>(
                       zookeeper::parse_zoo_cfg(name.empty() ? "" : name + "=" + value));
                 }),
            Lines{});
}

TEST(Settings, AcceptTheFilesThatKafkaShips) {
  const auto all = [](const std::string& file, SettingsReport (*check)(const PropertiesText&)) {
    const auto report = check(read_properties(text_of("/models/testdata/stock/" + file)));
    Lines lines;
    for (const auto& problem : report.problems) lines.push_back(to_string(problem));
    for (const auto& notice : told_once(report)) lines.push_back(notice);
    return lines;
  };

  EXPECT_EQ(all("server.properties", kafka::check_broker_settings),
            Lines{"accepted without effect here: broker.id, zookeeper.connect"});
  EXPECT_EQ(all("zookeeper.properties", zookeeper::check_zoo_cfg),
            Lines{"accepted without effect here: admin.enableServer"});
  EXPECT_EQ(all("connect-distributed.properties", connect::check_worker_settings), Lines{});
  EXPECT_EQ(all("producer.properties",
                [](const auto& text) { return kafka::check_producer_settings(text); }),
            Lines{});
  EXPECT_EQ(all("consumer.properties",
                [](const auto& text) { return kafka::check_consumer_settings(text); }),
            Lines{});
}

TEST(Settings, AreDocumented) {
  const std::string mark = "<!-- generated from here on -->\n";
  const auto page = text_of("/docs/generated/settings.md");
  const auto at = page.find(mark);
  ASSERT_NE(at, std::string::npos);

  sim::testing::expect_golden(source + "/docs/generated/settings.md",
                              page.substr(0, at) + mark + settings_page());
}

}  // namespace
}  // namespace logquake
