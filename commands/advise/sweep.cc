#include "commands/advise/sweep.h"

#include <algorithm>

#include "commands/advise/evidence.h"
#include "commands/advise/new_writes.h"
#include "commands/advise/symptoms.h"
#include "harness/scenario/step.h"
#include "sim/base/format.h"

namespace logquake::scenario::advice {
namespace {

// Most settings do not matter to a given harm, so one run rules out this many.
constexpr std::size_t batch_size = 8;

std::string_view setting_of(const Alternative& alternative) {
  return std::string_view(alternative.set).substr(0, alternative.set.find('='));
}

Duration latency_of(const Observation& seen, int percent) {
  Duration worst{};
  for (const auto& timing : seen.run.timings)
    worst = std::max(worst, timing.latency.percentile(percent).value_or(worst));
  return worst;
}

bool repeats_most(const Observation& seen) {
  return std::ranges::any_of(
      seen.run.flows, [](const FlowCounts& flow) { return flow.duplicated > 3 * flow.delivered; });
}

}  // namespace

Sweep::Sweep(Experiments& experiments, const Symptom& target, bool uses_catalogue,
             const Witness& witness, std::int64_t most_runs)
    : experiments_(experiments),
      target_(target),
      witness_(witness),
      uses_catalogue_(uses_catalogue),
      last_run_(experiments.runs() + most_runs) {
  const auto* kit = witness.scenario.kit->tuning();
  if (kit == nullptr) return;
  // The catalogue's wording quotes the setting, and would give the answer away.
  auto hint = target;
  if (!uses_catalogue_ && is_traced(target)) hint.cause = hint.why = "";

  for (auto& each : kit->alternatives(witness.scenario.document, hint)) {
    // Another interval only moves the window of a repeat away from this fault.
    if (target.kind == report::HarmKind::duplicates && !witness.run->faults.empty() &&
        each.batch.ends_with("times"))
      continue;
    const auto fitting = std::ranges::find_if(batches_, [&each](const Batch& batch) {
      return !each.batch.empty() && batch.front().batch == each.batch &&
             batch.size() < batch_size &&
             std::ranges::count(batch, setting_of(each), setting_of) == 0;
    });
    (fitting == batches_.end() ? batches_.emplace_back() : *fitting).push_back(std::move(each));
    ++total_;
  }
}

Result<Scenario> Sweep::changed(const Batch& batch) const {
  // A backoff of 0 can turn a stuck link into a busy loop.
  Sets sets{format("max-events={}", 10 * witness_.run->run.events + 100'000)};
  for (const auto& each : batch) sets.push_back(each.set);
  auto variant = variant_of(witness_.scenario, witness_.scenario.document, sets);
  if (!variant) return variant;

  // Some checkers run only under settings that they know. Without its checker a harm is not gone,
  // but unseen. The ledger counts the other kinds by itself.
  for (const auto& checker : witness_.scenario.checkers) {
    const bool may_report_it =
        target_.kind == report::HarmKind::imprecision || checker.name == target_.cause;
    const auto count_in = [&checker](const Scenario& scenario) {
      return std::ranges::count(scenario.checkers, checker.name, &CheckerFactory::name);
    };
    if (may_report_it && count_in(*variant) < count_in(witness_.scenario))
      return Error{ErrorCode::invalid_argument, "the change turns off the checker " + checker.name};
  }
  return variant;
}

void Sweep::split_first() {
  const auto batch = std::move(batches_.front());
  batches_.pop_front();
  const auto middle = batch.begin() + std::ssize(batch) / 2;
  if (batch.size() > 1)
    batches_.insert(batches_.begin(), {Batch(batch.begin(), middle), Batch(middle, batch.end())});
}

bool Sweep::is_cured(const Observation& before, const Observation& after) const {
  const bool recovers = before.has_dead_link && !after.has_dead_link;
  const auto objects = [&](const Symptom& each) {
    if (is_same(each, target_)) return true;
    if (is_waiting(each) || shows(before, each)) return false;
    // A link that reads nothing loses nothing.
    if (each.kind == report::HarmKind::outage &&
        (after.has_dead_link || each.stage == report::PipelineStage::ledger ||
         (before.faults.empty() && each.entry != "run.slow-link")))
      return true;
    if (is_price(target_, each.kind)) return false;
    return !recovers ||
           (each.kind != report::HarmKind::outage && each.kind != report::HarmKind::duplicates);
  };
  if (repeats_most(after) && !repeats_most(before)) return false;
  // A wait of 59 s in place of 61 s is not reported, but no cure either.
  const bool is_delay = target_.entry == "run.slow-link" || target_.entry == "run.unknown";
  if (is_delay && !recovers && reduced_flows({&after}, {&before}, 90).empty() &&
      latency_of(after, 100) * 4 > latency_of(before, 100) * 3)
    return false;

  // A write that is rejected during the faults is not lost. confirmed() checks that a healthy pipeline delivers.
  const bool may_reject =
      (target_.kind == report::HarmKind::loss || target_.kind == report::HarmKind::internal_loss) &&
      !before.faults.empty();
  // A change that keeps a fault from being injected has only dodged the attack.
  return std::ranges::none_of(after.symptoms, objects) &&
         after.fault_summary.count >= before.fault_summary.count &&
         reduced_flows({&before}, {&after}, may_reject ? 10 : 90).empty();
}

bool Sweep::cures(const Batch& batch, const Observation& before) {
  const auto scenario = changed(batch);
  const auto after = scenario ? experiments_.run_one(*scenario, before.run.seed) : Sample{};
  return !after.empty() && is_cured(before, *after.front());
}

void Sweep::minimize(Batch& batch) {
  for (auto size = (std::ssize(batch) + 1) / 2; size > 0; size /= 2) {
    for (auto end = std::ssize(batch); end > 0; end -= size) {
      auto fewer = batch;
      fewer.erase(fewer.begin() + std::max<std::ptrdiff_t>(end - size, 0), fewer.begin() + end);
      if (!fewer.empty() && cures(fewer, *witness_.run)) batch = std::move(fewer);
    }
  }
}

std::optional<Cure> Sweep::confirmed(const Batch& batch) {
  Cure cure;
  const auto seed = witness_.run->run.seed;
  for (std::uint64_t step = 1; step <= 5 && cure.confirmed_seeds < 2; ++step) {
    for (const auto* before :
         runs_with(experiments_.run_one(witness_.scenario, seed + step), target_)) {
      if (!cures(batch, *before)) return std::nullopt;
      ++cure.confirmed_seeds;
    }
  }

  // With linger.ms=30000 no record is under way when the fault comes.
  if (!witness_.run->faults.empty() || has_steps(witness_.scenario.document)) {
    const auto calm = [&](Value document) {
      document.remove("fault");
      const auto scenario = variant_of(witness_.scenario, std::move(document), {});
      return scenario ? experiments_.run_one(*scenario, seed) : Sample{};
    };
    const auto before = calm(witness_.scenario.document);
    const auto after = calm(changed(batch)->document);
    if (before.empty() || after.empty() || !reduced_flows(before, after, 90).empty() ||
        latency_of(*after.front(), 50) > latency_of(*before.front(), 50) + 5s)
      return std::nullopt;
  }
  for (const auto& each : batch) cure.changes.push_back(each.change());
  if (!keeps_new_writes_arriving(experiments_, witness_.scenario, cure.changes))
    return std::nullopt;
  return experiments_.is_stopped() ? std::nullopt : std::optional(std::move(cure));
}

// Fewer attempts free a stuck listener but lose the record, which a dead letter topic then keeps.
Sweep::Batch Sweep::with_remedy(Batch batch, const Witness& tried) const {
  if (!uses_catalogue_ || batch.size() > 1 || shows(*tried.run, target_)) return {};
  for (const auto& symptom : symptoms_in({tried.run})) {
    if (shows(*witness_.run, symptom)) continue;
    const auto remedies = tried.scenario.kit->remedies(tried.scenario.document, symptom);
    if (remedies.empty() || remedies.front().changes.empty()) break;
    for (const auto& change : remedies.front().changes)
      batch.push_back({change.set, "", [change] { return change; }});
    return batch;
  }
  return {};
}

std::optional<Cure> Sweep::next() {
  while (!batches_.empty() && experiments_.runs() < last_run_ && !experiments_.is_stopped()) {
    if (!changed(batches_.front())) {
      split_first();
      continue;
    }
    // It accepts the first run; the others only keep idle jobs busy.
    std::size_t next = 0;
    const auto tried = experiments_.first_accepted(
        next, batches_.size(), witness_.run->run.seed,
        [this](std::size_t at) { return changed(batches_[at]); },
        [](const Observation&) { return true; });
    if (!tried) break;

    if (is_cured(*witness_.run, *tried->run)) {
      auto needed = batches_.front();
      minimize(needed);
      std::erase_if(batches_.front(),
                    [&needed](const Alternative& each) { return each.set == needed.front().set; });
      if (batches_.front().empty()) batches_.pop_front();
      if (auto cure = confirmed(needed)) return cure;
    } else if (shows(*tried->run, target_) &&
               reduced_flows({witness_.run}, {tried->run}, 50).empty()) {
      batches_.pop_front();
    } else if (auto pair = with_remedy(batches_.front(), *tried);
               !pair.empty() && cures(pair, *witness_.run)) {
      batches_.pop_front();
      minimize(pair);
      if (auto cure = confirmed(pair)) return cure;
    } else {
      split_first();  // one change breaks the pipeline, and may hide another that helps
    }
  }
  return std::nullopt;
}

std::string Sweep::failure_text() const {
  std::size_t left = 0;
  for (const auto& batch : batches_) left += batch.size();
  if (left == total_) return {};
  return format("None of {} other values of settings ends it{}.", total_ - left,
                left == 0 ? "" : format("; {} were not tried", left));
}

}  // namespace logquake::scenario::advice
