#include "harness/shrink/shrink.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "harness/run/concrete.h"
#include "harness/scenario/content_hash.h"
#include "harness/scenario/program_tables.h"
#include "harness/shrink/fewer_steps.h"
#include "harness/shrink/reduction.h"
#include "harness/shrink/setting_reductions.h"
#include "harness/shrink/smaller_values.h"
#include "harness/shrink/step_reductions.h"
#include "harness/shrink/trials.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using RealClock = std::chrono::steady_clock;

/// Each event-triggered step with only the steps that follow it, armed from the start. Without the other faults a program takes its steps earlier, and a late trigger would miss them.
std::vector<Reduction> single_chains(const sim::FaultPlan& plan) {
  std::vector<Reduction> found;
  const auto numbers = sim::numbers_of(plan);
  for (std::size_t first = 0; first < plan.steps.size(); ++first) {
    auto early = plan;
    auto* trigger = std::get_if<sim::OnFact>(&early.steps[first].when);
    if (trigger == nullptr) continue;
    trigger->since = {};
    std::set<int> others(numbers.begin(), numbers.end());
    for (auto at = first; at < plan.steps.size(); ++at) {
      const auto* after = std::get_if<sim::AfterStep>(&plan.steps[at].when);
      if (at == first || (after != nullptr && !others.contains(after->step)))
        others.erase(numbers[at]);
    }
    if (others.empty()) continue;
    const auto sentence =
        format("keeps only fault step {} and the steps that follow it", numbers[first]);
    found.push_back({Aspect::faults, sentence, sentence, 0, without(early, others), {}});
  }
  return found;
}

/// The best so far, and the way to a better one.
class Search {
 public:
  Search(Scenario start, const Catalog& catalog, std::uint64_t seed, const ShrinkRequest& request,
         const ShrinkListener& listener)
      : catalog_(catalog),
        request_(request),
        listener_(listener),
        best_(std::move(start)),
        before_(size_of(best_)),
        size_(before_),
        trials_(catalog, best_.asked_for,
                {.seed = seed,
                 .jobs = request.jobs,
                 .patience = request.patience,
                 .most_runs = request.most_runs,
                 .most_cpu = request.most_cpu,
                 .invariants = request.invariants,
                 .is_in_process = request.is_in_process},
                [this] { return goes_on({}); }) {}

  /// Whether the start fails; then its failure is what is looked for.
  Status begin(const Scenario& asked, std::uint64_t seed) {
    auto trial = trials_.run(best_.document, {});
    is_begun_ = true;
    const auto cause =
        trial ? failure_cause_of(trial->report, best_.bans, request_.invariants) : std::nullopt;
    if (!trial && trials_.is_stopped()) {
      return Error{
          ErrorCode::timed_out,
          format("interrupted before the run of {} under seed {} finished", asked.name, seed)};
    }
    if (!cause) {
      return Error{ErrorCode::not_found,
                   format("the run of {} under seed {} does not fail", asked.name, seed)};
    }
    cause_ = *cause;
    trial_ = std::move(*trial);
    if (listener_.better) listener_.better(best_, trial_.report);
    return {};
  }

  /// Until nothing is left that could be smaller, or a bound is reached.
  void run() {
    cut();
    auto aspects = every_aspect;
    // Programs are slow to run, so the budget goes to the faults first and to the schedule last.
    if (has_programs(best_.document))
      std::rotate(aspects.begin(), std::ranges::find(aspects, Aspect::faults), aspects.end());
    for (bool any = true; any && !trials_.is_stopped();) {
      any = false;
      for (const auto aspect : aspects) {
        if (!exhaust(aspect)) continue;
        any = true;
        cut();
      }
      any = any || drop_one_fault();
    }
    end_ = end();
  }

