// Starts and restarts one copy of a program, and notices crash loops.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "harness/scenario/kit.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/user_programs/world/running_program.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

class Supervisor {
 public:
  Supervisor(const ProgramPlan& program, const Platform& platform,
             std::shared_ptr<ProgramContext> context)
      : program_(program), platform_(platform), context_(std::move(context)) {}

  /// The node's program.
  [[noreturn]] void run(sim::Node& node);
  /// False if no process runs.
  bool stop();
  /// Sends SIGQUIT. False if no process runs.
  bool quit();
  void healed() { healed_ = platform_.simulation.now(); }
  bool is_finished() const { return is_finished_; }
  /// Whether a process runs, and has outlasted the start-up in which the last one failed.
  bool is_stable() const;
  /// What its first start waits for; empty if nothing.
  Phrase awaited() const { return context_->start_order.wait_of(program_).text; }
  const Phrase& last_failure() const { return last_failure_; }

 private:
  void await_start(sim::Node& node);
  void await_start_slot(sim::Node& node);
  void judge_exit(sim::Node& node, const ProgramExited& exit, const RunningProgram& running);

  const ProgramPlan& program_;
  const Platform& platform_;
  std::shared_ptr<ProgramContext> context_;
  std::optional<ProgramDisk> disk_;
  std::weak_ptr<RunningProgram> running_;
  std::optional<Instant> healed_;
  Instant started_;
  Duration probation_{};
  Duration back_off_{};
  Phrase last_failure_;
  int unexplained_failures_ = 0;  // in a row
  bool fails_without_faults_ = false;
  bool has_exited_ = false;
  bool has_found_open_transaction_ = false;  // at its last start
  bool has_started_ = false;
  bool is_waiting_for_slot_ = false;
  bool is_finished_ = false;
};

}  // namespace logquake::scenario
