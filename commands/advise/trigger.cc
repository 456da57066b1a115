#include "commands/advise/trigger.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "commands/advise/evidence.h"
#include "harness/document/document_secrets.h"
#include "harness/run/concrete.h"
#include "harness/shrink/document_path.h"
#include "harness/shrink/fewer_steps.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {
namespace {

using Steps = std::set<int>;

/// Adds the restart that follows each crash among `steps`: on a running node it would be a crash too.
void add_their_restarts(const sim::FaultPlan& plan, Steps& steps) {
  const auto numbers = sim::numbers_of(plan);
  std::map<std::string, bool> is_dropped;  // the last crash of each node
  for (std::size_t at = 0; at < plan.steps.size(); ++at) {
    const auto& what = plan.steps[at].what;
    if (const auto* crash = std::get_if<sim::ProcessCrash>(&what)) {
      is_dropped[crash->node] = steps.contains(numbers[at]);
    } else if (const auto* loss = std::get_if<sim::PowerLoss>(&what)) {
      is_dropped[loss->node] = steps.contains(numbers[at]);
    } else if (const auto* restart = std::get_if<sim::Restart>(&what)) {
      if (std::exchange(is_dropped[restart->node], false)) steps.insert(numbers[at]);
    }
  }
}

class FaultSearch {
 public:
  FaultSearch(Experiments& experiments, const Symptom& symptom, std::int64_t least_size,
              Witness start)
      : experiments_(experiments),
        symptom_(symptom),
        least_size_(least_size),
        best_(std::move(start)) {}

  Witness run() && {
    const auto numbers = sim::numbers_of(best_.scenario.plan);
    try_without({Steps(numbers.begin(), numbers.end())});

    // Runs of steps first: a drawn plan has several attacks, and a harm needs one.
    for (auto size = faults().size() / 2; size > 2; size /= 2) try_without(chunks_of(size));
    try_without(chunks_of(1));
    try_without({Steps()});
    return std::move(best_);
  }

 private:
  /// The last first. A restart after a crash is left alone: without it the outage would only be longer.
  std::vector<int> faults() const {
    std::vector<int> found;
    for (const int number : best_.run->struck) {
      const auto* step = sim::find_step(best_.scenario.plan, number);
      if (step != nullptr &&
          (!sim::only_undoes(step->what) || !std::holds_alternative<sim::AfterStep>(step->when)))
        found.insert(found.begin(), number);
    }
    return found;
  }

  std::vector<Steps> chunks_of(std::size_t size) const {
    std::vector<Steps> chunks;
    for (const int number : faults()) {
      if (chunks.empty() || chunks.back().size() == size) chunks.emplace_back();
      chunks.back().insert(number);
    }
    return chunks;
  }

  /// Steps that did not strike go too.
  Result<Scenario> candidate(Steps steps) const {
    const auto& scenario = best_.scenario;
    add_their_restarts(scenario.plan, steps);
    for (const int number : sim::numbers_of(scenario.plan)) {
      if (std::ranges::count(best_.run->struck, number) == 0) steps.insert(number);
    }
    auto document = scenario.document;
    set_plan(document, without(scenario.plan, steps));
    if (document == scenario.document) return Error{ErrorCode::not_found, "no step to drop"};
    return variant_of(scenario, std::move(document), {});
  }

  void try_without(const std::vector<Steps>& chunks) {
    std::size_t next = 0;
    const auto is_smaller = [&](const Observation& seen) {
      const auto& dropped = chunks[next - 1];
      const auto* step =
          dropped.size() == 1 ? sim::find_step(best_.scenario.plan, *dropped.begin()) : nullptr;
      const bool was_repair = step != nullptr && sim::only_undoes(step->what) &&
                              seen.fault_summary.count >= best_.run->fault_summary.count;
      return !was_repair && shows(seen, symptom_) && size_in(seen, symptom_) >= least_size_;
    };
    while (auto smaller = experiments_.first_accepted(
               next, chunks.size(), best_.run->run.seed,
               [&](std::size_t at) { return candidate(chunks[at]); }, is_smaller))
      best_ = std::move(*smaller);
  }

  Experiments& experiments_;
  const Symptom& symptom_;
  std::int64_t least_size_;
  Witness best_;
};

std::string workload_text(const Value& table) {
  std::vector<std::string> words;
  for (const auto* key : {"type", "topic", "group", "statement", "statements", "commands"}) {
    const auto* value = table.find(key);
    if (value == nullptr) continue;
    if (value->is(Value::Kind::text)) words.push_back(value->text());
    for (const auto& each : value->elements()) words.push_back(each.text());
  }
  auto text = joined(words, "; ");
  std::ranges::replace(text, '\n', ' ');
  return text;
}

}  // namespace

std::optional<Witness> with_needed_faults(Experiments& experiments, const Symptom& symptom,
                                          const Observation& run, std::int64_t least_size) {
  auto start = experiments.written_out(run);
  if (!start) return std::nullopt;
  return FaultSearch(experiments, symptom, least_size, {std::move(*start), &run}).run();
}

std::vector<std::string> needed_workloads(Experiments& experiments, const Symptom& symptom,
                                          const Witness& witness) {
  const auto* workloads = witness.scenario.document.find("workload");
  if (workloads == nullptr || workloads->elements().size() < 2) return {};
  const auto without_one = [&witness](std::size_t at) {
    auto document = witness.scenario.document;
    remove_at(document, format("workload.{}", at));
    return variant_of(witness.scenario, std::move(document), {});
  };
  const auto ends_harm = [&](const Observation& seen) {
    return !shows(seen, symptom) && runs_with_kind({&seen}, report::HarmKind::unjudged) == 0 &&
           reduced_flows({witness.run}, {&seen}, 10).empty();
  };

  const auto secrets = secrets_of(witness.scenario.document);
  std::vector<std::string> needed;
  std::size_t next = 0;
  while (experiments.first_accepted(next, workloads->elements().size(), witness.run->run.seed,
                                    without_one, ends_harm))
    needed.push_back(
        format("workload.{} ({})", next - 1,
               report::clipped(secrets.hide(workload_text(workloads->elements()[next - 1])), 100)));
  return needed;
}

}  // namespace logquake::scenario::advice