  Shrunk take(std::uint64_t seed) && {
    auto failure = failure_with_cause(trial_.report, cause_);
    LOGQUAKE_CHECK(failure.has_value(), "the best so far does not fail alike");
    return {.scenario = std::move(best_),
            .seed = seed,
            .failure = std::move(*failure),
            .report = std::move(trial_.report),
            .before = before_,
            .after = size_,
            .taken = std::move(taken_),
            .runs = trials_.runs(),
            .cpu = trials_.cpu(),
            .wall = elapsed(),
            .end = end_};
  }

 private:
  Duration elapsed() const {
    return std::chrono::duration_cast<Duration>(RealClock::now() - start_);
  }

  bool goes_on(std::string news) {
    if (listener_.progress && !listener_.progress({before_, size_, trials_.runs(), trials_.cpu(),
                                                   elapsed(), std::move(news)})) {
      interrupted_ = true;
    }
    is_late_ = is_begun_ && (is_late_ || elapsed() >= request_.time);
    return !interrupted_ && !is_late_;
  }

  ShrinkEnd end() const {
    if (!trials_.is_stopped()) return ShrinkEnd::minimal;
    if (interrupted_) return ShrinkEnd::interrupted;
    if (is_late_) return ShrinkEnd::time;
    return trials_.cpu() >= request_.most_cpu ? ShrinkEnd::cpu : ShrinkEnd::runs;
  }

