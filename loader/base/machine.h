// The simulated machine as the program sees it: identity, clocks and randomness.
#pragma once

#include <sys/time.h>

#include <algorithm>
#include <cstdint>
#include <ctime>
#include <span>
#include <string_view>
#include <vector>

#include "loader/protocol.h"

namespace logquake::loader {

inline constexpr int init_process_id = 1;  // it only adopts orphans
inline constexpr int main_process_id = 2;
inline constexpr int user_id = 1000;
inline constexpr long microsecond = 1000;
inline constexpr long millisecond = 1000 * microsecond;
inline constexpr long second = 1000 * millisecond;

/// SplitMix64.
struct RandomStream {
  std::uint64_t state = 0;

  std::uint64_t next() {
    auto bits = state += 0x9e3779b97f4a7c15;
    bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
    bits = (bits ^ bits >> 27) * 0x94d049bb133111eb;
    return bits ^ bits >> 31;
  }
  long fill(std::span<char> bytes) {
    for (char& byte : bytes) byte = static_cast<char>(next());
    return std::ssize(bytes);
  }
};

struct KnownHost {
  std::string_view name;
  std::uint32_t address;
};

struct Machine {
  std::string_view name;
  std::vector<KnownHost> hosts;
  long now = 0;  // the monotonic clock, in nanoseconds
  long wall_offset = 0;
  long cpu_time = 0;
  int processors = 1;           // as reported; threads still run one at a time
  long atomic_write_bytes = 1;  // a power loss tears a page at a multiple of this
  RandomStream entropy;

  long wall_clock() const { return now + wall_offset; }

  /// Zero for an unknown name.
  std::uint32_t address_of(std::string_view host_name) const {
    const auto found = std::ranges::find(hosts, host_name, &KnownHost::name);
    return found == hosts.end() ? 0 : found->address;
  }
};

inline constinit Machine machine;

/// Saturates, so that adding a clock to the result cannot overflow.
inline long nanoseconds(const timespec& time) {
  return std::clamp(time.tv_sec, -1L, 4 * second) * second + time.tv_nsec;
}
inline long nanoseconds(const timeval& time) {
  return nanoseconds(timespec{time.tv_sec, time.tv_usec * microsecond});
}
inline timespec to_timespec(long time) { return {time / second, time % second}; }
inline timeval to_timeval(long time) { return {time / second, time % second / microsecond}; }

template <class Time>
long deadline_after(const Time* timeout) {
  return timeout ? machine.now + nanoseconds(*timeout) : never;
}

inline bool is_wall_clock(int clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
}

inline bool is_cpu_clock(int clock) {
  return clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
}

}  // namespace logquake::loader
