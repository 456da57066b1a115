#include "harness/hunt/exam.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "harness/hunt/guided_search.h"
#include "harness/hunt/hunted_run.h"
#include "harness/process/run_all.h"
#include "harness/run/allow_programs.h"
#include "harness/run/branch.h"
#include "harness/run/failure.h"
#include "harness/run/program_preflight.h"
#include "harness/run/runner.h"
#include "harness/scenario/program_tables.h"
#include "harness/shrink/shrink.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using RealClock = std::chrono::steady_clock;

/// What the exam wants to know of one run.
struct ExaminedRun {
  bool failed = false;
  Duration cpu{};
  std::string clause;
  std::string message;
  std::string name;
  std::string command;
  std::vector<std::string> anomalies;  // their clauses
  LOGQUAKE_FIELDS(failed, clause, message, name, command, anomalies);
};

ExaminedRun examine(const report::RunReport& report) {
  ExaminedRun run;
  // A run that could not be judged is no find.
  run.failed =
      report.verdict != report::Verdict::passed && report.verdict != report::Verdict::unknown;
  if (run.failed) {
    const auto failures = failures_of(report);
    if (!failures.empty()) {
      const auto& first = failures.front();
      run.clause = first.clause.empty() ? first.checker : first.clause;
      run.message = first.message;
    }
    run.name = report.name;
    run.command = report.replay_command;
  }
  for (const auto& anomaly : report.anomalies) run.anomalies.push_back(anomaly.clause);
  return run;
}

bool shows(const ExaminedRun& run, const ExamAnomaly& anomaly) {
  if (anomaly.breaks) return run.failed && run.clause == anomaly.clause;
  // A remark may follow the clause: "K-INV-1 (precondition: ...)".
  return std::ranges::any_of(run.anomalies, [&anomaly](const std::string& clause) {
    return clause.substr(0, clause.find(' ')) == anomaly.clause;
  });
}

ExaminedRun run_seed(const Scenario& scenario, std::uint64_t seed) {
  return examine(scenario::run(scenario, {.seed = seed}).report);
}

/// What came back, or how the worker died.
ExaminedRun understand(const Scenario& scenario, std::uint64_t seed,
                       const Result<ExaminedRun>& result) {
  if (result) return *result;
  return examine(
      report_of_dead_run(scenario, seed, strategy_for(scenario, seed), result.error().message));
}

/// A seed of a guided search, with its branches.
ExaminedRun understand_guided(const std::string& text) {
  const auto line = parse_hunted_run(text).value();
  ExaminedRun run{.failed = line.verdict != report::Verdict::passed &&
                            line.verdict != report::Verdict::unknown};
  if (run.failed) {
    const auto& first = line.failures.front();
    run.clause = first.clause.empty() ? first.checker : first.clause;
    run.message = first.message;
    run.name = line.name;
    run.command = line.command;
  }
  for (const auto* each : runs_of_line(line)) {
    for (const auto& anomaly : each->anomalies) run.anomalies.push_back(anomaly.clause);
  }
  return run;
}

/// Whether the run of `seed` also fails with the exam's defect switched off.
bool fails_without_defect(const Scenario& scenario, std::uint64_t seed, Duration patience) {
  const auto control = [&](std::uint64_t) {
    auto own = for_seed(scenario, seed);
    if (!own) return run_seed(scenario, seed);
    for (const auto& defect : scenario.overridden_defects) std::erase(own->defects, defect);
    // A run with fault sequences reads the document again.
    std::vector<Value> kept;
    kept.reserve(own->defects.size());
    for (const auto& defect : own->defects) kept.push_back(Value::of_text(defect));
    own->document.set("defects", Value::of_list(std::move(kept)));
    const RunRequest request{.seed = seed, .strategy = strategy_for(scenario, seed)};
    return examine(scenario::run(*own, request).report);
  };
  const auto results = run_all<ExaminedRun>({.patience = patience}, 1, control);
  return understand(scenario, seed, results.front()).failed;
}

