// Explains what would fail a run by the rules of the simulated systems: dead ends and known hazards.
#pragma once

#include <string>
#include <vector>

#include "harness/run/checker_dispatch.h"
#include "harness/scenario/kit.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

Phrase pending_line(const Pending& pending);
std::vector<Phrase> pending_lines(const std::vector<Pending>& pending);

/// Reports a liveness violation: `missing` had to happen within `bound`, and nothing explains why not.
void report_not_converged(const Pending& missing, Duration bound,
                          const std::vector<report::Flow>& flows, Findings& findings);

/// Reports what is pending for good to `findings`, and returns the rest.
std::vector<Pending> explain_dead_ends(std::vector<Pending> pending,
                                       const std::vector<DeadEnd>& dead_ends, Findings& findings);

/// Reports each violation of `all` to `findings` as the known hazard that explains it. False, and
/// nothing is reported, if one of them has no such explanation.
bool explain_by_hazards(const std::vector<const Findings*>& all, const CheckerDispatch& checkers,
                        Findings& findings);

/// A stall that only waits for the `injected` outages becomes a note, unless the scenario forbids it.
std::vector<Outage> without_waiting(std::vector<Outage> outages,
                                    const std::vector<report::StallPeriod>& injected,
                                    const Bans& bans, Findings& findings);

/// Leaves out the stalls that liveness has reported as `dead_ends`.
void report_outages(std::vector<Outage> outages, const std::vector<report::Anomaly>& dead_ends,
                    Findings& findings);

}  // namespace logquake::scenario
