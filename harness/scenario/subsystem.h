// A kit that simulates several systems is composed of one Subsystem for each.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/kit.h"

namespace logquake::scenario {

/// One system's share of a Setup: its workloads, checkers and fault targets.
class Subsystem {
 public:
  virtual ~Subsystem() = default;

  /// Each returns false where the workload type or the checker belongs to another system.
  virtual bool add_workload(const std::string& type, TableReader& parameters) = 0;
  virtual bool add_checker(const std::string& name, TableReader& parameters,
                           std::optional<CheckerFactory>& made) = 0;
  /// The checkers that watch every run; an [[expect]] may name each of them as well.
  virtual std::vector<CheckerFactory> checkers() const = 0;
  virtual void add_targets(FaultTargets& targets) const = 0;
  virtual Duration further_settle() const = 0;
};

}  // namespace logquake::scenario
