// Texts of settings in a scenario's tables: server.properties, zoo.cfg, producer.properties.
#pragma once

#include <functional>
#include <string_view>

#include "harness/document/placed_settings.h"
#include "harness/document/table_reader.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_table.h"

namespace logquake::scenario {

/// The text under `key`, in the names that the real systems have for settings.
PlacedText settings_text(TableReader& table, std::string_view key);

/// Reports the problems and notices of that text, for a reader that has parsed and checked it.
void report_settings(TableReader& table, std::string_view key, UnknownSetting unknown,
                     const SettingsReport& report);

/// Judges that text, and tells what there is to say.
SettingsReport read_settings(TableReader& table, std::string_view key, UnknownSetting unknown,
                             const std::function<SettingsReport(const PropertiesText&)>& check);

}  // namespace logquake::scenario
