// Debezium's version, and the settings that each version has. Source: C-SMT-8, PG-DBZ-23.
//
// The version belongs to the worker. It hands it to a connector under the names that Kafka 4.1 has
// for this: connector.plugin.version, and transforms.NAME.plugin.version in other vendors' connectors.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/data/config_definition.h"

namespace logquake::connect {

using DebeziumVersion = std::array<int, 3>;

inline constexpr auto connector_version_setting = "connector.plugin.version";
/// Of a simulated worker only.
inline constexpr auto worker_debezium_setting = "debezium.version";
inline constexpr auto newest_debezium = "3.6.1";
inline constexpr auto delete_mode_setting = "delete.tombstone.handling.mode";

/// "3.2.1.Final" or "3.2", which stands for its last patch release.
std::optional<DebeziumVersion> parse_debezium_version(std::string text);

/// A setting that needs Debezium 3, in a connector that states no version; else empty.
std::string debezium_3_setting(const Properties& connector);
/// Returns a setting that the newest Debezium lacks, or an empty text.
std::string outdated_setting(const Properties& connector);
/// The version that the connector states, or the newest if it needs Debezium 3; else empty.
std::string implied_debezium(const Properties& connector);
/// The same for a worker with these connectors.
std::string implied_debezium(const std::vector<Properties>& connectors);
/// 2.7.0 if nothing implies another.
DebeziumVersion debezium_version(const Properties& connector);
/// The connector as a worker with that version runs it. A version that the connector states wins.
Properties with_debezium(Properties connector, const std::string& version);
Properties with_workers_debezium(Properties connector, const Properties& worker);
Properties without_debezium_version(Properties connector);

/// "transforms.NAME." for each ExtractNewRecordState.
std::vector<std::string> unwrap_prefixes(const Properties& connector);
/// Why the connector's version ignores the setting, or refuses this value of it: "was removed in
/// Debezium 3.2". Empty if it does neither.
std::string why_not_in_version(const Properties& connector, const std::string& name,
                               std::string_view value = {});
/// The values that the connector's version refuses.
std::vector<ConfigProblem> version_problems(const Properties& connector);
/// The settings behind "transforms.NAME." that the version reads, with its defaults.
Properties transform_settings_of(const Properties& connector, const std::string& prefix);
/// The delete.tombstone.handling.mode that comes nearest to what an ExtractNewRecordState does.
std::string nearest_delete_mode(const Properties& connector, const std::string& prefix);
/// Whether Debezium's JDBC sink deletes a row for a tombstone.
bool deletes_on_tombstone(const Properties& sink);

}  // namespace logquake::connect
