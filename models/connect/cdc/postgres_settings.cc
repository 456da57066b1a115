#include "models/connect/cdc/postgres_settings.h"

#include <algorithm>
#include <array>

#include "models/connect/cdc/cdc_definition.h"
#include "models/connect/cdc/cdc_keys.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/data/limits.h"
#include "sim/base/built_once.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

constexpr auto idle_postgres_keys = std::to_array<std::pair<const char*, const char*>>({
    {"slot.stream.params", "the plugin runs with its defaults"},
    {"xmin.fetch.interval.ms", "source.xmin stays null"},
    {"schema.refresh.mode", "pgoutput announces every change of a table's columns"},
    {"hstore.handling.mode", "hstore values are passed on as text"},
    {"include.schema.changes", "PostgreSQL does not stream DDL"},
    {"publish.via.partition.root", "partitioned tables are not modelled"},
    {"snapshot.lock.timeout.ms", "a snapshot locks a table only by reading it"},
    {"snapshot.locking.mode", "a snapshot locks a table only by reading it"},
    {"database.query.timeout.ms", "the time limits of queries are fixed"},
});

bool is_binlog_setting(std::string_view name) {
  constexpr auto prefixes = std::to_array<std::string_view>(
      {"schema.history.", "database.history", "database.server.id", "database.include.",
       "database.exclude.", "database.whitelist", "database.blacklist", "include.query",
       "connect.keep.", "connect.timeout.", "bigint.", "inconsistent.", "gtid.", "binlog."});
  return std::ranges::any_of(prefixes, [name](auto prefix) { return name.starts_with(prefix); });
}

std::optional<std::vector<std::pair<Regex, std::string>>> parse_identities(
    const std::string& text) {
  std::vector<std::pair<Regex, std::string>> identities;
  for (const std::string& entry : split_list(text)) {
    const auto colon = entry.rfind(':');
    if (colon == std::string::npos) return std::nullopt;
    auto tables = Regex::parse(entry.substr(0, colon), Regex::Case::ignored);
    const std::string identity = lower_case(trimmed_value(entry.substr(colon + 1)));
    const bool is_index = identity.starts_with("index ");
    if (!tables ||
        !(is_index || identity == "full" || identity == "default" || identity == "nothing"))
      return std::nullopt;
    identities.emplace_back(std::move(*tables), (is_index ? "using " : "") + identity);
  }
  return identities;
}

ConfigDefinition build_postgres_cdc_definition() {
  using Type = ConfigType;
  std::vector<ConfigKey> keys{
      required_key("database.dbname", Type::string).non_empty(),
      key("database.port", Type::int32, "5432"),
      key(connector_version_setting, Type::string, ""),
      choice_key("plugin.name", {"decoderbufs", "pgoutput"}, {}),
      key("slot.name", Type::string, "debezium"),
      key("slot.drop.on.stop", Type::boolean, "false"),
      key("slot.failover", Type::boolean, "false"),
      key("slot.max.retries", Type::int32, "6").at_least(0),
      key("slot.retry.delay.ms", Type::int64, "10000").at_least(0),
      key("status.update.interval.ms", Type::int32, "10000").at_least(1),
      key("flush.lsn.source", Type::boolean, "true"),
      choice_key("lsn.flush.mode", {"connector", "manual"}, {"connector_and_driver"}),
      key("internal.slot.seek.to.known.offset.on.start", Type::boolean, "false"),
      choice_key("offset.mismatch.strategy", {"no_validation", "trust_offset"},
                 {"trust_slot", "trust_greater_lsn"}),
      key("publication.name", Type::string, "dbz_publication").non_empty(),
      choice_key("publication.autocreate.mode", {"all_tables", "filtered", "disabled", "no_tables"},
                 {}),
      key("replica.identity.autoset.values", Type::string, ""),
      choice_key("snapshot.mode",
                 {"initial", "initial_only", "always", "when_needed", "no_data", "never"},
                 {"configuration_based", "custom"}),
      choice_key("time.precision.mode", {"adaptive", "adaptive_time_microseconds", "connect"},
                 {"isostring", "microseconds", "nanoseconds"}),
      choice_key("interval.handling.mode", {"numeric", "string"}, {}),
      key("unavailable.value.placeholder", Type::string, "__debezium_unavailable_value"),
      key("include.unknown.datatypes", Type::boolean, "false"),
      key("skip.messages.without.change", Type::boolean, "false"),
      left_out_key("money.fraction.digits", "2"),
      left_out_key("snapshot.isolation.mode", "serializable"),
      left_out_key("topic.naming.strategy", "io.debezium.schema.SchemaTopicNamingStrategy")};
  for (const char* name : {"schema.include.list", "schema.exclude.list",
                           "message.prefix.include.list", "message.prefix.exclude.list"})
    keys.push_back(patterns_key(name));
  for (const auto& [name, reason] : idle_postgres_keys) keys.push_back(key(name, Type::string, ""));
  const ConfigDefinition own(keys);
  const ConfigDefinition shared = cdc_definition();
  for (const ConfigKey& each : shared.keys()) {
    if (own.find(each.name) == nullptr && !is_binlog_setting(each.name)) keys.push_back(each);
  }
  return ConfigDefinition(std::move(keys));
}

}  // namespace

