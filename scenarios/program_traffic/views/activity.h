// When users' programs last moved data, and the signs that they will do so again.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/protocol/ids.h"
#include "scenarios/common/link_history.h"
#include "scenarios/platform/views/processes.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {

class Activity {
 public:
  void on_fact(const sim::TraceEvent& event);

  /// The last start, assignment, fetch of records, send, change of rows, or request to a stub.
  Instant latest() const { return latest_; }
  /// The longest time that a program is known to rest between two SELECTs.
  Duration poll_interval() const;
  /// Whether a process has run one SELECT and nothing since, as a slow poller would.
  bool may_poll_again() const;
  /// Whether a send is unacknowledged, or a transaction is open.
  bool has_unfinished_writes() const;
  bool has_connected(const std::string& program) const { return connected_.contains(program); }
  /// Whether it has fetched a record, sent one successfully, or run SQL. A consumer or a server waits for
  /// input, so what it runs at start-up does not count: ORMs read the catalogue, and migrations write.
  bool has_worked(const std::string& program, bool is_server) const;
  /// The exits of programs with an error.
  const LinkHistory& failures() const { return failures_; }
  /// Whether a process has exited there with code 0.
  bool has_succeeded(const std::string& machine) const { return succeeded_.contains(machine); }
  /// Whether it has joined a group, or tried to fetch, send or change rows.
  bool is_data_client(const std::string& program) const { return data_clients_.contains(program); }
  /// Whether it has sent an admin request or a DDL statement.
  bool is_admin_client(const std::string& program) const { return admins_.contains(program); }

 private:
  struct State {
    std::optional<Instant> read_at;
    std::optional<Instant> first_statement;
    bool was_disturbed = false;  // by a fault since then
    std::optional<Duration> last_rest;
    std::set<kafka::TopicPartition> unacknowledged;  // partitions
  };

  void on_traffic(const Process& process, const sim::TraceEvent& event);

  sim::SharedView<Processes> processes_;
  std::map<std::string, State> machines_;
  std::set<std::string> open_transactions_;
  std::set<std::string> connected_;
  std::set<std::string> working_;
  std::set<std::string> sql_clients_;
  std::set<std::string> consumers_;
  std::set<std::string> called_;  // that have answered an HTTP request
  LinkHistory failures_;
  std::set<std::string> succeeded_;
  std::set<std::string> data_clients_;
  std::set<std::string> admins_;
  Instant latest_{};
  Duration longest_rest_{};
};

}  // namespace logquake::scenario::traffic
