// Assertions that a program prints: our lines, and the JSON lines of Antithesis' SDK.
#pragma once

#include <string>
#include <string_view>

#include "sim/base/result.h"

namespace logquake::scenario {

struct PrintedAssertion {
  std::string name;
  bool must_always_hold = false;  // otherwise some run of a hunt should see it hold
  bool holds = false;
  bool operator==(const PrintedAssertion&) const = default;
};

/// Errors: not_found for an ordinary line; invalid_argument, with what was expected, for a malformed assertion.
Result<PrintedAssertion> parse_assertion(std::string_view line);

}  // namespace logquake::scenario
