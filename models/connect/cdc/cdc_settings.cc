#include "models/connect/cdc/cdc_settings.h"

#include <algorithm>
#include <array>

#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

constexpr std::string_view history_prefix = "schema.history.internal.";
constexpr auto kafka_history = "io.debezium.storage.kafka.history.KafkaSchemaHistory";
constexpr auto file_history = "io.debezium.storage.file.history.FileSchemaHistory";

struct IdleKey {
  std::string_view name;
  std::string_view reason;
};
constexpr auto idle_keys = std::to_array<IdleKey>({
    {"database.allowPublicKeyRetrieval", "all connections are plain"},
    {"database.ssl.mode", "all connections are plain"},
    {"database.connectionTimeZone", "TIMESTAMP columns are read in UTC"},
    {"database.serverTimezone", "TIMESTAMP columns are read in UTC"},
    {"max.queue.size", "events are read as they are polled"},
    {"snapshot.fetch.size", "a table's rows come at once"},
    {"schema.history.internal.kafka.bootstrap.servers",
     "the history is kept in the scenario's cluster"},
    {"schema.history.internal.skip.unparseable.ddl", "what the server has executed is understood"},
    {"schema.history.internal.store.only.captured.databases.ddl", "that is always so"},
    {"schema.history.internal.store.only.captured.tables.ddl",
     "all tables of the captured databases are kept"},
});
/// Of Debezium 1, which 2.7.0 passes over; and what it wants instead.
constexpr auto renamed_keys = std::to_array<IdleKey>({
    {"database.server.name", "Debezium 2 calls it topic.prefix"},
    {"database.history.kafka.topic", "Debezium 2 calls it schema.history.internal.kafka.topic"},
    {"database.history.kafka.bootstrap.servers",
     "Debezium 2 calls it schema.history.internal.kafka.bootstrap.servers"},
    {"database.whitelist", "Debezium 2 calls it database.include.list"},
    {"table.whitelist", "Debezium 2 calls it table.include.list"},
});

ConfigKey patterns_key(std::string name) {
  return key(std::move(name), ConfigType::list, "")
      .valid(
          [](const std::string& list) -> std::optional<std::string> {
            for (const std::string& pattern : split_list(list)) {
              if (const auto regex = Regex::parse(pattern); !regex)
                return "A comma-separated list of valid regular expressions is expected, but " +
                       regex.error().message;
            }
            return std::nullopt;
          },
          "regular expressions, with commas between");
}

ConfigKey choice_key(std::string name, std::vector<std::string> modelled,
                     const std::vector<std::string>& others) {
  std::vector<std::string> all = modelled;
  all.insert(all.end(), others.begin(), others.end());
  std::string usual = modelled.front();
  return key(std::move(name), ConfigType::string, std::move(usual))
      .one_of(std::move(all))
      .only(std::move(modelled));
}

/// A real setting of which only the default is modelled.
ConfigKey left_out_key(std::string name, const std::string& usual = "") {
  return key(std::move(name), ConfigType::string, usual).only({usual});
}

NameFilter filter_of(const ParsedConfig& config, const std::string& kind) {
  NameFilter filter;
  for (const auto& pattern : config.list(kind + ".include.list"))
    filter.included.push_back(Regex::parse(pattern, Regex::Case::ignored).value());
  for (const auto& pattern : config.list(kind + ".exclude.list"))
    filter.excluded.push_back(Regex::parse(pattern, Regex::Case::ignored).value());
  return filter;
}

}  // namespace

bool is_cdc(const Properties& config) {
  const std::string name = simple_name(trimmed_value(setting_in(config, "connector.class")));
  return name.starts_with("MariaDb") || name.starts_with("MySql");
}

