// What somebody has changed of a lesson's scenario, and whether it was theirs to change.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/value.h"
#include "harness/inspect/setting_difference.h"

namespace logquake::scenario {

struct Repair {
  std::vector<std::string> sets;           // the lesson with these is what they have made of it
  std::vector<SettingDifference> foreign;  // changed, though no path of `may_change` covers it
};

/// Compares two effective documents. A path covers what is below it; behind a slash it names one
/// line of a text of properties, whose comments and order do not count.
Repair repair_of(const Value& lesson, const Value& changed,
                 const std::vector<std::string>& may_change);

/// One line of a text of properties.
struct PropertyLine {
  std::string name;
  std::string value;
  int line = 0;  // from 0
};
/// As programs read them: of several lines with the name the last counts.
std::optional<PropertyLine> find_property(std::string_view text, std::string_view name);

}  // namespace logquake::scenario
