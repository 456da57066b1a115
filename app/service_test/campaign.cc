#include "app/service_test/campaign.h"

#include <algorithm>
#include <span>
#include <utility>

#include "app/service_test/attack_log.h"
#include "app/service_test/failed_inputs.h"
#include "app/service_test/first_assignment.h"
#include "app/service_test/learning/learning.h"
#include "app/service_test/races/races.h"
#include "app/service_test/retries.h"
#include "app/service_test/source/locate.h"
#include "app/service_test/unattacked.h"
#include "reports/deviation_text.h"
#include "reports/judge/judge.h"
#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "scenarios/effects/ledger/acceptance.h"
#include "scenarios/effects/plan/effect_text.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

class InputCampaign {
 public:
  InputCampaign(AttackLog& log, const LearntInput& learnt)
      : log_(log),
        bench_(log.bench),
        learnt_(learnt),
        input_(learnt.input),
        reference_(learnt.reference),
        findings_(log.findings),
        result_(log.result),
        tested_(result_.inputs.emplace_back()) {
    findings_.begin_input({});
    tested_ = {input_.title(), input_.sample.origin,
               input_.sample.is_request() ? input_.sample.host : "Kafka"};
    for (const auto& effect : input_.effects) {
      if (effect.is_checked()) tested_.effects.push_back(sentence_of(effect));
    }
  }

  void run(SeedRange seeds) {
    for (const auto& [trial, run] : learnt_.violations)
      tested_.other_runs.push_back(findings_.record(run, {trial, "no fault"}));
    if (!input_.is_checked()) return;
    const auto calm = run_calmly();
    if (!holds_without_faults(calm.front())) return;
    if (calm.back().doubt.empty() && calm.front().fingerprint != calm.back().fingerprint) {
      log_.has_parted = true;
      result_.doubts.emplace_back("`run --check-determinism` shows where the runs differ");
      return;
    }
    if (does_nothing(calm.front().observation))
      return add_once(result_.not_checked,
                      format("faults for {}, which writes nothing", input_.title()));
    // Faults on the path of a failure would take minutes, and their findings would hide this.
    if (const auto value =
            input_.may_fail || !input_.update.empty() ? std::nullopt : failure_value_of(input_))
      return doubt_error_path(
          format("with {}={} in {}", value->field, value->found, report::place_text(value->place)));
    const Attacks attacks(reference_, calm.front().observation, peers_in(bench_.document()));
    findings_.begin_input(attacks.steps());
    if (input_.sample.is_command() && input_.sample.topic.empty() && !attacks.steps().empty())
      tested_.receiver = attacks.steps().front().program;
    attack_steps(attacks);
    for (const auto& part :
         unattacked_parts(attacks.steps(), calm.front().observation, bench_.document()))
      add_once(result_.not_checked, part);
    if (input_.update.empty()) {
      attack_with_retries(log_, attacks, unsure_);
      attack_first_assignments(log_, attacks, reference_, calm.front().observation);
      const auto place =
          dead_letter_place_of(input_, calm.front().observation, send_malformed(attacks));
      if (place && !input_.may_fail) doubt_error_path("in " + report::place_text(*place));
    }
    attack_with_races(log_, attacks, reference_, calm.front().observation);
    attack_at_random(attacks, seeds);
    locate_findings(log_, attacks, reference_);
  }

 private:
  /// Twice, because faults are aimed by the times of this run. All steps of the second input must come
  /// before the third input, also those of a timer.
  std::vector<TrialResult> run_calmly() {
    for (int attempt = 1;; ++attempt) {
      auto again = reference_;
      again.uses_cache = false;
      auto calm = bench_.run({reference_, again}, "recording the steps of " + input_.title());
      const auto& seen = calm.front().observation;
      if (attempt == 3 || !calm.front().doubt.empty() || seen.sent.size() < 3) return calm;
      const auto latency = latency_of(input_, seen.sent[seen.sent.size() - 2], seen);
      if (latency < reference_.plan.every) return calm;
      space_inputs(latency, seen.first_input, reference_);
    }
  }

