// What a result is about: which of the user's files it rests on, and where it departs from them.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/base/fields.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// The only entry of Covers::files for a scenario that names no file.
inline constexpr const char* no_other_file = "the scenario as written";

struct Covers {
  /// The scenario and the files that it names. Empty in results of releases that did not record it.
  std::vector<std::string> files{};
  std::vector<std::string> guessed{};
  std::vector<std::string> left_out{};
  /// What the user asked for and did not get, such as a misspelt table or setting.
  std::vector<std::string> notices{};

  bool has_gaps() const { return !guessed.empty() || !left_out.empty() || !notices.empty(); }
  bool operator==(const Covers&) const = default;
  template <class Io>
  void io(Io& io) {
    io("files", files);
    io("guessed", guessed);
    io("left_out", left_out);
    io.unless_empty("notices", notices);
  }
};

/// Adds what `all` lacks of `more`.
void add_covers(Covers& all, const Covers& more);

/// A line each for files, guesses, what was left out, and notices. Empty ones are left out, and lists are shortened to `columns`.
std::vector<Phrase> covers_lines(const Covers& covers, std::size_t columns = 200);

/// The same parts in full, with an indented line for each item.
std::string covers_list(const Covers& covers);

}  // namespace logquake::report
