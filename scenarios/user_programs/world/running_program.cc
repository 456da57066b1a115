#include "scenarios/user_programs/world/running_program.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <map>
#include <utility>

#include "harness/programs/prepared_volume.h"
#include "harness/run/run_programs.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

using loader::FrameKind;

RunningProgram::RunningProgram(sim::Node& node, const ProgramPlan& program, ProgramContext& context,
                               ProgramDisk& disk)
    : node_(node),
      program_(program),
      context_(context),
      disk_(disk),
      shares_start_up_(context.shares_start_up(program)),
      // A shared start-up must read the same clock in every run, whenever the node was booted.
      clock_origin_(shares_start_up_ ? node.now() : Instant()),
      input_arrived_(node, "input for a program"),
      sockets_(node, context.network,
               {std::bind_front(&RunningProgram::deliver, this),
                std::bind_front(&RunningProgram::unsupported, this),
                context.server_protocol ? std::bind_front(context.server_protocol, std::ref(node))
                                        : decltype(ProgramSockets::Callbacks::accept)(),
                program.is_spared}),
      console_(node, program) {}

std::optional<ProgramExited> RunningProgram::run(
    const std::function<bool(const ProgramFrame&)>& intercept) {
  if (node_.name() != test_client_node) node_.record(ProgramStarted{program_.name});
  const auto process = context_.host->start(launch());
  const auto goes_on = [this] { return !exit_code_ && context_.failure.empty(); };
  while (goes_on()) {
    for (const auto& frame : process->turn(next_input())) {
      // The process has run ahead. A fault may fall between any two of its frames.
      if (frame.at > monotonic()) node_.sleep_for(Duration(frame.at - monotonic()));
      if (goes_on() && !(intercept && intercept(frame))) perform(frame);
    }
  }
  if (const auto status = console_.flush(); !status) context_.fail(node_, status.error().message);
  sockets_.close_all();
  if (!context_.failure.empty()) return std::nullopt;
  return ProgramExited{program_.name, *exit_code_, is_stopping_, console_.last_line()};
}

void RunningProgram::stop() {
  if (std::exchange(is_stopping_, true)) return;
  node_.spawn("stop", [this] {
    node_.record(ProgramStopping{program_.name});
    deliver({FrameKind::signal, SIGTERM});
    node_.sleep_for(program_.stop_grace);
    exit_code_ = exit_code_.value_or(128 + SIGKILL);
    input_arrived_.notify_all();
  });
}

ProgramLaunch RunningProgram::launch() const {
  ProgramLaunch launch{node_.name(),
                       program_.command,
                       program_.directory,
                       program_.environment,
                       context_.addresses.hosts_of(program_),
                       node_.random().next()};
  // No program connects to the test client, so the address book lacks it.
  constexpr std::uint32_t client_address = 0xc613fffe;  // 198.19.255.254
  if (node_.name() == test_client_node) launch.hosts.emplace(node_.name(), client_address);
  const std::map<std::string, std::string> values{
      {"{machine}", node_.name()}, {"{copy}", node_.name().substr(node_.name().rfind('-') + 1)}};
  const auto fill = [&values](std::string& text) {
    for (const auto& [mark, value] : values) {
      for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at))
        text.replace(at, mark.size(), value);
    }
  };
  for (auto& word : launch.command) fill(word);
  for (auto& [name, value] : launch.environment) {
    if (!name.starts_with(preparation_folder)) fill(value);
  }
  launch.image = program_.image;
  launch.entrypoint = program_.entrypoint;
  if (launch.entrypoint) {
    for (auto& word : *launch.entrypoint) fill(word);
  }
  launch.workdir = program_.workdir;
  launch.mounts = program_.mounts;
  launch.volumes = program_.volumes;
  launch.shares_start_up = shares_start_up_;
  if (context_.tls)
    launch.tls = {*context_.tls, [this](std::uint32_t address, std::uint16_t port) {
                    const auto to = context_.addresses.find(program_, address, port);
                    return to && to->door != nullptr
                               ? std::optional(std::pair(to->address.host, to->door->tls))
                               : std::nullopt;
                  }};
  disk_.prepare(launch);
  return launch;
}

std::int64_t RunningProgram::monotonic() const {
  constexpr Duration uptime = 1000s;  // some runtimes take a time near zero for "never"
  return (uptime + (node_.now() - clock_origin_)).count();
}

