// The WAL that PostgreSQL's slots retain, and the lag of its standbys.
#pragma once

#include <memory>

#include "harness/scenario/monitor.h"

namespace logquake::scenario {

std::unique_ptr<Monitor> postgres_monitor();

}  // namespace logquake::scenario