ConfigDefinition cdc_definition() {
  using Type = ConfigType;
  std::vector<ConfigKey> keys{
      required_key("topic.prefix", Type::string).non_empty(),
      required_key("database.hostname", Type::string).non_empty(),
      key("database.port", Type::int32, "3306"),
      required_key("database.user", Type::string),
      key("database.password", Type::password, ""),
      required_key("database.server.id", Type::int64).at_least(1),
      choice_key("snapshot.mode",
                 {"initial", "initial_only", "always", "when_needed", "no_data", "schema_only",
                  "never", "recovery", "schema_only_recovery"},
                 {"configuration_based", "custom"}),
      choice_key("snapshot.locking.mode", {"minimal", "extended", "none"},
                 {"minimal_percona", "custom"}),
      choice_key("decimal.handling.mode", {"precise", "string", "double"}, {}),
      choice_key("time.precision.mode", {"adaptive_time_microseconds", "connect"}, {}),
      choice_key("schema.history.internal", {kafka_history, file_history}, {}),
      key("schema.history.internal.kafka.topic", Type::string, ""),
      key("schema.history.internal.file.filename", Type::string, ""),
      key("schema.history.internal.producer.acks", Type::string, "1").one_of({"1", "all", "-1"}),
      key("skipped.operations", Type::list, "t"),
      key("tombstones.on.delete", Type::boolean, "true"),
      key("include.schema.changes", Type::boolean, "true"),
      key("include.query", Type::boolean, "false"),
      key("provide.transaction.metadata", Type::boolean, "false"),
      key("heartbeat.interval.ms", Type::int32, "0").at_least(0),
      key("topic.heartbeat.prefix", Type::string, "__debezium-heartbeat"),
      key("max.batch.size", Type::int32, "2048").at_least(1),
      key("poll.interval.ms", Type::int64, "500").at_least(1),
      key("connect.timeout.ms", Type::int32, "30000").at_least(1),
      key("connect.keep.alive.interval.ms", Type::int64, "60000").at_least(1),
      key("snapshot.lock.timeout.ms", Type::int64, "10000").at_least(0),
      key("retriable.restart.connector.wait.ms", Type::int64, "10000").at_least(0),
      key("signal.data.collection", Type::string, ""),
      key("incremental.snapshot.chunk.size", Type::int32, "1024").at_least(1),
      left_out_key("incremental.snapshot.watermarking.strategy", "insert_insert"),
      left_out_key("read.only", "false"),
      left_out_key("signal.enabled.channels", "source"),
      left_out_key("bigint.unsigned.handling.mode", "long"),
      left_out_key("binary.handling.mode", "bytes"),
      left_out_key("errors.max.retries", "-1"),
      left_out_key("event.processing.failure.handling.mode", "fail"),
      left_out_key("inconsistent.schema.handling.mode", "fail"),
      left_out_key("schema.name.adjustment.mode", "none"),
      left_out_key("topic.delimiter", ".")};
  for (const char* name : {"converters", "heartbeat.action.query", "message.key.columns",
                           "snapshot.include.collection.list",
                           "snapshot.select.statement.overrides", "topic.naming.strategy"})
    keys.push_back(left_out_key(name));
  for (const char* kind : {"database", "table", "column"}) {
    for (const char* list : {"include", "exclude"})
      keys.push_back(patterns_key(format("{}.{}.list", kind, list)));
  }
  for (const IdleKey& idle : idle_keys)
    keys.push_back(key(std::string(idle.name), Type::string, ""));
  for (const IdleKey& old : renamed_keys)
    keys.push_back(key(std::string(old.name), Type::string, ""));
  return ConfigDefinition(std::move(keys));
}

std::vector<ConfigProblem> cdc_problems(const Properties& config) {
  std::vector<ConfigProblem> problems;
  for (const std::string kind : {"database", "table", "column"}) {
    const std::string excluded = kind + ".exclude.list";
    if (setting_in(config, kind + ".include.list").empty() || setting_in(config, excluded).empty())
      continue;
    problems.push_back(
        {excluded,
         format("The '{}' value is invalid: \"{}.include.list\" is already specified", excluded,
                kind),
         "one of the two lists"});
  }
  for (const std::string& operation : split_list(setting_in(config, "skipped.operations"))) {
    if (contains(std::array<std::string_view, 6>{"none", "r", "c", "u", "d", "t"}, operation))
      continue;
    problems.push_back({"skipped.operations",
                        "The 'skipped.operations' value is invalid: Invalid operation",
                        "none, or some of c, u, d, t"});
  }
  const bool is_in_file = setting_in(config, "schema.history.internal") == file_history;
  const std::string place =
      format("{}{}", history_prefix, is_in_file ? "file.filename" : "kafka.topic");
  if (setting_in(config, place).empty())
    problems.push_back({place, format("The '{}' value is invalid: A value is required", place),
                        "where the history of the tables' structures is kept", false, true});
  return problems;
}

