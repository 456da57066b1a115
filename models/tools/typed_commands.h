// What people paste from tutorials: commands of Kafka's tools with their prompts, and what is typed
// into a console producer.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "models/tools/shell_words.h"
#include "sim/base/time.h"

namespace logquake::kafka::tools {

/// The console consumer prints this in place of its further records.
inline constexpr std::string_view cut_off_line = "... logquake shows only the first 1,000 records";

struct TypedCommand {
  std::string tool;                // "kafka-topics", without folder and ending; empty: only a pause
  std::vector<ShellWord> words;    // behind the tool's name
  std::size_t offset = 0;          // of the command in the text
  std::string shown;               // as typed, on one line
  std::vector<std::string> input;  // the lines typed into it
  /// What commands before it have written with `echo ... > FILE` and `cat > FILE <<EOF`.
  std::map<std::string, std::string> files{};
  Duration pause{};  // `sleep 5` before it
};

struct TypedText {
  std::vector<TypedCommand> commands;
  std::vector<ShellProblem> problems;  // what cannot be done
  std::vector<ShellProblem> notices;   // what is passed over
};

Phrase no_such_file(const std::string& name);

/// Never fails: what it does not understand is told.
TypedText read_commands(std::string_view text);

}  // namespace logquake::kafka::tools
