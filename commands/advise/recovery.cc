#include "commands/advise/recovery.h"

#include <algorithm>

#include "harness/run/injected_outages.h"

namespace logquake::scenario::advice {

bool only_waits_for_faults(const RunResult& result) {
  const auto outages = injected_outages(
      result.plan, result.struck, result.healing_began.value_or(Instant(result.report.simulated)));
  const auto is_slow = [&outages](report::StallPeriod stall) { return outlasts(stall, outages); };
  return !outages.empty() &&
         std::ranges::none_of(result.timings, [&](const report::Timing& timing) {
           return std::ranges::any_of(timing.stalls, is_slow);
         });
}

}  // namespace logquake::scenario::advice
