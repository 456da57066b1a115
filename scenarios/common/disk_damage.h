// Which machines may miss what they had synced: an excuse for losses that a power loss alone is
// none for.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/fact.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

/// Syncs that fail or break off are no damage: whoever asked for them was told so, and what had
/// been synced before is still there.
class DiskDamage {
 public:
  /// Whether the fault changes data on a disk without an error.
  static bool is_lie(const sim::FaultStruck& fault);
  /// After the fact has been judged: a database that has recovered has shown what it lacks.
  void on_fact(const sim::TraceEvent& event);
  /// Whether the machine's disk has not what it says, or was lost and not read since.
  bool has_struck(std::string_view node) const { return lost_.contains(node) || has_lied(node); }
  /// The first of these alone, for those who know of each log when it is read.
  bool has_lied(std::string_view node) const;

 private:
  std::set<std::string, std::less<>> lost_;  // their disks are empty, or as they were long ago
  // Faults by which a disk has not what it says, nobody knows where.
  std::vector<sim::FaultStruck> lies_;
};

}  // namespace logquake::scenario
