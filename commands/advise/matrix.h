// What the pipeline survives: one fault at a time on each component.
#pragma once

#include <vector>

#include "commands/advise/advice.h"
#include "commands/advise/experiments.h"

namespace logquake::scenario::advice {

class Matrix {
 public:
  Matrix(Experiments& experiments, std::uint64_t seed);

  /// A run for each node and fault.
  Sample runs(const Sets& sets);
  /// `fixes` may be empty. Adds the scenario of each cell to `files`.
  std::vector<Survival> cells(const Sets& fixes, std::vector<NamedFile>& files);

 private:
  void add(const std::string& component, const char* fault, const sim::FaultPlan& plan);

  Experiments& experiments_;
  std::uint64_t seed_;
  std::vector<Survival> cells_;  // one for each script; those of one cell are neighbours
  std::vector<Value> scripts_;
};

}  // namespace logquake::scenario::advice
