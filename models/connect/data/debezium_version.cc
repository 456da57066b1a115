#include "models/connect/data/debezium_version.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

constexpr DebeziumVersion usual_debezium{2, 7, 0};
constexpr std::string_view unwrap_class = "ExtractNewRecordState";

struct SettingLife {
  std::string_view owners;  // simple class names, without "Connector"
  std::string_view name;
  std::string_view value;  // empty: the setting itself
  DebeziumVersion since{};
  DebeziumVersion until{99, 0, 0};  // the first without it
};

// testdata/releases.answers has the rows of snapshot.mode and of the transformation.
constexpr auto setting_lives = std::to_array<SettingLife>({
    {"Postgres", "slot.failover", "", {3, 0, 5}},
    {"Postgres", "lsn.flush.mode", "", {3, 4, 0}},
    {"Postgres", "offset.mismatch.strategy", "", {3, 4, 0}},
    {"Postgres", "snapshot.mode", "never", {}, {3, 3, 0}},
    {"Postgres", "snapshot.mode", "when_needed", {2, 6, 0}},
    {"Postgres MySql MariaDb", "snapshot.mode", "no_data", {2, 6, 0}},
    {"MySql MariaDb", "snapshot.mode", "always", {2, 6, 0}},
    {"MySql MariaDb", "snapshot.mode", "recovery", {2, 6, 0}},
    {"MySql MariaDb", "snapshot.mode", "never", {}, {3, 6, 0}},
    {"MySql MariaDb", "snapshot.mode", "schema_only", {}, {3, 3, 0}},
    {"MySql MariaDb", "snapshot.mode", "schema_only_recovery", {}, {3, 3, 0}},
    {unwrap_class, "drop.tombstones", "", {}, {3, 2, 0}},
    {unwrap_class, "delete.handling.mode", "", {}, {3, 2, 0}},
    {unwrap_class, delete_mode_setting, "", {2, 5, 0}},
    {unwrap_class, delete_mode_setting, "delete-to-tombstone", {3, 2, 0}},
});

std::string bare_class(const Properties& connector, const std::string& name) {
  const std::string type(trimmed_value(setting_in(connector, name)));
  const auto simple = type.substr(type.rfind('.') + 1);
  return simple.substr(0, simple.rfind("Connector"));
}

bool is_debezium_class(const Properties& connector, const std::string& name) {
  const auto type = bare_class(connector, name);
  return setting_in(connector, name).find("io.debezium.") != std::string::npos ||
         type == "Postgres" || type == "MySql" || type == "MariaDb" || type == unwrap_class ||
         type == "ByLogicalTableRouter";
}

/// The settings that can state Debezium's version in this connector.
std::vector<std::string> version_settings(const Properties& connector) {
  std::vector<std::string> names;
  if (is_debezium_class(connector, "connector.class"))
    names.emplace_back(connector_version_setting);
  for (const auto& alias : split_list(setting_in(connector, "transforms"))) {
    if (is_debezium_class(connector, format("transforms.{}.type", alias)))
      names.push_back(format("transforms.{}.plugin.version", alias));
  }
  return names;
}

std::string stated_debezium(const Properties& connector) {
  for (const auto& name : version_settings(connector)) {
    if (auto text = setting_in(connector, name); !text.empty()) return text;
  }
  return {};
}

bool is_about(const SettingLife& life, const Properties& connector, const std::string& name,
              std::string_view value) {
  if (!name.ends_with(life.name) ||
      (!life.value.empty() && lower_case(trimmed_value(value)) != life.value))
    return false;
  const auto prefix = name.substr(0, name.size() - life.name.size());
  const auto type = prefix.empty() ? "connector.class" : prefix + "type";
  return is_debezium_class(connector, type) &&
         life.owners.find(bare_class(connector, type)) != std::string_view::npos;
}

std::string release_name(const DebeziumVersion& version) {
  return format("{}.{}{}", version[0], version[1],
                version[2] == 0 ? "" : format(".{}", version[2]));
}

}  // namespace

std::optional<DebeziumVersion> parse_debezium_version(std::string text) {
  std::ranges::replace(text, '.', ',');
  const auto parts = split_list(text);
  if (parts.empty()) return std::nullopt;
  DebeziumVersion version{0, 99, 99};
  for (std::size_t i = 0; i < std::min(parts.size(), version.size()); ++i) {
    const auto number = parse_number<int>(parts[i]);
    if (!number) return std::nullopt;
    version[i] = *number;
  }
  return version;
}

std::string debezium_3_setting(const Properties& connector) {
  for (const auto& life : setting_lives) {
    if (life.since <= usual_debezium) continue;
    for (const auto& [name, value] : connector) {
      if (is_about(life, connector, name, value) && stated_debezium(connector).empty()) return name;
    }
  }
  return {};
}

