// All that drivers have reported, and where it contradicts the brokers. Share it with SharedView.
#pragma once

#include <optional>
#include <string>

#include "scenarios/program_traffic/views/driver_reads.h"
#include "scenarios/program_traffic/views/driver_sends.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {

class DriverHistory {
 public:
  void on_fact(const sim::TraceEvent& event);

  /// Those that the latest event has shown.
  const ClientProblems& problems() const { return problems_; }
  /// Work from before healing that is not done yet.
  ClientProblems unfinished() const;
  /// Why the library cannot be judged any more; empty if it can.
  const Phrase& doubt() const { return doubt_; }
  bool were_all_errors_retriable() const { return were_all_errors_retriable_; }
  std::optional<Instant> healed_at() const { return healed_at_; }
  const DriverSends& sends() const { return sends_; }
  const DriverReads& reads() const { return reads_; }

 private:
  void on_line(const std::string& line, const sim::TraceEvent& event);

  CommittedLogs logs_;
  DriverSends sends_;
  DriverReads reads_;
  ClientProblems problems_;
  Phrase doubt_;
  std::optional<Instant> healed_at_;
  bool were_all_errors_retriable_ = true;
};

}  // namespace logquake::scenario::traffic
