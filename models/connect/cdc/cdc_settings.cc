#include "models/connect/cdc/cdc_settings.h"

#include <algorithm>

#include "models/connect/data/limits.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

NameFilter filter_of(const ParsedConfig& config, const std::string& kind) {
  NameFilter filter;
  for (const auto& pattern : config.list(kind + ".include.list"))
    filter.included.push_back(Regex::parse(pattern, Regex::Case::ignored).value());
  for (const auto& pattern : config.list(kind + ".exclude.list"))
    filter.excluded.push_back(Regex::parse(pattern, Regex::Case::ignored).value());
  return filter;
}

void read_columns(const Properties& config, const ParsedConfig& parsed, CdcSettings& settings) {
  settings.columns = filter_of(parsed, "column");
  settings.key_columns = key_column_patterns(parsed.text("message.key.columns")).value();
  settings.binary_mode = parsed.text("binary.handling.mode");
  settings.adjusts_field_names = parsed.text("field.name.adjustment.mode") == "avro";
  if (settings.adjusts_field_names)
    settings.columns.excepted.push_back(
        Regex::parse(R"([^.]*\.[^.]*\.([0-9]|.*[^A-Za-z0-9_]).*)").value());
  for (const auto& [name, patterns] : config) {
    auto rule = ColumnRule::named(name);
    if (!rule) continue;
    for (const std::string& pattern : split_list(patterns)) {
      rule->columns.push_back(Regex::parse(pattern, Regex::Case::ignored).value());
      settings.columns.excepted.push_back(rule->columns.back());
    }
    auto& rules = settings.column_rules;  // Debezium tries truncations first
    rules.insert(rule->masks ? rules.end() : rules.begin(), *rule);
  }
}

void read_history(const Properties& config, const ParsedConfig& parsed, CdcSettings& settings) {
  const bool is_in_file = parsed.text("schema.history.internal") == file_history_class;
  for (const char* name : {is_in_file ? "file.filename" : "kafka.topic", "producer.acks"})
    settings.history[name] = parsed.text(format("{}{}", history_prefix, name));
  for (const auto& [name, value] : config) {
    if (is_history_producer_key(name))
      settings.history.emplace(name.substr(history_prefix.size()), value);
  }
  const auto keeps_only = [&parsed](const char* kind) {
    return parsed.flag(format("{}store.only.captured.{}.ddl", history_prefix, kind));
  };
  settings.keeps_only_captured_databases = keeps_only("databases");
  settings.keeps_only_captured_tables = keeps_only("tables");
  settings.skips_unknown_tables = parsed.text("inconsistent.schema.handling.mode") != "fail";
}

Duration span_setting(const ParsedConfig& parsed, std::string_view name) {
  return std::min(parsed.integer(name), most_milliseconds) * 1ms;
}

void read_binlog_settings(const Properties& config, const ParsedConfig& parsed,
                          CdcSettings& settings) {
  settings.flavour = setting_in(config, "connector.class").find("MySql") == std::string::npos
                         ? "mariadb"
                         : "mysql";
  settings.has_precise_bigints = parsed.text("bigint.unsigned.handling.mode") == "precise";
  settings.server_id = static_cast<std::uint32_t>(parsed.integer("database.server.id"));
  settings.databases = filter_of(parsed, "database");
  settings.locking_mode = parsed.text("snapshot.locking.mode");
  settings.tells_schema_changes = parsed.flag("include.schema.changes");
  settings.tells_queries = parsed.flag("include.query");
  settings.connect_timeout = span_setting(parsed, "connect.timeout.ms");
  settings.keep_alive = span_setting(parsed, "connect.keep.alive.interval.ms");
  settings.lock_timeout = span_setting(parsed, "snapshot.lock.timeout.ms");
  read_history(config, parsed, settings);
}

void read_postgres_settings(const Properties& config, const ParsedConfig& parsed,
                            CdcSettings& settings) {
  settings.flavour = "postgresql";
  settings.postgres = PostgresCdcSettings::of(config, parsed);
  settings.databases = filter_of(parsed, "schema");
  settings.message_prefixes = filter_of(parsed, "message.prefix");
  settings.tells_schema_changes = false;
  if (settings.snapshot_mode == "never") settings.snapshot_mode = "no_data";
  std::string& signals = settings.signal_table;
  if (const auto dot = signals.find('.'); dot != std::string::npos)
    signals = format("{}.{}", settings.postgres.database,
                     CdcSettings::table_in(signals.substr(0, dot), signals.substr(dot + 1)));
}

}  // namespace

bool is_cdc(const Properties& config) {
  const std::string name = simple_name(trimmed_value(setting_in(config, "connector.class")));
  return name.starts_with("MariaDb") || name.starts_with("MySql") || reads_wal(config);
}

bool NameFilter::passes(std::string_view name) const {
  const auto matches = [name](const Regex& regex) { return regex.matches(name); };
  return lists_pass(name) && std::ranges::none_of(excepted, matches);
}

