#include "app/service_test/source/locate.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "app/service_test/source/agents.h"
#include "app/service_test/source/source_files.h"
#include "app/service_test/source/step_lines.h"
#include "app/service_test/speed_defaults.h"
#include "scenarios/user_programs/plan/program_paths.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

using effects::CallSite;

class Locator {
 public:
  Locator(AttackLog& log, const Attacks& attacks, const Trial& reference)
      : log_(log),
        attacks_(attacks),
        steps_(attacks.steps()),
        reference_(reference),
        lines_(steps_.size()) {
    auto scenario = log.bench.document();
    resolve_program_paths(scenario, log.bench.scenario().asked_for);
    const auto& entries = log.findings.entries();
    for (std::size_t at = 0; at < entries.size(); ++at) {
      if (entries[at].input + 1 != log.result.inputs.size() || entries[at].step == 0) continue;
      const auto step = static_cast<std::size_t>(entries[at].step) - 1;
      if (steps_[step].is_modelled) continue;
      wanted_.emplace(at, step);
      const auto& name = steps_[step].program;
      files_.try_emplace(name, log.bench.folder(), effects::named_table(scenario, "program", name));
    }
  }

  void run() {
    if (wanted_.empty()) return;
    ask_agents();
    for (const auto& [finding, step] : wanted_) {
      if (lines_[step].file.empty()) lines_[step] = ask_go(steps_[step]);
    }
    for (const auto& [finding, step] : wanted_) {
      auto& own = log_.result.findings[finding];
      if (lines_[step].file.empty()) continue;
      own.source = shown(lines_[step]);
      own.source_step = steps_[step].title;
      own.code = code_around(lines_[step]);
    }
    for (std::size_t step = 0; step < steps_.size(); ++step)
      log_.tested().steps[step].source = shown(lines_[step]);
  }

 private:
  static SourceLine shown(SourceLine source) {
    for (auto* path : {&source.file, &source.caller}) {
      const auto relative =
          std::filesystem::path(*path).lexically_relative(std::filesystem::current_path());
      if (!relative.empty() && *relative.begin() != "..") *path = relative;
    }
    return source;
  }

  void ask_agents() {
    const auto agents = unpack_agents(starts_jvm(log_.bench.document()));
    if (!agents) return;
    auto trial = reference_;
    trial.adapt = [&](Value& scenario) {
      for (const auto& [name, files] : files_)
        add_agents(*agents, effects::named_table(scenario, "program", name));
    };
    const auto run = log_.bench.run({trial}, "collecting source lines").front().observation;
    if (std::ssize(run.sent) < trial.plan.rounds) return;
    const auto second = run.sent.end() - (trial.plan.rounds - 1);
    const auto seen = steps_between(second->at, std::next(second)->at, attacks_.input(), run);
    std::set<std::string> nodes;
    for (const auto& step : seen) {
      if (!files_.contains(step.program) || !nodes.insert(step.node).second) continue;
      std::vector<OwnSite> sites;
      for (const auto& site : run.call_sites) {
        const bool is_early = site.at < second->at && site.kind != CallSite::Kind::subscribe;
        if (site.node != step.node || is_early || site.at >= std::next(second)->at) continue;
        if (!site.frames.empty()) with_agent_.insert(step.program);
        const auto source = files_.at(step.program).own_frame(site.frames);
        if (source || site.kind == CallSite::Kind::bytes)
          sites.push_back({site.kind, site.at, source.value_or(SourceLine())});
      }
      auto own = seen;
      std::erase_if(own, [&step](const Step& each) { return each.node != step.node; });
      const auto lines = lines_of_steps(own, sites);
      for (std::size_t at = 0; at < own.size(); ++at) assign(own[at], lines[at]);
    }
  }

  /// To the first such step of the tested runs that has no line yet.
  void assign(const Step& seen, const SourceLine& line) {
    for (std::size_t at = 0; at < steps_.size(); ++at) {
      if (steps_[at].program != seen.program || steps_[at].title != seen.title ||
          !lines_[at].file.empty())
        continue;
      lines_[at] = line;
      return;
    }
  }

  /// Go needs no agent: SIGQUIT makes it print all goroutines. One of them waits for the step's
  /// answer, and is elsewhere between two inputs.
  SourceLine ask_go(const Step& step) {
    const auto dump_at = [&](Duration at, bool waits) {
      auto trial = reference_;
      if (waits) trial.faults.steps.push_back(delay_of(step, step.at, 1s));
      trial.faults.steps.push_back({sim::AtInstant{at}, sim::Invoke{"dump-threads", step.node}});
      trial.adapt = [&step](Value& scenario) {
        effects::named_table(scenario, "program", step.program)
            .set("restart", Value::of_text("never"));
        scenario.set("settle", Value::of_text("1s"));
      };
      return trial;
    };
    if (with_agent_.contains(step.program) || step.kind == Step::Kind::fetch ||
        (step.peer == "Kafka" && step.broker.empty()))
      return {};
    const auto runs =
        log_.bench.run({dump_at(steps_.front().at - 1s, false), dump_at(step.at + 10ms, true)},
                       "collecting source lines");
    std::vector<SourceLine> idle;
    for (const auto& run : runs) {
      for (const auto& site : run.observation.call_sites) {
        const auto source = files_.at(step.program).own_frame(site.frames);
        if (source && &run == &runs.front()) idle.push_back(*source);
        if (source && std::ranges::count(idle, *source) == 0) return *source;
      }
    }
    return {};
  }

  AttackLog& log_;
  const Attacks& attacks_;
  const std::vector<Step>& steps_;
  const Trial& reference_;
  std::vector<SourceLine> lines_;              // by step
  std::map<std::size_t, std::size_t> wanted_;  // the step of each finding
  std::map<std::string, SourceFiles> files_;   // by program
  std::set<std::string> with_agent_;           // the programs that have printed a stack
};

}  // namespace

void locate_findings(AttackLog& log, const Attacks& attacks, const Trial& reference) {
  Locator(log, attacks, reference).run();
}

}  // namespace logquake::scenario::service_test