  TrialLimits limits() const {
    // Chosen: candidates differ in what they do besides; one that needs twice as much is no gain.
    // Of a run whose process died nothing is known.
    const auto events = trial_.report.events;
    if (events == 0) return {};
    return {.most_events = events * 2 + 10'000, .under_load = !trial_.was_healed};
  }

  /// What the run itself shows: steps that did not strike, and how long the load had to last.
  void cut() {
    std::vector<Reduction> cuts;
    std::set<int> idle;
    for (const int number : sim::numbers_of(best_.plan)) {
      if (!trial_.struck.contains(number)) idle.insert(number);
    }
    const auto shorter = std::max(shortest_load, rounded_up(trial_.load_ran + 1ms, 2));
    Reduction both{.aspect = Aspect::faults,
                   .sentence = {},
                   .subject = "cut",
                   .rank = 0,
                   .plan = std::nullopt,
                   .changes = {}};
    if (!idle.empty()) {
      both.plan = without(best_.plan, idle);
      both.sentence =
          format("drops {} untriggered fault step{}", idle.size(), idle.size() == 1 ? "" : "s");
    }
    const auto dropping = both.sentence;
    if (shorter < best_.length && !best_.journal && !has_steps(best_.document)) {
      both.changes.push_back({"length", Value::of_text(logquake::to_text(shorter))});
      both.sentence += format("{}ends the workload after {}", idle.empty() ? "" : ", ",
                              logquake::to_text(shorter));
    }
    if (both.sentence.empty()) return;
    cuts.push_back(both);
    if (has_programs(best_.document) && both.plan && !both.changes.empty()) {
      both.changes.clear();
      both.sentence = dropping;
      cuts.push_back(both);
    }

    static_cast<void>(take_first(cuts, limits()));
  }

  /// The other candidates run within limits(), which miss a failure that now comes only after
  /// healing. Without them, "no fault can go" is true of the result.
  bool drop_one_fault() {
    auto candidates = without_each_fault_step(best_.steps);
    for (const int number : sim::numbers_of(best_.plan)) {
      const auto sentence = format("drops fault step {} ({})", number,
                                   sim::sentence_of(sim::find_step(best_.plan, number)->what));
      candidates.push_back(
          {Aspect::faults, sentence, sentence, 0, without(best_.plan, {number}), {}});
    }
    for (const auto& each : candidates) refused_.erase(content_hash_of(reduced(each, best_)));
    return take_first(candidates, {}).has_value();
  }

  /// Takes reductions of one aspect until none is left that keeps the failure.
  bool exhaust(Aspect aspect) {
    // Without faults, nothing tells this failure from that of a platform too small for the program.
    if (aspect == Aspect::nodes && has_programs(best_.document) && best_.plan.steps.empty())
      return false;
    bool any = false;
    std::map<std::string, std::int64_t> refused;  // the least ambitious rank that was, by subject
    while (!trials_.is_stopped()) {
      auto candidates = reductions_of(best_, aspect);
      if (aspect == Aspect::faults && has_programs(best_.document)) {
        const auto chains = single_chains(best_.plan);
        candidates.insert(candidates.begin(), chains.begin(), chains.end());
      }
      if (aspect == Aspect::nodes && request_.shrinks_cluster)
        std::ranges::move(cluster_reductions(best_), std::back_inserter(candidates));
      std::erase_if(candidates, [&](const Reduction& reduction) {
        const auto found = refused.find(reduction.subject);
        return (found != refused.end() && reduction.rank <= found->second) ||
               !keeps_premise(reduction, cause_);
      });
      const auto taken = take_first(candidates, limits());
      const auto judged = taken ? *taken : candidates.size();
      for (std::size_t at = 0; at < judged; ++at) {
        const auto& reduction = candidates[at];
        const auto [place, is_new] = refused.emplace(reduction.subject, reduction.rank);
        if (!is_new) place->second = std::max(place->second, reduction.rank);
      }
      if (!taken) break;
      any = true;
    }
    return any;
  }

  /// Users' expectations often depend on the workload: with fewer orders "200 rows" fails too, in a
  /// correct program. So a candidate must not fail that checker without its faults or, if it has none,
  /// without its workloads.
  bool fails_trivially(const Value& candidate) {
    if (!has_programs(candidate)) return false;
    auto control = candidate;
    control.remove("fault");
    auto unchanged = best_.document;
    unchanged.remove("fault");
    if (control == unchanged) return false;  // only the faults differ
    if (candidate.find("fault") == nullptr) control.remove("workload");
    const auto trial = trials_.run(control, {.under_load = limits().under_load});
    if (!trial) return trials_.is_stopped();
    // Not fails_alike(): the message may name the fault.
    return std::ranges::count(failures_of(trial->report), cause_.failure.checker,
                              &Failure::checker) > 0;
  }

  std::optional<Trials::Found> first_with_same_cause(const std::vector<Value>& documents,
                                                     const TrialLimits& within) {
    auto found = trials_.first_with_cause(documents, cause_, within);
    while (found && fails_trivially(documents[found->index])) {
      const auto skipped = found->index + 1;
      const std::vector rest(documents.begin() + static_cast<std::ptrdiff_t>(skipped),
                             documents.end());
      found = trials_.first_with_cause(rest, cause_, within);
      if (found) found->index += skipped;
    }
    return found;
  }

  /// Takes the first that keeps the failure; its position, or nothing.
  std::optional<std::size_t> take_first(const std::vector<Reduction>& candidates,
                                        const TrialLimits& within) {
    std::vector<Value> documents;
    std::vector<std::size_t> positions;
    for (std::size_t at = 0; at < candidates.size(); ++at) {
      auto document = reduced(candidates[at], best_);
      const auto hash = content_hash_of(document);
      if (refused_.contains(hash) || hash == best_.content_hash()) continue;
      documents.push_back(std::move(document));
      positions.push_back(at);
    }
    if (documents.empty()) return std::nullopt;
    const auto found = first_with_same_cause(documents, within);
    if (!found && trials_.is_stopped()) return std::nullopt;
    const auto rejected = found ? found->index : documents.size();
    for (std::size_t at = 0; at < rejected; ++at) refused_.insert(content_hash_of(documents[at]));
    if (!found) return std::nullopt;
    Problems problems(best_.asked_for);
    auto better =
        read_scenario(std::move(documents[found->index]), best_.asked_for, catalog_, {}, problems);
    LOGQUAKE_CHECK(better.has_value(), "a candidate that ran cannot be read");
    best_ = std::move(*better);
    trial_ = std::move(found->trial);
    size_ = size_of(best_);
    const auto position = positions[found->index];
    taken_.push_back(candidates[position].sentence);
    if (listener_.better) listener_.better(best_, trial_.report);
    if (!goes_on(candidates[position].sentence)) trials_.stop();
    return position;
  }

  const Catalog& catalog_;
  ShrinkRequest request_;
  const ShrinkListener& listener_;
  RealClock::time_point start_ = RealClock::now();
  Scenario best_;
  ScenarioSize before_;
  ScenarioSize size_;
  FailureCause cause_;
  Trial trial_;  // of the best
  std::vector<std::string> taken_;
  std::set<std::uint64_t> refused_;  // hashes of documents that did not fail alike
  ShrinkEnd end_ = ShrinkEnd::minimal;
  bool is_begun_ = false;  // before that the time does not count: there is nothing to give yet
  bool interrupted_ = false;
  bool is_late_ = false;
  Trials trials_;
};

}  // namespace

