// What kits share to turn their catalogues of excuses into grants, dead ends and bars.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/excuse.h"
#include "harness/scenario/kit.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

using report::Harm;

/// The kind of a Pending that waits for replicas to agree. If they never will, that is divergence.
inline constexpr std::string_view pending_replicas = "replicas";

/// The first harm that the excuse has, in the order of Harm.
Harm main_harm_of(const Excuse& excuse);
/// The harm of a wait that never ends: an outage, unless the excuse or the kind of wait say otherwise.
Harm harm_of_waiting(const Pending& pending, const Excuse& excuse);
/// Says that `pending` never ends, by that excuse.
DeadEnd dead_end(const Pending& pending, const Excuse& excuse, Phrase why,
                 std::vector<std::string> scopes = {});

}  // namespace logquake::scenario
