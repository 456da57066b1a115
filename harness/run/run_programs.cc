#include "harness/run/run_programs.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "harness/run/allow_programs.h"
#include "harness/run/journaled_run.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// Without the paths of the directory and the image, which differ between computers.
Fingerprint launch_digest(const ProgramLaunch& launch) {
  Fingerprint digest;
  digest.fold(launch.seed);
  for (const auto& word : launch.entrypoint.value_or(std::vector<std::string>())) digest.fold(word);
  for (const auto& word : launch.command) digest.fold(word);
  for (const auto& [name, value] : launch.environment) digest.fold(format("{}={}", name, value));
  for (const auto& [name, address] : launch.hosts) digest.fold(format("{}={}", name, address));
  return digest;
}

std::uint32_t digest_of_input(Fingerprint digest, const std::vector<ProgramFrame>& input) {
  for (const auto& frame : input) {
    // Journals from before programs had disk faults lack these, and must still replay.
    if (frame.kind == loader::FrameKind::check_writes) continue;
    digest.fold(static_cast<std::uint64_t>(frame.kind));
    digest.fold(static_cast<std::uint64_t>(frame.id));
    digest.fold(static_cast<std::uint64_t>(frame.at));
    digest.fold(static_cast<std::uint64_t>(frame.value));
    digest.fold(frame.bytes);
  }
  return static_cast<std::uint32_t>(digest.value());
}

}  // namespace

/// The only way from a scenario to a process, and so the place where the permission is enforced.
class RunHost final : public ProgramHost {
 public:
  RunHost(const sim::Simulation& simulation, const ProgramJournals& journals)
      : simulation_(simulation), journals_(journals) {
    if (journals.record != nullptr) journals.record->version = journal_version();
  }

  std::unique_ptr<ProgramProcess> start(const ProgramLaunch& launch) override {
    if (journals_.replay != nullptr || !AllowPrograms::is_active())
      return std::make_unique<Process>(*this, launch, nullptr);
    if (!real_) real_ = AllowPrograms::current_->make_host_();
    return std::make_unique<Process>(*this, launch, real_->start(launch));
  }

  void replace_disk(const std::string& machine, DiskReplacement how) override {
    if (real_) real_->replace_disk(machine, how);
  }

  /// Why the run is not one of the scenario's programs; empty if it is.
  const std::string& problem() const { return problem_; }

  int journal_version() const {
    return journals_.replay == nullptr ? ProgramJournal::newest_version : journals_.replay->version;
  }

  std::vector<std::string> obstacles;

 private:
  class Process final : public ProgramProcess {
   public:
    Process(RunHost& host, const ProgramLaunch& launch, std::unique_ptr<ProgramProcess> real)
        : host_(host),
          machine_(launch.machine),
          launch_(launch_digest(launch)),
          real_(std::move(real)) {}

    std::vector<ProgramFrame> turn(const std::vector<ProgramFrame>& input) override {
      ProgramTurn taken{.machine = machine_, .at = input.empty() ? 0 : input.back().at};
      taken.clock_offset = host_.simulation_.now().time_since_epoch().count() - taken.at;
      taken.input_digest = digest_of_input(std::exchange(launch_, {}), input);
      taken.output = real_ ? real_->turn(input) : host_.replay(taken);
      if (host_.journals_.record != nullptr && host_.problem_.empty())
        host_.journals_.record->add(taken);
      return std::move(taken.output);
    }

   private:
    RunHost& host_;
    std::string machine_;
    Fingerprint launch_;
    std::unique_ptr<ProgramProcess> real_;  // null in a replay, and without the permission
  };

  std::vector<ProgramFrame> replay(const ProgramTurn& turn) {
    if (problem_.empty()) problem_ = replay_problem(turn);
    if (problem_.empty()) return journals_.replay->turns()[replayed_++].output;
    return {{.kind = loader::FrameKind::failure, .at = turn.at, .bytes = problem_}};
  }

  std::string replay_problem(const ProgramTurn& turn) const {
    if (journals_.replay == nullptr)
      return format("{} was not started: programs need --allow-programs (in C++, AllowPrograms)",
                    turn.machine);
    const auto& turns = journals_.replay->turns();
    const bool has_ended = replayed_ == turns.size();
    if (!has_ended && turns[replayed_].machine == turn.machine &&
        turns[replayed_].input_digest == turn.input_digest)
      return {};
    auto why =
        format("{} gets other input than was recorded, so the scenario or logquake has changed",
               turn.machine);
    if (has_ended)
      why = journals_.replay->is_full() ? "the journal reached its size limit" : "the journal ends";
    return format(
        "the replay diverges from the program journal at {}: {}; --allow-programs runs the "
        "real programs instead",
        report::rounded_text(simulation_.now().time_since_epoch()), why);
  }

  const sim::Simulation& simulation_;
  ProgramJournals journals_;
  std::unique_ptr<ProgramHost> real_;
  std::size_t replayed_ = 0;
  std::string problem_;
};

RunPrograms::RunPrograms(const ProgramJournals& journals)
    : journals_(journals), outer_(std::exchange(current_, this)) {}

RunPrograms::~RunPrograms() { current_ = outer_; }

void RunPrograms::correct(report::RunReport& report) const {
  if (!host_) return;
  if (host_->problem().empty() &&
      (host_->obstacles.empty() || report.verdict == report::Verdict::crashed))
    return;
  report.verdict = report::Verdict::unknown;
  report.stop = host_->problem();
  report.is_idle = false;
  report.doubts = host_->problem().empty() ? verbatim(host_->obstacles) : std::vector<Phrase>();
  for (const auto& line : report.doubts) report.stop += (report.stop.empty() ? "" : "; ") + line;
  report.promises.clear();
  report.violations.clear();
  report.anomalies.clear();
  report.pending.clear();
  report.flows.clear();
  report.links.clear();
  report.doubt_kinds.assign(report.doubts.size(), report::DoubtKind::not_checked);
}

std::shared_ptr<ProgramHost> program_host_of(sim::Simulation& simulation) {
  auto* programs = RunPrograms::current_;
  if (programs == nullptr) return std::make_shared<RunHost>(simulation, ProgramJournals{});
  if (!programs->host_)
    programs->host_ = std::make_shared<RunHost>(simulation, programs->journals_);
  return programs->host_;
}

bool replays_journal_up_to(const ProgramHost& host, int version) {
  return dynamic_cast<const RunHost&>(host).journal_version() <= version;
}

void report_obstacles(ProgramHost& host, std::vector<std::string> lines) {
  dynamic_cast<RunHost&>(host).obstacles = std::move(lines);
}

}  // namespace logquake::scenario