/// Runs seeds from `first` on, each in all scenarios, until a run is what is looked for, and knows
/// then what all earlier runs gave.
class Search {
 public:
  using Wanted = std::function<bool(const ExaminedRun&, const Scenario&, std::uint64_t seed)>;
  Search(std::vector<const Scenario*> scenarios, const ExamRequest& request,
         std::optional<RealClock::time_point> until)
      : scenarios_(std::move(scenarios)), request_(request), until_(until) {}

  struct Found {
    std::int64_t seeds = 0;  // runs up to the one that was found, or all
    Duration cpu{};          // of these
    std::optional<ExaminedRun> run;
    std::size_t scenario = 0;  // of that run
    std::uint64_t seed = 0;
  };

  /// False from `go_on` ends it, with what is known by then.
  Found from(std::uint64_t first, const Wanted& wanted, const std::function<bool()>& go_on) {
    const auto count = scenarios_.size();
    std::map<std::uint64_t, ExaminedRun> runs;
    std::uint64_t next_turn = 0;
    Duration spent{};
    const auto next = [&]() -> std::optional<std::uint64_t> {
      const bool is_late = until_ && RealClock::now() >= *until_;
      const bool is_spent = request_.cpu && spent >= *request_.cpu;
      if (next_turn / count == static_cast<std::uint64_t>(request_.seeds) || is_late || is_spent)
        return std::nullopt;
      return next_turn++;
    };
    const auto scenario_of = [&](std::uint64_t turn) { return scenarios_[turn % count]; };
    const auto seed_of = [&](std::uint64_t turn) { return first + turn / count; };
    const auto keep = [&](std::uint64_t turn, ExaminedRun run, Duration cpu) {
      run.cpu = cpu;
      spent += cpu;
      return wanted(runs[turn] = std::move(run), *scenario_of(turn), seed_of(turn));
    };
    const auto perform = [&](std::uint64_t turn) {
      return run_seed(*scenario_of(turn), seed_of(turn));
    };
    const auto accepts = [&](std::uint64_t turn, const FinishedWork<ExaminedRun>& work) {
      return keep(turn, understand(*scenario_of(turn), seed_of(turn), work.result), work.cpu);
    };
    const auto accepts_line = [&](std::uint64_t turn, const FinishedWork<std::string>& work) {
      return keep(turn, understand_guided(*work.result), work.cpu);
    };
    const auto found =
        request_.guided
            ? guided_search(guided_from(first), {next}, accepts_line, go_on).number
            : run_until_accepted<ExaminedRun>(workers(), {next}, perform, accepts, go_on).number;
    Found answer;
    for (auto& [turn, run] : runs) {
      ++answer.seeds;
      answer.cpu += run.cpu;
      if (turn != found) continue;
      answer.run = std::move(run);
      answer.scenario = turn % count;
      answer.seed = seed_of(turn);
      break;
    }
    return answer;
  }

 private:
  WorkerPool::Options workers() const {
    return {.jobs = request_.jobs, .patience = request_.patience};
  }

  GuidedSearch guided_from(std::uint64_t first) const {
    return {.scenarios = scenarios_,
            .first_seed = first,
            .last_seed = first + static_cast<std::uint64_t>(request_.seeds) - 1,
            .workers = workers(),
            .place_of = [first, count = scenarios_.size()](std::uint64_t turn) {
              return RunPlace{first + turn / count, turn % count};
            }};
  }

  std::vector<const Scenario*> scenarios_;
  const ExamRequest& request_;
  std::optional<RealClock::time_point> until_;
};

/// A defect, and the scenarios that take turns to find it.
struct ExamHunt {
  std::vector<const ExamQuestion*> questions;
  std::vector<const Scenario*> scenarios;  // one for each question
};

template <class T>
T median(std::vector<T> values) {
  if (values.empty()) return T{};
  const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
  std::nth_element(values.begin(), middle, values.end());
  if (values.size() % 2 == 1) return *middle;
  // Of an even number: the mean of the two in the middle.
  return (*std::max_element(values.begin(), middle) + *middle) / 2;
}

