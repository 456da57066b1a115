// The faults that were injected in a run, as its report lists and sums them up.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "reports/run_report.h"
#include "sim/base/phrase.h"
#include "sim/fault.h"
#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

class FaultLog {
 public:
  /// The plan must outlive this.
  explicit FaultLog(const sim::FaultPlan& plan);

  void add(const sim::FaultStruck& struck, const sim::TraceEvent& event,
           sim::Simulation& simulation);

  const std::vector<report::StruckFault>& faults() const { return faults_; }
  /// By kind; zero for those of the plan that were never injected.
  const std::map<std::string, std::int64_t>& counts() const { return counts_; }
  report::FaultSummary summary() const;

 private:
  struct Tally {
    Phrase noun;  // "broker crash"
    std::int64_t count = 0;
  };
  void tally(Phrase noun, Instant at);
  void tally(const sim::FaultStruck& struck, Instant at, sim::Simulation& simulation);

  const sim::FaultPlan& plan_;
  std::vector<report::StruckFault> faults_;
  std::map<std::string, std::int64_t> counts_;
  std::vector<Tally> tallies_;  // in the order of their first faults
  Instant first_{};
  Instant last_{};
};

}  // namespace logquake::scenario
