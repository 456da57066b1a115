#include "scenarios/common/settings_text.h"

#include "scenarios/common/container_environment.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

/// Who reads the settings under `key`. Other tables than these have no service of their own.
Container container_of(const TableReader& table) {
  return table.path() == "connect" ? Container::worker : Container::broker;
}

}  // namespace

PlacedText settings_text(TableReader& table, std::string_view key) {
  return without_variables(table.placed_text(key), container_of(table));
}

SettingsReport read_settings(TableReader& table, std::string_view key, UnknownSetting unknown,
                             const std::function<SettingsReport(const PropertiesText&)>& check) {
  auto report = check(read_properties(settings_text(table, key).text));
  report_settings(table, key, unknown, report);
  return report;
}

void report_settings(TableReader& table, std::string_view key, UnknownSetting unknown,
                     const SettingsReport& report) {
  const auto written = table.placed_text(key);
  const auto placed = without_variables(written, container_of(table));
  if (placed.text.empty() && !written.text.empty()) {
    written.add_notice(
        table.problems(), 0,
        format("{}.{}: no settings found: expected variables such as {}", table.path(), key,
               container_of(table) == Container::worker ? "CONNECT_GROUP_ID" : "KAFKA_BROKER_ID"));
  }
  if (written.text.starts_with("services:") ||
      written.text.find("\nservices:") != std::string::npos) {
    written.add_notice(
        table.problems(), 0,
        format("{}.{}: this compose text is read line by line, so merge keys, variables and image "
               "rules are ignored; run the scenario from its file to apply them",
               table.path(), key));
  }
  for (const auto& [name, value] : report.settings) {
    if (name.ends_with("security.protocol") && upper_case(trimmed_value(value)).ends_with("SSL"))
      table.problems().leave_out(
          "encryption: simulated clients use no TLS, and need no certificate");
  }
  tell_settings(report, placed, format("{}.{}", table.path(), key), unknown, table.problems());
}

}  // namespace logquake::scenario
