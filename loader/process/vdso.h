// A vDSO through which the program reads the simulated clock without a trap.
#pragma once

namespace logquake::loader {

/// Returns the address of its ELF header.
long map_vdso();

}  // namespace logquake::loader
