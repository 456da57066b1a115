// One start of a real database server, and the task that reads its tables.
#pragma once

#include <deque>
#include <functional>
#include <memory>

#include "scenarios/real_database/database_machine.h"
#include "scenarios/user_programs/world/running_program.h"

namespace logquake::scenario::real_database {

/// Its tasks share it.
class ServerProcess : public std::enable_shared_from_this<ServerProcess> {
 public:
  ServerProcess(sim::Node& node, DatabaseMachine& machine);

  /// The node's program.
  [[noreturn]] void run();
  /// PostgreSQL's fast shutdown.
  void shut_down();
  /// Blocks until a reading that began after this call has ended.
  /// `respond` follows the reading's events at once, and so precedes a fault that they trigger.
  void catch_up(const SqlStream::Seen& seen, std::int32_t session, std::function<void()> respond);

  sim::Node& node() { return node_; }
  DatabaseMachine& machine() { return machine_; }
  LocalPort& port() { return port_; }

 private:
  [[noreturn]] void watch();
  bool read_once(ContentsReader& reader);
  void recover(const Reading& reading);
  void admit_clients();
  void release(std::size_t responses, bool were_read);

  sim::Node& node_;
  DatabaseMachine& machine_;
  RunningProgram program_;
  LocalPort port_;
  std::shared_ptr<sim::Listener> listener_;
  sim::Signal changed_;
  SqlStream::Seen unread_;  // since the last reading began
  std::int32_t last_writer_ = 0;
  std::deque<std::function<void()>> held_;  // responses
  std::size_t released_ = 0;
  bool is_stopping_ = false;
};

}  // namespace logquake::scenario::real_database
