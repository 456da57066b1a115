#include "harness/run/stage.h"

#include <algorithm>
#include <utility>

#include "harness/scenario/fault_words.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

Stage::Stage(const Scenario& scenario, sim::Simulation& simulation, const World& world,
             sim::FaultPlan& plan, RunFor run_for)
    : scenario_(scenario),
      simulation_(simulation),
      world_(world),
      plan_(plan),
      run_for_(std::move(run_for)),
      began_(simulation.now()),
      visitors_(std::make_shared<Visitors>(
          simulation, scenario.journal ? scenario.setup->doors() : std::vector<Door>())) {
  simulation.trace().subscribe([misses = misses_](const sim::TraceEvent& event) {
    if (const auto* missed = event.as<sim::FaultMissed>()) misses->push_back(*missed);
  });
  if (scenario.journal) visitors_->place();
  run_to(Duration::zero());
}

Stage::~Stage() {
  visitors_->listen({});
  visitors_->end_all();
}

bool Stage::run_to(Duration instant) {
  goes_on_ = goes_on_ && run_for_(std::max(Duration::zero(), instant - now()), {});
  return goes_on_;
}

bool Stage::run_until(const std::function<bool()>& done, Duration limit) {
  if (!done()) goes_on_ = goes_on_ && run_for_(limit, done);
  return run_to(now());
}

Result<std::string> Stage::enter(const JournalEntry& entry) {
  Result<std::string> outcome = std::string();
  if (entry.kind == JournalEntry::Kind::ends) cut_short_ = entry.text;
  if (!goes_on_ || entry.kind == JournalEntry::Kind::ends) return outcome;
  if (entry.kind == JournalEntry::Kind::fault) {
    const auto faults = faults_in_words(entry.text, *scenario_.setup, *scenario_.kit);
    return faults ? inject(*faults) : faults.error();
  }
  visitors_->enter(entry);
  run_to(now());
  return outcome;
}

void Stage::play(const Journal& journal) {
  for (const auto& entry : journal.entries) {
    if (!run_to(entry.at)) return;
    (void)enter(entry);  // a miss is a fact
  }
}

Result<std::string> Stage::inject(const std::vector<sim::Fault>& faults) {
  if (!goes_on_) return std::string();
  auto outcome = add_to_plan(faults);
  run_to(now());
  return outcome;
}

Result<std::string> Stage::add_to_plan(const std::vector<sim::Fault>& faults) {
  misses_->clear();
  const int first_step = sim::next_number(plan_);
  auto& injector = simulation_.injector();
  const auto before = injector.struck().size();
  for (const auto& fault : faults) {
    plan_.steps.push_back({.when = sim::AtInstant{now()}, .what = fault});
    injector.strike_now(plan_.steps.back());
  }
  if (!misses_->empty() && misses_->back().step >= first_step)
    return Error{ErrorCode::not_found, misses_->back().sentence()};
  std::vector<std::string> sentences;
  for (auto at = before; at < injector.struck().size(); ++at)
    sentences.push_back(injector.struck()[at].sentence);
  // Earlier faults that this command ended before they had any effect.
  for (const auto& missed : *misses_) sentences.push_back(missed.sentence());
  return joined(sentences, "\n");
}

}  // namespace logquake::scenario
