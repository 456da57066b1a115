// Repeats the faults of a run on the real code, and compares the outcomes.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "commands/confirm/confirmation.h"
#include "harness/run/real_code.h"

namespace logquake::scenario::confirm {

struct Request {
  std::uint64_t seed = 1;
  std::optional<sim::Strategy> strategy{};
  std::int64_t runs = 3;  // at most: it ends when all is confirmed
  int jobs = 1;
  /// Only harms of this kind, stage and cause count. If the models do not show it, neither may the real code.
  std::optional<Symptom> only{};
  /// Asked some times a second, with the number of real runs that have ended.
  std::function<bool(std::int64_t)> goes_on = [](std::int64_t) { return true; };
};

/// Starts programs, so it needs AllowPrograms. Errors: invalid_argument, closed (interrupted).
Result<Confirmation> confirm(const Scenario& scenario, const RealCode& code,
                             const Request& request);

}  // namespace logquake::scenario::confirm
