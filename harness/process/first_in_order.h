// One search for all who try candidates in several processes and want the first that will do: the
// same one for any number of processes, whoever is faster.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "harness/process/worker_pool.h"

namespace logquake::scenario {

/// Candidates are known by the numbers that the pool's work is given.
struct Candidates {
  /// The next one, with a greater number than the one before; nothing where there are no more.
  std::function<std::optional<std::uint64_t>()> next;
  /// So many numbers in a row, from a multiple on, belong together: where one of them is accepted,
  /// the others are still tried.
  std::uint64_t together = 1;
};

struct FirstAccepted {
  std::optional<std::uint64_t> number;
  /// Whether all that come before it have been judged, or without one all there are. False where
  /// the search was ended early.
  bool is_certain = false;
};

/// Tries candidates ahead while earlier ones are judged; `accepts` is asked of each result, in the
/// order of their coming. Once one is accepted no later one is begun, and the search ends when all
/// earlier ones are judged. Also ends when `goes_on`, asked some times a second, says no. What is
/// under way at the end is dropped.
FirstAccepted first_in_order(WorkerPool& pool, const Candidates& candidates,
                             const std::function<bool(std::uint64_t, WorkResult)>& accepts,
                             const std::function<bool()>& goes_on);

}  // namespace logquake::scenario
