#include "scenarios/program_traffic/world/traffic_world.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/views/activity.h"
#include "scenarios/program_traffic/views/driver_history.h"
#include "scenarios/program_traffic/views/seen_clients.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {
namespace {

class TrafficWorld : public World {
 public:
  TrafficWorld(Platform& platform, std::vector<ProgramPlan> programs, bool has_servers,
               std::set<std::string> checked_by_output, CatchUp::Options options)
      : simulation_(platform.simulation),
        programs_(std::move(programs)),
        processes_(sim::SharedView<Processes>().fed_by(simulation_.trace())),
        lag_(sim::SharedView<ConsumerLag>().fed_by(simulation_.trace())),
        outputs_(sim::SharedView<AwaitedOutputs>().fed_by(simulation_.trace())),
        activity_(platform.listening(std::make_shared<Activity>())),
        seen_(platform.listening(std::make_shared<SeenClients>())),
        has_servers_(has_servers),
        checked_by_output_(std::move(checked_by_output)),
        recovery_(options.recovery.value_or(0s)),
        has_other_checks_(!options.expects_only_leads_to),
        catch_up_(options) {
    if (options.recovery) drivers_ = sim::SharedView<DriverHistory>().fed_by(simulation_.trace());
  }

  void start_load() override {}
  bool load_done() const override { return true; }

  bool is_settled() const override {
    const auto now = simulation_.now();
    if (now < next_sample_ || !processes_->healed_at()) return is_over_;
    // A sample may compare every input with its output, so long waits take fewer.
    next_sample_ = now + (now - processes_->due_until(now) < 1min ? 1s : 5s);
    is_over_ = catch_up_.is_over({.now = now,
                                  .last_activity = activity_->latest(),
                                  .poll_interval = activity_->poll_interval(),
                                  .has_unfinished_work = activity_->has_unfinished_writes() ||
                                                         activity_->may_poll_again() ||
                                                         !lag_->behind().empty(),
                                  .due_lags = lag_->behind(processes_->due_until(now)),
                                  .missing = outputs_->count(),
                                  .has_had_faults = processes_->has_had_faults(),
                                  .have_all_exited = have_all_exited()});
    if (drivers_) is_over_ = are_drivers_done(now);
    return is_over_;
  }

  // Lag that has stopped shrinking is a finding, and must not keep `leads-to` from its verdict.
  std::vector<Pending> pending() const override {
    std::vector<Pending> lines;
    if (is_over_) return lines;
    for (const auto& lag : lag_->behind(processes_->due_until(simulation_.now())))
      lines.push_back({.line = lag.line(),
                       .clause = std::string(excuses::program_lasting_lag.clause),
                       .lag = lag.end - lag.offset});
    return lines;
  }

  std::vector<Phrase> idle() const override {
    std::vector<Phrase> lines;
    if (!has_servers_) return lines;
    for (const auto& program : programs_) {
      if (has_worked(program) || needs_no_data(program)) continue;
      lines.push_back(Phrase(
          "program {} {}{}", program.name,
          activity_->has_connected(program.name)
              ? "read and wrote no record and no row after its start-up"
              : "never connected to a broker or a database",
          is_finished_job(program)
              ? Phrase(
                    "; to test an admin job, expect a line of its `output`, with program = \"{}\"",
                    program.name)
              : ""));
    }
    return lines;
  }

  std::vector<report::SeenProgram> seen_programs() const override { return seen_->programs(); }

  std::vector<report::LinkStatus> links() const override {
    const auto lags = lag_->behind(processes_->due_until(simulation_.now()), outputs_->count());
    std::vector<report::LinkStatus> all;
    for (const auto& program : programs_) all.push_back(status_of(program, lags));
    return all;
  }

 private:
  /// Drivers say what they still wait for, so nothing has to be guessed from their silence.
  bool are_drivers_done(Instant now) const {
    if (!drivers_->unfinished().empty())
      return now - processes_->healed_at().value_or(now) >= recovery_;
    return is_over_ || (lag_->behind().empty() && outputs_->count().all == 0 && !has_other_checks_);
  }

  report::LinkStatus status_of(const ProgramPlan& program, const std::vector<Lag>& lags) const {
    using enum report::LinkState;
    auto status = activity_->failures().status(Phrase("program {}", program.name));
    // One that has never worked may only lack a library, and a job may end with an error.
    status.needs_backlog = true;
    const auto lag = std::ranges::find(lags, program.name, &Lag::program);
    if (lag == lags.end() || !has_worked(program)) return status;
    const bool is_running = std::ranges::any_of(processes_->all(), [&](const Process& each) {
      return each.program == program.name && each.is_running();
    });
    const auto stuck = is_running ? lag_->why_stuck(*lag) : "";
    if (status.state == working || (status.state == retrying && !stuck.empty()))
      status = {.link = status.link,
                .state = waiting,
                .error = Phrase("it is at offset {} of {} in {}{}{}", lag->offset, lag->end,
                                lag->partition, stuck.empty() ? "" : Phrase(", and "), stuck),
                .waits_forever = !stuck.empty()};
    status.has_backlog = true;
    return status;
  }

  bool has_worked(const ProgramPlan& program) const {
    return activity_->has_worked(program.name, !program.ports.empty());
  }

  bool is_finished_job(const ProgramPlan& program) const {
    return activity_->has_connected(program.name) && !activity_->is_data_client(program.name) &&
           std::ranges::all_of(program.machines, [this](const std::string& machine) {
             return activity_->has_succeeded(machine);
           });
  }

  /// Beside working programs, one that uses no server may be their stub, and a job may set them up.
  /// Exit code 0 is not enough for that: a producer whose topic is misspelt also connects, sends
  /// nothing and exits.
  bool needs_no_data(const ProgramPlan& program) const {
    const bool do_others_work =
        std::ranges::any_of(programs_, [this](const auto& each) { return has_worked(each); });
    if (!activity_->has_connected(program.name)) return do_others_work;
    return is_finished_job(program) &&
           (checked_by_output_.contains(program.name) ||
            (do_others_work && activity_->is_admin_client(program.name)));
  }

  bool have_all_exited() const {
    return std::ranges::all_of(programs_, [this](const ProgramPlan& program) {
      return std::ranges::all_of(program.machines, [&](const std::string& machine) {
        const auto* process = processes_->on(machine);
        return process != nullptr && !process->is_running() &&
               simulation_.now() > process->ended_at + program.restart_delay;
      });
    });
  }

  sim::Simulation& simulation_;
  std::vector<ProgramPlan> programs_;
  std::shared_ptr<const Processes> processes_;
  std::shared_ptr<const ConsumerLag> lag_;
  std::shared_ptr<const AwaitedOutputs> outputs_;
  std::shared_ptr<const Activity> activity_;
  std::shared_ptr<const SeenClients> seen_;
  bool has_servers_;
  std::set<std::string> checked_by_output_;
  std::shared_ptr<const DriverHistory> drivers_;  // null without `client-api`
  Duration recovery_;
  bool has_other_checks_;
  // The runner polls is_settled(); a timer of our own would change the run.
  mutable CatchUp catch_up_;
  mutable Instant next_sample_{};
  mutable bool is_over_ = false;
};

}  // namespace

std::unique_ptr<World> traffic_world(Platform& platform, std::vector<ProgramPlan> programs,
                                     bool has_servers, std::set<std::string> checked_by_output,
                                     CatchUp::Options options) {
  return std::make_unique<TrafficWorld>(platform, std::move(programs), has_servers,
                                        std::move(checked_by_output), options);
}

}  // namespace logquake::scenario::traffic
