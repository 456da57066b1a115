// Futexes. Waiters wake in the order of their arrival.
#pragma once

namespace logquake::loader {

/// Returns how many threads woke. Like Linux, it wakes one even if `count` is zero.
long wake_futex(const int* word, int count, unsigned bits = ~0U);

}  // namespace logquake::loader
