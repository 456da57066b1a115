#include "harness/run/program_difference.h"

#include <algorithm>

#include "harness/document/document_secrets.h"
#include "harness/run/journaled_run.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// The frame's bytes around the first that differs from the other's; of output, within one line.
std::string differing_bytes(const ProgramFrame& frame, const ProgramFrame& other,
                            const report::Secrets& secrets) {
  const bool is_output = frame.kind == loader::FrameKind::print;
  const std::size_t context = is_output ? 100 : 24;
  // Masked first: a secret that is cut in two would not be recognised.
  const auto bytes = secrets.hide(frame.bytes);
  const auto others = secrets.hide(other.bytes);
  auto at = static_cast<std::size_t>(std::ranges::mismatch(bytes, others).in1 - bytes.begin());
  if (at == bytes.size()) at = 0;
  auto begin = at - std::min(at, context);
  auto end = at + context;
  if (is_output) {
    if (at > 0) begin = std::max(begin, bytes.rfind('\n', at - 1) + 1);
    end = std::min(end, bytes.find('\n', at));
    return report::readable(bytes.substr(begin, end - begin));
  }
  std::string text;
  for (const char c : bytes.substr(begin, end - begin))
    text += c >= ' ' && c <= '~' ? std::string(1, c)
                                 : format("\\x{:02x}", static_cast<unsigned char>(c));
  return text;
}

std::string action_text(const ProgramFrame& frame, const ProgramFrame& other,
                        const report::Secrets& secrets) {
  using Kind = loader::FrameKind;
  switch (frame.kind) {
    case Kind::connect:
      return format("connects to {}.{}.{}.{}:{}", frame.value >> 40 & 0xff,
                    frame.value >> 32 & 0xff, frame.value >> 24 & 0xff, frame.value >> 16 & 0xff,
                    frame.value & 0xffff);
    case Kind::send:
      return format("sends {} bytes on connection {}, with \"{}\"", frame.bytes.size(), frame.id,
                    differing_bytes(frame, other, secrets));
    case Kind::close:
      return format("closes connection {}", frame.id);
    case Kind::keepalive:
      return format("sets the keepalive options of connection {}", frame.id);
    case Kind::sync:
      return "syncs " + report::readable(secrets.hide(frame.bytes));
    case Kind::disk_write:
    case Kind::outside_volumes:
      return "writes " + report::readable(secrets.hide(frame.bytes));
    case Kind::renamed_unsynced:
      return "renames a file to " + report::readable(secrets.hide(frame.bytes));
    case Kind::files_lost:
      return "has lost changes to " + report::readable(secrets.hide(frame.bytes));
    case Kind::listen:
      return format("listens on port {}", frame.value);
    case Kind::unlisten:
      return format("stops listening on port {}", frame.value);
    case Kind::print:
      return format("prints \"{}\"", differing_bytes(frame, other, secrets));
    case Kind::unsupported:
      return "calls " + report::readable(secrets.hide(frame.bytes));
    case Kind::wait:
      if (frame.value > loader::never / 2) return "waits for input";
      return "waits for " + logquake::to_text(Duration(std::max(frame.value, frame.at) - frame.at));
    case Kind::exit:
      return format("exits with code {}", frame.id);
    default:
      return "fails: " + report::readable(secrets.hide(frame.bytes));
  }
}

std::string_view likely_cause_of(const ProgramFrame& one, const ProgramFrame& other) {
  if (one.kind == loader::FrameKind::failure || other.kind == loader::FrameKind::failure)
    return "this computer ran short of memory, disk space or CPU time in one of the runs";
  if (one.kind == other.kind && one.at == other.at)
    return "random numbers from the processor (RDRAND or RDSEED), which "
           "cannot be intercepted: use getrandom() or /dev/urandom. Otherwise a file that the "
           "program reads has changed";
  return "the program, or a file or directory that it reads, changed between the runs. Otherwise "
         "it uses random numbers from the processor (RDRAND or RDSEED)";
}

}  // namespace

std::string ProgramDifference::text(std::string_view one, std::string_view other) const {
  return format("the first difference is on {} at {}:\n  {}: {}\n  {}: {}", machine,
                report::rounded_text(at), one, actions[0], other, actions[1]);
}

std::optional<ProgramDifference> first_difference(const ProgramJournal& one,
                                                  const ProgramJournal& other,
                                                  const report::Secrets& secrets) {
  const auto [left, right] = std::ranges::mismatch(one.turns(), other.turns());
  if (left == one.turns().end() || right == other.turns().end()) return std::nullopt;
  if (left->machine != right->machine || left->input_digest != right->input_digest)
    return std::nullopt;
  const auto [first, second] = std::ranges::mismatch(left->output, right->output);
  if (first == left->output.end() || second == right->output.end()) return std::nullopt;
  ProgramDifference difference{
      .machine = left->machine,
      .at = Duration(std::max(left->at, std::min(first->at, second->at)) + left->clock_offset),
      .actions = {action_text(*first, *second, secrets), action_text(*second, *first, secrets)},
      .likely_cause = likely_cause_of(*first, *second)};
  if (const Duration later(second->at - first->at); later != Duration::zero()) {
    difference.actions[1] += format(", {} {}", logquake::to_text(std::chrono::abs(later)),
                                    later > Duration::zero() ? "later" : "earlier");
  }
  return difference;
}

void verify_by_repeating(const Scenario& scenario, const RunRequest& request,
                         const ProgramJournal& journal, report::RunReport& report) {
  ProgramJournal repeated;
  const RunRequest again{.seed = request.seed, .strategy = request.strategy};
  const auto second = run(scenario, again, {.record = &repeated}).report;
  const auto difference = first_difference(journal, repeated, secrets_of(scenario.document));
  if (!difference && second.fingerprint == report.fingerprint) return;
  // Hunts group failures by the first line.
  if (difference) {
    report.stop =
        Phrase("a program behaved differently in two runs of one seed;\n{}\nlikely cause: {}",
               difference->text("one run", "the other"), difference->likely_cause);
  } else {
    report.stop =
        Phrase("two runs of one seed differ:\nfingerprints {} and {};\n{}",
               report::hex(report.fingerprint), report::hex(second.fingerprint),
               journal.is_full() ? Phrase("the program journal is too large to show where")
                                 : Phrase("likely cause: a bug in logquake or in a plugin, as the "
                                          "simulation differed before any program did"));
  }
  report.stop +=
      Phrase("\n(the verdicts were {} and {})", name_of(report.verdict), name_of(second.verdict));
  report.verdict = report::Verdict::nondeterministic;
  report.is_idle = false;
  report.doubts.clear();
  report.doubt_kinds.clear();
  report.replay_command += " --check-determinism";
}

}  // namespace logquake::scenario
