#include "commands/advise/evidence.h"

#include <algorithm>
#include <map>

#include "commands/advise/symptoms.h"
#include "harness/hunt/page_parts.h"
#include "harness/hunt/run_summary.h"
#include "harness/run/failure.h"
#include "reports/judge/judge.h"
#include "sim/base/format.h"

namespace logquake::scenario::advice {
namespace {

std::map<std::string, std::int64_t> arrived_in(const Sample& sample) {
  std::map<std::string, std::int64_t> all;
  for (const auto* seen : sample) {
    for (const auto& [flow, count] : seen->arrived) all[flow] += count;
  }
  return all;
}

RunSummary summed(const Sample& sample) {
  RunSummary summary;
  for (const auto* seen : sample) summary.add(seen->run);
  return summary;
}

}  // namespace

bool shows(const Observation& seen, const Symptom& symptom) {
  return std::ranges::any_of(seen.symptoms,
                             [&](const Symptom& own) { return is_same(own, symptom); });
}

std::int64_t size_in(const Observation& seen, const Symptom& symptom) {
  const auto own = std::ranges::find_if(
      seen.symptoms, [&](const Symptom& each) { return is_same(each, symptom); });
  return own == seen.symptoms.end() ? 0 : own->count;
}

// A link that recovers by itself repeats work, as one that an operator restarts would.
bool is_price(const Symptom& target, report::HarmKind kind) {
  if (kind == report::HarmKind::violation || kind == report::HarmKind::unjudged) return false;
  const bool stops_data =
      target.kind == report::HarmKind::unjudged || target.stage == report::PipelineStage::ledger ||
      target.cause == report::dead_link_checker || target.cause == liveness_checker;
  return is_worse(target.kind, kind) || (stops_data && kind == report::HarmKind::duplicates);
}

std::vector<Symptom> symptoms_in(const Sample& sample) {
  std::vector<Symptom> all;
  for (const auto* seen : sample) {
    for (const auto& symptom : seen->symptoms) add_symptom(all, symptom);
  }
  std::ranges::stable_sort(all, [&sample](const Symptom& left, const Symptom& right) {
    if (left.kind != right.kind) return is_worse(left.kind, right.kind);
    return runs_with(sample, left).size() > runs_with(sample, right).size();
  });
  return all;
}

Sample runs_with(const Sample& sample, const Symptom& symptom) {
  auto runs = sample;
  std::erase_if(runs, [&](const Observation* seen) { return !shows(*seen, symptom); });
  return runs;
}

const Observation* with_fewest_faults(const Sample& sample) {
  return *std::ranges::min_element(
      sample, {}, [](const Observation* each) { return each->fault_summary.count; });
}

std::int64_t runs_with_kind(const Sample& sample, report::HarmKind kind) {
  return std::ranges::count_if(sample, [kind](const Observation* seen) {
    return std::ranges::any_of(seen->symptoms, [kind](const Symptom& each) {
      return each.kind == kind && !is_waiting(each);
    });
  });
}

Residue residue_of(const Symptom& target, const Sample& baseline, const Sample& changed) {
  Residue left;
  for (const auto* seen : changed) {
    const auto& before = **std::ranges::find_if(baseline, [seen](const Observation* each) {
      return each->run.seed == seen->run.seed && each->script == seen->script;
    });
    bool is_harmed = false;
    for (const auto& symptom : seen->symptoms) {
      // A run that ends early would hide the harm.
      const bool may_be_it = (symptom.kind == target.kind && symptom.stage == target.stage) ||
                             symptom.kind == report::HarmKind::violation ||
                             symptom.cause == "crashed";
      // A stall that ends is no other form of a dead link.
      const bool has_recovered =
          symptom.kind == report::HarmKind::outage && before.has_dead_link && !seen->has_dead_link;
      if (!is_same(symptom, target) && (!may_be_it || has_recovered || shows(before, symptom)))
        continue;
      add_symptom(left.symptoms, symptom);
      left.items += symptom.count;
      is_harmed = true;
    }
    if (is_harmed) left.runs.push_back(seen);
  }
  return left;
}

std::vector<Frequency> effects_of(const Sample& before, const Sample& after) {
  std::vector<Frequency> effects;
  for (const auto kind : report::every(report::HarmKind{})) {
    const Frequency runs{kind, runs_with_kind(before, kind), runs_with_kind(after, kind)};
    if (runs.before + runs.after > 0) effects.push_back(runs);
  }
  return effects;
}

// Two standard deviations of the difference of two Poisson counts.
bool is_clear_rise(std::int64_t before, std::int64_t after) {
  return after > before && (after - before) * (after - before) >= 4 * (before + after);
}

std::vector<std::string> reduced_flows(const Sample& before, const Sample& after, int percent) {
  std::vector<std::string> lines;
  auto now = arrived_in(after);
  for (const auto& [flow, count] : arrived_in(before)) {
    if (now[flow] * 100 < count * percent)
      lines.push_back(format("{} delivers {} % of what it did", flow, now[flow] * 100 / count));
  }
  return lines;
}

std::vector<report::Flow> flows_in(const Sample& sample) { return summed_flows(summed(sample)); }

std::vector<Price> prices_of(const Sample& before, const Sample& after) {
  const auto was = summed(before);
  const auto is = summed(after);
  std::vector<Price> prices;
  const auto add = [&](const char* measure, std::optional<Duration> old,
                       std::optional<Duration> now, bool is_downtime = false) {
    if (old && now) prices.push_back({measure, *old, *now, is_downtime});
  };
  add("writes unavailable", was.writes_unavailable.mean(), is.writes_unavailable.mean(), true);
  add("delivery unavailable", was.flows_unavailable.mean(), is.flows_unavailable.mean(), true);
  add("median write latency", was.write_latency(50), is.write_latency(50));
  add("median end-to-end latency", was.end_to_end_latency(50), is.end_to_end_latency(50));
  return prices;
}

std::string objection_to(const Symptom& target, const Sample& before, const Sample& after,
                         bool accepts_less_data) {
  if (const auto stopped = reduced_flows(before, after, 50); !stopped.empty() && !accepts_less_data)
    return "it stops the data: " + stopped.front();
  const auto was = std::ssize(runs_with(before, target));
  const auto is = std::ssize(runs_with(after, target));
  if (is * 2 > was)
    return format("it still happens in {} of {} runs, was {}", is, after.size(), was);
  // A run in which the faults let nothing through hides no harm.
  auto judged = after;
  std::erase_if(judged, [](const Observation* seen) {
    return seen->run.is_idle &&
           std::ranges::all_of(seen->arrived, [](const auto& flow) { return flow.second == 0; });
  });
  for (const auto& effect : effects_of(before, judged)) {
    // A link that recovers repeats some work, which a dead one never got to.
    const bool has_recovered = target.kind == report::HarmKind::outage &&
                               effect.kind == report::HarmKind::duplicates &&
                               std::ranges::any_of(before, &Observation::has_dead_link);
    if (is_price(target, effect.kind) || has_recovered) continue;
    const bool cancels_gain = effect.before == 0 && effect.after >= was - is;
    if (cancels_gain || is_clear_rise(effect.before, effect.after)) {
      return format("it causes {}: {} of {} runs, was {}", title_of(effect.kind), effect.after,
                    after.size(), effect.before);
    }
  }
  return {};
}

}  // namespace logquake::scenario::advice
