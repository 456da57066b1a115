// What the terminal, Markdown and the page say about advice.
#pragma once

#include <cstdint>
#include <utility>

#include "commands/advise/advice.h"

namespace logquake::scenario::advice {

/// When the brief text shows a row. It has less room for an entry, the more entries there are.
enum class Shown : std::uint8_t { always = 1, mostly, with_room, never };

enum class Label : std::uint8_t {
  set,
  price,
  needs,
  real,
  models,
  seen,
  example,
  fixes,
  reduces,
  also,
  holds,
  limit,
  note,
  stopgap,
  run
};
LOGQUAKE_ENUM_NAMES(Label, run, "Set", "Price", "Needs", "Real", "Models", "Seen", "Example",
                    "Fixes", "Reduces", "Also", "Holds", "Limit", "Note", "Stopgap", "Run");

struct Entry {
  struct Row {
    Label label;
    std::string text;
    Shown shown = Shown::always;
  };
  std::string title;
  std::vector<Row> rows{};

  void add(Label label, std::string text, Shown shown = Shown::always) {
    rows.push_back({label, std::move(text), shown});
  }
};

std::string headline_of(const Advice& advice);
std::vector<std::vector<std::string>> table_of(const Advice& advice);
/// Those that need the fewest faults come first.
std::vector<Entry> entries_of(const Advice& advice);
/// A row for each component, with a cell for each of matrix_faults; null if it was not run.
std::vector<std::pair<std::string, std::vector<const Survival*>>> matrix_rows(const Advice& advice);
/// "loss > ok" if the changes make a difference.
std::string cell_text(const Survival* cell);
std::string matrix_title(const Advice& advice);
std::string matrix_text(const Advice& advice, bool hides_survivors);
std::string effort_of(const Advice& advice);

}  // namespace logquake::scenario::advice
