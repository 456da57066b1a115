// The one line that a user can add after a start or an input has failed.
#pragma once

#include "app/service_test/result.h"
#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// Ends the first doubt with the flag that the programs most likely lack. Without a doubt, the
/// variables that are not set become a remark.
void add_start_advice(const Workbench& bench, TestResult& result);

}  // namespace logquake::scenario::service_test
