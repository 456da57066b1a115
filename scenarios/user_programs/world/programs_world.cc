#include "scenarios/user_programs/world/programs_world.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "models/database/statement_faults.h"
#include "scenarios/common/client_nodes.h"
#include "scenarios/user_programs/workloads/command_runner.h"
#include "scenarios/user_programs/world/supervisor.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"

namespace logquake::scenario {

namespace {

class ProgramsWorld : public World {
 public:
  ProgramsWorld(const std::vector<ProgramPlan>& programs, const std::vector<HttpWorkload>& requests,
                std::vector<Door> doors, std::optional<TlsFiles> tls, Duration start_patience,
                Platform& platform)
      : programs_(programs),
        requests_(requests),
        platform_(platform),
        context_(std::make_shared<ProgramContext>(platform.simulation, programs, std::move(doors),
                                                  start_patience)) {
    context_->tls = std::move(tls);
    share_program_context(platform.simulation, context_);
    auto& injector = platform.simulation.injector();
    database::StatementFaults::install(platform.simulation);
    injector.add_action("stop-program",
                        [this](std::string_view name) { return signal(name, &Supervisor::stop); });
    injector.add_action("dump-threads",
                        [this](std::string_view name) { return signal(name, &Supervisor::quit); });
    injector.add_action("delay-request", [this](std::string_view argument) -> Status {
      const auto delay = read_request_delay(argument);
      if (!delay || !supervisors_.contains(delay->machine))
        return Error{ErrorCode::not_found, format("\"{}\" names no copy of a program", argument)};
      context_->network.delay_request(*delay);
      return {};
    });
  }

  void start_load() override {
    for (const auto& program : programs_) {
      for (const auto& machine : program.machines) {
        const auto supervisor = supervisors_[machine] =
            std::make_shared<Supervisor>(program, platform_, context_);
        platform_.simulation.add_node(machine,
                                      [supervisor](sim::Node& node) { supervisor->run(node); },
                                      {.restart_delay = program.restart_delay});
      }
    }
    for (const auto& load : requests_)
      clients_.push_back(platform_.add_client("http", [&load](sim::Node& node, Progress& progress) {
        send_http_requests(node, load, progress);
      }));
  }

  // A program may be the workload itself, so it gets the scenario's whole length.
  bool load_done() const override {
    const auto is_finished = [](const auto& each) { return each.second->is_finished(); };
    return !context_->failure.empty() ||
           (are_finished(clients_) &&
            (is_stopped_ || std::ranges::all_of(supervisors_, is_finished)));
  }

  void stop_load() override {
    is_stopped_ = true;
    stop(clients_);
  }

  void healed(const std::set<std::string>& gone) override {
    for (const auto& machine : gone) supervisors_.erase(machine);
    for (const auto& [machine, supervisor] : supervisors_) supervisor->healed();
  }

  std::vector<Pending> pending() const override {
    if (!context_->failure.empty())
      return {{.line = dead_ends().front().pending, .kind = Pending::program_failure}};
    if (context_->has_obstacles())
      return {{.line = Phrase("a program has met an obstacle"), .kind = Pending::program_failure}};
    std::vector<Pending> all;
    for (const auto& [machine, supervisor] : supervisors_) {
      if (const auto awaited = supervisor->awaited(); !awaited.empty())
        all.push_back({Phrase("{} waits for {}", machine, awaited), {}});
      if (!supervisor->is_stable())
        all.push_back({Phrase("{} is restarting", machine), {}, supervisor->last_failure()});
    }
    return all;
  }

  std::vector<DeadEnd> dead_ends() const override {
    if (context_->failure.empty()) return {};
    return {{.pending = Phrase("a program cannot run"),
             .why = context_->failure,
             .is_only_late = true}};
  }

  std::vector<Phrase> idle() const override {
    std::vector<Phrase> lines;
    for (std::size_t at = 0; at < clients_.size(); ++at) {
      if (clients_[at]->done_so_far == 0)
        lines.push_back(Phrase("no HTTP request to {} succeeded: {}", requests_[at].program,
                               clients_[at]->trouble));
    }
    return lines;
  }

  std::map<std::string, std::int64_t> counts() const override {
    std::map<std::string, std::int64_t> counts;
    for (const auto& client : clients_) {
      counts["HTTP requests succeeded"] += client->done_so_far;
      counts["HTTP requests failed"] += client->failed;
    }
    return counts;
  }

  std::vector<report::Timing> timings(const std::vector<report::Flow>& /*flows*/) const override {
    std::vector<report::Timing> all;
    for (std::size_t at = 0; at < clients_.size(); ++at)
      all.push_back(clients_[at]->writes.timing(Phrase("HTTP clients"),
                                                Phrase("program {}", requests_[at].program)));
    return all;
  }

 private:
  /// `name` is a program or one of its copies.
  Status signal(std::string_view name, bool (Supervisor::*send)()) {
    bool was_running = false;
    for (const auto& [machine, supervisor] : supervisors_) {
      if (machine == name || machine.substr(0, machine.rfind('-')) == name)
        was_running |= (*supervisor.*send)();
    }
    if (was_running) return {};
    return Error{ErrorCode::not_found, format("{} is not running", name)};
  }

  const std::vector<ProgramPlan>& programs_;
  const std::vector<HttpWorkload>& requests_;
  Platform& platform_;
  std::shared_ptr<ProgramContext> context_;
  std::map<std::string, std::shared_ptr<Supervisor>> supervisors_;
  Loads clients_;
  bool is_stopped_ = false;
};

}  // namespace

std::unique_ptr<World> programs_world(const std::vector<ProgramPlan>& programs,
                                      const std::vector<HttpWorkload>& requests,
                                      std::vector<Door> doors, std::optional<TlsFiles> tls,
                                      Duration start_patience, Platform& platform) {
  return std::make_unique<ProgramsWorld>(programs, requests, std::move(doors), std::move(tls),
                                         start_patience, platform);
}

}  // namespace logquake::scenario
