#include "commands/advise/harder_trial.h"

#include <algorithm>

#include "commands/advise/evidence.h"
#include "commands/advise/harder_scenarios.h"
#include "commands/advise/symptoms.h"
#include "harness/scenario/tunable_kit.h"
#include "reports/judge/causes.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::advice {
namespace {

class HarderTrial {
 public:
  HarderTrial(Experiments& experiments, const Symptom& target, const Witness& witness, Sets sets)
      : experiments_(experiments), target_(target), witness_(witness), sets_(std::move(sets)) {}

  HarderResult run() && {
    const auto& scenario = witness_.scenario;
    // A longer fault is a longer stall, and more load a greater lag, whatever the settings.
    const bool is_delay = target_.kind == report::HarmKind::outage &&
                          !witness_.run->has_dead_link && report::is_mere_delay(target_.entry);
    if (is_delay || is_waiting(target_)) return {.is_complete = false};
    if (misses_old_rows()) {
      result_.returns_if = Phrase("if rows are older than the log: they never arrive");
    } else if (returns_in(with_longer_faults(scenario.document, scenario.plan, scenario.length))) {
      result_.returns_if = Phrase("if the faults last ten times as long");
    } else if (returns_in(with_more_load(scenario.document))) {
      result_.returns_if = Phrase("under ten times the load");
    }
    return result_;
  }

 private:
  const Observation* observe(Value document, Sets sets) {
    const auto limit = 40 * witness_.run->run.events + 200'000;
    sets.push_back(format("max-events={}", limit));
    const auto scenario = variant_of(witness_.scenario, std::move(document), sets);
    const auto seen = scenario ? experiments_.run_one(*scenario, witness_.run->run.seed) : Sample{};
    if (seen.empty() || seen.front()->run.events >= limit) result_.is_complete = false;
    return seen.empty() ? nullptr : seen.front();
  }

  bool returns_in(Value document) {
    if (document == witness_.scenario.document) return false;
    const auto* seen = observe(std::move(document), sets_);
    if (target_.kind == report::HarmKind::outage && witness_.run->has_dead_link)
      return seen != nullptr && seen->has_dead_link;  // any longer fault is a stall
    // A cause that is only an error message changes with the timeout that runs out.
    return seen != nullptr && std::ranges::any_of(seen->symptoms, [this](const Symptom& each) {
             return is_same(each, target_) ||
                    (target_.kind != report::HarmKind::violation &&
                     target_.kind != report::HarmKind::outage && !is_traced(target_) &&
                     each.kind == target_.kind && each.stage == target_.stage);
           });
  }

  bool misses_old_rows() {
    const auto* kit = witness_.scenario.kit->tuning();
    auto calm = witness_.scenario.document;
    calm.remove("fault");
    const auto aged = kit == nullptr ? calm : kit->with_rows_older_than_log(calm);
    if (aged == calm) return false;
    const auto missing_in = [this](const Value& document, const Sets& sets) {
      const auto* seen = observe(document, sets);
      std::int64_t missing = 0;
      for (const auto& flow : seen == nullptr ? std::vector<FlowCounts>() : seen->run.flows)
        missing += flow.lost + flow.pending + flow.removed;
      return missing;
    };
    const auto with_change = missing_in(aged, sets_);
    return with_change > 0 && with_change > missing_in(calm, sets_) &&
           missing_in(aged, {}) <= missing_in(calm, {}) && result_.is_complete;
  }

  Experiments& experiments_;
  const Symptom& target_;
  const Witness& witness_;
  Sets sets_;
  HarderResult result_;
};

}  // namespace

HarderResult harder_trial(Experiments& experiments, const Symptom& target, const Witness& witness,
                          const std::vector<SettingChange>& changes) {
  Sets sets;
  for (const auto& change : changes) sets.push_back(change.set);
  return HarderTrial(experiments, target, witness, std::move(sets)).run();
}

}  // namespace logquake::scenario::advice
