// Which of several Connect workers holds and runs what, by their facts. Source: C-INV-31, 40.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/connect/group_facts.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class WorkerShares {
 public:
  static constexpr bool is_selective = true;

  /// Of one life of its process.
  struct Worker {
    std::optional<connect::GroupJoined> joined;  // nothing while it is in no group
    Instant joined_at{};
    std::map<std::string, sim::EventId> running;  // tasks, and the facts of their starts
    std::map<std::string, std::int32_t> tasks;    // how many each connector has, as it has read
    /// Likewise of connectors that it does not know: their own records may be lost, and come again.
    std::map<std::string, std::int32_t> committed;
    std::set<std::string> failed{};
    /// Failed tasks that another worker has started since this one did, with their connectors.
    std::map<std::string, std::string> failed_zombies{};
  };

  void on_fact(const sim::TraceEvent& event);
  const std::map<std::string, Worker, std::less<>>& workers() const { return workers_; }

  /// How the work is not yet shared as it must be in the end among that many workers.
  std::vector<Phrase> unsettled(std::size_t workers) const;
  /// When the delay for lost work ends, if there is one.
  std::optional<Instant> delay_ends() const;
  /// Whether workers have joined more often than any faults explain.
  bool is_in_storm() const;
  /// Connectors with a failed zombie that is still assigned to its worker. The task's status may be
  /// another worker's (C-STA-4), so a restart with onlyFailed=true misses it.
  std::vector<std::string> with_failed_zombies() const;
  /// The node of the last generation's leader; empty before the first.
  const std::string& leader() const { return leader_; }

 private:
  void on_fact_of_task(Worker& worker, const sim::TraceEvent& event);

  std::map<std::string, Worker, std::less<>> workers_;  // by node
  std::string leader_;
  std::map<std::string, sim::NodeId> last_starts_;          // by task
  std::map<std::string, std::int32_t> status_generations_;  // the highest, by task
  std::int64_t rounds_ = 0;                                 // of all workers
};

}  // namespace logquake::scenario
