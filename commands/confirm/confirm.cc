#include "commands/confirm/confirm.h"

#include <algorithm>
#include <set>
#include <utility>

#include "commands/confirm/evidence.h"
#include "harness/document/document_secrets.h"
#include "harness/document/json_fields.h"
#include "harness/hunt/program_runs.h"
#include "harness/process/run_all.h"
#include "harness/run/concrete.h"
#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"
#include "harness/scenario/without_bans.h"
#include "harness/shrink/fewer_steps.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::confirm {
namespace {

Result<Scenario> variant_of(const Scenario& scenario, const Value& document) {
  Problems problems(scenario.asked_for);
  auto read = read_scenario(document, scenario.asked_for, *scenario.catalog, {.is_recorded = true},
                            problems);
  if (!read) return Error{ErrorCode::invalid_argument, problems.to_text()};
  return std::move(*read);
}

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
  return variant_of(scenario, fixed->document);
}

bool fails_run(const Symptom& harm, const Scenario& scenario) {
  using report::Harm;
  for (const auto* excuse : scenario.kit->excuses()) {
    const std::string clause(excuse->clause.substr(0, excuse->clause.find(' ')));
    if (excuse->name == harm.entry && scenario.bans.clauses.contains(clause)) return true;
  }
  const auto kind = harm_of(harm.kind);
  if (!kind) return harm.kind == report::HarmKind::violation;
  const auto forbids = [&](Harm each) { return scenario.bans.forbid(each, harm.scopes); };
  // Flows count stale rows as divergence, and a copy that lacks rows has diverged.
  const bool is_copy =
      harm.stage == report::PipelineStage::copy || harm.stage == report::PipelineStage::replicate;
  return scenario.bans.fails_by_default(*kind, harm.entry, harm.scopes) || forbids(*kind) ||
         (kind == Harm::divergence && forbids(Harm::staleness)) ||
         (kind == Harm::loss && is_copy && forbids(Harm::divergence));
}

/// `model` is the scenario's run without its bans.
Question question_of(const Scenario& scenario, const report::RunReport& model,
                     const Request& request, std::vector<Symptom> harms) {
  if (request.only) return {request.only};
  const bool has_bans =
      !scenario.forbidden.empty() || !scenario.bans.harms.empty() ||
      std::ranges::any_of(harms, [&](const Symptom& each) { return fails_run(each, scenario); });
  if (model.violations.empty() &&
      (!has_bans || run(scenario, {.seed = request.seed}).report.violations.empty()))
    return {};
  const bool breaks_leads_to =
      std::ranges::count(model.violations, "leads-to", &report::Violation::checker) > 0;
  std::erase_if(harms, [&](const Symptom& harm) {
    return !fails_run(harm, scenario) &&
           !(breaks_leads_to && harm.stage == report::PipelineStage::leads_to);
  });
  return {.failure = std::move(harms)};
}

}  // namespace

Result<Confirmation> confirm(const Scenario& scenario, const RealCode& code,
                             const Request& request) {
  if (has_real_servers(scenario.document) || has_real_clients(scenario.document) ||
      has_real_databases(scenario.document))
    return Error{ErrorCode::invalid_argument,
                 "expected a run of the models, found one with runtime = \"real\""};
  const auto fixed = with_struck_faults(scenario, request);
  if (!fixed) return fixed.error();
  // A run that ends at a forbidden harm never reads its topics back.
  const auto unbanned = variant_of(scenario, without_bans(fixed->document));
  if (!unbanned) return unbanned.error();
  auto translation = code.translate(*unbanned, request.seed);
  Confirmation result{.logquake = std::string(version()),
                      .scenario = scenario.name,
                      .runtime = translation.runtime,
                      .result = RealVerdict::unconfirmable,
                      .reason = translation.obstacle,
                      .real = translation.real,
                      .modelled = translation.modelled,
                      .changes = translation.changes,
                      .dropped_faults = translation.dropped_faults,
                      .model = outcome_of(translation.model, scenario.document),
                      .files = files_of_scenario(*unbanned, "model.toml")};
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

  result.environment = code.environment(real->document);
  const auto question = question_of(*fixed, translation.model.report, request, result.model.harms);
  if (!judge(result, code, real->document, question)) return result;

  const auto perform = [&](std::uint64_t number) {
    return json_line(outcome_of(run(*real, {.seed = request.seed + number}), real->document));
  };
  const auto is_still_open = [&](std::uint64_t number, const Result<std::string>& line) {
    result.runs.push_back(line
                              ? from_json_line<RunOutcome>(*line)
                              : RunOutcome{request.seed + number, "crashed", line.error().message});
    return judge(result, code, real->document, question);
  };
  bool is_interrupted = false;
  const auto goes_on = [&](std::size_t) {
    is_interrupted = !request.goes_on(std::ssize(result.runs));
    return !is_interrupted;
  };
  run_all<std::string>({.jobs = request.jobs, .patience = patience_with_programs},
                       static_cast<std::uint64_t>(request.runs), perform,
                       {.wants_more = is_still_open, .goes_on = goes_on});
  if (is_interrupted) return Error{ErrorCode::closed, "interrupted"};
  return result;
}

}  // namespace logquake::scenario::confirm