ScenarioSize size_of(const Scenario& scenario) {
  if (has_steps(scenario.document)) {
    ScenarioSize size{.steps = std::ssize(scenario.plan.steps)};
    for (const auto& step : scenario.steps) {
      ++(step.kind == Step::Kind::fault ? size.steps : size.operations);
      if (step.only_passes_time()) size.length += step.length;
    }
    size.length = std::chrono::ceil<std::chrono::seconds>(size.length);
    return size;
  }
  if (scenario.journal && !scenario.journal->entries.empty()) {
    const auto& entries = scenario.journal->entries;
    const auto count = [&entries](JournalEntry::Kind kind) {
      return std::ranges::count(entries, kind, &JournalEntry::kind);
    };
    return {.steps = std::ssize(scenario.plan.steps) + count(JournalEntry::Kind::fault),
            .operations = operations_of(scenario) + count(JournalEntry::Kind::sends),
            .length = std::chrono::ceil<std::chrono::seconds>(entries.back().at)};
  }
  return {.steps = static_cast<std::int64_t>(scenario.plan.steps.size()),
          .operations = operations_of(scenario),
          .length = scenario.length};
}

std::string to_text(const ScenarioSize& size) {
  return format("{} fault step{}, {} operation{} in {}", size.steps, size.steps == 1 ? "" : "s",
                size.operations, size.operations == 1 ? "" : "s", logquake::to_text(size.length));
}

std::string unfinished_text(const Shrunk& shrunk) {
  const auto why = [&shrunk]() -> std::string {
    const auto whole = [](Duration duration) {
      return logquake::to_text(std::chrono::duration_cast<std::chrono::seconds>(duration));
    };
    switch (shrunk.end) {
      case ShrinkEnd::minimal:
        return {};
      case ShrinkEnd::runs:
        return format("it reached the limit of {} candidates (--runs)", shrunk.runs);
      case ShrinkEnd::cpu:
        return format("it reached the CPU time limit ({} for {} candidates; --cpu)",
                      whole(shrunk.cpu), shrunk.runs);
      case ShrinkEnd::time:
        return format("it reached the real time limit ({} for {} candidates; --time)",
                      whole(shrunk.wall), shrunk.runs);
      case ShrinkEnd::interrupted:
        return format("it was interrupted after {} candidates", shrunk.runs);
    }
    return {};
  }();
  if (why.empty()) return {};
  return format("Shrinking stopped early: {}. The result may not be minimal.", why);
}

Result<Shrunk> shrink(const Scenario& scenario, const Catalog& catalog, std::uint64_t seed,
                      const sim::Strategy& strategy, const ShrinkRequest& request,
                      const ShrinkListener& listener) {
  auto start = concrete(scenario, catalog, seed, strategy);
  if (!start) return start.error();
  if (!request.asked_for.empty()) start->asked_for = request.asked_for;
  Search search(std::move(*start), catalog, seed, request, listener);
  if (const auto begun = search.begin(scenario, seed); !begun) return begun.error();
  search.run();
  return std::move(search).take(seed);
}

}  // namespace logquake::scenario
