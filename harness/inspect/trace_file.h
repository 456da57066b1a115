// trace.jsonl while the run runs: facts, or every fact of every level and every event of the kernel,
// a line each. `logquake schema trace` promises the lines' shape.
#pragma once

#include <cstdio>
#include <memory>
#include <string>

#include "reports/run_report.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/base/result.h"
#include "sim/network/message_recorder.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// Writes a run as it happens and keeps nothing in memory; what is written is in the file even
/// where the process dies with the next event.
class TraceFile {
 public:
  /// Errors: io_error: the file cannot be created.
  static Result<std::unique_ptr<TraceFile>> create(const std::string& path);
  TraceFile(const TraceFile&) = delete;
  TraceFile& operator=(const TraceFile&) = delete;
  ~TraceFile();

  /// Writes every fact and every event of the kernel from now on. The simulation must not outlive
  /// this.
  void watch(sim::Simulation& simulation);
  /// The same with the secrets hidden.
  void watch_hiding(sim::Simulation& simulation, const report::Secrets& secrets);
  /// Writes one fact; into a file of its own, one message.
  void add(const sim::RecordedFact& fact);
  void add(const sim::RecordedMessage& message);
  /// After the run. Errors: no_space, io_error: some of the lines are missing.
  Status close();
  const std::string& path() const { return path_; }

 private:
  TraceFile(std::string path, std::FILE* file);
  void write(std::string line);

  std::string path_;
  std::FILE* file_;
  int trouble_ = 0;  // the first errno
  sim::EventLog events_;
};

/// Cuts off the line that a process was writing when it died; one that died before it wrote any
/// leaves an empty file.
void end_trace_of_dead_run(const std::string& path);

/// Sets the events, facts and simulated time of such a run to what its trace has.
void count_trace_of_dead_run(const std::string& path, report::RunReport& report);

}  // namespace logquake::scenario
