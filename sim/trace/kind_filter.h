// Skips the kinds of trace events that one function does not read. For listeners that must see
// every event, but pass most of them through a long chain of tests.
#pragma once

#include <array>
#include <utility>

#include "sim/trace/fact.h"

namespace logquake::sim {

/// The function is a selective listener, as in Trace::subscribe_selective(). Use one filter for each function.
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
    const auto kind = event.type->kind_hash;
    const auto slot = kind % ignored_.size();
    const bool was_read = std::exchange(event.was_read, read_[slot] == kind);
    const bool was_first = std::exchange(event.is_first_of_kind, !event.was_read);
    read();
    (event.was_read ? read_ : ignored_)[slot] = kind;
    event.was_read |= was_read;
    event.is_first_of_kind = was_first;
  }

  std::array<std::uint64_t, 128> ignored_{};
  std::array<std::uint64_t, 128> read_{};
};

}  // namespace logquake::sim
