#include "harness/run/open_run.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <vector>

#include "harness/document/document_secrets.h"
#include "harness/run/checked_run.h"
#include "harness/run/report_parts.h"
#include "harness/run/run_ending.h"
#include "harness/run/run_options.h"
#include "harness/run/stage.h"
#include "harness/scenario/fault_sequence.h"
#include "harness/scenario/first_start.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// One run, from an empty simulation to its judgement.
class OneRun {
 public:
  OneRun(const Scenario& scenario, const RunRequest& request, const sim::Strategy& strategy)
      : scenario_(scenario), run_(scenario, request, strategy) {}

  void begin() {
    guarded([this] {
      run_.build_world();
      if (!await_ready()) return;
      if (settles_first(scenario_.document, run_.request().seed) && !await_warm_up()) return;
      run_.begin_load();
      if (scenario_.journal || has_steps(scenario_.document)) open_stage();
      goes_on_ = true;
    });
  }

  bool goes_on() const { return goes_on_ && (!stage_ || stage_->goes_on()); }

  void play() {
    if (!goes_on()) return;
    guarded([this] {
      if (!stage_) {
        goes_on_ = run_load();
      } else if (run_.request().host) {
        run_.request().host(*stage_);
      } else if (scenario_.journal) {
        stage_->play(*scenario_.journal);
      } else {
        play_steps();
      }
    });
  }

  void on_stage(const std::function<void(Stage&, StepPlayer&)>& act) {
    if (goes_on()) guarded([&] { act(stage_.value(), player_.value()); });
  }

  const PlatformState& state() { return run_.state(); }

  void finish(RunResult& result) {
    guarded([&] {
      if (stage_) close_stage(result.report);
      if (goes_on_) ending_.heal_and_check();
      ending_.measure(result);
    });
    stage_.reset();
    result.report.pending = ending_.pending_work();
    run_.complete(result, ending_.end());
    result.report.attacks_first_start =
        !result.struck.empty() && attacks_first_start(scenario_.document, run_.request().seed);
  }

 private:
  /// Catches what is thrown outside all tasks: by a checker, or by the world between two events.
  void guarded(const std::function<void()>& work) {
    if (has_thrown_) return;
    try {
      return work();
    } catch (const CheckFailed& failed) {
      run_.set_stop({sim::Stop::Reason::failed_check, failed.what()});
    } catch (const std::exception& trouble) {
      run_.set_stop(
          {sim::Stop::Reason::failed_check, format("uncaught exception: {}", trouble.what())});
    }
    has_thrown_ = true;
    goes_on_ = false;
  }

  bool await_ready(bool may_heal = true) {
    // For each step of the start, without faults. A cluster of real machines takes less.
    constexpr Duration limit = 120s;
    auto& world = run_.world();
    std::string step;
    do {
      step = world.preparing();
      if (!run_.run_until([&world] { return world.is_ready(); }, limit)) return false;
    } while (!world.is_ready() && world.preparing() != step);
    if (world.is_ready()) return true;
    // A fault during the first boot may keep the platform from starting for as long as it lasts.
    if (auto& injector = run_.simulation().injector(); may_heal && !injector.struck().empty()) {
      injector.heal_all({});
      return await_ready(false);
    }
    if (!run_.is_deadlocked()) ending_.note_not_ready(limit);
    return false;
  }

  /// False if the run has ended by itself. A platform that does not settle gets its workload all the
  /// same, because the links and flows then show why.
  bool await_warm_up() {
    constexpr int most_waits = 20;  // chosen: as after healing
    std::vector<Pending> missing;
    std::string earlier;
    const auto has_settled = [&] { return (missing = run_.world().warm_up()).empty(); };
    for (int waits = 0; waits < most_waits; ++waits) {
      if (!run_.run_until(has_settled, std::max<Duration>(scenario_.settle, 60s))) return false;
      if (missing.empty()) return true;
      // The line has the numbers of a large snapshot, and changes while that advances.
      if (std::exchange(earlier, missing.front().line) == missing.front().line) break;
    }
    ending_.note_unsettled(missing.front());
    return true;
  }

