// Skips the kinds of trace events that one function does not read. For listeners that must see
// every event, but pass most of them through a long chain of tests.
#pragma once

#include <array>
#include <utility>

#include "sim/trace/fact.h"

namespace logquake::sim {

/// The rule of Trace::subscribe_selective() applies to the function: which types it tests must not
/// depend on any state. Use one filter for each function.
class KindFilter {
 public:
  template <class Read>
  [[gnu::always_inline]] void pass(const TraceEvent& event, Read read) {
    const auto kind = event.type->kind_hash;
    if (ignored_[kind % ignored_.size()] != kind) call(event, read);
  }

 private:
  // Not inlined, so that a skipped event does not pay for the stack frame of `read`.
  template <class Read>
  [[gnu::noinline]] void call(const TraceEvent& event, Read read) {
    const bool was_read = std::exchange(event.was_read, false);
    read();
    if (event.was_read) return;
    ignored_[event.type->kind_hash % ignored_.size()] = event.type->kind_hash;
    event.was_read = was_read;
  }

  std::array<std::uint64_t, 128> ignored_{};
};

}  // namespace logquake::sim
