// Judges the differences between a polled table and its copy.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/ledger/polling_evidence.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/views/table_place.h"
#include "scenarios/database/views/vanished_clients.h"
#include "sim/base/phrase.h"
#include "sim/trace/kind_filter.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using ledger::KeyState;
using Differences = std::vector<ledger::ComparedKey>;

class RowsConverge : public Checker {
 public:
  RowsConverge(RowRoute route, bool is_asked_for)
      : rows_(shared_rows(std::move(route))), is_asked_for_(is_asked_for) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    rows_.on_fact(event);

    kinds_.pass(event, [&] { read_fact(event, findings); });
  }

  void read_fact(const sim::TraceEvent& event, Findings& findings) {
    event.subscribe_to<database::RowInserted, database::RowUpdated>();
    evidence_.on_fact(event);
    vanished_clients_.on_fact(event);
    if (is_elsewhere(event, rows_->route().to, rows_->route().to_server)) return;
    if (const auto* inserted = event.as<database::RowInserted>()) {
      if (inserted->table == rows_->route().to) check_invention(inserted->key, findings);
    } else if (const auto* updated = event.as<database::RowUpdated>()) {
      // ALTER TABLE rewrites each row with other columns, and the sink has no part in that.
      const bool is_altered =
          !updated->before.empty() && updated->before.size() != updated->row.size();
      if (updated->table == rows_->route().to && !is_altered)
        check_invention(updated->key, findings);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    const auto& route = rows_->route();
    if (const auto trouble = rows_->query_trouble(); !trouble.empty()) {
      return findings.doubt(
          report::DoubtKind::not_checked,
          Phrase("{} cannot be compared with the source's query: {}", route.to, trouble));
    }
    if (rows_->source().empty()) {
      if (!is_asked_for_) return;
      findings.unknown(Phrase("{} never had any rows, so there is nothing to compare with {}",
                              route.from, route.to));
      return;
    }
    if (!rows_->is_keyed()) {
      findings.doubt(report::DoubtKind::not_checked,
                     Phrase("{} and {} have no common column {} to match their rows by", route.from,
                            route.to, route.key));
      return;
    }
    ledger::CopiesByKey copies;
    const auto differences = ledger::differences_of(*rows_, copies);
    if (ending.healed) check_arrival(differences, findings);
    for (const auto& silence : evidence_.obstacles().ended_silences()) {
      findings.breach({"C-INV-12", Harm::outage, Phrase("{}; it had to be restarted", silence.why),
                       scopes(), 1, silence.facts},
                      {&excuses::no_socket_timeout});
    }
    for (const auto& client : vanished_clients_->ended())
      findings.breach(
          {"C-INV-12", Harm::outage, Phrase("{}; the session had to be killed", client.why),
           scopes(), 1, client.facts},
          {&excuses::vanished_client});
    check_losses(differences, findings);
    for (const auto& [excuse, why, count, facts] : evidence_.duplicates(*rows_, differences))
      findings.breach({"C-INV-61", Harm::duplicates, Phrase("rows appear in {} {}", route.to, why),
                       scopes(), count, facts},
                      {excuse});
    for (const auto& each : differences) check_version(each, findings);
    findings.promise("C-INV-63",
                     Phrase("{} rows of {} compared with {} rows of {}", rows_->source().size(),
                            route.from, rows_->target().size(), route.to));
  }

 private:
  std::vector<std::string> scopes() const {
    std::vector all{report::table_scope(rows_->route().from),
                    report::table_scope(rows_->route().to)};
    if (!rows_->topic().empty()) all.push_back(report::topic_scope(rows_->topic()));
    return all;
  }

  static const Excuse* excuse_of_limit(const Limit& limit) {
    for (const Excuse* excuse : {&excuses::floating_point, &excuses::year_as_date,
                                 &excuses::odd_time, &excuses::rounded_time}) {
      if (excuse->clause == limit.clause) return excuse;
    }
    return nullptr;
  }

  // C-INV-18: a row that arrives was committed at the source.
  void check_invention(const std::string& row_key, Findings& findings) {
    const auto* found = rows_->find_target(row_key);
    if (found == nullptr) return;  // of the table's own initial SQL
    const auto& row = *found;
    const auto& route = rows_->route();
    if (!rows_->is_keyed() || !rows_->query_trouble().empty()) return;  // told at the end
    if (row.is_exact_copy) return;
    const auto origin = rows_->origin_of(row);
    for (const auto& limit : origin.limits) {
      findings.breach({"C-INV-18",
                       Harm::imprecision,
                       Phrase("from {} to {}, {}", route.from, route.to, limit.about),
                       scopes(),
                       1,
                       {row.fact}},
                      {excuse_of_limit(limit)});
    }
    if (origin.is_known) return;
    if (const auto* conflict = rows_->latest_conflict(); conflict && conflict->fact == row.fact) {
      findings.breach({"C-INV-18",
                       Harm::loss,
                       Phrase("an upsert overwrote a different row of {}, because both rows have "
                              "the same value in a unique key",
                              route.to),
                       scopes(),
                       1,
                       {row.fact}},
                      {&excuses::other_unique_key});
      return;
    }
    findings.violation("C-INV-18", Phrase("{} received a row that {} never held: {}{}", route.to,
                                          route.from, row.image, versions_of(row.key)));
  }

  // What the row should have been, for people to compare.
  Phrase versions_of(const std::string& key) const {
    const auto source = rows_->source().find(key);
    if (source == rows_->source().end() || source->second.versions.empty())
      return Phrase(" (the source has no row {}={})", rows_->route().key, key);
    return Phrase(" (the source has {})", source->second.versions.back());
  }

  void check_arrival(const Differences& differences, Findings& findings) const {
    const auto is_awaited = [this](const auto& each) { return rows_->awaits(each.key); };
    const auto count = std::ranges::count_if(differences, is_awaited);
    if (count == 0) return;
    const auto& route = rows_->route();
    const auto& first = std::ranges::find_if(differences, is_awaited)->key;
    auto obstacle = evidence_.obstacles().of_row(*rows_, first);
    obstacle.facts.insert(obstacle.facts.begin(), rows_->source().at(first).fact);
    findings.violation(
        "C-INV-12",
        Phrase("{} row{} of {} never reached {}, starting with {}={}: {}", count,
               count == 1 ? "" : "s", route.from, route.to, route.key, first, obstacle.why),
        std::move(obstacle.facts));
  }

  // Rows that can never arrive, and those that the connector may never have read.
  void check_losses(const Differences& differences, Findings& findings) const {
    const auto& route = rows_->route();
    std::multimap<std::pair<std::string, std::string>, CleanHistory::Excuse> by_reason;
    for (const auto& each : differences) {
      if (const auto loss = rows_->loss_of(each.key))
        by_reason.insert({{loss->clause, loss->why}, *loss});
    }
    for (const auto& [reason, loss] : by_reason)
      findings.breach({"C-INV-12", main_harm_of(*loss.entry),
                       Phrase("rows of {} never reach {}", route.from, route.to), scopes()},
                      loss.grant());
    const bool has_stamps = rows_->mode().starts_with("timestamp");
    for (const auto& each : differences) {
      if (each.state != KeyState::missing || !rows_->source().at(each.key).is_missed()) continue;
      findings.breach({"C-INV-12",
                       Harm::loss,
                       Phrase("rows of {} were committed after a query had read past their {}, so "
                              "they are never read",
                              route.from, has_stamps ? "timestamps" : "ids"),
                       scopes(),
                       1,
                       {rows_->source().at(each.key).fact}},
                      {has_stamps ? &excuses::late_timestamp : &excuses::late_id});
    }
  }

  void check_version(const ledger::ComparedKey& each, Findings& findings) const {
    const auto source = rows_->source().find(each.key);
    if (source == rows_->source().end() || source->second.rows.empty()) return;  // see C-INV-18
    const auto& row = source->second;
    const auto stale = [&](const ledger::ExplainedRows& reason) {
      findings.breach({"C-INV-63", Harm::staleness, reason.why, scopes(), 1, {row.fact}},
                      {reason.excuse});
    };
    if (each.state == KeyState::undeleted)
      stale({&excuses::unseen_delete,
             Phrase("rows deleted from {} stay in {}: a polling query cannot see deletes",
                    rows_->route().from, rows_->route().to)});
    // check_arrival() reports a version that can still arrive.
    const bool can_arrive = rows_->reads_updates() && !row.is_missed() && !row.is_overtaken();
    if (each.state == KeyState::different && !can_arrive && !rows_->is_overwritten(each.key))
      stale(ledger::why_outdated(*rows_, row));
  }

  sim::SharedView<RowTracker> rows_;
  bool is_asked_for_;
  sim::KindFilter kinds_;
  ledger::PollingEvidence evidence_;
  sim::SharedView<VanishedClients> vanished_clients_;
};

CheckerFactory factory_of(RowRoute route, bool is_asked_for) {
  return {"rows-converge", [route = std::move(route), is_asked_for] {
            return std::make_unique<RowsConverge>(route, is_asked_for);
          }};
}

}  // namespace

CheckerFactory rows_converge(RowRoute route) { return factory_of(std::move(route), true); }

CheckerFactory rows_converge_if_any(RowRoute route) { return factory_of(std::move(route), false); }

}  // namespace logquake::scenario
