// The argument of the action `delay-request`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/base/time.h"

namespace logquake::scenario {

struct RequestDelay {
  std::string machine{};
  std::string peer{};  // empty: any
  Duration length{};
};

/// Of "billing-1 for=2s" and "billing-1 to=database-1 for=2s"; nothing for any other form.
std::optional<RequestDelay> read_request_delay(std::string_view argument);

}  // namespace logquake::scenario
