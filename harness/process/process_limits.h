// Bounds on the memory and the time of a process. One that exceeds them says so: see
// crash_message.h.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/time.h"

namespace logquake::scenario {

/// How the message of a process begins whose time was over.
inline constexpr std::string_view no_end = "no end after ";

/// How the message of a process begins that has no memory left.
inline constexpr std::string_view no_memory = "exhausted its memory of ";

/// From now on this process may use so many bytes of address space. What asks for more leaves a
/// message (how much there was, and who runs), and ends the process. Does nothing where it
/// cannot be done.
void bound_memory(std::int64_t bytes);
/// Not under sanitizers, which map terabytes.
bool memory_can_be_bounded();

/// While it lives, this process may run for `patience` of real time, and no task of the simulation
/// may use `never_yields` of the processor's time without a single event: it never blocks. Then the
/// process leaves a message (who runs, and where in the code), on the shared page or else on
/// stderr, and exits. Real time in which the process is stopped, or waits for a processor that
/// others use, does not count.
class RealTimeLimit {
 public:
  explicit RealTimeLimit(Duration patience);
  RealTimeLimit(const RealTimeLimit&) = delete;
  RealTimeLimit& operator=(const RealTimeLimit&) = delete;
  ~RealTimeLimit();

  // Chosen: a task of our models runs for microseconds between two events, and for seconds where a
  // checker reads a whole history inside of it.
  static constexpr Duration never_yields = 30s;
};

}  // namespace logquake::scenario
