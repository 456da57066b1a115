#include "harness/scenario/checker.h"

#include <algorithm>

#include "reports/deviation.h"
#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

void Findings::violation(std::string clause, Phrase message, std::vector<sim::EventId> facts,
                         std::string detail) {
  if (violations_.size() == most) return;
  if (fact_ != sim::EventId() && std::find(facts.begin(), facts.end(), fact_) == facts.end())
    facts.push_back(fact_);
  violations_.push_back(
      {checker_, std::move(clause), std::move(message), now_, std::move(facts), std::move(detail)});
}

void Findings::violation_about(std::vector<std::string> subjects, std::string clause,
                               Phrase message, std::vector<sim::EventId> facts,
                               std::string detail) {
  if (violations_.size() == most) return;
  violation(std::move(clause), std::move(message), std::move(facts), std::move(detail));
  violations_.back().subjects = std::move(subjects);
}

void Findings::anomaly(std::string clause, Phrase message, std::int64_t count,
                       std::vector<sim::EventId> facts) {
  // "K-INV-1 (precondition: ...)" is K-INV-1.
  if (forbidden_.contains(clause.substr(0, clause.find(' '))))
    return forbid_anomaly(
        {checker_, std::move(clause), std::move(message), count, std::move(facts)});
  add_anomaly({checker_, std::move(clause), std::move(message), count, std::move(facts)});
}

void Findings::breach(Breach breach, const Grant& grant) {
  if (!grant || !grant.excuse->harms.contains(breach.harm))
    return violation(std::move(breach.clause), std::move(breach.message), std::move(breach.facts));
  LOGQUAKE_CHECK(breach.count >= 0, "a checker counts the items of a harm");
  std::string clause(grant.excuse->clause);
  auto message = grant.why.empty() ? breach.message : Phrase("{}: {}", breach.message, grant.why);
  auto facts = grant.evidence;
  facts.insert(facts.end(), breach.facts.begin(), breach.facts.end());
  const bool is_forbidden =
      bans_ != nullptr && (bans_->clauses.contains(clause.substr(0, clause.find(' '))) ||
                           (!breach.is_only_risk && bans_->forbid(breach.harm, breach.scopes)));
  const bool is_internal = bans_ != nullptr && bans_->is_internal(breach.scopes);
  report::Anomaly anomaly{
      .checker = checker_,
      .clause = std::move(clause),
      .message = std::move(message),
      .count = breach.count,
      .facts = std::move(facts),
      .harm = breach.is_only_risk && !is_forbidden ? std::nullopt : std::optional(breach.harm),
      .excuse = std::string(grant.excuse->name),
      .allowed_by = grant.allowed_by.empty() ? Phrase::translatable(grant.excuse->allowed_by)
                                             : grant.allowed_by,
      .scopes = std::move(breach.scopes),
      .is_internal = is_internal,
      .unit = std::move(breach.unit),
      .item = std::move(breach.item),
      .entry = std::string(grant.cause.empty() ? grant.excuse->name : grant.cause),
      .why = grant.why.empty() ? Phrase::translatable(grant.excuse->when) : grant.why,
      .is_indirect = breach.is_indirect,
      .stall = std::move(breach.stall)};
  is_forbidden ? forbid_anomaly(std::move(anomaly)) : add_anomaly(std::move(anomaly));
}

void Findings::add_anomaly(report::Anomaly anomaly) {
  constexpr std::size_t most_examples = 3;
  const auto same =
      std::find_if(anomalies_.begin(), anomalies_.end(), [&](const report::Anomaly& known) {
        return known.clause == anomaly.clause && known.message == anomaly.message &&
               known.harm == anomaly.harm;
      });
  if (same == anomalies_.end()) {
    if (anomaly.facts.size() > most_examples) anomaly.facts.resize(most_examples);
    anomalies_.push_back(std::move(anomaly));
    return;
  }
  same->count += anomaly.count;
  for (const auto fact : anomaly.facts) {
    if (same->facts.size() < most_examples) same->facts.push_back(fact);
  }
}

void Findings::forbid_anomaly(report::Anomaly anomaly) {
  auto same = folded_.find({anomaly.clause, anomaly.message});
  if (same == folded_.end()) {
    if (violations_.size() == most) return;
    same = folded_.emplace(std::pair(anomaly.clause, anomaly.message), Folded{violations_.size()})
               .first;
    violation(anomaly.clause, {}, anomaly.facts);
    violations_.back().is_forbidden = true;
  }
  auto& folded = violations_[same->second.violation];
  // With a unit, the message has the count already.
  const auto times = same->second.count += anomaly.unit.empty() ? anomaly.count : 1;
  folded.message = Phrase("forbidden by this scenario: {}{}", anomaly.message,
                          times > 1 ? Phrase(" ({} times)", times) : "");
  if (folded.forbidden) anomaly.count += folded.forbidden->count;
  if (anomaly.harm) folded.forbidden = std::move(anomaly);
}

bool Findings::has_failed() const {
  return !violations_.empty() ||
         (deviations_ && std::ranges::any_of(deviations_->all, &report::Deviation::is_failure));
}

void Findings::checked(std::string clause, std::int64_t count, const Phrase& items) {
  LOGQUAKE_CHECK(count >= 0, "a checker counts the items that it has checked");
  empty_promises_ += count == 0 ? 1 : 0;
  promise(std::move(clause),
          Phrase("{} checked: {}", count, items).spelt(format("{} {}", count, items)));
}

void Findings::promise(std::string clause, Phrase summary) {
  promises_.push_back({checker_, std::move(clause), std::move(summary)});
}

void Findings::doubt(report::DoubtKind kind, Phrase why) {
  doubts_.push_back({kind, Phrase("{}: {}", checker_, why)});
  unknowns_.push_back(std::move(why));
}

void Findings::unknown(Phrase why) { doubt(report::DoubtKind::no_work, std::move(why)); }

}  // namespace logquake::scenario
