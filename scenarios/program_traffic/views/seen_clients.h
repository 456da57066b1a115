// The client settings and the commit order that programs show in their requests.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "models/protocol/ids.h"
#include "reports/seen_program.h"
#include "scenarios/platform/views/processes.h"
#include "scenarios/program_traffic/facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {

/// The wire does not show which record a write belongs to. So only those commits count that leave
/// nothing fetched uncommitted: a write before the next fetch must then be for a committed record.
class SeenClients {
 public:
  void on_fact(const sim::TraceEvent& event);

  std::vector<report::SeenProgram> programs() const;

 private:
  struct Group {
    std::set<std::string> topics;
    std::int64_t session_timeout_ms = 0;
    std::int64_t after = 0;
    std::int64_t before = 0;
    bool commits = false;
    bool is_transactional = false;
  };
  struct Program {
    std::map<std::string, Group> groups;
    std::map<std::string, bool> reads_committed;  // by fetched topic
    std::vector<report::SeenProducer> producers;
  };
  /// Of one process, since it last fetched records.
  struct Round {
    bool has_fetched = false;
    bool has_written = false;
    std::set<kafka::TopicPartition> unacknowledged;  // partitions
    std::string committed_by;  // the group whose commit has covered everything
    bool is_counted_as_after = false;
  };

  void on_commit(const Process& process, const CommitSent& commit);
  void on_send(const Process& process, const ProduceSent& sent);
  void on_write(const Process& process);
  static report::SeenConsumer consumer_of(const Program& program, const std::string& name,
                                          const Group& group);

  sim::SharedView<Processes> processes_;
  std::map<std::string, Program> programs_;
  std::map<std::size_t, Round> rounds_;  // by process
  std::set<std::string> http_servers_;
};

}  // namespace logquake::scenario::traffic