std::vector<ProgramFrame> RunningProgram::next_input() {
  if (!input_.empty()) node_.set_cause(input_cause_);
  for (auto& frame : disk_.take_news()) deliver(std::move(frame));
  const auto& simulation = node_.simulation();
  const auto now = monotonic();
  // Until the next event the process may follow its own timers without another turn.
  if (const auto next = simulation.next_event())
    input_.push_back(
        {FrameKind::quiet, 0, now, now + std::min<Duration>(*next - simulation.now(), 1s).count()});
  input_.push_back({FrameKind::go, 0, now, node_.wall_clock().time_since_epoch().count() - now});
  return std::exchange(input_, {});
}

void RunningProgram::deliver(ProgramFrame frame) {
  frame.at = monotonic();
  input_.push_back(std::move(frame));
  input_cause_ = node_.cause();
  input_arrived_.notify_all();
}

void RunningProgram::perform(const ProgramFrame& frame) {
  switch (frame.kind) {
    case FrameKind::connect:
      return connect(frame);
    case FrameKind::send:
      has_used_network_ = true;
      return sockets_.send(frame.id, frame.bytes);
    case FrameKind::close:
      return sockets_.close(frame.id, frame.value == ECONNRESET);
    case FrameKind::keepalive:
      return sockets_.set_keepalive(frame.id, frame.bytes);
    case FrameKind::listen:
      context_.start_order.listened(node_.name(), static_cast<std::uint16_t>(frame.value));
      return sockets_.listen(static_cast<std::uint16_t>(frame.value));
    case FrameKind::unlisten:
      return sockets_.unlisten(static_cast<std::uint16_t>(frame.value));
    case FrameKind::print:
      if (context_.hides_output && context_.hides_output(node_, frame)) return;
      if (const auto status = console_.write(frame.id == 2, frame.bytes); !status)
        context_.fail(node_, status.error().message);
      return;
    case FrameKind::unsupported:
      if (frame.value == 0) return unsupported(obstacle_in_frame(frame.bytes));
      node_.record(ProgramNotice{program_.name, frame.bytes});
      return;
    case FrameKind::sync:
      node_.spawn("fsync", [this, frame] { deliver(disk_.sync(frame)); });
      return;
    case FrameKind::disk_write:
      return deliver(disk_.write(frame));
    case FrameKind::files_lost:
      node_.record(ProgramLostFiles{program_.name, frame.bytes});
      return;
    case FrameKind::renamed_unsynced:
      node_.record(sim::RenamedUnsynced{node_.name(), frame.bytes});
      return;
    case FrameKind::outside_volumes:
      node_.record(ProgramWroteOutsideVolumes{program_.name, frame.bytes});
      return;
    case FrameKind::wait:
      input_arrived_.wait_until(
          [this] { return !input_.empty() || exit_code_; },
          frame.value == loader::never ? sim::forever : Duration(frame.value - monotonic()));
      return;
    case FrameKind::exit:
      exit_code_ = frame.id;
      return;
    default:
      return context_.fail(node_, frame.bytes);
  }
}

void RunningProgram::connect(const ProgramFrame& frame) {
  has_used_network_ = true;
  const auto port = static_cast<std::uint16_t>(frame.value);
  const auto address = static_cast<std::uint32_t>(frame.value >> 16);
  auto to = context_.addresses.find(program_, address, port);
  // Programs written for a laptop reach their servers at the machine's own address too.
  if (to && to->service == nullptr && to->address.host == node_.name() &&
      !replays_journal_up_to(*context_.host, 1)) {
    constexpr std::uint32_t loopback = 0x7f000001;
    if (auto local = context_.addresses.find(program_, loopback, port);
        local && local->door != nullptr)
      to = std::move(local);
  }
  if (to) return sockets_.connect(frame.id, *to);
  unsupported(context_.addresses.obstacle_at(address, port));
  deliver({.kind = FrameKind::end, .id = frame.id, .value = ECONNREFUSED});
}

// A program that catches the error may drop a record, and would be blamed for our limit.
void RunningProgram::unsupported(const ProgramObstacle& obstacle) {
  if (obstacle.kind == ProgramObstacle::Kind::host)
    record_start_up(node_, HostMissed{obstacle.host});
  const auto what = obstacle.text();
  if (!reported_.insert(what).second) return;
  node_.record(ProgramUnsupported{program_.name, what, obstacle});
  if (!program_.tolerates(obstacle)) context_.add_obstacle(node_, program_, obstacle);
}

}  // namespace logquake::scenario
