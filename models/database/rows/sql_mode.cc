#include "models/database/rows/sql_mode.h"

#include <algorithm>
#include <array>

#include "models/database/values/schema.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

struct Mode {
  std::string_view name;
  bool is_modelled = false;  // obeyed, or without any effect here
};
// In the order in which the server lists them.
constexpr std::array modes{
    Mode{"REAL_AS_FLOAT"},
    Mode{"PIPES_AS_CONCAT"},
    Mode{"ANSI_QUOTES"},
    Mode{"IGNORE_SPACE", true},
    Mode{"IGNORE_BAD_TABLE_OPTIONS"},
    Mode{"ONLY_FULL_GROUP_BY", true},
    Mode{"NO_UNSIGNED_SUBTRACTION"},
    Mode{"NO_DIR_IN_CREATE", true},
    Mode{"POSTGRESQL"},
    Mode{"ORACLE"},
    Mode{"MSSQL"},
    Mode{"DB2"},
    Mode{"MAXDB"},
    Mode{"NO_KEY_OPTIONS"},
    Mode{"NO_TABLE_OPTIONS"},
    Mode{"NO_FIELD_OPTIONS"},
    Mode{"MYSQL323"},
    Mode{"MYSQL40"},
    Mode{"ANSI"},
    Mode{"NO_AUTO_VALUE_ON_ZERO", true},
    Mode{"NO_BACKSLASH_ESCAPES"},
    Mode{"STRICT_TRANS_TABLES", true},
    Mode{"STRICT_ALL_TABLES", true},
    Mode{"NO_ZERO_IN_DATE", true},
    Mode{"NO_ZERO_DATE", true},
    Mode{"ALLOW_INVALID_DATES", true},
    Mode{"ERROR_FOR_DIVISION_BY_ZERO", true},
    Mode{"TRADITIONAL", true},
    Mode{"NO_AUTO_CREATE_USER", true},
    Mode{"HIGH_NOT_PRECEDENCE"},
    Mode{"NO_ENGINE_SUBSTITUTION", true},
    Mode{"PAD_CHAR_TO_FULL_LENGTH"},
    Mode{"EMPTY_STRING_IS_NULL"},
    Mode{"SIMULTANEOUS_ASSIGNMENT"},
    Mode{"TIME_ROUND_FRACTIONAL"},
};
constexpr std::array<std::string_view, 7> traditional{
    "STRICT_TRANS_TABLES",        "STRICT_ALL_TABLES",   "NO_ZERO_IN_DATE",       "NO_ZERO_DATE",
    "ERROR_FOR_DIVISION_BY_ZERO", "NO_AUTO_CREATE_USER", "NO_ENGINE_SUBSTITUTION"};

/// Its place in the list, or the list's size.
std::size_t place_of(std::string_view name) {
  const auto* found = std::find_if(modes.begin(), modes.end(),
                                   [name](const Mode& mode) { return same_name(mode.name, name); });
  return static_cast<std::size_t>(found - modes.begin());
}
std::uint64_t bit_of(std::string_view name) { return std::uint64_t{1} << place_of(name); }
/// For modes that every row asks for. A misspelled name does not compile.
constexpr std::uint64_t known_bit(std::string_view name) {
  std::size_t place = 0;
  while (modes.at(place).name != name) ++place;
  return std::uint64_t{1} << place;
}

}  // namespace

SqlMode SqlMode::default_mode() {
  SqlMode mode;
  for (const std::string_view name : {"STRICT_TRANS_TABLES", "ERROR_FOR_DIVISION_BY_ZERO",
                                      "NO_AUTO_CREATE_USER", "NO_ENGINE_SUBSTITUTION"}) {
    mode.bits_ |= bit_of(name);
  }
  return mode;
}

SqlResult<SqlMode> SqlMode::parse(std::string_view text) {
  SqlMode mode;
  while (!text.empty()) {
    const std::string_view name = text.substr(0, text.find(','));
    text.remove_prefix(std::min(name.size() + 1, text.size()));
    if (name.empty()) continue;
    const std::size_t place = place_of(name);
    if (place == modes.size()) {
      return SqlError::of(SqlErrorCode::wrong_value_for_variable,
                          format("Variable 'sql_mode' can't be set to the value of '{}'", name));
    }
    if (!modes[place].is_modelled) return not_modelled(format("sql_mode {}", modes[place].name));
    mode.bits_ |= std::uint64_t{1} << place;
    if (modes[place].name == "TRADITIONAL") {
      for (const std::string_view part : traditional) mode.bits_ |= bit_of(part);
    }
  }
  return mode;
}

std::string SqlMode::text() const {
  std::string names;
  for (std::size_t i = 0; i < modes.size(); ++i) {
    if ((bits_ >> i & 1) == 0) continue;
    if (!names.empty()) names += ",";
    names += modes[i].name;
  }
  return names;
}

bool SqlMode::has(std::string_view name) const { return (bits_ & bit_of(name)) != 0; }
bool SqlMode::is_strict() const {
  constexpr auto strict = known_bit("STRICT_TRANS_TABLES") | known_bit("STRICT_ALL_TABLES");
  return (bits_ & strict) != 0;
}
bool SqlMode::keeps_zero_id() const { return has("NO_AUTO_VALUE_ON_ZERO"); }
bool SqlMode::refuses_zero_date() const {
  constexpr auto bit = known_bit("NO_ZERO_DATE");
  return (bits_ & bit) != 0;
}
bool SqlMode::reports_division_by_zero() const { return has("ERROR_FOR_DIVISION_BY_ZERO"); }

}  // namespace logquake::database
