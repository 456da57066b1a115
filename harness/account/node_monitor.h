// The monitor that every run has: which nodes are up, their exits, and their disks.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

/// Adding up the files of each disk is slow, so a run whose metrics nobody reads can leave it out.
std::unique_ptr<Monitor> node_monitor(bool measures_disks);

}  // namespace logquake::scenario