/// Of the campaigns that found the defect, or of all where none did.
template <class Field>
auto median_of(const std::vector<ExamCampaign>& campaigns, Field field) {
  std::vector<std::decay_t<decltype(campaigns.front().*field)>> values;
  const bool any = std::any_of(campaigns.begin(), campaigns.end(),
                               [](const ExamCampaign& each) { return each.found; });
  for (const auto& campaign : campaigns) {
    if (campaign.found || !any) values.push_back(campaign.*field);
  }
  return median(std::move(values));
}

std::optional<Scenario> load_for(const ExamScenario& where, const std::vector<std::string>& defects,
                                 const Catalog& catalog, Problems& problems) {
  Problems own(where.path);
  auto scenario = load_scenario(where.path, catalog, {where.sets, defects}, own);
  for (const auto& problem : own.sorted()) problems.add({}, to_string(problem));
  if (scenario && has_programs(scenario->document)) {
    const auto why = AllowPrograms::is_active() ? launch_problems(*scenario)
                                                : programs_refusal(*scenario, "--allow-programs");
    if (why.empty()) return scenario;
    problems.add({}, why);
    return std::nullopt;
  }
  return scenario;
}

/// What is left of the run of `seed` when it has been shrunk; nothing where it cannot be, or was
/// not. `go_on` ends it early.
std::optional<ExamStory> steps_after_shrinking(const Scenario& scenario, const Catalog& catalog,
                                               std::uint64_t seed, const ExamRequest& request,
                                               const std::function<bool()>& go_on) {
  const auto shrunk =
      shrink(scenario, catalog, seed, strategy_for(scenario, seed),
             {.jobs = request.jobs, .asked_for = {}},
             {.progress = [&go_on](const ShrinkProgress&) { return go_on(); }, .better = {}});
  if (!shrunk || shrunk->end == ShrinkEnd::interrupted) return std::nullopt;
  return ExamStory{shrunk->after.steps, shrunk->after.operations};
}

class Examination {
 public:
  Examination(const ExamRequest& request, const Catalog& catalog,
              const std::function<bool(const std::string&)>& progress)
      : request_(request), catalog_(catalog), progress_(progress) {}

  /// Tells how long it is likely to take.
  void begin(std::size_t questions, std::size_t anomalies) {
    // Chosen: means of docs/validation.md; a defect that is not found takes all its seeds and far longer.
    constexpr Duration one_hunt = 150ms;
    constexpr Duration one_shrinking = 1500ms;
    const auto jobs = std::max(1, request_.jobs);
    const auto count = static_cast<std::int64_t>(questions + anomalies);
    const auto campaign = one_hunt * count / jobs;
    auto total = campaign * std::max(1, request_.campaigns);
    if (request_.shrinks) total += one_shrinking * static_cast<std::int64_t>(questions) / jobs;
    const auto whole = [](Duration duration) { return (duration + 1s - 1ns) / 1s; };
    tell(
        format("{} injected bugs and {} anomalies, {} campaigns of about {}s each; {}about {}s, "
               "longer if a bug is not found",
               questions, anomalies, request_.campaigns, whole(campaign),
               request_.shrinks ? "with shrinking " : "in total ", whole(total)));
  }

