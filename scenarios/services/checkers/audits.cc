// Promises about what databases and topics hold when all has come to rest.
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/services/facts.h"
#include "scenarios/kafka/views/kafka_losses.h"
#include "scenarios/services/checkers/checkers.h"
#include "scenarios/services/excuses.h"
#include "scenarios/services/facts.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// "1, 2, 3 and 9 more".
Phrase some_of(std::vector<std::string> rows) {
  constexpr std::size_t most = 5;  // chosen
  const auto more = rows.size() - std::min(rows.size(), most);
  rows.resize(rows.size() - more);
  for (auto& row : rows) row = format("({})", row);
  return joined(rows) + (more > 0 ? Phrase(" and {} more", more) : "");
}

std::vector<std::string> only_in(std::vector<std::string> rows,
                                 const std::vector<std::string>& others) {
  std::multiset<std::string> left(others.begin(), others.end());
  std::erase_if(rows, [&left](const std::string& row) { return !left.extract(row).empty(); });
  return rows;
}

class AuditChecker : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    losses_.on_fact(event);
    if (const auto* audited = event.as<Audited>()) read_[audited->source] = {*audited, event.id};
  }

 protected:
  /// Null, and the run is unknown, where it was not read.
  const std::vector<std::string>* rows_of(const std::string& source, Findings& findings) {
    const auto found = read_.find(source);
    if (found != read_.end() && found->second.first.error.empty()) {
      facts_.push_back(found->second.second);
      return &found->second.first.rows;
    }
    findings.doubt(
        report::DoubtKind::not_checked,
        found == read_.end()
            ? Phrase("the system never became idle, so the final check did not read {}", source)
            : Phrase(found->second.first.sentence()));
    return nullptr;
  }

  void accuse(Findings& findings, const std::set<std::string>& topics, std::string clause,
              Phrase message) {
    losses_.accuse(findings, topics, std::move(clause), std::move(message), facts_);
  }

  void report_reordering(Findings& findings, const std::string& topic, Phrase message) {
    KafkaLosses::judge(
        findings,
        {"S-INV-54", Harm::reordering, std::move(message), {report::topic_scope(topic)}, 1, facts_},
        losses_.grant_in({topic}));
  }

 private:
  KafkaLosses losses_;
  std::map<std::string, std::pair<Audited, sim::EventId>> read_;
  std::vector<sim::EventId> facts_;
};

class QueryHolds : public AuditChecker {
 public:
  explicit QueryHolds(QueryPromise promise) : promise_(std::move(promise)) {}

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    const auto* rows = rows_of(promise_.source, findings);
    const auto* expected =
        promise_.same_as.empty() ? &promise_.gives : rows_of(promise_.same_as, findings);
    if (rows == nullptr || expected == nullptr) return;
    const auto says =
        promise_.says.empty() ? Phrase(promise_.source) : Phrase::translatable(promise_.says);
    const auto surplus = only_in(*rows, *expected);
    const auto missing = only_in(*expected, *rows);
    if (!surplus.empty() || !missing.empty()) {
      const Phrase finds = missing.empty() ? Phrase("returns extra rows: ") : Phrase("returns ");
      const auto found = surplus.empty() ? "" : finds + some_of(surplus);
      const auto lacks =
          missing.empty()
              ? ""
              : (found.empty() ? Phrase("is missing ") : Phrase(" instead of ")) + some_of(missing);
      return accuse(findings, promise_.topics, promise_.clause,
                    Phrase("\"{}\" does not hold: the query {}{}", says, found, lacks));
    }
    if (rows->empty() && !promise_.same_as.empty())
      return findings.unknown(Phrase("\"{}\": both queries return no rows", says));
    findings.promise(promise_.clause, says);
  }

 private:
  QueryPromise promise_;
};

class EventsFollowCommits : public AuditChecker {
 public:
  EventsFollowCommits(std::string rows, AuditSource events, bool is_ordered)
      : rows_(std::move(rows)), events_(std::move(events)), is_ordered_(is_ordered) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    AuditChecker::on_fact(event, findings);
    const auto* ready = event.as<services::InstanceReady>();
    const auto* ended = event.as<services::WorkEnded>();
    // Without a fault, a retry or a second instance nobody has a reason to publish an event again.
    may_repeat_ = may_repeat_ || event.as<sim::FaultStruck>() != nullptr ||
                  event.as<sim::Buggified>() != nullptr ||
                  (ended != nullptr && !ended->failure.empty()) ||
                  (ready != nullptr && !started_.insert(ready->service).second);
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    const auto* rows = rows_of(rows_, findings);
    const auto* records = rows_of(events_.name(), findings);
    if (rows == nullptr || records == nullptr) return;
    std::set<std::string> seen;
    std::vector<std::string> events;
    std::map<std::string, std::int64_t> last_of_key;
    for (const auto& record : *records) {
      const auto tab = record.rfind('\t');
      const auto id = record.substr(tab + 1);
      if (!seen.insert(id).second) {
        findings.breach(
            {"S-INV-54",
             Harm::duplicates,
             Phrase("an event is in {} twice, with the same {}", events_.topic, events_.field),
             {report::topic_scope(events_.topic)}},
            {may_repeat_ ? &excuses::repeated_event : nullptr});
        continue;
      }
      events.push_back(id);
      const auto number = services::number_in(id).value_or(0);
      if (const auto last = std::exchange(last_of_key[record.substr(0, tab)], number);
          is_ordered_ && last > number)
        report_reordering(findings, events_.topic,
                          Phrase("for key {} of {}, {} comes after {}", record.substr(0, tab),
                                 events_.topic, id, last));
    }
    const auto lost = only_in(*rows, events);
    const auto phantoms = only_in(events, *rows);
    if (!lost.empty())
      accuse(findings, {events_.topic}, "S-INV-54",
             Phrase("{} rows were committed, but {} has no event for them: {}", lost.size(),
                    events_.topic, some_of(lost)));
    if (!phantoms.empty())
      accuse(findings, {}, "S-INV-54",
             Phrase("{} has {} events for rows that were never committed: {}", events_.topic,
                    phantoms.size(), some_of(phantoms)));
    if (rows->empty()) return findings.unknown(Phrase("nothing was committed: {}", rows_));
    findings.promise("S-INV-54", Phrase("{} committed rows match the events in {}", rows->size(),
                                        events_.topic));
  }

 private:
  std::string rows_;
  AuditSource events_;
  std::set<std::string> started_;  // services
  bool may_repeat_ = false;
  bool is_ordered_;
};

}  // namespace

CheckerFactory query_holds(QueryPromise promise) {
  return factory_of<QueryHolds>("query-holds", std::move(promise));
}

CheckerFactory events_follow_commits(std::string rows, const AuditSource& events, bool is_ordered) {
  return factory_of<EventsFollowCommits>("events-follow-commits", std::move(rows), events,
                                         is_ordered);
}

}  // namespace logquake::scenario