std::string outdated_setting(const Properties& connector) {
  for (const auto& life : setting_lives) {
    if (life.until > parse_debezium_version(newest_debezium)) continue;
    for (const auto& [name, value] : connector) {
      if (is_about(life, connector, name, value)) return name;
    }
  }
  // Debezium 2.0 has renamed it.
  constexpr auto former_prefix = "database.server.name";
  return connector.contains(former_prefix) && !connector.contains("topic.prefix") ? former_prefix
                                                                                  : "";
}

std::string implied_debezium(const Properties& connector) {
  return debezium_3_setting(connector).empty() ? stated_debezium(connector) : newest_debezium;
}

std::string implied_debezium(const std::vector<Properties>& connectors) {
  std::string needed;
  for (const auto& connector : connectors) {
    if (auto stated = stated_debezium(connector); parse_debezium_version(stated)) return stated;
    if (!debezium_3_setting(connector).empty()) needed = newest_debezium;
  }
  return needed;
}

DebeziumVersion debezium_version(const Properties& connector) {
  return parse_debezium_version(implied_debezium(connector)).value_or(usual_debezium);
}

Properties with_debezium(Properties connector, const std::string& version) {
  if (version.empty() || !stated_debezium(connector).empty() ||
      implied_debezium(connector) == version)
    return connector;
  if (const auto names = version_settings(connector); !names.empty())
    connector[names.front()] = version;
  return connector;
}

Properties with_workers_debezium(Properties connector, const Properties& worker) {
  return with_debezium(std::move(connector), setting_in(worker, worker_debezium_setting));
}

Properties without_debezium_version(Properties connector) {
  for (const auto& name : version_settings(connector)) connector.erase(name);
  return connector;
}

std::vector<std::string> unwrap_prefixes(const Properties& connector) {
  std::vector<std::string> prefixes;
  for (const auto& alias : split_list(setting_in(connector, "transforms"))) {
    auto prefix = format("transforms.{}.", alias);
    if (bare_class(connector, prefix + "type") == unwrap_class)
      prefixes.push_back(std::move(prefix));
  }
  return prefixes;
}

std::string why_not_in_version(const Properties& connector, const std::string& name,
                               std::string_view value) {
  for (const auto& life : setting_lives) {
    if (!is_about(life, connector, name, value)) continue;
    const auto version = debezium_version(connector);
    if (version < life.since) return "needs Debezium " + release_name(life.since);
    if (version >= life.until) return "was removed in Debezium " + release_name(life.until);
  }
  return {};
}

std::vector<ConfigProblem> version_problems(const Properties& connector) {
  const auto stated = stated_debezium(connector);
  if (stated.empty()) return {};  // an inferred version is no reason to refuse a connector
  std::vector<ConfigProblem> problems;
  const auto refuse = [&problems](const std::string& name, const std::string& why,
                                  std::string expected) {
    problems.push_back(
        {name, format("The '{}' value is invalid: {}", name, why), std::move(expected)});
  };
  for (const auto& name : version_settings(connector)) {
    if (const auto text = setting_in(connector, name);
        !text.empty() && !parse_debezium_version(text))
      refuse(name, "It is not a single version", "a Debezium version such as 3.2.0.Final");
  }
  for (const auto& [name, value] : connector) {
    const auto why = why_not_in_version(connector, name, value);
    if (!why.empty() && why_not_in_version(connector, name).empty())
      refuse(name, format("{} {}", value, why), "a value of Debezium " + stated);
  }
  return problems;
}

Properties transform_settings_of(const Properties& connector, const std::string& prefix) {
  Properties own;
  for (const auto& [name, value] : connector) {
    if (name.starts_with(prefix) && why_not_in_version(connector, name).empty())
      own[name.substr(prefix.size())] = value;
  }
  if (!is_debezium_class(own, "type")) return own;
  const auto version = implied_debezium(connector);
  if (version.empty()) return own;
  own["plugin.version"] = version;
  if (bare_class(own, "type") != unwrap_class) return own;
  if (debezium_version(connector) >= DebeziumVersion{3, 2, 0})
    own.try_emplace(delete_mode_setting, "tombstone");
  // Not in the table: without a version this setting is obeyed, and implies none.
  if (debezium_version(connector) < DebeziumVersion{3, 0, 0})
    own.erase("replace.null.with.default");
  return own;
}

std::string nearest_delete_mode(const Properties& connector, const std::string& prefix) {
  const auto own = trimmed_settings(transform_settings_of(connector, prefix));
  if (own.contains(delete_mode_setting)) return own.at(delete_mode_setting);
  const auto older = lower_case(setting_in(own, "delete.handling.mode"));
  const bool keeps_tombstones = boolean_value(setting_in(own, "drop.tombstones")) == false;
  if (older == "rewrite") return keeps_tombstones ? "rewrite-with-tombstone" : "rewrite";
  if (older == "none") return "tombstone";
  return keeps_tombstones ? "delete-to-tombstone" : "drop";
}

// DBZ-8287.
bool deletes_on_tombstone(const Properties& sink) {
  return debezium_version(sink) >= DebeziumVersion{3, 0, 8};
}

}  // namespace logquake::connect
