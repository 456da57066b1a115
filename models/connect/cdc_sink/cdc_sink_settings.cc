#include "models/connect/cdc_sink/cdc_sink_settings.h"

#include <algorithm>
#include <array>

#include "models/connect/data/debezium_version.h"
#include "models/connect/jdbc/jdbc_validation.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

constexpr auto pool_keys =
    std::to_array({"connection.pool.min_size", "connection.pool.max_size",
                   "connection.pool.acquire_increment", "connection.pool.timeout"});
constexpr auto collection_format = "collection.name.format";
constexpr std::string_view topic_mark = "${topic}";

}  // namespace

ConfigDefinition cdc_sink_definition() {
  using enum ConfigType;
  std::vector<ConfigKey> keys{
      required_key("connection.url", string),
      required_key("connection.username", string),
      required_key("connection.password", password),
      key("insert.mode", string, "insert").any_case_of({"insert", "upsert", "update"}),
      key("delete.enabled", boolean, "false"),
      key("truncate.enabled", boolean, "false"),
      key("table.name.format", string, std::string(topic_mark)),
      key("primary.key.mode", string, "none")
          .any_case_of({"none", "kafka", "record_key", "record_value", "record_header"})
          .only({"none", "record_key", "record_value"}),
      key("primary.key.fields", list, ""),
      key("schema.evolution", string, "none").any_case_of({"none", "basic"}),
      key("quote.identifiers", boolean, "false"),
      key("database.time_zone", string, "UTC"),
      key("use.reduction.buffer", boolean, "false"),
      key("flush.max.retries", int32, "0"),
      key("connection.restart.on.errors", boolean, "false"),
      key("table.naming.strategy", string, ""),
      key(connector_version_setting, string, ""),
      key("batch.size", int32, "500")};
  for (const char* name : {"field.include.list", "field.exclude.list", "column.naming.strategy"})
    keys.push_back(key(name, string, "").only({""}));
  for (const char* name : pool_keys) keys.push_back(key(name, int64, std::nullopt));
  return ConfigDefinition(std::move(keys));
}

std::vector<ConfigProblem> cdc_sink_problems(const Properties& config) {
  const std::string keys = lower_case(setting_in(config, "primary.key.mode"));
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
  if (cdc_sink_table(config, "topic").find("${source.") != std::string::npos)
    return {{"table.name.format",
             "Not modelled by this simulation: source fields other than db, schema and table",
             "${topic}, ${source.db}, ${source.schema} or ${source.table}", true}};
  return jdbc_sink_problems({{"connection.url", setting_in(config, "connection.url")}});
}

std::vector<IdleSetting> cdc_sink_idle_settings(const Properties& config) {
  std::vector<IdleSetting> idle;
  const auto name_if_given = [&](const char* name, const char* reason) {
    if (config.contains(name)) idle.push_back({name, name, reason});
  };
  for (const char* name : pool_keys) name_if_given(name, "a task has one connection");
  const bool merges_rows = cdc_sink_dialect(config).rewrites_batches;
  if (!merges_rows && lower_case(setting_in(config, "insert.mode")) == "upsert")
    name_if_given("use.reduction.buffer", "every upsert is written, which leaves the same rows");
  if (!merges_rows) name_if_given("batch.size", "what a poll brings is one batch");
  for (const auto& [name, value] : config) {
    if (name.starts_with("hibernate.")) idle.push_back({name, name, "Hibernate is not simulated"});
  }
  return idle;
}

std::string cdc_sink_table(const Properties& config, std::string topic) {
  std::string name(trimmed_value(setting_in(
      config, config.contains(collection_format) ? collection_format : "table.name.format")));
  if (name.empty()) name = topic_mark;
  const auto fill = [&name](std::string_view mark, const std::string& value) {
    for (auto at = name.find(mark); at != name.npos; at = name.find(mark, at + value.size()))
      name.replace(at, mark.size(), value);
  };
  // The task verifies that the event's source agrees with its topic.
  fill("${source.table}", simple_name(topic));
  for (const auto* mark : {"${source.db}", "${source.schema}"})
    fill(mark, simple_name(topic.substr(0, topic.rfind('.'))));
  std::ranges::replace(topic, '.', '_');
  fill(topic_mark, topic);
  return name;
}

JdbcDialect cdc_sink_dialect(const Properties& config) {
  auto dialect = JdbcDialect::of(config);
  dialect.quotes = boolean_value(setting_in(config, "quote.identifiers")) == true;
  return dialect;
}

Translation translate_cdc_sink(const Properties& config) {
  const Properties names{{collection_format, "table.name.format"},
                         {"collection.naming.strategy", "table.naming.strategy"},
                         {"use.time.zone", "database.time_zone"}};
  Translation translation{config, {}, "Debezium 3"};
  for (const auto& [newer, modelled] : names) {
    if (translation.config.erase(newer) == 0) continue;
    translation.config[modelled] = config.at(newer);
    translation.renamed[newer] = modelled;
  }
  return translation;
}

}  // namespace logquake::connect