  /// False if the run has ended by itself.
  bool run_load() {
    const auto& simulation = run_.simulation();
    const auto quiet =
        simulation.now() +
        std::min(last_strike(run_.plan(), simulation.options().seed), scenario_.length);
    return run_.run_until([&] { return simulation.now() >= quiet && run_.world().load_done(); },
                          scenario_.length);
  }

  void open_stage() {
    const auto run_for = [this](Duration limit, const std::function<bool()>& done) {
      run_.advance(limit, done);
      return !run_.is_violated() && (run_.is_deadlocked() || !run_.stop().is_crash()) &&
             run_.stop().reason != sim::Stop::Reason::max_events;
    };
    stage_.emplace(scenario_, run_.simulation(), run_.world(), run_.plan(), run_for);
    stage_->set_findings(run_.all_findings());
    stage_->set_account([this] { return run_.account_so_far(); });
    player_.emplace(*stage_, run_.world());
  }

  void play_steps() {
    for (const auto& step : scenario_.steps) {
      if (!stage_->goes_on()) return;
      if (const auto played = player_->play(step); !played)
        run_.doubt(report::DoubtKind::not_checked, played.error().message);
    }
  }

  void close_stage(report::RunReport& report) {
    stage_use_ = {stage_->was_visited(), player_->steps_without_effect()};
    if (!stage_->cut_short().empty())
      run_.doubt(report::DoubtKind::not_checked,
                 Phrase("the session was cut short: {}", stage_->cut_short()));
    report.refusals = verbatim(stage_->visitors().refusals());
    goes_on_ = goes_on();
    player_.reset();
    stage_.reset();
  }

  const Scenario& scenario_;
  CheckedRun run_;
  StageUse stage_use_;
  RunEnding ending_{run_, stage_use_};
  bool goes_on_ = false;  // the workload has started, and nothing has ended the run
  bool has_thrown_ = false;
  std::optional<Stage> stage_;  // these two while a journal or steps drive the run
  std::optional<StepPlayer> player_;
};

OpenRun::OpenRun(const Scenario& scenario, RunRequest request, const ProgramJournals& journals)
    : scenario_(scenario), request_(std::move(request)) {
  // Stepped runs may end in any order, which these scopes must not.
  if (!has_steps(scenario.document) || has_programs(scenario.document)) programs_.emplace(journals);
  const auto strategy = request_.strategy.value_or(strategy_for(scenario, request_.seed));
  result_.report = head_of(scenario, request_.seed, strategy);
  if (!scenario.swarm.settings.empty() || has_fault_sequences(scenario.document)) {
    auto own = for_seed(scenario, request_.seed);
    if (!own) {
      result_.report.verdict = report::Verdict::crashed;
      result_.report.stop =
          Phrase("the settings picked for this seed conflict: {}", own.error().message);
      return;
    }
    drawn_ = std::move(*own);
  }
  run_ = std::make_unique<OneRun>(drawn_ ? *drawn_ : scenario, request_, strategy);
  run_->begin();
}

OpenRun::~OpenRun() = default;

bool OpenRun::goes_on() const { return run_ && run_->goes_on(); }

void OpenRun::play() {
  if (run_) run_->play();
}

void OpenRun::on_stage(const std::function<void(Stage&, StepPlayer&)>& act) {
  if (run_) run_->on_stage(act);
}

const PlatformState& OpenRun::state() {
  LOGQUAKE_CHECK(run_ != nullptr, "the state of a run that has none");
  return run_->state();
}

RunResult OpenRun::finish() {
  auto& report = result_.report;
  if (run_) run_->finish(result_);
  if (!has_steps(scenario_.document)) run_.reset();  // a stepped run's state can still be read
  if (programs_) programs_->correct(report);
  if (has_programs(scenario_.document)) {
    const auto secrets = secrets_of(scenario_.document);
    report.stop = secrets.hide(report.stop);
    for (auto& line : report.doubts) line = secrets.hide(line);
  }
  report.wall = std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now() - start_);
  return std::move(result_);
}

}  // namespace logquake::scenario
