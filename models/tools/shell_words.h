// One command as a shell reads it: words without their quotes, lines joined by a backslash.
// Source: POSIX.1-2017, Shell Command Language, 2.2 "Quoting" and 2.3 "Token Recognition".
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/phrase.h"

namespace logquake::kafka::tools {

struct ShellWord {
  std::string text;
  std::size_t offset = 0;  // where it begins in what was read, quotes included
};

/// "> move.json", "<<EOF": the sign and the word behind it.
struct Redirection {
  std::string sign;
  ShellWord target;
};

/// What is wrong at a place of the text.
struct ShellProblem {
  std::size_t offset = 0;
  Phrase message;
};

struct ShellCommand {
  std::vector<ShellWord> words;
  std::vector<Redirection> redirections;
  std::string ending;   // "|", ";", "&&", "||", "&"; empty: the end of its line
  std::size_t end = 0;  // behind that
  std::vector<ShellProblem> problems;
};

/// Windows' command line has no quotes but the double ones, and goes on behind a "^".
enum class Shell : std::uint8_t { posix, windows };

/// The command that begins at `at`; it has no words where only blanks or a comment stand there.
ShellCommand read_shell_command(std::string_view text, std::size_t at, Shell shell);

}  // namespace logquake::kafka::tools
