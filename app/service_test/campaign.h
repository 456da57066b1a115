// Attacks each input, and gives the verdict of the whole test.
#pragma once

#include <vector>

#include "app/service_test/finding_list.h"
#include "app/service_test/specification.h"
#include "commands/cli/settings.h"

namespace logquake::scenario::service_test {

/// Fills in the inputs, findings, verdict and headline. Returns an entry for each finding.
std::vector<FindingList::Entry> run_campaign(Workbench& bench,
                                             const std::vector<LearntInput>& inputs,
                                             SeedRange seeds, TestResult& result);

}  // namespace logquake::scenario::service_test
