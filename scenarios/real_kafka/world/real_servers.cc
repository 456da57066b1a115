#include "scenarios/real_kafka/world/real_servers.h"

#include <algorithm>
#include <utility>

#include "scenarios/real_kafka/plan/launches.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/setting_values.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::scenario::real {
namespace {

std::vector<ProgramPlan> followed_by(std::vector<ProgramPlan> first,
                                     const std::vector<ProgramPlan>& more) {
  first.insert(first.end(), more.begin(), more.end());
  return first;
}

}  // namespace

RealServers::RealServers(sim::Simulation& simulation, std::vector<ProgramPlan> own,
                         const std::vector<ProgramPlan>& others, std::vector<Door> doors)
    : simulation_(simulation),
      programs_(followed_by(std::move(own), others)),
      own_(programs_.size() - others.size()),
      context_(simulation, programs_, std::move(doors), Duration::zero()) {}

void RealServers::place(const std::shared_ptr<const bool>& may_start) {
  simulation_.trace().subscribe([weak = weak_from_this()](const sim::TraceEvent& event) {
    const auto* output = event.as<ProgramOutput>();
    const auto self = output != nullptr ? weak.lock() : nullptr;
    if (!self || output->line.find("Exception: ") == std::string::npos) return;
    const auto machine = self->machines_.find(event.node_name);
    if (machine != self->machines_.end() && machine->second.first_exception.empty())
      machine->second.first_exception = trimmed_value(output->line);
  });
  for (std::size_t at = 0; at < own_; ++at) {
    const auto& program = programs_[at];
    machines_[program.machines.front()];
    simulation_.add_node(program.machines.front(),
                         [self = shared_from_this(), &program, may_start, at](sim::Node& node) {
                           while (may_start && !*may_start) node.sleep_for(100ms);
                           // Java seeds `new Random()` from the clock. Brokers that start together
                           // can draw the same directory id, and the second one cannot register.
                           node.sleep_for(static_cast<int>(at) * 3ms);
                           self->run(node, program);
                         },
                         {.group = program.name == "controller" ? "kraft" : program.name});
  }
}

void RealServers::hide_logs_below(const std::string& level) {
  if (level != "error" && level != "warn") return;
  context_.hides_output = [this, level](sim::Node& node, const ProgramFrame& frame) {
    if (frame.id != 2) return false;
    const auto& text = frame.bytes;
    // An entry's stack trace follows in further writes.
    auto& is_hidden = machines_.at(node.name()).is_in_hidden_entry;
    if (text.starts_with("INFO ")) is_hidden = true;
    if (text.starts_with("WARN ")) is_hidden = level == "error";
    if (text.starts_with("ERROR ") || text.starts_with("FATAL ") || text.starts_with("Exception"))
      is_hidden = false;
    return is_hidden;
  };
}

void RealServers::run(sim::Node& node, const ProgramPlan& program) {
  auto& machine = machines_.at(node.name());
  if (!machine.disk) machine.disk.emplace(node, *context_.host);
  const auto running = std::make_shared<RunningProgram>(node, program, context_, *machine.disk);
  machine.running = running;
  machine.first_exception.clear();
  machine.is_in_hidden_entry = false;
  const auto exit = context_.failure.empty() ? running->run() : std::nullopt;
  machine.running.reset();
  if (exit && !context_.has_obstacles()) {
    const auto why = format("exit code {}{}{}", exit->code, exit->last_line.empty() ? "" : ": ",
                            exit->last_line);
    // A server that cannot start prints the reason first, and then the errors of its shutdown.
    const auto at_start = machine.first_exception.empty()
                              ? why
                              : format("exit code {}: {}", exit->code, machine.first_exception);
    const auto& injector = simulation_.injector();
    if (!exit->was_stopped && injector.struck().empty()) {
      context_.fail(node, "the real server stopped before any fault, with " + at_start);
    } else if (!exit->was_stopped && !injector.is_armed() && ++machine.failed_starts == 3) {
      // The small heap is our choice.
      has_crash_loop_ = (why + at_start).find("OutOfMemoryError") == std::string::npos;
      context_.fail(node,
                    "the real server does not start again after the faults, with " + at_start);
    } else {
      node.exit(why);
    }
  }
  for (;;) node.sleep_for(1h);
}

Status RealServers::stop(std::string_view name) {
  const auto machine = machines_.find(name);
  if (machine == machines_.end())
    return Error{ErrorCode::not_found, format("there is no such server \"{}\"", name)};
  const auto running = machine->second.running.lock();
  if (!running) return Error{ErrorCode::unreachable, format("{} does not run", name)};
  running->stop();
  return {};
}

void RealServers::change_program(std::string_view machine,
                                 const std::function<void(ProgramPlan&)>& change) {
  for (auto& program : programs_) {
    if (program.machines.front() == machine) change(program);
  }
}

Status RealServers::reconfigure(std::string_view argument) {
  const auto name = argument.substr(0, argument.find(' '));
  std::string lines(argument.substr(name.size()));
  std::ranges::replace(lines, ' ', '\n');
  for (auto& program : programs_) {
    if (program.machines.front() != name) continue;
    program.environment[properties_variable] += lines + "\n";
    (void)stop(name);  // one that is down reads them at its next start
    return {};
  }
  return Error{ErrorCode::not_found, format("there is no such server \"{}\"", name)};
}

}  // namespace logquake::scenario::real