  ExamAnswer answer(const ExamHunt& hunt) {
    const auto& question = *hunt.questions.front();
    ExamAnswer answer{question.defect, question.scenario, question.clauses, {}, {}};
    for (std::size_t at = 1; at < hunt.questions.size(); ++at)
      answer.scenario.name += ", " + hunt.questions[at]->scenario.name;
    const auto until = deadline();
    Search::Found first;
    for (int number = 0; number < request_.campaigns && !is_over_; ++number) {
      ExamCampaign campaign;
      campaign.first_seed = first_seed_of(number);
      const auto found =
          Search(hunt.scenarios, request_, until)
              .from(campaign.first_seed, std::bind_front(&Examination::is_find, this),
                    [this] { return go_on(); });
      if (number == 0) first = found;
      campaign.seeds = found.seeds;
      campaign.cpu = found.cpu;
      campaign.found = found.run.has_value();
      if (found.run) {
        campaign.clause = found.run->clause;
        campaign.message = found.run->message;
        campaign.name = found.run->name;
        campaign.command = found.run->command;
      }
      // Of one that was interrupted nothing is known.
      if (campaign.found || !is_over_) answer.campaigns.push_back(std::move(campaign));
    }
    if (first.run) answer.scenario = hunt.questions[first.scenario]->scenario;
    if (request_.shrinks && first.run && !is_over_) {
      const auto& hunted = *hunt.scenarios[first.scenario];
      const auto branch = branch_named(hunted, first.run->name);
      answer.story = steps_after_shrinking(branch ? *branch : hunted, catalog_, first.seed,
                                           request_, [this] { return go_on(); });
    }
    tell(format("{}: {}", question.defect,
                answer.found()
                    ? format("found by {} after {} seeds", answer.clause(), answer.seeds())
                    : std::string("not found")));
    return answer;
  }

  ExamSight look_for(const ExamAnomaly& anomaly, const Scenario& scenario) {
    const auto found = Search({&scenario}, request_, deadline())
                           .from(
                               first_seed_of(0),
                               [&anomaly](const ExaminedRun& run, const Scenario&, std::uint64_t) {
                                 return shows(run, anomaly);
                               },
                               [this] { return go_on(); });
    const auto seed = found.seed;
    tell(format("{} in {}: {}", anomaly.clause, anomaly.scenario.name,
                seed > 0 ? format("shown by seed {}", seed)
                         : format("not shown by {} seeds", found.seeds)));
    return {anomaly, found.seeds, seed};
  }

  bool is_over() const { return is_over_; }
  const std::vector<std::string>& failed_controls() const { return failed_controls_; }

 private:
  bool is_find(const ExaminedRun& run, const Scenario& scenario, std::uint64_t seed) {
    if (!run.failed || !request_.runs_control) return run.failed;
    const auto branch = branch_named(scenario, run.name);
    if (!fails_without_defect(branch ? *branch : scenario, seed, request_.patience)) return true;
    auto which = branch ? run.name : format("{}, seed {}", scenario.name, seed);
    if (go_on() && !contains(failed_controls_, which)) failed_controls_.push_back(std::move(which));
    return false;
  }
  std::optional<RealClock::time_point> deadline() const {
    if (!request_.time) return std::nullopt;
    return RealClock::now() + *request_.time;
  }
  bool go_on() {
    is_over_ = is_over_ || !progress_({});
    return !is_over_;
  }
  void tell(const std::string& line) { is_over_ = !progress_(line) || is_over_; }

  const ExamRequest& request_;
  const Catalog& catalog_;
  const std::function<bool(const std::string&)>& progress_;
  bool is_over_ = false;
  std::vector<std::string> failed_controls_;
};

std::vector<ExamHunt> exam_hunts(
    const std::vector<std::pair<const ExamQuestion*, Scenario>>& questions, bool shares_budget) {
  std::vector<ExamHunt> hunts;
  for (const auto& [question, scenario] : questions) {
    if (!shares_budget || hunts.empty() ||
        hunts.back().questions.back()->defect != question->defect)
      hunts.emplace_back();
    hunts.back().questions.push_back(question);
    hunts.back().scenarios.push_back(&scenario);
  }
  return hunts;
}

std::int64_t campaigns_won(const ExamAnswer& answer) {
  return std::count_if(answer.campaigns.begin(), answer.campaigns.end(),
                       [](const ExamCampaign& each) { return each.found; });
}

}  // namespace

bool ExamAnswer::found() const {
  return !campaigns.empty() && std::all_of(campaigns.begin(), campaigns.end(),
                                           [](const ExamCampaign& each) { return each.found; });
}

std::int64_t ExamAnswer::seeds() const { return median_of(campaigns, &ExamCampaign::seeds); }

