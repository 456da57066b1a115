// Compares what read_committed consumers gave their drivers with the logs and the committed offsets.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/protocol/ids.h"
#include "scenarios/program_traffic/views/committed_logs.h"
#include "scenarios/program_traffic/views/driver_report.h"
#include "scenarios/program_traffic/views/driver_sends.h"
#include "scenarios/program_traffic/views/graceful_handovers.h"

namespace logquake::scenario::traffic {

class DriverReads {
 public:
  /// False for a consumer's report that comes before `subscribed`.
  bool on_report(const DriverReport& report, const CommittedLogs& logs, ClientProblems& problems);
  void on_fact(const sim::TraceEvent& event);
  void forget(const std::string& machine) { consumers_.erase(machine); }

  void add_unfinished(Instant healed, const CommittedLogs& logs, const DriverSends& sends,
                      ClientProblems& problems) const;
  std::int64_t delivered() const { return delivered_; }

 private:
  static constexpr std::int64_t no_commit = -1;

  struct Position {
    bool is_assigned = false;
    std::optional<std::int64_t> next{};
    /// After an assignment: the committed offsets at which it may start instead of `next`.
    std::set<std::int64_t> starts{};
    std::optional<std::int64_t> fetched_commit{};  // since its last record
    sim::EventId fact{};
  };
  struct Consumer {
    std::string group;
    std::map<kafka::TopicPartition, Position> positions{};
  };
  struct GroupPartition {
    std::int64_t committed = no_commit;
    std::set<std::int64_t> ever_committed;
    std::int64_t start = 0;  // auto.offset.reset may skip what is below
    std::set<std::int64_t> delivered;
  };
  struct Group {
    std::set<std::string> topics;
    std::set<std::string> machines;
    std::map<kafka::TopicPartition, GroupPartition> partitions;
    std::optional<Instant> progressed;  // in any partition: a backlog is read one after another
  };

  static void judge_record(const DriverReport& report, const Position& position,
                           const CommittedLogs& logs, ClientProblems& problems);
  void note_reset(Consumer& consumer, const kafka::TopicPartition& partition, std::int64_t offset);

  std::map<std::string, Consumer, std::less<>> consumers_;  // by machine
  std::map<std::string, Group> groups_;
  GracefulHandovers handovers_;
  std::int64_t delivered_ = 0;
};

}  // namespace logquake::scenario::traffic
