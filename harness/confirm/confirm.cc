#include "harness/confirm/confirm.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "harness/campaign/program_runs.h"
#include "harness/document/document_secrets.h"
#include "harness/document/json_fields.h"
#include "harness/process/worker_pool.h"
#include "harness/run/concrete.h"
#include "harness/scenario/real_servers.h"
#include "harness/shrink/fewer_steps.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::confirm {
namespace {

class Judge {
 public:
  Judge(Confirmation& confirmation, const RealCode& code, const Value& document)
      : all_(confirmation), code_(code), document_(document) {}

  void judge(const std::optional<Symptom>& only) {
    const auto counts = [&](const Symptom& harm) {
      // `advise` has outages under the stage "checkers".
      return !only ||
             (harm.kind == only->kind && (harm.stage == only->stage || harm.kind == "outage") &&
              code_.are_same_cause(harm.entry, only->entry));
    };
    all_.findings.clear();
    for (const auto& harm : all_.model.harms) {
      if (counts(harm)) all_.findings.push_back(finding_of(harm));
    }
    const auto of_models = all_.findings.size();
    for (const auto& run : all_.runs) {
      for (auto harm : run.harms) {
        const auto is_it = [&](const Finding& known) {
          return is_same(known.harm, harm) || may_be(known.harm, harm);
        };
        if (!counts(harm) || std::ranges::any_of(all_.findings, is_it)) continue;
        harm.count = 0;
        all_.findings.push_back(
            {harm, counts_of(harm), not_reproduced, "only the real code shows it"});
      }
    }
    if (const auto why = only ? code_.why_unobservable(document_, *only) : "";
        of_models == 0 && !why.empty() && only->kind != "outage")
      return conclude(unconfirmable, why);
    of_models == 0 ? conclude_harmless() : conclude_harmed({all_.findings.data(), of_models});
  }

 private:
  // A user's code gets its causes from the models' view of the traffic, which real servers do not give.
  bool is_same(const Symptom& one, const Symptom& other) const {
    return one.kind == other.kind && one.stage == other.stage && one.where == other.where &&
           (one.stage == "leads-to" || code_.are_same_cause(one.entry, other.entry));
  }

  bool may_be(const Symptom& modelled, const Symptom& seen) const {
    return modelled.kind == seen.kind && modelled.stage == seen.stage &&
           modelled.where == seen.where && code_.may_show_as(modelled.entry, seen.entry);
  }

  std::vector<std::int64_t> counts_of(const Symptom& harm) const {
    std::vector<std::int64_t> counts;
    for (const auto& run : all_.runs) {
      auto& count = counts.emplace_back();
      for (const auto& each : run.harms) count += is_same(harm, each) ? each.count : 0;
    }
    return counts;
  }

  /// Why runs without the harm say nothing against it; empty if they do.
  std::string why_inconclusive(const std::string& flow) const {
    if (std::ranges::none_of(all_.runs, &std::string::empty, &RunOutcome::doubt))
      return all_.runs.empty() ? "no real run was made"
                               : "no real run has a verdict: " + all_.runs.front().doubt;
    const auto follows = [&flow](const RunOutcome& run) {
      return std::ranges::count(run.flows, flow, &FlowCounts::where) > 0;
    };
    if (flow.find(" -> ") != std::string::npos && std::ranges::none_of(all_.runs, follows))
      return "that flow is not checked on the real code";
    if (!all_.dropped_faults.empty())
      return "the real code cannot get this fault: " + all_.dropped_faults.front();
    return {};
  }

  Finding finding_of(const Symptom& harm) const {
    Finding finding{harm, counts_of(harm), unconfirmable, code_.why_unobservable(document_, harm)};
    const bool is_seen = std::ranges::any_of(finding.counts, [](auto count) { return count > 0; });
    // A checker of the user's program runs on both sides.
    if (is_seen &&
        (finding.reason.empty() || (harm.stage == "checkers" && harm.entry.starts_with("program"))))
      return {harm, finding.counts, confirmed};
    for (const auto& run : all_.runs) {
      for (const auto& other : run.harms) {
        if (finding.reason.empty() && may_be(harm, other))
          finding.reason = format(
              "the real code has {} there too (model {}, real {}), but does not show its exact "
              "cause",
              harm.kind, harm.count, other.count);
      }
    }
    if (finding.reason.empty()) finding.reason = why_inconclusive(harm.where);
    if (!finding.reason.empty()) return finding;
    finding.result = not_reproduced;
    finding.reason = format("not in {}", report::counted(std::ssize(all_.runs), "real run"));
    for (const auto& run : all_.runs) {
      for (const auto& other : run.harms) {
        if (other.kind == harm.kind && other.where == harm.where)
          finding.reason = format("the real code has {} there, but for another cause", harm.kind);
      }
    }
    return finding;
  }

  void conclude(const char* result, std::string reason) {
    all_.result = result;
    all_.reason = std::move(reason);
  }

  void conclude_harmless() {
    if (!all_.findings.empty())
      return conclude(not_reproduced, "the real code shows harm that the models do not");
    if (!all_.model.doubt.empty())
      return conclude(unconfirmable, "the run of the models has no verdict: " + all_.model.doubt);
    if (auto why = why_inconclusive({}); !why.empty())
      return conclude(unconfirmable, std::move(why));
    const auto judged = std::ranges::count_if(all_.runs, &std::string::empty, &RunOutcome::doubt);
    conclude(confirmed,
             format("no such harm on the models, or in {}", report::counted(judged, "real run")));
  }

