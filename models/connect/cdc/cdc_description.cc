#include "models/connect/cdc/cdc_description.h"

#include "models/connect/cdc/cdc_offset.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/data/config_definition.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

std::optional<ConnectorLogin> cdc_login(const Properties& config) {
  const auto settings = CdcSettings::of(config);
  if (!settings) return std::nullopt;
  if (settings->engine().has_schemas)
    return ConnectorLogin{settings->host_and_port, settings->postgres.database, settings->user,
                          settings->password};
  auto named = list_value(setting_in(config, "database.include.list"));
  if (named.empty()) named = list_value(setting_in(config, "table.include.list"));
  const auto database =
      named.empty() ? std::string() : named.front().substr(0, named.front().find_first_of(".\\"));
  return ConnectorLogin{settings->host_and_port, database, settings->user, settings->password};
}

std::vector<std::string> cdc_tables(const Properties& config, const std::string& database,
                                    std::vector<std::string> tables) {
  const auto settings = CdcSettings::of(config);
  std::erase_if(
      tables, [&](const auto& table) { return !settings || !settings->captures(database, table); });
  return tables;
}

std::optional<std::string> cdc_topic(const Properties& config, const std::string& database,
                                     const std::string& table) {
  const auto settings = CdcSettings::of(config);
  return settings ? std::optional(settings->topic_of(database, table)) : std::nullopt;
}

std::vector<std::string> cdc_own_topics(const Properties& config) {
  const auto settings = CdcSettings::of(config);
  if (!settings) return {};
  if (settings->engine().has_wal)
    return {settings->prefix + ".message", settings->transaction_topic, settings->heartbeat_topic};
  return {setting_in(settings->history, "kafka.topic"), settings->prefix,
          settings->transaction_topic, settings->heartbeat_topic};
}

std::optional<SourcePosition> cdc_position(std::string_view source_offset) {
  const auto json = parse_json(source_offset);
  if (!json) return std::nullopt;
  auto offset = CdcOffset::of(*json);
  return SourcePosition{std::move(offset.start.file), offset.start.offset, std::move(offset.gtids),
                        offset.row > 0 && !offset.is_in_snapshot,
                        !offset.incremental.tables.empty()};
}

}  // namespace

ConnectorDescription describe_cdc_source() {
  return {.role = ConnectorDescription::Role::log_source,
          .delivery_settings = {"snapshot.mode"},
          .login = cdc_login,
          .host_setting = "database.hostname",
          .password_setting = "database.password",
          .selected_tables = cdc_tables,
          .topic_of = cdc_topic,
          .own_topics = cdc_own_topics,
          .position_of = cdc_position};
}

}  // namespace logquake::connect
