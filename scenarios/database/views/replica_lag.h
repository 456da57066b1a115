// How far each replica is behind its primary, and what excuses that the two differ: what the checker
// replicas-follow judges, and what a world that still waits can name. Source: C-DB-70 to 73.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/excuse.h"
#include "models/database/replication_facts.h"
#include "scenarios/common/disk_damage.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

class ReplicaLag {
 public:
  struct Excuse {
    Phrase why;
    std::string clause;
    const scenario::Excuse* entry = nullptr;  // of the catalogue
  };
  struct Server {
    // As a primary.
    std::vector<std::string> logged;  // GTIDs, in the log's order
    bool survives_crashes = true;     // by its settings
    bool survives_power_losses = true;
    std::optional<Excuse> log_is_unsound;
    // As a replica.
    std::string primary;
    std::string position;
    std::string summed_at;
    std::string trouble;  // of its I/O thread
    bool runs = false;
    std::optional<Excuse> has_its_own;
  };

  void on_fact(const sim::TraceEvent& event);

  const std::map<std::string, Server>& servers() const { return servers_; }
  /// Why that replica need not equal its primary.
  std::optional<Excuse> excuse(const std::string& replica) const;
  /// How many groups of the primary's log come behind the position.
  std::int64_t behind(const std::string& primary, const std::string& position) const;
  /// For each replica that runs and has yet to catch up: a line, and what it has met.
  std::vector<std::pair<std::string, Phrase>> lagging(
      const std::set<std::string>& except = {}) const;

 private:
  void as_primary(const sim::TraceEvent& event);
  void as_replica(const sim::TraceEvent& event);
  Server& of(const sim::TraceEvent& event) { return servers_[std::string(event.node_name)]; }

  std::map<std::string, Server> servers_;
  DiskDamage damage_;
};

}  // namespace logquake::scenario
