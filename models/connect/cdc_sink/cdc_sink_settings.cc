#include "models/connect/cdc_sink/cdc_sink_settings.h"

#include <algorithm>
#include <array>

#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr auto pool_keys =
    std::to_array({"connection.pool.min_size", "connection.pool.max_size",
                   "connection.pool.acquire_increment", "connection.pool.timeout"});
constexpr std::string_view topic_mark = "${topic}";

}  // namespace

ConfigDefinition cdc_sink_definition() {
  using enum ConfigType;
  std::vector<ConfigKey> keys{
      required_key("connection.url", string),
      required_key("connection.username", string),
      required_key("connection.password", password),
      key("insert.mode", string, "insert").enumerator({"insert", "upsert", "update"}),
      key("delete.enabled", boolean, "false"),
      key("truncate.enabled", boolean, "false"),
      key("table.name.format", string, std::string(topic_mark)),
      key("primary.key.mode", string, "none")
          .one_of({"none", "kafka", "record_key", "record_value", "record_header"})
          .only({"none", "record_key", "record_value"}),
      key("primary.key.fields", list, ""),
      key("schema.evolution", string, "none").enumerator({"none", "basic"}),
      key("quote.identifiers", boolean, "false"),
      key("database.time_zone", string, "UTC").only({"UTC"}),
      key("batch.size", int32, "500")};
  for (const char* name : {"field.include.list", "field.exclude.list", "table.naming.strategy",
                           "column.naming.strategy"})
    keys.push_back(key(name, string, "").only({""}));
  for (const char* name : pool_keys) keys.push_back(key(name, int64, std::nullopt));
  return ConfigDefinition(std::move(keys));
}

std::vector<ConfigProblem> cdc_sink_problems(const Properties& config) {
  const std::string keys = setting_in(config, "primary.key.mode");
  const auto late = [](const char* name, const char* expected) {
    return std::vector<ConfigProblem>{
        {name,
         "Error configuring an instance of JdbcSinkConnectorConfig; check the logs for details",
         expected, false, true}};
  };
  if (lower_case(setting_in(config, "insert.mode")) == "upsert" && (keys.empty() || keys == "none"))
    return late("insert.mode", "a primary.key.mode beside upsert");
  if (lower_case(setting_in(config, "delete.enabled")) == "true" && keys != "record_key")
    return late("delete.enabled", "primary.key.mode=record_key beside it");
  return {};
}

std::vector<IdleSetting> cdc_sink_idle_settings(const Properties& config) {
  std::vector<IdleSetting> idle;
  const auto name_if_given = [&](const char* name, const char* reason) {
    if (config.contains(name)) idle.push_back({name, name, reason});
  };
  for (const char* name : pool_keys) name_if_given(name, "a task has one connection");
  name_if_given("quote.identifiers", "names are always quoted");
  name_if_given("batch.size", "what a poll brings is one batch");
  return idle;
}

std::string cdc_sink_table(const Properties& config, std::string topic) {
  std::ranges::replace(topic, '.', '_');
  std::string name = setting_in(config, "table.name.format");
  if (name.empty()) return topic;
  const auto at = name.find(topic_mark);
  return at == std::string::npos ? name : name.replace(at, topic_mark.size(), topic);
}

}  // namespace logquake::connect