bool NameFilter::lists_pass(std::string_view name) const {
  const auto matches = [name](const Regex& regex) { return regex.matches(name); };
  return included.empty() ? std::ranges::none_of(excluded, matches)
                          : std::ranges::any_of(included, matches);
}

Result<CdcSettings> CdcSettings::of(const Properties& written) {
  const Properties config = translate_cdc(written).config;
  const auto parsed = cdc_definition_for(config).parse(config);
  if (!parsed) return parsed.error();
  if (const auto problems = cdc_problems(config); !problems.empty())
    return Error{ErrorCode::config, problems.front().message};
  CdcSettings settings;
  settings.host_and_port =
      format("{}:{}", parsed->text("database.hostname"), parsed->integer("database.port"));
  settings.user = parsed->text("database.user");
  settings.password = setting_in(config, "database.password");  // Debezium does not trim it
  settings.prefix = parsed->text("topic.prefix");
  settings.tables = filter_of(*parsed, "table");
  read_columns(config, *parsed, settings);
  const std::string& mode = parsed->text("snapshot.mode");
  settings.snapshot_mode = mode == "schema_only"            ? "no_data"
                           : mode == "schema_only_recovery" ? "recovery"
                                                            : mode;
  settings.decimal_mode = parsed->text("decimal.handling.mode");
  settings.skipped = parsed->list("skipped.operations");
  settings.signal_table = parsed->text("signal.data.collection");
  settings.chunk_size = parsed->integer("incremental.snapshot.chunk.size");
  settings.delimiter = parsed->text("topic.delimiter");
  settings.heartbeat_topic =
      parsed->text("topic.heartbeat.prefix") + settings.delimiter + settings.prefix;
  settings.transaction_topic =
      settings.prefix + settings.delimiter + parsed->text("topic.transaction");
  settings.adjusts_schema_names = parsed->text("schema.name.adjustment.mode") == "avro";
  settings.has_connect_times = parsed->text("time.precision.mode") == "connect";
  settings.has_tombstones = parsed->flag("tombstones.on.delete");
  settings.tells_transactions = parsed->flag("provide.transaction.metadata");
  settings.batch_size = parsed->integer("max.batch.size");
  settings.poll_interval = span_setting(*parsed, "poll.interval.ms");
  settings.heartbeat_interval = span_setting(*parsed, "heartbeat.interval.ms");
  settings.restart_wait = span_setting(*parsed, "retriable.restart.connector.wait.ms");
  settings.snapshot_delay = span_setting(*parsed, "snapshot.delay.ms");
  settings.streaming_delay = span_setting(*parsed, "streaming.delay.ms");
  settings.max_retries = parsed->integer("errors.max.retries");
  (reads_wal(config) ? read_postgres_settings : read_binlog_settings)(config, *parsed, settings);
  return settings;
}

std::pair<std::string, std::string> CdcSettings::parts_of(const std::string& database,
                                                          const std::string& table) const {
  if (!engine().has_schemas) return {database, table};
  const auto dot = table.find('.');
  if (dot == std::string::npos) return {"public", table};
  return {table.substr(0, dot), table.substr(dot + 1)};
}

std::string CdcSettings::table_in(const std::string& schema, const std::string& name) {
  return schema == "public" ? name : format("{}.{}", schema, name);
}

std::string CdcSettings::id_of(const std::string& full_name) const {
  if (!engine().has_schemas) return full_name;
  const auto [schema, name] =
      parts_of({}, full_name.substr(std::min(postgres.database.size() + 1, full_name.size())));
  return format("{}.{}", schema, name);
}

bool CdcSettings::captures(const std::string& database) const {
  if (engine().has_schemas) return database == postgres.database;
  return database != "information_schema" && databases.passes(database);
}

bool CdcSettings::captures(const std::string& database, const std::string& table) const {
  const auto name = format("{}.{}", database, table);
  if (engine().has_schemas && !databases.passes(parts_of(database, table).first)) return false;
  return captures(database) && (tables.passes(id_of(name)) || name == signal_table);
}

bool CdcSettings::keeps_ddl(const std::string& database, const std::string& table) const {
  if (keeps_only_captured_tables)
    return table.empty() ? captures(database) : captures(database, table);
  return keeps_only_captured_databases ? captures(database) : database != "information_schema";
}

std::string CdcSettings::topic_of(const std::string& database, const std::string& table) const {
  const auto [outer, name] = parts_of(database, table);
  std::string topic;
  for (const char letter : format("{1}{0}{2}{0}{3}", delimiter, prefix, outer, name)) {
    const bool goes_on_a_letter = (static_cast<unsigned char>(letter) & 0xc0U) == 0x80;
    const bool is_legal = is_digit(letter) ||
                          (to_lower(letter) >= 'a' && to_lower(letter) <= 'z') || letter == '.' ||
                          letter == '-';
    if (!goes_on_a_letter) topic += is_legal ? letter : '_';
  }
  return topic;
}

bool CdcSettings::skips(std::string_view operation) const { return contains(skipped, operation); }

}  // namespace logquake::connect
