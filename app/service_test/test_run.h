// One test from start to end: learn, attack, and write the result.
#pragma once

#include <filesystem>
#include <vector>

#include "app/service_test/result.h"
#include "app/service_test/samples/samples.h"
#include "app/service_test/workbench.h"
#include "commands/cli/settings.h"

namespace logquake::scenario::service_test {

/// Returns the exit code. For `run` and `hunt` it only learns.
int test_with(Workbench& bench, TestResult result, const std::vector<SampleText>& samples,
              SeedRange seeds, const Settings& settings);

/// Also a dangling link is there.
bool is_there(const std::filesystem::path& path);

}  // namespace logquake::scenario::service_test
