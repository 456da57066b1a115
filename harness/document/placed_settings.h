// What is to be said about a text of settings, told where it stands in the scenario or in the file
// that the scenario names.
#pragma once

#include <cstdint>
#include <string>

#include "harness/document/problems.h"
#include "harness/document/table_reader.h"
#include "sim/base/setting_table.h"

namespace logquake::scenario {

/// What a name means that the real system does not know.
enum class UnknownSetting : std::uint8_t {
  fails,   // a misspelling: the scenario would run with another setting than it says
  is_told  // as the real system does, which warns and goes on
};

/// Adds the problems and notices of `report`, which was made of `text`, each after "PATH: ".
/// Settings without effect are one notice together.
void tell_settings(const SettingsReport& report, const PlacedText& text, const std::string& path,
                   UnknownSetting unknown, Problems& problems);

}  // namespace logquake::scenario