Duration ExamAnswer::cpu() const { return median_of(campaigns, &ExamCampaign::cpu); }

std::string ExamAnswer::clause() const {
  std::string most;
  std::int64_t votes = 0;
  for (const auto& campaign : campaigns) {
    const auto same = std::count_if(campaigns.begin(), campaigns.end(), [&](const auto& other) {
      return other.clause == campaign.clause;
    });
    if (!campaign.found || same <= votes) continue;
    votes = same;
    most = campaign.clause;
  }
  return most;
}

std::vector<std::string> ExamAnswer::unexpected() const {
  if (expected.empty()) return {};
  std::set<std::string> others;
  for (const auto& each : campaigns) {
    if (each.found && std::find(expected.begin(), expected.end(), each.clause) == expected.end())
      others.insert(each.clause);
  }
  return {others.begin(), others.end()};
}

int ExamReport::exit_code() const {
  const bool all_found = std::all_of(answers.begin(), answers.end(),
                                     [](const ExamAnswer& answer) { return answer.found(); });
  const bool all_shown = std::all_of(sights.begin(), sights.end(),
                                     [](const ExamSight& sight) { return sight.seed > 0; });
  if (!all_found || !all_shown || !failed_controls.empty()) return 1;
  return interrupted ? 2 : 0;
}

std::uint64_t first_seed_of(int number) {
  // Far enough apart that campaigns never meet.
  return 1 + static_cast<std::uint64_t>(number) * 1'000'000;
}

std::optional<ExamReport> sit_exam(const ExamPaper& paper, const std::vector<std::string>& defects,
                                   const ExamRequest& request, const Catalog& catalog,
                                   Problems& problems,
                                   const std::function<bool(const std::string&)>& progress) {
  const auto is_asked = [&defects](const std::string& defect) {
    return defects.empty() || std::find(defects.begin(), defects.end(), defect) != defects.end();
  };
  std::vector<std::pair<const ExamQuestion*, Scenario>> questions;
  std::vector<std::pair<const ExamAnomaly*, Scenario>> anomalies;
  for (const auto& question : paper.questions) {
    if (!is_asked(question.defect)) continue;
    if (auto scenario = load_for(question.scenario, {question.defect}, catalog, problems))
      questions.emplace_back(&question, std::move(*scenario));
  }
  for (const auto& anomaly : paper.anomalies) {
    if (!defects.empty()) break;
    if (auto scenario = load_for(anomaly.scenario, {}, catalog, problems))
      anomalies.emplace_back(&anomaly, std::move(*scenario));
  }
  if (!problems.empty()) return std::nullopt;

  ExamReport report;
  report.campaigns = request.campaigns;
  report.seeds = request.seeds;
  report.cpu = request.cpu;
  for (const auto& excuse : paper.excuses) {
    if (is_asked(excuse.defect)) report.excuses.push_back(excuse);
  }
  Examination examination(request, catalog, progress);
  const auto hunts = exam_hunts(questions, request.cpu.has_value());
  examination.begin(hunts.size(), anomalies.size());
  for (const auto& hunt : hunts) {
    if (examination.is_over()) break;
    const bool is_asked_again =
        !report.answers.empty() && report.answers.back().defect == hunt.questions.front()->defect;
    if (is_asked_again && report.answers.back().found()) continue;
    auto answer = examination.answer(hunt);
    if (examination.is_over() && answer.campaigns.empty()) continue;
    if (!is_asked_again) {
      report.answers.push_back(std::move(answer));
    } else if (campaigns_won(answer) > campaigns_won(report.answers.back())) {
      report.answers.back() = std::move(answer);
    }
  }
  for (const auto& [anomaly, scenario] : anomalies) {
    if (examination.is_over()) break;
    auto sight = examination.look_for(*anomaly, scenario);
    if (!examination.is_over() || sight.seed > 0) report.sights.push_back(std::move(sight));
  }
  report.failed_controls = examination.failed_controls();
  report.interrupted = examination.is_over();
  return report;
}

}  // namespace logquake::scenario
