// Checks that no record repeats after a graceful rebalance whose commits all succeeded (S-PRG-33).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "scenarios/program_traffic/views/driver_report.h"
#include "sim/trace/trace.h"

namespace logquake::scenario::traffic {

/// A consumer with auto-commit commits its position before it gives up a partition. It may fail to
/// do so without a trace on the wire, for example when it has no coordinator. So a rebalance counts
/// as graceful only if nothing has gone wrong since a commit of that consumer succeeded.
class GracefulHandovers {
 public:
  void on_report(const std::string& group, const DriverReport& report, ClientProblems& problems);
  void on_fact(const sim::TraceEvent& event);

 private:
  struct Consumer {
    bool commits_automatically = false;
    std::optional<Instant> committed{};  // when a commit of it last succeeded
    std::map<kafka::TopicPartition, DriverReport> last_records{};  // since its last seek
  };
  struct Handover {
    DriverReport last_record;
    Instant committed;
    sim::EventId revocation;
  };

  std::map<std::string, Consumer, std::less<>> consumers_;                       // by machine
  std::map<std::pair<std::string, kafka::TopicPartition>, Handover> handovers_;  // by group
  Instant troubled_until_{};
};

}  // namespace logquake::scenario::traffic
