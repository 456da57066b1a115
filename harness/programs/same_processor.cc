#include "harness/programs/same_processor.h"

#include <unistd.h>

#include <fstream>
#include <utility>

namespace logquake::scenario {

// A refused call costs only speed.
SameProcessor::SameProcessor(pid_t group, int& processor) {
  const int own = ::sched_getcpu();
  if (own < 0 || ::sched_getaffinity(0, sizeof allowed_, &allowed_) != 0) return;
  cpu_set_t one{};
  CPU_SET(static_cast<std::size_t>(own), &one);
  is_pinned_ = ::sched_setaffinity(0, sizeof one, &one) == 0;
  if (!is_pinned_ || std::exchange(processor, own) == own) return;
  std::ifstream children("/proc/thread-self/children");
  for (pid_t child = 0; children >> child;) {
    if (::getpgid(child) == group) ::sched_setaffinity(child, sizeof one, &one);
  }
}

SameProcessor::~SameProcessor() {
  if (is_pinned_) ::sched_setaffinity(0, sizeof allowed_, &allowed_);
}

}  // namespace logquake::scenario