bool reads_wal(const Properties& config) {
  const std::string written = setting_in(config, "connector.class");
  const auto name = trimmed_value(written);
  return name == "io.debezium.connector.postgresql.PostgresConnector" ||
         name == "PostgresConnector" || name == "Postgres";
}

ConfigDefinition postgres_cdc_definition() { return built_once<build_postgres_cdc_definition>(); }

PostgresCdcSettings PostgresCdcSettings::of(const Properties& config, const ParsedConfig& parsed) {
  const auto has = [&](const char* name, std::string_view value) {
    return lower_case(parsed.text(name)) == value && why_not_in_version(config, name).empty();
  };
  return {
      .database = parsed.text("database.dbname"),
      .plugin = parsed.text("plugin.name"),
      .slot = parsed.text("slot.name"),
      .publication = parsed.text("publication.name"),
      .publication_mode = parsed.text("publication.autocreate.mode"),
      .heartbeat_query = parsed.text("heartbeat.action.query"),
      .placeholder = parsed.text("unavailable.value.placeholder"),
      .replica_identities =
          parse_identities(parsed.text("replica.identity.autoset.values")).value(),
      .slot_retries = parsed.integer("slot.max.retries"),
      .slot_retry_delay = std::min(parsed.integer("slot.retry.delay.ms"), most_milliseconds) * 1ms,
      .status_interval = parsed.integer("status.update.interval.ms") * 1ms,
      .drops_slot_on_stop = parsed.flag("slot.drop.on.stop"),
      .creates_failover_slot = has("slot.failover", "true"),
      .confirms = parsed.flag("flush.lsn.source") && !has("lsn.flush.mode", "manual"),
      .seeks_to_offset = parsed.flag("internal.slot.seek.to.known.offset.on.start") ||
                         has("offset.mismatch.strategy", "trust_offset"),
      .fails_on_unavailable_offset = debezium_version(config) >= DebeziumVersion{3, 2, 0},
      .retries_login = debezium_version(config) >= DebeziumVersion{3, 3, 0},
      .includes_unknown_types = parsed.flag("include.unknown.datatypes"),
      .has_micro_times = has("time.precision.mode", "adaptive_time_microseconds"),
      .has_text_intervals = has("interval.handling.mode", "string")};
}

void add_postgres_problems(const Properties& config, std::vector<ConfigProblem>& problems) {
  const auto value = [&config](const char* name) {
    return std::string(trimmed_value(setting_in(config, name)));
  };
  const auto refuse = [&](const char* name, const char* why, const char* expected) {
    problems.push_back({name, format("The '{}' value is invalid: {}", name, why), expected});
  };
  const std::string slot = config.contains("slot.name") ? value("slot.name") : "debezium";
  if (slot.empty() || slot.size() > 63 ||
      slot.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != std::string::npos)
    refuse("slot.name",
           "Valid replication slot name must contain only digits, lowercase characters and "
           "underscores with length <= 63",
           "a name such as orders_slot");
  if (!parse_identities(value("replica.identity.autoset.values")))
    refuse("replica.identity.autoset.values", "It has an invalid format",
           "schema.table:FULL (or DEFAULT, NOTHING, INDEX name), with commas between");
}

void add_postgres_idle_settings(const Properties& config, std::vector<IdleSetting>& idle) {
  const auto add = [&](const std::string& name, const char* reason) {
    if (!config.contains(name)) return;
    std::erase_if(idle, [&name](const IdleSetting& each) { return each.key == name; });
    idle.push_back({name, name, reason});
  };
  std::erase_if(idle, [](const IdleSetting& each) {
    return each.key == "database.dbname" || each.key == "heartbeat.action.query";
  });
  if (whole_number_value(setting_in(config, "heartbeat.interval.ms")).value_or(0) == 0)
    add("heartbeat.action.query", "it runs only if heartbeat.interval.ms is set");
  for (const auto& [name, reason] : idle_postgres_keys) add(name, reason);
  for (const auto& [name, value] : config) {
    if (is_binlog_setting(name)) add(name, "the PostgreSQL connector has no such setting");
  }
}

Properties postgres_cdc_notices(const Properties& config) {
  Properties notices;
  const std::string plugin = lower_case(trimmed_value(setting_in(config, "plugin.name")));
  if (plugin.empty() || plugin == "decoderbufs" || plugin.starts_with("wal2json"))
    notices[plugin.empty() ? "connector.class" : "plugin.name"] = format(
        "{} is simulated as pgoutput for all tables; a stock PostgreSQL server does not have this "
        "plugin",
        plugin.empty() ? "decoderbufs, the default plugin.name," : plugin);
  std::string query = lower_case(setting_in(config, "heartbeat.action.query"));
  std::erase(query, ' ');
  if (query.find("pg_logical_emit_message(false") != std::string::npos)
    notices["heartbeat.action.query"] =
        "after a restart, non-transactional messages do not advance the slot until a published "
        "table changes (PG-DBZ-17); use pg_logical_emit_message(true, ...)";
  return notices;
}

}  // namespace logquake::connect
