// The safe values of the settings that decide about loss, duplicates and order.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/phrase.h"

namespace logquake::scenario::config {

/// For a setting whose value is unknown: those to try, the safest first. The name may have a prefix,
/// as in "producer.override.acks". None if the setting's default is assumed.
std::vector<std::string> values_by_safety(std::string_view name);

/// Empty if the setting has none.
std::string safest_value(std::string_view name);

/// Whether the setting has a safest value, and no advice may propose another one.
bool must_stay_safest(std::string_view name);

/// Returns the guarantee that this value gives up, as a sentence, or an empty text.
Phrase price_of_value(std::string_view name, std::string_view value);

}  // namespace logquake::scenario::config
