// What the numbered clauses say that reports name.
#pragma once

#include <span>
#include <string_view>

namespace logquake::scenario {

struct Clause {
  std::string_view name;  // "K-INV-2"
  std::string_view text;  // one sentence or two
};

/// In the order of the systems, then of their names.
std::span<const Clause> clauses();

}  // namespace logquake::scenario
