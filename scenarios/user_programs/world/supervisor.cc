#include "scenarios/user_programs/world/supervisor.h"

#include <algorithm>
#include <csignal>
#include <utility>

#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

bool awaits_setup(sim::Simulation& simulation, const ProgramPlan& program) {
  return simulation.find_node(test_client_node) != nullptr &&
         std::ranges::any_of(program.after, [&simulation](const std::string& name) {
           return servers_in_setup(simulation)->contains(name);
         });
}

}  // namespace

void Supervisor::run(sim::Node& node) {
  std::shared_ptr<RunningProgram> running;
  if (!disk_) disk_.emplace(node, *context_->host);
  await_start(node);
  if (!is_finished_ && context_->failure.empty()) {
    if (back_off_ > program_.restart_delay) node.sleep_for(back_off_ - program_.restart_delay);
    if (context_->shares_start_up(program_)) await_start_slot(node);
    running_ = running = std::make_shared<RunningProgram>(node, program_, *context_, *disk_);
    started_ = node.simulation().now();
    has_found_open_transaction_ = platform_.has_open_transactions();
    const auto exit = running->run();
    running_.reset();
    if (exit) {
      // After an obstacle it would fail in the same way, and an exit code is not its fault.
      const bool is_restarted =
          !context_->has_obstacles() && program_.restarts_after(exit->code, exit->was_stopped);
      if (!context_->has_obstacles()) {
        node.record(*exit);
        judge_exit(node, *exit, *running);
      }
      context_->start_order.exited(node.name(), exit->code == 0 && !exit->was_stopped,
                                   is_restarted);
      if (is_restarted) node.exit(format("exit code {}", exit->code));
    }
  }
  // The node stays up, because healing would start it again.
  is_finished_ = true;
  for (;;) node.sleep_for(1h);
}

void Supervisor::await_start(sim::Node& node) {
  for (; context_->failure.empty(); node.sleep_for(50ms)) {
    const auto wait = context_->start_order.wait_of(program_);
    if (wait.text.empty()) {
      if (awaits_setup(node.simulation(), program_)) continue;
      return;
    }
    if (context_->has_obstacles()) continue;
    if (wait.is_in_vain) {
      context_->fail(node, format("never started: `after` waits for {}, but that has failed and is "
                                  "not restarted",
                                  wait.text));
    } else if (healed_ && node.simulation().now() > *healed_ + context_->start_patience) {
      context_->fail(node, format("never started: `after` still waits for {}; correct its `ports`, "
                                  "or take it out of `after`",
                                  wait.text));
    }
  }
}

// Runs share a snapshot only if the program starts at the same time in both.
void Supervisor::await_start_slot(sim::Node& node) {
  const Duration slot = std::exchange(has_started_, true) ? program_.restart_slot : 1s;
  const auto late = node.simulation().now().time_since_epoch() % slot;
  is_waiting_for_slot_ = true;
  if (late > 0s) node.sleep_for(slot - late);
  is_waiting_for_slot_ = false;
}

bool Supervisor::stop() {
  const auto running = running_.lock();
  if (running) running->stop();
  return running != nullptr;
}

bool Supervisor::quit() {
  const auto running = running_.lock();
  if (running) running->deliver({loader::FrameKind::signal, SIGQUIT});
  return running != nullptr;
}

bool Supervisor::is_stable() const {
  if (is_waiting_for_slot_) return false;
  return is_finished_ || last_failure_.empty() ||
         (!running_.expired() && platform_.simulation.now() > started_ + probation_);
}

void Supervisor::judge_exit(sim::Node& node, const ProgramExited& exit,
                            const RunningProgram& running) {
  constexpr int loop_length = 3;
  constexpr Duration recovery = 30s;  // chosen: servers have restarted and elected their leaders
  const bool has_used_network = running.has_used_network();
  const auto lifetime = node.simulation().now() - started_;
  const bool is_first = !std::exchange(has_exited_, true);
  const bool has_failed = exit.code != 0 && !exit.was_stopped;
  if (!has_failed || lifetime > 10s) back_off_ = {};
  // A consumer that fails on one record first waits for its predecessor's session to expire.
  if (!has_failed || lifetime > 2min) unexplained_failures_ = 0;
  if (!has_failed) {
    last_failure_ = {};
    return;
  }

  back_off_ = std::clamp(2 * back_off_, program_.restart_delay, program_.restart_delay_max);
  probation_ = std::min<Duration>(lifetime, 10s) + 1s;
  last_failure_ = Phrase("exit code {}{}{}", exit.code,
                         exit.last_line.empty() ? "" : Phrase("; it printed: "), exit.last_line);
  if (!platform_.has_had_faults() || (is_first && !has_used_network)) fails_without_faults_ = true;
  // The default transaction.timeout.ms, and the interval at which the coordinator checks it.
  constexpr Duration transaction_recovery = 70s;
  const auto wait = has_found_open_transaction_ ? recovery + transaction_recovery : recovery;
  const bool has_recovered = healed_ && started_ > *healed_ + wait && platform_.is_at_rest();
  const bool is_unexplained =
      has_recovered || !platform_.has_had_faults() || (fails_without_faults_ && !has_used_network);
  unexplained_failures_ = is_unexplained ? unexplained_failures_ + 1 : 0;
  if (unexplained_failures_ < loop_length) return;
  if (fails_without_faults_) {
    // A framework's last line is often only "startup failed".
    context_->fail(node, ProgramFailed{"crash loop: " + last_failure_,
                                       ProgramFailed::Cause::crash_loop, running.last_rejection()});
  } else {
    node.record(ProgramCrashLoop{program_.name,
                                 format("{} stays in a crash loop after the faults have healed: {}",
                                        node.name(), last_failure_)});
  }
}

}  // namespace logquake::scenario
