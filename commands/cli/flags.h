// Every flag of the command line, one row each: how it is called, what it says of itself, where its
// text goes and what type it has.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "commands/cli/arguments.h"
#include "commands/cli/settings.h"

namespace logquake::scenario {

/// What shell completion offers for a value.
enum class Completes {
  nothing,
  files,
  directories,
  runs,
  runs_and_scenarios,
  scenarios,
  lessons,
  listed,  // the kinds of `list`, then the names of that kind
  rules,
  schemas,
  bars,
  defects,
  faults,
  probes,
  strategies
};

struct Flag {
  /// Where the text goes: one text, a truth, several texts, or a text that may be left out.
  using Target =
      std::variant<std::string Settings::*, bool Settings::*, std::vector<std::string> Settings::*,
                   std::optional<std::string> Settings::*>;

  /// "jobs"; "exam:seeds" is what --seeds means to the command `exam`.
  std::string_view name;
  std::string_view type;  // "DURATION"; empty for a truth
  std::string_view about;
  Target target;
  /// Reads the text into its type. False after printing what is wrong. Null where text is all it
  /// is.
  bool (*read)(std::string_view flag, const std::string& text, Arguments& into) = nullptr;
  /// Where only some texts are possible: what is wrong with this one, or nothing.
  std::string (*check)(const std::string& text) = nullptr;
  char separator = '\0';  // of several texts in one
  Completes completes = Completes::nothing;
  std::string_view choices = {};  // fixed values for completion, separated by spaces
  std::string_view letter = {};   // "-f"

  /// "--jobs"
  std::string spelled() const;
  /// "LOGQUAKE_JOBS"
  std::string environment_twin() const;
};

/// The flag of a command's list of names. It is there.
const Flag& flag_named(std::string_view name);

}  // namespace logquake::scenario
