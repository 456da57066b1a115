// The checker `program-exits`: allowed exit codes, and no crash loop after healing.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "scenarios/common/checker_factory.h"
#include "scenarios/user_programs/checkers/program_checkers.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/views/forbidden_exit.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

namespace {

class ExitChecker : public SelectiveChecker {
 public:
  explicit ExitChecker(std::vector<ProgramPlan> programs) : programs_(std::move(programs)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<ProgramCrashLoop, ProgramUnsupported, ProgramNotice,
                       ProgramWroteOutsideVolumes, ProgramExited>();
    if (const auto* loop = event.as<ProgramCrashLoop>()) findings.violation("S-PRG-2", loop->why);
    if (const auto* call = event.as<ProgramUnsupported>())
      ++notes_[format("{} was refused {}", call->program, call->what)];
    if (const auto* notice = event.as<ProgramNotice>())
      notes_.try_emplace(format("{}: {}", notice->program, notice->what));
    if (const auto* file = event.as<ProgramWroteOutsideVolumes>())
      notes_.try_emplace(
          Phrase("{} wrote {}, which a restart resets (see `volumes`)", file->program, file->path));
    const auto* exit = event.as<ProgramExited>();
    if (exit == nullptr) return;
    if (!exit->was_stopped) ++notes_[format("{} exited with code {}", exit->program, exit->code)];
    const auto& program = *std::ranges::find(programs_, exit->program, &ProgramPlan::name);
    if (const auto text = forbidden_exit_text(event.node_name, *exit, program); !text.empty())
      findings.violation("S-PRG-1", text);
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.pending.empty()) return;
    Phrase summary = Phrase("no crash loop or forbidden exit code");
    for (const auto& [note, count] : notes_)
      summary += Phrase("; {}{}", note, count > 1 ? Phrase(" ({} times)", count) : "");
    findings.promise("", summary);
  }

 private:
  std::vector<ProgramPlan> programs_;
  std::map<Phrase, std::int64_t> notes_;
};

}  // namespace

CheckerFactory program_exits_checker(const std::vector<ProgramPlan>& programs) {
  return factory_of<ExitChecker>("program-exits", programs);
}

}  // namespace logquake::scenario