  void conclude_harmed(std::span<const Finding> findings) {
    const auto number = [findings](const char* result) {
      return std::ranges::count(findings, result, &Finding::result);
    };
    const auto all = report::counted(std::ssize(findings), "finding");
    if (number(not_reproduced) > 0)
      return conclude(not_reproduced, format("{} of {}; {} confirmed", number(not_reproduced), all,
                                             number(confirmed)));
    if (number(confirmed) == 0) return conclude(unconfirmable, findings.front().reason);
    conclude(confirmed,
             number(unconfirmable) == 0
                 ? ""
                 : format("{} of {}; the rest cannot be confirmed", number(confirmed), all));
  }

  Confirmation& all_;
  const RealCode& code_;
  const Value& document_;
};

/// The scenario with the seed's faults written out. One that was drawn and never struck is left
/// out, because a scripted fault that misses leaves a run without a verdict.
Result<Scenario> with_struck_faults(const Scenario& scenario, const Request& request) {
  auto fixed = concrete(scenario, *scenario.catalog, request.seed,
                        request.strategy.value_or(strategy_for(scenario, request.seed)));
  if (!fixed) return fixed;
  std::set<int> missed;
  for (const int number : sim::numbers_of(fixed->plan)) {
    if (number >= sim::next_number(scenario.plan)) missed.insert(number);
  }
  if (missed.empty()) return fixed;
  for (const auto& struck : run(*fixed, {.seed = request.seed}).struck) missed.erase(struck.step);
  if (missed.empty()) return fixed;
  set_plan(fixed->document, without(fixed->plan, missed));
  Problems problems(scenario.asked_for);
  auto read = read_scenario(fixed->document, scenario.asked_for, *scenario.catalog,
                            {.is_recorded = true}, problems);
  if (!read) return Error{ErrorCode::invalid_argument, problems.to_text()};
  return std::move(*read);
}

/// Whether more real runs could change the result.
bool is_open(const Confirmation& so_far, const RealCode& code, const Value& document,
             const std::optional<Symptom>& only) {
  const auto is_of_models = [](const Finding& finding) { return finding.harm.count > 0; };
  if (std::ranges::none_of(so_far.findings, is_of_models))
    return so_far.findings.empty() &&
           (!only || only->kind == "outage" || code.why_unobservable(document, *only).empty());
  return std::ranges::any_of(so_far.findings, [&](const Finding& each) {
    return is_of_models(each) && each.result != confirmed &&
           (code.why_unobservable(document, each.harm).empty() ||
            each.harm.entry.starts_with("program"));
  });
}

}  // namespace

void judge(Confirmation& confirmation, const RealCode& code, const Value& document,
           const std::optional<Symptom>& only) {
  Judge(confirmation, code, document).judge(only);
}

Result<Confirmation> confirm(const Scenario& scenario, const RealCode& code,
                             const Request& request) {
  if (has_real_servers(scenario.document))
    return Error{ErrorCode::invalid_argument,
                 "expected a run of the models, found one with runtime = \"real\""};
  const auto fixed = with_struck_faults(scenario, request);
  if (!fixed) return fixed.error();
  auto translation = code.translate(*fixed, request.seed);
  Confirmation result{.logquake = std::string(version()),
                      .scenario = scenario.name,
                      .runtime = translation.runtime,
                      .result = unconfirmable,
                      .reason = translation.obstacle,
                      .real = translation.real,
                      .modelled = translation.modelled,
                      .changes = translation.changes,
                      .dropped_faults = translation.dropped_faults,
                      .model = outcome_of(translation.model),
                      .files = files_of_scenario(*fixed, "model.toml")};
  if (!result.reason.empty()) return result;
  const auto secrets = secrets_of(scenario.document);
  for (auto& fault : result.dropped_faults) fault = secrets.hide(fault);
  Problems problems("real.toml");
  const auto real = read_scenario(translation.document, scenario.asked_for, *scenario.catalog,
                                  {.is_recorded = true}, problems);
  if (!real) {
    result.reason = secrets.hide("the scenario does not fit the real code: " + problems.to_text());
    return result;
  }
  std::ranges::move(files_of_scenario(*real, "real.toml"), std::back_inserter(result.files));

  // Runs count in the order of their seeds, so that the number of jobs changes no result.
  const auto wants_run = [&] {
    return std::ssize(result.runs) < request.runs &&
           is_open(result, code, real->document, request.only);
  };
  judge(result, code, real->document, request.only);
  std::map<std::uint64_t, RunOutcome> ended;
  std::uint64_t next = 0;
  bool is_interrupted = false;
  WorkerPool pool({.jobs = request.jobs, .patience = patience_with_programs},
                  [&](std::uint64_t number) {
                    return json_line(outcome_of(run(*real, {.seed = request.seed + number})));
                  });
  pool.run(
      [&] {
        return std::cmp_less(next, request.runs) && wants_run() ? std::optional(next++)
                                                                : std::nullopt;
      },
      [&](std::uint64_t number, const WorkResult& work) {
        ended[number] = work.how == WorkResult::How::delivered
                            ? from_json_line<RunOutcome>(work.payload)
                            : RunOutcome{request.seed + number, "crashed", work.last_words};
        while (ended.contains(result.runs.size()) && wants_run()) {
          result.runs.push_back(ended.at(result.runs.size()));
          judge(result, code, real->document, request.only);
        }
      },
      [&] { return !(is_interrupted = !request.goes_on(std::ssize(result.runs))) && wants_run(); });
  if (is_interrupted) return Error{ErrorCode::closed, "interrupted"};
  return result;
}

}  // namespace logquake::scenario::confirm
