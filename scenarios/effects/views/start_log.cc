#include "scenarios/effects/views/start_log.h"

#include <algorithm>

#include "harness/document/patterns.h"
#include "scenarios/common/nodes.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/views/forbidden_exit.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::effects {
namespace {

/// As when a telemetry exporter reports each minute that its host is missing: no input has failed.
/// A host on the internet may be what the inputs need, so its errors count.
bool names_tolerated_peer(const std::string& line, const ProgramPlan& plan) {
  return std::ranges::any_of(plan.tolerate, [&line](const std::string& each) {
    const auto obstacle = obstacle_in_frame(each);
    const auto peer = obstacle.kind == ProgramObstacle::Kind::host
                          ? obstacle.host
                          : config::captured(each, R"((:\d+)$)");
    return !peer.empty() && !contains(peer, '.') &&
           config::has_match(line, format(R"(\Q{}\E\b)", peer));
  });
}

}  // namespace

std::string without_colours(std::string line) {
  for (auto at = line.find("\x1b["); at != std::string::npos; at = line.find("\x1b[", at))
    line.erase(at, std::min(line.find_first_not_of("0123456789;", at + 2), line.size()) + 1 - at);
  return line;
}

void note_start(const sim::TraceEvent& event, Duration at, const ProgramPlan& plan, bool is_tested,
                ProgramStart& program) {
  const auto add_error = [&](const std::string& server, const std::string& text) {
    constexpr std::size_t most = 500;
    if (program.errors.size() < most) program.errors.push_back({at, server, message_of_line(text)});
  };
  using Kind = Breakdown::Kind;
  const auto break_down = [&](Kind kind, const std::string& text) {
    if (!program.breakdown)
      program.breakdown = {kind, static_cast<std::int64_t>(event.id.value()),
                           std::string(event.node_name), text};
  };
  if (const auto* listening = event.as<ProgramListening>()) {
    add_once(program.ports, static_cast<std::uint16_t>(listening->port));
  } else if (const auto* joining = event.as<traffic::Joining>()) {
    for (const auto& topic : joining->topics) add_once(program.consumed, topic);
    program.session_timeout =
        joining->session_timeout_ms > 0 ? joining->session_timeout_ms * 1ms : 45s;
  } else if (const auto* fetch = event.as<traffic::FetchStarted>()) {
    add_once(program.consumed, fetch->partition.topic);
    add_once(program.fetched, fetch->partition.topic);
  } else if (const auto* sharing = event.as<traffic::ShareJoining>()) {
    for (const auto& topic : sharing->topics) add_once(program.consumed, topic);
    program.session_timeout = 45s;  // A lock expires sooner.
    program.is_in_share_group = true;
  } else if (const auto* share = event.as<traffic::ShareFetchStarted>()) {
    add_once(program.fetched, share->partition.topic);
  } else if (const auto* produce = event.as<traffic::ProduceSent>()) {
    program.sends += produce->records;
    add_once(program.produced, produce->partition.topic);
  } else if (const auto* unsupported = event.as<ProgramUnsupported>()) {
    if (!plan.tolerates(unsupported->obstacle)) add_once(program.obstacles, unsupported->obstacle);
  } else if (const auto* missed = event.as<HostMissed>()) {
    constexpr std::size_t most = 500;
    if (auto& times = program.missed_hosts[missed->host]; times.size() < most) times.push_back(at);
  } else if (const auto* failed = event.as<ProgramFailed>()) {
    if (failed->cause == ProgramFailed::Cause::obstacle)
      break_down(Kind::obstacle, failed->line_for(event.node_name));
    if (failed->cause == ProgramFailed::Cause::crash_loop)
      break_down(Kind::crash_loop, failed->line_for(event.node_name));
  } else if (const auto* file = event.as<ProgramWroteOutsideVolumes>()) {
    add_once(program.files, file->path);
  } else if (const auto* rejected = event.as<ProgramRejected>()) {
    add_error(rejected->server, rejected->what);
  } else if (const auto* output = event.as<ProgramOutput>()) {
    program.last_error.add(without_colours(output->line), at);
    if (!is_tested || output->line.starts_with('\t') || output->line.starts_with("  ")) return;
    ++program.lines;
    program.last_line = without_colours(output->line);
    if (is_error_line(program.last_line) && !names_tolerated_peer(program.last_line, plan))
      add_error("", program.last_line);
  } else if (const auto* exited = event.as<ProgramExited>()) {
    if (exited->code != 0 && !exited->was_stopped) program.failed_exits.push_back(at);
    program.last_error.is_open = false;
    program.has_finished = exited->code == 0 && !exited->was_stopped;
    program.last_line = without_colours(exited->last_line);
    if (const auto text = forbidden_exit_text(event.node_name, *exited, plan); !text.empty())
      break_down(Kind::forbidden_exit, text);
  }
}

}  // namespace logquake::scenario::effects
