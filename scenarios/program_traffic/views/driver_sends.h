// Compares what idempotent and transactional producers told their drivers with the logs.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/program_traffic/views/committed_logs.h"
#include "scenarios/program_traffic/views/driver_report.h"

namespace logquake::scenario::traffic {

class DriverSends {
 public:
  /// False if the report contradicts the driver's earlier ones, as an id that is sent twice.
  bool on_report(const DriverReport& report, const CommittedLogs& logs, ClientProblems& problems);
  void on_changes(const CommittedLogs::Changes& changes, ClientProblems& problems);
  /// A broker has rightly refused a batch, so that the machine's present sends may fail.
  void allow_failures(const std::string& machine);
  /// Its process has ended, so its sends get no result.
  void forget(const std::string& machine) { producers_.erase(machine); }

  void add_unfinished(Instant healed, ClientProblems& problems) const;
  bool is_copied(const LoggedRecord& input) const {
    return copies_.contains({input.partition, input.offset});
  }
  bool is_copier(const std::string& machine) const { return copiers_.contains(machine); }
  std::int64_t acknowledged() const { return acknowledged_; }

 private:
  using Place = std::pair<kafka::TopicPartition, std::int64_t>;
  struct Transaction {
    DriverReport::Verb state = DriverReport::Verb::begin;
    Instant began{};
    std::vector<std::string> ids{};
  };
  struct Send {
    DriverReport call{};
    sim::EventId producer{};  // its first send
    std::shared_ptr<Transaction> transaction{};
    const LoggedRecord* stored = nullptr;
    bool has_failed = false;
    bool may_fail = false;
    bool follows_sequence_gap = false;
  };
  struct Producer {
    std::optional<sim::EventId> first_send;
    std::set<std::string> unresolved;
    std::set<std::string> failed;  // since the last acknowledgement
    std::shared_ptr<Transaction> transaction;
    Instant last_success{};
  };

  bool on_result(const DriverReport& report, const CommittedLogs& logs, ClientProblems& problems);
  void on_flush(const DriverReport& report, ClientProblems& problems);
  void on_fatal(const DriverReport& report, ClientProblems& problems);
  void on_visible(Send& send, const LoggedRecord& record, ClientProblems& problems);
  static void judge_outcome(const Send& send, ClientProblems& problems);

  std::map<std::string, Send> sends_;
  std::map<std::string, Producer> producers_;  // by machine
  std::map<std::pair<sim::EventId, kafka::TopicPartition>, std::string>
      latest_;                                   // by producer and partition
  std::map<Place, const LoggedRecord*> copies_;  // by their input
  std::set<std::string> copiers_;
  std::int64_t acknowledged_ = 0;
};

}  // namespace logquake::scenario::traffic