  /// Learning has asked for what the consumer lacks. Findings about its log or its reads would hide that.
  bool does_nothing(const Observation& calm) const {
    const auto is_idle = [](const Effect& each) {
      return each.gap == effects::Gap::no_row_hit || each.gap == effects::Gap::no_effect;
    };
    return std::ranges::any_of(input_.effects, is_idle) &&
           std::ranges::none_of(calm.steps, &Step::is_write);
  }

  bool holds_without_faults(const TrialResult& run) {
    const auto learn_again = [](const Deviation&) { return Cure::learn_again; };
    const auto outcome =
        findings_.record(run, {.trial = reference_, .fault = "no fault", .cure = learn_again});
    const auto accepted = std::ranges::count_if(run.observation.sent, [](const auto& each) {
      return each.is_judged && each.is_acknowledged;
    });
    tested_.other_runs.push_back(outcome);
    if (outcome.finding > 0 || !run.doubt.empty()) return false;
    const auto lacking = std::ranges::find_if(run.deviations, [](const Deviation& each) {
      return std::ranges::any_of(each.differences, &report::Difference::is_lack);
    });
    if (lacking == run.deviations.end() && accepted == reference_.plan.rounds) return true;
    result_.doubts.push_back(
        format("{} does not have its effects without faults: {}; --learn learns them again",
               input_.title(),
               lacking == run.deviations.end() ? "it is refused" : report::state_text(*lacking)));
    return false;
  }

  /// Learning has seen neither so many inputs nor so much time: the stock may be sold out, or a clean-up
  /// due. What the same run shows without its faults is then no finding.
  void compare_with_control(Trial& trial, TrialResult& run, bool has_more_inputs) {
    const bool is_longer = run.length > effects::learning_time;
    if ((!is_longer && !has_more_inputs) || !findings_.has_new_harm(run)) return;
    auto control = trial;
    control.faults = {};
    control.length = std::chrono::ceil<std::chrono::seconds>(run.length);
    const auto known = trial.plan.accepted.size();
    const auto results = bench_.run({control}, "the same run without faults");
    for (const auto& each : results.front().deviations) {
      if (!effects::is_excused_by_control(each, has_more_inputs)) continue;
      const auto before = trial.plan.accepted.size();
      for (const auto& one : effects::acceptances_of(each)) add_once(trial.plan.accepted, one);
      if (trial.plan.accepted.size() > before)
        add_once(result_.not_checked,
                 format("in {} runs, what happens there without faults too: {}",
                        has_more_inputs ? "random" : "long", report::state_text(each)));
    }
    if (trial.plan.accepted.size() > known) run = bench_.run({trial}, "repeating a run").front();
  }

  void attack_steps(const Attacks& attacks) {
    for (const auto& step : attacks.steps()) {
      const auto peer = step.kind == Step::Kind::reply ? "client"
                        : step.peer.ends_with("-1") || step.peer == step.node
                            ? std::string(without_number(step.peer))
                            : step.peer;
      tested_.steps.push_back(step.kind == Step::Kind::fetch
                                  ? TestedStep{peer, step.program, step.title}
                                  : TestedStep{step.program, peer, step.title});
    }
    log_.steps += std::ssize(tested_.steps);
    if (attacks.steps_left_out() > 0)
      result_.not_checked.push_back(
          format("faults at the last {} steps of {}", attacks.steps_left_out(), input_.title()));
    const auto faults = attacks.single_faults();
    if (faults.empty())
      result_.doubts.push_back(
          format("no program takes a step for {} that a fault could hit", input_.title()));
    // In parts, so that a finding is printed soon, while few workers wait for a part's last run.
    const auto part = 8 * static_cast<std::size_t>(bench_.jobs());
    for (std::size_t first = 0; first < faults.size(); first += part)
      inject(attacks, std::span(faults).subspan(first, std::min(part, faults.size() - first)));
  }

