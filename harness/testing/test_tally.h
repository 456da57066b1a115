// Adds up the cases of the GoogleTest test that is running.
#pragma once

#include "harness/steps/property_tally.h"

namespace logquake::scenario {

/// When the test ends, its tally is printed and recorded as the property "logquake", and the test fails
/// unless the tally has passed.
void count_for_current_test(const CaseSummary& summary);
/// For a test whose property is meant to fail.
void forget_counts_of_current_test();

}  // namespace logquake::scenario
