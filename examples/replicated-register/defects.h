// A bug that can be switched on, to show that the checker sees it.
#pragma once

#include <array>

#include "sim/defect.h"

namespace atomic_register {

inline constexpr logquake::sim::Defect skip_write_back{
    .name = "register.skip-write-back",
    .about = "a reader returns a value without writing it back to a majority",
    .source = "Attiya, Bar-Noy, Dolev: Sharing memory robustly in message-passing systems (1995)",
    .breaks = "R-REG-1",
    .needs = "two consecutive reads while a write has reached only one replica"};

inline constexpr std::array<logquake::sim::Defect, 1> register_defects{skip_write_back};

}  // namespace atomic_register
