// What the user's handlers did in a failing run: their source lines and their output.
#pragma once

#include <string>
#include <vector>

#include "reports/run_report.h"
#include "sim/trace/trace.h"

namespace logquake::scenario {

class HandlerLog {
 public:
  void on_event(const sim::TraceEvent& event);

  bool has_source_lines() const { return !source_lines_.empty(); }
  /// The source lines before the last faults that hit a handler. Without such a fault, those before
  /// the violation's last event, or before the end.
  std::vector<std::string> source_lines(const report::RunReport& report) const;
  /// The last lines that the programs printed.
  std::vector<std::string> output() const;

 private:
  struct Entry {
    sim::EventId id;
    Instant at;
    std::string node;
    std::string text;  // of a source line: its file
    std::int64_t line = 0;
  };
  std::vector<std::string> lines_before(sim::EventId event, const std::string& node) const;

  std::vector<Entry> source_lines_;
  std::vector<Entry> interruptions_;
  std::vector<Entry> output_;
};

}  // namespace logquake::scenario
