// PG-INV-9 to 11. The world waits for changes that are still missing, and reports those.
#include <map>
#include <memory>
#include <tuple>

#include "harness/scenario/grants.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/cdc/wal_checkers.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/connect/views/wal_capture.h"
#include "scenarios/connect/views/wal_captures.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

std::vector<std::string> scopes_of_table(const PlacedConnector& connector,
                                         const std::string& table) {
  std::vector scopes{report::table_scope(connector.with_server(table))};
  if (const auto topic = connector.topic_of(table.substr(table.find('.') + 1)))
    scopes.push_back(report::topic_scope(*topic));
  return scopes;
}

class WalIsCaptured : public Checker {
 public:
  WalIsCaptured(const ClusterSettings& cluster, const std::vector<PlacedConnector>& connectors)
      : captures_(shared_wal_captures(cluster)) {
    for (const auto& each : connectors) sources_[each.name].placed = each;
  }

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    captures_.on_fact(event);
    const auto of = [this](const auto* fact) {
      return fact != nullptr && sources_.contains(fact->connector)
                 ? captures_->find(fact->connector)
                 : nullptr;
    };
    if (const auto* read = event.as<connect::RecordRead>(); const auto* reader = of(read)) {
      if (!read->table.empty()) check_record(*read, *reader, findings);
    } else if (const auto* stored = event.as<connect::SourceOffsetsCommitted>();
               const auto* owner = of(stored)) {
      check_offset(*stored, *owner, findings);
    } else if (const auto* used = event.as<connect::PlaceholderUsed>();
               const auto* user = of(used)) {
      note_placeholder(*used, *user, event.id, findings);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& [name, source] : sources_) {
      const auto* capture = captures_->find(name);
      if (capture == nullptr) continue;
      report_changes(source.placed, *capture, findings);
      if (const auto lack = capture->lack(); lack && ending.pending.empty())
        findings.violation("PG-INV-9", *lack);
      if (const auto blocked = capture->why_blocked())
        findings.breach({"PG-INV-12",
                         Harm::outage,
                         Phrase("{} cannot stream", name),
                         {},
                         1,
                         {},
                         "blocked connector"},
                        blocked);
      for (const auto& [column, rows] : source.placeholders) {
        findings.breach(
            {"PG-INV-9",
             Harm::imprecision,
             Phrase("{} sent {} instead of {}.{}", name, capture->settings().postgres.placeholder,
                    column.first, column.second),
             scopes_of_table(source.placed, column.first),
             rows.count,
             {rows.first}},
            {&excuses::toast_placeholder,
             Phrase("an update does not log a large value that it leaves unchanged")});
      }
    }
  }

 private:
  struct Tally {
    std::int64_t count = 0;
    sim::EventId first;
    void add(sim::EventId fact) {
      if (count++ == 0) first = fact;
    }
  };
  struct Source {
    PlacedConnector placed;
    std::pair<sim::EventId, postgres::Lsn> newest;  // the commit and LSN of the newest change read
    std::map<std::pair<std::string, std::string>, Tally> placeholders;  // by table and column
  };

  void check_record(const connect::RecordRead& fact, const WalCapture& capture,
                    Findings& findings) {
    const auto& read = capture.last_read();
    const bool takes_signals = !capture.settings().signal_table.empty();
    if (read.change == nullptr) {
      if (!read.is_snapshot && !takes_signals)
        findings.violation("PG-INV-11",
                           Phrase("{} sends a change of key {} in {} that no transaction "
                                  "committed, with the offset {}",
                                  fact.connector, fact.key, fact.table, fact.source_offset));
      return;
    }
    const auto& change = *read.change;
    if (read.is_also_in_snapshot && !takes_signals)
      findings.violation("PG-INV-9",
                         Phrase("{} streams {}, which the snapshot of its new slot already had",
                                fact.connector, change.text()),
                         {change.commit->fact});
    auto& newest = sources_.at(fact.connector).newest;
    const std::pair place(change.commit->fact, change.logged->lsn);
    if (read.is_first && place < newest && change.state == WalChange::State::awaited &&
        !capture.was_stopped())
      findings.violation("PG-INV-10",
                         Phrase("{} sends {} for the first time after a later change",
                                fact.connector, change.text()),
                         {change.commit->fact});
    newest = std::max(newest, place);
  }

  void check_offset(const connect::SourceOffsetsCommitted& fact, const WalCapture& capture,
                    Findings& findings) const {
    const auto* first = capture.first_awaited();
    if (first == nullptr || capture.was_stopped()) return;
    const auto offset = connect::WalOffset::of(connect::json_or_null(fact.source_offset));
    // An offset from before a restart or failover says nothing about commits that reuse its LSNs.
    if (first->commit->end_lsn > offset.commit || !capture.is_streaming()) return;
    findings.violation("PG-INV-9",
                       Phrase("{} stores an offset at {}, but Kafka lacks {}", fact.connector,
                              postgres::lsn_text(offset.commit), first->text()),
                       {first->commit->fact});
  }

  void note_placeholder(const connect::PlaceholderUsed& fact, const WalCapture& capture,
                        sim::EventId id, Findings& findings) {
    const auto* row = capture.unchanged(fact.table, fact.key);
    if (fact.key.empty() || (row != nullptr && row->columns.contains(fact.column)))
      return sources_.at(fact.connector).placeholders[{fact.table, fact.column}].add(id);
    findings.violation(
        "PG-INV-9",
        Phrase("{} sends a placeholder for {} of key {} in {}, although the WAL has its value",
               fact.connector, fact.column, fact.key, fact.table));
  }

  static void report_changes(const PlacedConnector& connector, const WalCapture& capture,
                             Findings& findings) {
    std::map<std::tuple<Harm, std::string, std::string>, std::pair<const Grant*, Tally>>
        harms;  // by table and why
    std::int64_t delivered = 0;
    for (const auto& change : capture.changes()) {
      const auto add = [&](Harm harm, const Grant& grant) {
        harms.try_emplace({harm, change.logged->table, grant.why}, &grant, Tally{})
            .first->second.second.add(change.commit->fact);
      };
      const bool removes = change.op == 'd' || change.op == 't';
      if (change.commit->lost_in != nullptr) {
        if (change.has_event) add(Harm::divergence, change.commit->lost_in->grant);
      } else if (change.state == WalChange::State::missed && (removes || !change.is_in_snapshot)) {
        add(removes ? Harm::staleness : Harm::loss, *change.why_missed);
      } else if (change.state == WalChange::State::delivered) {
        ++delivered;
      }
    }
    for (const auto& [kind, found] : harms) {
      const auto& [harm, table, why] = kind;
      const bool is_phantom = harm == Harm::divergence;
      findings.breach(
          {is_phantom ? "PG-INV-11" : "PG-INV-9",
           harm,
           is_phantom
               ? Phrase("{} sent changes of {} that the server has since lost", connector.name,
                        table)
               : Phrase("{} never sent {} {}", connector.name,
                        harm == Harm::loss ? Phrase("changes of") : Phrase("deletes from"), table),
           scopes_of_table(connector, table),
           found.second.count,
           {found.second.first}},
          *found.first);
    }
    if (delivered > 0 && !capture.lack())
      findings.promise("PG-INV-9", Phrase("{} delivered {} row changes from the WAL to Kafka",
                                          connector.name, delivered));
  }

  sim::SharedView<WalCaptures> captures_;
  std::map<std::string, Source> sources_;
};

}  // namespace

CheckerFactory wal_is_captured(ClusterSettings cluster, std::vector<PlacedConnector> connectors) {
  return factory_of<WalIsCaptured>("changes-are-captured", std::move(cluster),
                                   std::move(connectors));
}

}  // namespace logquake::scenario
