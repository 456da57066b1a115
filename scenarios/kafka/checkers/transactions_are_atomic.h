// K-INV-50 to 54, 92, 93.
#pragma once

#include "harness/scenario/checker.h"

namespace logquake::scenario {

/// `verifies_partitions`: transaction.partition.verification.enable.
CheckerFactory transactions_are_atomic(bool verifies_partitions);

}  // namespace logquake::scenario
