// The checker of KIP-848 groups.
#pragma once

#include "harness/scenario/checker.h"

namespace logquake::scenario {

/// K-INV-94 to K-INV-99. They assume that __consumer_offsets keeps its records, so a group is not judged once
/// its partition has had an allowed loss.
CheckerFactory consumer_groups_reconcile();

}  // namespace logquake::scenario
