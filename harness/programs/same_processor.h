// Keeps the simulator and a program on one processor while they take turns.
#pragma once

#include <sched.h>
#include <sys/types.h>

namespace logquake::scenario {

/// Only one of the two runs at a time. Linux would still wake the other on an idle processor, which
/// costs more than most turns do. Between turns the simulator may move, and the program follows it.
class SameProcessor {
 public:
  /// `group` is the program's process group, and `processor` is where it was last put.
  SameProcessor(pid_t group, int& processor);
  SameProcessor(const SameProcessor&) = delete;
  SameProcessor& operator=(const SameProcessor&) = delete;
  ~SameProcessor();

 private:
  cpu_set_t allowed_{};
  bool is_pinned_ = false;
};

}  // namespace logquake::scenario
