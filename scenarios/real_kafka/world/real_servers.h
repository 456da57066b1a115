// The nodes whose programs are Kafka's real brokers, controllers or Connect workers.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/user_programs/world/running_program.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::real {

/// Their tasks share it, because they outlive the world.
class RealServers : public std::enable_shared_from_this<RealServers> {
 public:
  /// `others` are the programs that these may connect to, besides each other and the `doors`.
  RealServers(sim::Simulation& simulation, std::vector<ProgramPlan> own,
              const std::vector<ProgramPlan>& others, std::vector<Door> doors);

  /// Adds the nodes. Each starts once `may_start`, which may be null, is true.
  void place(const std::shared_ptr<const bool>& may_start);
  /// Leaves Log4j's lines below that level out of the trace.
  void hide_logs_below(const std::string& level);
  /// SIGTERM, and then a restart. Errors: not_found, unreachable.
  Status stop(std::string_view machine);
  /// "broker-1 name=value ...": adds the settings, and restarts it. Errors: not_found.
  Status reconfigure(std::string_view argument);
  /// Changes what the machine runs from its next start on.
  void change_program(std::string_view machine, const std::function<void(ProgramPlan&)>& change);

  ProgramContext& context() { return context_; }
  /// Why the run cannot be judged; empty if it can.
  const Phrase& failure() const { return context_.failure; }
  /// Whether that is a server which keeps exiting after the faults have healed.
  bool has_crash_loop() const { return has_crash_loop_; }

 private:
  struct Machine {
    std::optional<ProgramDisk> disk;
    std::weak_ptr<RunningProgram> running;
    std::string first_exception;      // that its current process has printed
    int failed_starts = 0;            // since the faults have healed
    bool is_in_hidden_entry = false;  // of its log
  };

  [[noreturn]] void run(sim::Node& node, const ProgramPlan& program);

  sim::Simulation& simulation_;
  std::vector<ProgramPlan> programs_;  // the own ones first
  std::size_t own_;
  ProgramContext context_;
  bool has_crash_loop_ = false;
  std::map<std::string, Machine, std::less<>> machines_;
};

}  // namespace logquake::scenario::real
