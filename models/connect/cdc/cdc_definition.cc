#include "models/connect/cdc/cdc_definition.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/connect/cdc/cdc_keys.h"
#include "models/connect/cdc/column_rules.h"
#include "models/connect/cdc/postgres_settings.h"
#include "models/connect/data/debezium_version.h"
#include "sim/base/built_once.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/regex.h"
#include "sim/base/setting_values.h"

namespace logquake::connect {
namespace {

constexpr std::string_view legacy_history = "database.history";
constexpr auto kafka_history = "io.debezium.storage.kafka.history.KafkaSchemaHistory";

struct IdleKey {
  std::string_view name;
  std::string_view reason;
};
constexpr std::string_view unencrypted = "all connections are plain";
constexpr std::string_view unqueued = "events are read as they are polled";
constexpr std::string_view unpaged = "a table's rows come at once";
constexpr std::string_view uncorrupted = "the simulated server writes no undecodable event";
constexpr auto idle_keys = std::to_array<IdleKey>({
    {"database.allowPublicKeyRetrieval", unencrypted},
    {"database.ssl.mode", unencrypted},
    {"database.connectionTimeZone", "TIMESTAMP columns are read in UTC"},
    {"database.serverTimezone", "TIMESTAMP columns are read in UTC"},
    {"max.queue.size", unqueued},
    {"snapshot.fetch.size", unpaged},
    {"schema.history.internal.kafka.bootstrap.servers",
     "the history is kept in the scenario's cluster"},
    {"schema.history.internal.skip.unparseable.ddl", "what the server has executed is understood"},
    {"max.queue.size.in.bytes", unqueued},
    {"binlog.buffer.size", "the binary log has no rolled-back transactions"},
    {"min.row.count.to.stream.results", unpaged},
    {"query.fetch.size", unpaged},
    {"snapshot.max.threads", "a snapshot reads one table at a time"},
    {"event.processing.failure.handling.mode", uncorrupted},
    {"event.deserialization.failure.handling.mode", uncorrupted},
    {"event.converting.failure.handling.mode", uncorrupted},
    {"include.schema.comments", "schemas carry no comments"},
    {"custom.metric.tags", "no metrics are gathered"},
    {"extended.headers.enabled", "Debezium 2.7 adds no context headers"},
    {"database.dbname", "this connector reads database.include.list instead"},
    {"database.protocol", "there is one driver"},
    {"database.jdbc.driver", "there is one driver"},
    {"connector.adapter", "there is one driver"},
});

/// A setting that is not modelled, and matters only together with another one.
struct DependentKey {
  const char* name;
  const char* usual;
  std::array<const char*, 2> needs;  // either of them
};
constexpr auto dependent_keys = std::to_array<DependentKey>({
    {"incremental.snapshot.watermarking.strategy", "insert_insert", {"signal.data.collection", ""}},
    {"read.only", "false", {"signal.data.collection", ""}},
    {"heartbeat.action.query", "", {"heartbeat.interval.ms", ""}},
});

bool takes_effect(const DependentKey& dependent, const Properties& config) {
  const std::string value = lower_case(trimmed_value(setting_in(config, dependent.name)));
  if (std::string_view(dependent.name) == "heartbeat.action.query" && reads_wal(config))
    return false;  // it is modelled
  // A heartbeat's SELECT leaves nothing in the binary log.
  if (value.empty() || value == dependent.usual || value.starts_with("select ")) return false;
  return std::ranges::any_of(dependent.needs, [&config](const char* other) {
    return !setting_in(config, other).empty() && setting_in(config, other) != "0";
  });
}

/// What Debezium 2 calls a setting of Debezium 1; empty for any other key.
std::string successor_of(const std::string& name) {
  if (name == "database.server.name") return "topic.prefix";
  if (name == "heartbeat.topics.prefix") return "topic.heartbeat.prefix";
  if (name == "toasted.value.placeholder") return "unavailable.value.placeholder";
  if (name == "truncate.handling.mode") return "skipped.operations";
  if (name == "sanitize.field.names") return "field.name.adjustment.mode";
  if (name == "database.history.store.only.monitored.tables.ddl")
    return "schema.history.internal.store.only.captured.tables.ddl";
  if (name.starts_with(legacy_history))
    return "schema.history.internal" + name.substr(legacy_history.size());
  for (const std::string kind : {"database", "schema", "table", "column"}) {
    if (name == kind + ".whitelist") return kind + ".include.list";
    if (name == kind + ".blacklist") return kind + ".exclude.list";
  }
  return {};
}

std::string successor_value(const std::string& name, const std::string& value) {
  if (name == "sanitize.field.names") return boolean_value(value) == true ? "avro" : "none";
  if (name == "truncate.handling.mode") return lower_case(value) == "include" ? "none" : "t";
  if (name != legacy_history) return value;
  if (value.ends_with(".KafkaDatabaseHistory")) return kafka_history;
  return value.ends_with(".FileDatabaseHistory") ? std::string(file_history_class) : value;
}

/// Debezium 2 cannot start without its own history settings, whatever else the file has.
bool is_for_debezium_1(const Properties& config) {
  if (reads_wal(config))
    return config.contains("database.server.name") && !config.contains("topic.prefix");
  const auto has = [&config](std::string_view prefix) {
    return std::ranges::any_of(
        config, [prefix](const auto& each) { return each.first.starts_with(prefix); });
  };
  const bool is_current = config.contains("topic.prefix") && has(history_prefix);
  return config.contains("database.server.name") && has(legacy_history) && !is_current;
}

/// The parameter that the key passes to the JDBC driver; empty for any other key.
std::string driver_parameter_in(const std::string& name, const ConfigDefinition& own) {
  if (own.find(name) != nullptr || !successor_of(name).empty()) return {};
  if (!name.starts_with("database.") && !name.starts_with("driver.")) return {};
  const std::string parameter = name.substr(name.find('.') + 1);
  return parameter.find('.') == std::string::npos ? parameter : std::string();
}

/// The refusal of a key whose name is not fixed; empty where there is none.
std::string why_refused(const std::string& name, const std::string& value,
                        const ConfigDefinition& own) {
  constexpr auto decisive = std::to_array<std::string_view>({"socketFactory", "yearIsDateType"});
  constexpr std::int64_t longest_mask = 65'535;  // chosen: the longest VARCHAR
  if (const auto rule = ColumnRule::named(name); rule && rule->masks && rule->length > longest_mask)
    return format("masks of more than {} characters", longest_mask);
  if (const auto parameter = driver_parameter_in(name, own);
      contains(decisive, parameter) && !value.empty())
    return "the driver parameter " + parameter;
  return {};
}

ConfigKey message_key_columns_key() {
  const auto complaint = [](const std::string& text) -> std::optional<std::string> {
    if (key_column_patterns(text)) return std::nullopt;
    return "It has an invalid format";
  };
  return key("message.key.columns", ConfigType::string, "")
      .valid(complaint, "database.table:column,column, with semicolons between tables");
}

void check_queue(const Properties& config, std::vector<ConfigProblem>& problems) {
  const auto queue = whole_number_value(setting_in(config, "max.queue.size")).value_or(8192);
  const auto batch = whole_number_value(setting_in(config, "max.batch.size")).value_or(2048);
  if (queue > batch) return;
  problems.push_back(
      {config.contains("max.queue.size") ? "max.queue.size" : "max.batch.size",
       "The 'max.queue.size' value is invalid: Must be larger than the maximum batch size",
       format("max.queue.size above {}", batch)});
}

void check_open_keys(const Properties& config, std::vector<ConfigProblem>& problems) {
  const ConfigDefinition own = cdc_definition_for(config);
  for (const auto& [name, value] : config) {
    if (const auto why = why_refused(name, value, own); !why.empty()) {
      problems.push_back({name, "Not modelled by this simulation: " + why, "no value", true});
    } else if (ColumnRule::named(name)) {
      for (auto& problem : ConfigDefinition({patterns_key(name)}).validate(config))
        problems.push_back(std::move(problem));
    }
  }
  for (const DependentKey& each : dependent_keys) {
    if (takes_effect(each, config))
      problems.push_back(
          {each.name,
           format("Not modelled by this simulation: {}={}", each.name, config.at(each.name)),
           "no value", true});
  }
}

}  // namespace

Translation translate_cdc(const Properties& config) {
  if (!is_for_debezium_1(config)) return {config};
  Translation translation{config, {}, "Debezium 1"};
  for (const auto& [name, value] : config) {
    const std::string successor = successor_of(name);
    // Debezium 1 knows the include and exclude lists too, and prefers them.
    if (successor.empty() || ((successor.ends_with(".list") || successor == "skipped.operations") &&
                              config.contains(successor)))
      continue;
    translation.config.erase(name);
    translation.config[successor] = successor_value(name, value);
    translation.renamed[name] = successor;
  }
  translation.config.emplace("schema.name.adjustment.mode", "avro");  // Debezium 1's default
  if (reads_wal(config)) {
    if (setting_in(config, "snapshot.mode") == "exported")
      translation.config["snapshot.mode"] = "initial";
    if (setting_in(config, "plugin.name").starts_with("wal2json"))
      translation.config["plugin.name"] = "decoderbufs";
    return translation;
  }
  // Debezium 1 draws the server id from 5400 to 6400.
  const auto id = hash64(view_of(setting_in(config, "name") + config.at("database.server.name")));
  translation.config.emplace("database.server.id", std::to_string(5400 + id % 1000));
  return translation;
}

bool is_history_producer_key(std::string_view name) {
  constexpr std::string_view prefix = "schema.history.internal.producer.";
  if (!name.starts_with(prefix)) return false;
  name.remove_prefix(prefix.size());
  return !name.starts_with("ssl.") && !name.starts_with("sasl.") &&
         !name.starts_with("security.") && name != "bootstrap.servers";
}

static ConfigDefinition build_cdc_definition() {
  using Type = ConfigType;
  std::vector<ConfigKey> keys{
      required_key("topic.prefix", Type::string).non_empty(),
      required_key("database.hostname", Type::string).non_empty(),
      key(connector_version_setting, Type::string, ""),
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
      choice_key("time.precision.mode", {"adaptive_time_microseconds", "connect"},
                 {"isostring", "microseconds", "nanoseconds"}),
      key("schema.history.internal", Type::string, kafka_history)
          .only({kafka_history, std::string(file_history_class)}),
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
      key("schema.history.internal.store.only.captured.databases.ddl", Type::boolean, "true"),
      key("schema.history.internal.store.only.captured.tables.ddl", Type::boolean, "false"),
      key("errors.max.retries", Type::int32, "-1").at_least(-1),
      key("snapshot.delay.ms", Type::int64, "0").at_least(0),
      key("streaming.delay.ms", Type::int64, "0").at_least(0),
      key("topic.delimiter", Type::string, "."),
      key("topic.transaction", Type::string, "transaction"),
      message_key_columns_key(),
      choice_key("bigint.unsigned.handling.mode", {"long", "precise"}, {}),
      choice_key("binary.handling.mode", {"bytes", "base64", "base64-url-safe", "hex"}, {}),
      choice_key("inconsistent.schema.handling.mode", {"fail", "warn", "skip", "ignore"}, {}),
      choice_key("schema.name.adjustment.mode", {"none", "avro"}, {"avro_unicode"}),
      choice_key("field.name.adjustment.mode", {"none", "avro", "avro_unicode"}, {}),
      left_out_key("signal.enabled.channels", "source"),
      key("connect.keep.alive", ConfigType::string, "true"),
      key("snapshot.query.mode", ConfigType::string, "select_all"),
      key("snapshot.tables.order.by.row.count", ConfigType::string, "disabled"),
      left_out_key("topic.naming.strategy", "io.debezium.schema.DefaultTopicNamingStrategy")};
  for (const char* name :
       {"converters", "snapshot.include.collection.list", "snapshot.select.statement.overrides"})
    keys.push_back(left_out_key(name));
  // See unsimulated_settings().
  for (const char* name : {"post.processors", "gtid.source.includes", "gtid.source.excludes",
                           "database.initial.statements", "column.propagate.source.type",
                           "datatype.propagate.source.type", "notification.sink.topic.name",
                           "sourceinfo.struct.maker", "transaction.metadata.factory"})
    keys.push_back(key(name, ConfigType::string, ""));
  for (const char* kind : {"database", "table", "column"}) {
    for (const char* list : {"include", "exclude"})
      keys.push_back(patterns_key(format("{}.{}.list", kind, list)));
  }
  for (const IdleKey& idle : idle_keys)
    keys.push_back(key(std::string(idle.name), Type::string, ""));
  for (const DependentKey& each : dependent_keys)
    keys.push_back(key(each.name, Type::string, each.usual));
  return ConfigDefinition(std::move(keys));
}

ConfigDefinition cdc_definition() { return built_once<build_cdc_definition>(); }

ConfigDefinition cdc_definition_for(const Properties& config) {
  return reads_wal(config) ? postgres_cdc_definition() : cdc_definition();
}

std::vector<ConfigProblem> cdc_problems(const Properties& config) {
  auto problems = version_problems(config);
  for (const std::string kind : {"database", "schema", "table", "column"}) {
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
  check_queue(config, problems);
  check_open_keys(config, problems);
  if (reads_wal(config)) {
    add_postgres_problems(config, problems);
    return problems;
  }
  const bool is_in_file = setting_in(config, "schema.history.internal") == file_history_class;
  const std::string place =
      format("{}{}", history_prefix, is_in_file ? "file.filename" : "kafka.topic");
  if (setting_in(config, place).empty())
    problems.push_back({place, format("The '{}' value is invalid: A value is required", place),
                        "where the history of the tables' structures is kept", false, true});
  return problems;
}

std::vector<IdleSetting> cdc_idle_settings(const Properties& config) {
  std::vector<IdleSetting> idle;
  for (const IdleKey& each : idle_keys) {
    const std::string name(each.name);
    const bool is_own_cluster = name.ends_with("internal.kafka.bootstrap.servers") &&
                                setting_in(config, name) == "localhost:9092";
    if (config.contains(name) && !is_own_cluster)
      idle.push_back({name, name, std::string(each.reason)});
  }
  for (const DependentKey& each : dependent_keys) {
    if (config.contains(each.name) && config.at(each.name) != each.usual &&
        !takes_effect(each, config))
      idle.push_back({each.name, each.name, "with these settings it changes no row and no event"});
  }
  const ConfigDefinition own = cdc_definition_for(config);
  for (const auto& [name, value] : config) {
    if (own.find(name) != nullptr || is_history_producer_key(name) ||
        !why_refused(name, value, own).empty())
      continue;
    if (const auto successor = successor_of(name); !successor.empty()) {
      idle.push_back({name, name, "Debezium 2 calls it " + successor});
    } else if (name.starts_with("database.ssl.") ||
               name.starts_with("schema.history.internal.producer.")) {
      idle.push_back({name, name, std::string(unencrypted)});
    } else if (name.starts_with("schema.history.internal.consumer.") ||
               name.starts_with("schema.history.internal.kafka.recovery.")) {
      idle.push_back({name, name, "the history is read to its end, within 60 s"});
    } else if (!driver_parameter_in(name, own).empty()) {
      idle.push_back(
          {name, name, "it is passed to the JDBC driver, which is simulated with its defaults"});
    }
  }
  if (reads_wal(config)) add_postgres_idle_settings(config, idle);
  return idle;
}

}  // namespace logquake::connect
