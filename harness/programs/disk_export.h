// Saves what the programs of a run leave on their disks.
#pragma once

#include <filesystem>
#include <memory>

#include "harness/programs/program_host.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// The same host. When it is destroyed, it writes each machine's volumes to MACHINE.tar in `folder`, and an error into `status`.
std::unique_ptr<ProgramHost> exporting_disks(std::unique_ptr<ProgramHost> host,
                                             std::filesystem::path folder, Status& status);

}  // namespace logquake::scenario
