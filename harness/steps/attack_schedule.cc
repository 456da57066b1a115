#include "harness/steps/attack_schedule.h"

#include <algorithm>
#include <utility>

#include "sim/trace/fact_match.h"

namespace logquake::scenario {
namespace {

sim::Fault with_teller(sim::Fault fault, const std::string& teller) {
  const auto replace = [&teller]<class Name, class Field>(Name, Field& field) {
    if constexpr (std::is_base_of_v<sim::field::Whom, Name>) {
      if (field == "teller") field = teller;
    }
  };
  std::visit([&replace](auto& kind) { kind.io(replace); }, fault);
  return fault;
}

}  // namespace

void AttackSchedule::start(DrawnAttack attack, Duration now) {
  attack_ = std::move(attack);
  cancel(now);
  started_ = now;
  int number = 0;
  for (const auto& step : attack_.plan.steps) {
    if (const auto* at = std::get_if<sim::AtInstant>(&step.when))
      due_.emplace(now + at->since_start, std::pair(number, ""));
    if (const auto* on = std::get_if<sim::OnFact>(&step.when)) waiting_.emplace(number, *on);
    ++number;
  }
}

void AttackSchedule::cancel(Duration now) {
  waiting_.clear();
  due_.clear();
  ends_at_ = std::max(ends_at_, now + attack_.length);
}

void AttackSchedule::on_fact(const sim::TraceEvent& event, Duration now) {
  for (auto& [step, on] : waiting_) {
    if (on.kind != event.kind() || now < started_ + on.since ||
        (on.until && now >= started_ + *on.until) ||
        !sim::FactMatch{on.kind, on.where}.matches(event) || --on.occurrence > 0)
      continue;
    due_.emplace(now, std::pair(step, std::string(event.node_name)));
    ends_at_ = std::max(ends_at_, now + attack_.length - on.since);
    on.kind.clear();
  }
  std::erase_if(waiting_, [](const auto& entry) { return entry.second.kind.empty(); });
}

std::optional<Duration> AttackSchedule::next_due() const {
  return due_.empty() ? std::nullopt : std::optional(due_.begin()->first);
}

std::optional<AttackSchedule::Due> AttackSchedule::take_due(Duration now) {
  if (due_.empty() || due_.begin()->first > now) return std::nullopt;
  const auto [step, teller] = due_.extract(due_.begin()).mapped();
  return Due{step, with_teller(sim::find_step(attack_.plan, step)->what, teller), teller};
}

void AttackSchedule::note_injected(const Due& due, Duration now) {
  int number = 0;
  for (const auto& step : attack_.plan.steps) {
    const auto* after = std::get_if<sim::AfterStep>(&step.when);
    if (after != nullptr && after->step == due.step)
      due_.emplace(now + after->delay, std::pair(number, due.teller));
    ++number;
  }
}

}  // namespace logquake::scenario
