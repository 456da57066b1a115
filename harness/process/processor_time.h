// What this process has cost so far, and how long it had to wait for a processor.
#pragma once

#include <ctime>

#include "sim/base/time.h"

namespace logquake::scenario {

/// User and system time of this process, all of its threads together. Signal handlers may ask, too.
inline Duration processor_time() {
  timespec used{};
  ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
  return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

/// How long this process' thread was ready to run while others had the processors; zero where the
/// system does not tell. Signal handlers may ask, too.
Duration time_without_processor();

}  // namespace logquake::scenario