  void inject(const Attacks& attacks, std::span<const StepFault> faults) {
    std::vector<Trial> trials;
    for (const auto& fault : faults) trials.push_back(attacks.trial_with(fault));
    auto runs =
        bench_.run(trials, format("faults from step {} of {} of {}", faults.front().step + 1,
                                  attacks.steps().size(), input_.title()));
    for (std::size_t at = 0; at < runs.size(); ++at) {
      const auto& fault = faults[at];
      compare_with_control(trials[at], runs[at], false);
      if (!input_.sample.is_record() && leaves_caller_unsure(fault, runs[at]))
        unsure_.push_back(fault);
      auto outcome = log_.record(
          runs[at], {trials[at], attacks.sentence(fault), static_cast<std::int64_t>(fault.step) + 1,
                     tested_.steps[fault.step].from,
                     [&](const Deviation& failure) { return cure_for(attacks, fault, failure); }});
      if (outcome.finding == 0) remark_failed_tasks(runs[at].observation, attacks.sentence(fault));
      outcome.fault = fault_names.at(static_cast<std::size_t>(fault.kind));
      if (outcome.state.empty() && runs[at].has_missed) {
        outcome.outcome = AttackResult::missed;
        result_.not_checked.push_back("this fault hit no request: " + attacks.sentence(fault));
      }
      tested_.steps[fault.step].faults.push_back(std::move(outcome));
    }
  }

  /// By default an operator restarts them after the faults, so the effects arrive.
  void remark_failed_tasks(const Observation& run, const std::string& fault) {
    for (const auto& [connector, is_failed] : run.failed_connectors)
      add_once(result_.remarks,
               format("if {}, a task of connector {} is FAILED until someone restarts it; "
                      "restarts_failed = false in [connect] makes that a finding",
                      fault, connector));
  }

  /// Returns what that run has shown; nothing if there was none.
  Observation send_malformed(const Attacks& attacks) {
    const auto fetch = std::ranges::find(attacks.steps(), Step::Kind::fetch, &Step::kind);
    if (fetch == attacks.steps().end()) return {};
    const auto fault = format("topic {} gets a record that cannot be parsed", fetch->topic);
    if (!input_.tries_malformed) {
      add_once(result_.not_checked, fault + ": malformed = false");
      return {};
    }
    auto trial = reference_;
    trial.plan.malformed_topic = fetch->topic;
    // A fault that changes nothing: with it, a crash loop is a finding and not a failed start.
    trial.faults.steps.push_back({sim::AtInstant{fetch->at - 1s}, sim::HealNetwork{}});
    auto run = std::move(bench_.run({trial}, fault).front());
    const auto skip_it = [](const Deviation&) { return Cure::skip_malformed; };
    const Attempt attempt{.trial = trial, .fault = fault, .cure = skip_it};
    // Only the project's own code is known to write any other topic.
    tested_.other_runs.push_back(
        input_.sample.topic.empty()
            ? log_.remark(run, attempt,
                          "another producer writes a malformed record to " + fetch->topic)
            : log_.record(run, attempt));
    return std::move(run.observation);
  }

  void doubt_error_path(const std::string& end) {
    result_.doubts.push_back(
        format("each {} ends {}, without any fault\n{}\nOr give a valid input with --sample. If it "
               "is meant to fail, add fails = true to its [[input]] in {}.",
               input_.title(), end, advice_to_seed(reference_.plan.inputs, bench_.document()),
               result_.effects_file));
  }

  void attack_at_random(const Attacks& attacks, SeedRange seeds) {
    std::vector<Trial> trials;
    for (std::uint64_t at = 0; at <= seeds.last.value_or(seeds.first) - seeds.first; ++at)
      trials.push_back(
          attacks.random_trial(seeds.first + at, attacks.random_faults(seeds.first + at)));
    auto runs = bench_.run(trials, "random faults for " + input_.title());
    for (std::size_t at = 0; at < runs.size(); ++at) {
      auto& trial = trials[at];
      compare_with_control(trial, runs[at], true);
      // A stock may last for the inputs of learning, but not for so many.
      if (!std::ranges::all_of(runs[at].observation.prepared,
                               [](const auto& each) { return each.failure.empty(); }))
        add_once(result_.not_checked,
                 format("in random runs, each {} whose preparation fails", input_.title()));
      auto faults = attacks.random_faults(trial.seed);
      // A new finding names only the faults that it needs.
      for (auto drop = std::ssize(faults); findings_.has_new_harm(runs[at]) && drop-- > 0;) {
        auto fewer = faults;
        fewer.erase(fewer.begin() + drop);
        auto smaller = attacks.random_trial(trial.seed, fewer);
        smaller.plan = trial.plan;
        auto run = bench_.run({smaller}, format("shrinking seed {}", trial.seed)).front();
        if (findings_.has_new_harm(run))
          std::tie(faults, trial, runs[at]) =
              std::tuple(std::move(fewer), std::move(smaller), std::move(run));
      }
      std::vector<std::string> sentences;
      for (const auto& fault : faults) sentences.push_back(attacks.sentence(fault));
      tested_.other_runs.push_back(log_.record(
          runs[at], {trial,
                     format("seed {}, two inputs a second: {}", trial.seed,
                            faults.empty() ? "no fault" : joined(sentences, "; ")),
                     faults.size() == 1 ? static_cast<std::int64_t>(faults.front().step) + 1 : 0}));
    }
  }