std::vector<IdleSetting> cdc_idle_settings(const Properties& config) {
  std::vector<IdleSetting> idle;
  const auto name_if_given = [&](const IdleKey& each) {
    const std::string name(each.name);
    const bool is_own_cluster = name.ends_with("internal.kafka.bootstrap.servers") &&
                                setting_in(config, name) == "localhost:9092";
    if (config.contains(name) && !is_own_cluster)
      idle.push_back({name, name, std::string(each.reason)});
  };
  std::ranges::for_each(idle_keys, name_if_given);
  std::ranges::for_each(renamed_keys, name_if_given);
  return idle;
}

bool NameFilter::passes(std::string_view name) const {
  const auto matches = [name](const Regex& regex) { return regex.matches(name); };
  return included.empty() ? std::ranges::none_of(excluded, matches)
                          : std::ranges::any_of(included, matches);
}

Result<CdcSettings> CdcSettings::of(const Properties& config) {
  const auto parsed = cdc_definition().parse(config);
  if (!parsed) return parsed.error();
  if (const auto problems = cdc_problems(config); !problems.empty())
    return Error{ErrorCode::config, problems.front().message};
  const auto span = [&parsed](std::string_view name) { return parsed->integer(name) * 1ms; };
  CdcSettings settings;
  settings.flavour = setting_in(config, "connector.class").find("MySql") == std::string::npos
                         ? "mariadb"
                         : "mysql";
  settings.host_and_port =
      format("{}:{}", parsed->text("database.hostname"), parsed->integer("database.port"));
  settings.user = parsed->text("database.user");
  settings.password = parsed->text("database.password");
  settings.server_id = static_cast<std::uint32_t>(parsed->integer("database.server.id"));
  settings.prefix = parsed->text("topic.prefix");
  settings.databases = filter_of(*parsed, "database");
  settings.tables = filter_of(*parsed, "table");
  settings.columns = filter_of(*parsed, "column");
  const std::string& mode = parsed->text("snapshot.mode");
  settings.snapshot_mode = mode == "schema_only"            ? "no_data"
                           : mode == "schema_only_recovery" ? "recovery"
                                                            : mode;
  settings.locking_mode = parsed->text("snapshot.locking.mode");
  settings.decimal_mode = parsed->text("decimal.handling.mode");
  settings.skipped = parsed->list("skipped.operations");
  settings.signal_table = parsed->text("signal.data.collection");
  settings.chunk_size = parsed->integer("incremental.snapshot.chunk.size");
  settings.heartbeat_topic =
      format("{}.{}", parsed->text("topic.heartbeat.prefix"), settings.prefix);
  const bool is_in_file = parsed->text("schema.history.internal") == file_history;
  for (const char* name : {is_in_file ? "file.filename" : "kafka.topic", "producer.acks"})
    settings.history[name] = parsed->text(format("{}{}", history_prefix, name));
  settings.has_connect_times = parsed->text("time.precision.mode") == "connect";
  settings.has_tombstones = parsed->flag("tombstones.on.delete");
  settings.tells_schema_changes = parsed->flag("include.schema.changes");
  settings.tells_transactions = parsed->flag("provide.transaction.metadata");
  settings.tells_queries = parsed->flag("include.query");
  settings.batch_size = parsed->integer("max.batch.size");
  settings.poll_interval = span("poll.interval.ms");
  settings.heartbeat_interval = span("heartbeat.interval.ms");
  settings.connect_timeout = span("connect.timeout.ms");
  settings.keep_alive = span("connect.keep.alive.interval.ms");
  settings.lock_timeout = span("snapshot.lock.timeout.ms");
  settings.restart_wait = span("retriable.restart.connector.wait.ms");
  return settings;
}

bool CdcSettings::captures(const std::string& database) const {
  return database != "information_schema" && databases.passes(database);
}

bool CdcSettings::captures(const std::string& database, const std::string& table) const {
  const auto name = format("{}.{}", database, table);
  return captures(database) && (tables.passes(name) || name == signal_table);
}

std::string CdcSettings::topic_of(const std::string& database, const std::string& table) const {
  std::string topic;
  for (const char letter : format("{}.{}.{}", prefix, database, table)) {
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
