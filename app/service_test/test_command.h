// `logquake test`. Internal.
#pragma once

#include "commands/cli/settings.h"
#include "harness/scenario/catalog.h"

namespace logquake::scenario::service_test {

/// For Catalog::set_service_tester(). For `run` and `hunt` it only learns the scenario's effects file, if that is missing.
int test_services(const Settings& settings, const Catalog& catalog);

}  // namespace logquake::scenario::service_test
