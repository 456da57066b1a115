#include "harness/run/branch_point.h"

#include <utility>

#include "harness/scenario/fact_kinds.h"
#include "harness/scenario/run_facts.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {

Result<BranchPoint::Wanted> BranchPoint::parse(const std::string& text, const Kit& kit) {
  if (const auto number = parse_number<std::int64_t>(text)) return Wanted(sim::EventId(*number));
  if (const auto time = parse_duration(text)) return Wanted(Instant(*time));
  const auto colon = text.find(':');
  const auto kind = text.substr(0, colon);
  const int occurrence =
      colon == std::string::npos ? 1 : parse_number<int>(text.substr(colon + 1)).value_or(0);
  const auto kinds = fact_kinds_of(kit);
  const bool is_known = kinds.empty() || contains(kinds, kind);
  if (is_known && occurrence > 0) return Wanted(sim::OnFact{kind, {}, occurrence, {}});
  const auto near = is_known ? std::nullopt : nearest(kind, kinds);
  return Error{ErrorCode::invalid_argument,
               format("expected an event number, a time such as 6.451s, or a kind of trace event "
                      "as KIND or KIND:N{}",
                      near ? format("; did you mean \"{}\"?", *near) : "")};
}

void BranchPoint::watch(sim::Simulation& simulation) {
  auto& trace = simulation.trace();
  kernel_events_.listener = [this, &trace](const sim::EventLog::Entry& event) {
    if (!advance_to(event.id, event.at, trace)) return;
    // Triggers cannot name a kernel event, and a timed one comes first within its nanosecond.
    arrive(format("event {} ({}, {})", event.id, report::seconds_text(event.at),
                  sim::sentence_of(event, kernel_events_)),
           sim::AtInstant{event.at - load_began_ + Duration(1)});
  };
  trace.keep_events(kernel_events_);
  trace.subscribe([this, &trace](const sim::TraceEvent& event) { on_fact(event, trace); });
}

void BranchPoint::on_fact(const sim::TraceEvent& event, const sim::Trace& trace) {
  const auto* phase = event.as<PhaseBegan>();
  bool is_wanted = advance_to(event.id, event.at, trace);
  if (phase != nullptr) is_in_load_ = phase->phase == "load";
  if (phase != nullptr && is_in_load_) load_began_ = event.at;
  if (!description_.empty()) return;
  const int occurrence = is_in_load_ ? ++occurrences_[event.kind()] : 0;
  if (const auto* nth = std::get_if<sim::OnFact>(&wanted_))
    is_wanted = nth->kind == event.kind() && nth->occurrence == occurrence;
  if (!is_wanted) return;
  sim::Trigger trigger = sim::OnFact{std::string(event.kind()), {}, occurrence, {}};
  // The injector starts to count only after the event that begins the workload.
  if (phase != nullptr) trigger = sim::AtInstant{};
  arrive(format("event {} ({}, {}{}{})", event.id, report::seconds_text(event.at), event.node_name,
                event.node_name.empty() ? "" : ": ", event.sentence()),
         std::move(trigger));
}

bool BranchPoint::advance_to(sim::EventId id, Instant at, const sim::Trace& trace) {
  if (!description_.empty()) return false;
  const auto* time = std::get_if<Instant>(&wanted_);
  if (time != nullptr && (at > *time || (at == *time && is_in_load_))) {
    arrive(report::seconds_text(*time), sim::AtInstant{*time - load_began_});
    return false;
  }
  fingerprint_ = trace.fingerprint();
  const auto* number = std::get_if<sim::EventId>(&wanted_);
  return number != nullptr && *number == id;
}

void BranchPoint::arrive(std::string description, sim::Trigger trigger) {
  description_ = std::move(description);
  if (is_in_load_) trigger_ = std::move(trigger);
}

Result<sim::Trigger> BranchPoint::trigger(const RunResult& result) const {
  if (trigger_) return *trigger_;
  const auto refuse = [](std::string why) {
    return Error{ErrorCode::invalid_argument, std::move(why)};
  };
  if (!result.load_began) return refuse("the run ends before its workload begins");
  if (const auto* nth = std::get_if<sim::OnFact>(&wanted_)) {
    const auto seen = occurrences_.find(nth->kind);
    return refuse(format("{} occurs {} during the workload", nth->kind,
                         report::counted(seen == occurrences_.end() ? 0 : seen->second, "time")));
  }
  if (std::holds_alternative<sim::EventId>(wanted_) && description_.empty())
    return refuse(format("the run has the events 1 to {}", result.report.events));
  const auto end = result.healing_began.value_or(Instant(result.report.simulated));
  return refuse(format("faults are injected only during the workload, from {} to {}{}",
                       report::seconds_text(*result.load_began), report::seconds_text(end),
                       description_.empty() ? "" : ", not at " + description_));
}

}  // namespace logquake::scenario