  AttackLog& log_;
  Workbench& bench_;
  const LearntInput& learnt_;
  const Input& input_;
  Trial reference_;
  FindingList& findings_;
  TestResult& result_;
  TestedInput& tested_;
  std::vector<StepFault> unsure_;  // after which a caller would retry
};

/// The findings are the violations of all runs, so the judge of a run also judges the test.
report::Verdict verdict_of(const TestResult& result) {
  report::RunReport all;
  report::RunEnd end;
  for (const auto& each : result.findings) all.violations.push_back({each.checker, "", each.state});
  for (const auto& why : result.doubts) end.doubts.push_back({.why = why});
  return report::judge(all, {}, end).verdict;
}

std::string harms_text(const std::vector<FindingList::Entry>& findings) {
  std::vector<std::string> harms;
  std::vector<std::string> others;
  for (const auto& each : findings) {
    if (!each.checker.empty()) {
      add_once(others, format("the checker {} fails", each.checker));
    } else if (each.failure.kind == Deviation::Kind::race) {
      add_once(others, std::string("there is a race"));
    } else if (each.failure.kind == Deviation::Kind::dead_letter) {
      add_once(others, std::string("inputs become dead letters"));
    } else if (each.failure.kind == Deviation::Kind::further_row) {
      add_once(others, std::string("a history has further rows"));
    } else if (each.failure.kind == Deviation::Kind::miscounted) {
      add_once(others, std::string("a count is off"));
    } else if (each.failure.kind == Deviation::Kind::new_outcome) {
      add_once(others, std::string("an outcome is new"));
    } else {
      add_once(harms, std::string(name_of(each.failure.kind)));
    }
  }
  if (!harms.empty()) others.insert(others.begin(), "inputs are " + joined(harms));
  return joined(others, "; ");
}

void conclude(const std::vector<FindingList::Entry>& findings, const AttackLog& log) {
  auto& result = log.result;
  using enum report::Verdict;
  const auto effort = log.faulty_runs == 0 ? "the run without faults"
                                           : format("{} with faults, over {}",
                                                    report::counted(log.faulty_runs, "run"),
                                                    report::counted(log.steps, "step"));
  result.verdict = log.has_parted ? nondeterministic : verdict_of(result);
  if (result.verdict == nondeterministic) {
    result.reason = "two runs without faults differed";
  } else if (result.verdict == violated) {
    result.reason = format("{} ({} in {})", harms_text(findings),
                           report::counted(std::ssize(findings), "finding"), effort);
  } else if (result.verdict == unknown) {
    result.reason = result.doubts.front().substr(0, result.doubts.front().find('\n'));
  } else {
    result.reason = "these effects held in " + effort;
    if (const auto untried = untried_faults(result.inputs); !untried.empty())
      result.not_checked.push_back("these faults, which fit no step: " + joined(untried, "; "));
  }
  result.headline = format("{}: {}", upper_case(name_of(result.verdict)), result.reason);
}

}  // namespace

std::vector<FindingList::Entry> run_campaign(Workbench& bench,
                                             const std::vector<LearntInput>& inputs,
                                             SeedRange seeds, TestResult& result) {
  AttackLog log(bench, result);
  for (const auto& input : inputs) InputCampaign(log, input).run(seeds);
  result.runs = bench.runs();
  log.findings.finish();
  conclude(log.findings.entries(), log);
  return log.findings.entries();
}

}  // namespace logquake::scenario::service_test
