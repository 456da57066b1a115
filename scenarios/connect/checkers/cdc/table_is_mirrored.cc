// Judges the differences that the ledger finds between a table and its CDC copy.
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/database_users.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/ledger/event_ledger.h"
#include "scenarios/connect/ledger/mirror_evidence.h"
#include "scenarios/connect/views/repeat_causes.h"
#include "scenarios/database/excuses.h"
#include "scenarios/kafka/views/redeliveries.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario {
namespace {

using ledger::RowDifference;

/// Whether the server's settings have kept the table out of its binary log from the start.
bool was_never_logged(const ledger::Capture& capture) {
  const auto& server = *capture.source().server;
  const auto& commits = server.history(capture.table()).changed;
  if (commits.empty() || server.has_log_damage()) return false;
  const auto first = commits.begin()->first;
  return !server.position_of(first) && !server.bypassed_log(first);
}

class TableIsMirrored : public Checker {
 public:
  explicit TableIsMirrored(Mirror mirror)
      : mirror_(std::move(mirror)), changes_(shared_changes(mirror_.capture)) {}

  void on_fact(const sim::TraceEvent& event, Findings&) override {
    if (!std::exchange(is_linked_, true)) {
      link_.on_fact(event);
      if (!link_->at_end && !is_of_wal_)
        own_ledger_ = std::make_unique<ledger::EventLedger>(mirror_);
    }
    if (is_of_wal_) return;
    if (own_ledger_) own_ledger_->on_fact(event);
    changes_.on_fact(event);
    kinds_.pass(event, [&] {
      event.subscribe_to<connect::TableSnapshotted>();
      redeliveries_.on_fact(event);
      repeat_causes_.on_fact(event);
      if (const auto* read = event.as<connect::TableSnapshotted>())
        was_read_whole_ |= read->connector == mirror_.capture.connector &&
                           read->table == without_server(mirror_.from);
    });
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.healed || !ending.pending.empty()) return;  // the world tells what is on its way
    if (changes_->never_ran()) return;
    const auto read = [&](const ledger::ConnectorFlows& flows) { judge(flows, findings); };
    if (own_ledger_) return own_ledger_->at_end(read);
    if (link_->at_end) link_->at_end(read);
  }

 private:
  void judge(const ledger::ConnectorFlows& flows, Findings& findings) const {
    const auto route = std::ranges::find_if(flows.routes(), [this](const auto& each) {
      return !each.is_abandoned && each.capture.name() == mirror_.from &&
             each.table == mirror_.to &&
             each.capture.source().placed.name == mirror_.capture.connector;
    });
    if (route == flows.routes().end())
      return findings.doubt(report::DoubtKind::not_checked,
                            Phrase("no connectors copy {} to {}", mirror_.from, mirror_.to));
    const auto compared = ledger::compare_tables(*route, flows.end());
    if (auto why = why_unknown(*route, compared); !why.empty())
      return findings.doubt(compared.flow.not_checked.empty() && compared.flow.total == 0
                                ? report::DoubtKind::no_work
                                : report::DoubtKind::not_checked,
                            std::move(why));
    Phrase excluded;
    if (is_of_wal_) {
      for (const auto& row : compared.differences) judge_by_cause(row, findings);
    } else {
      const ledger::MirrorEvidence evidence(mirror_, *changes_, flows, *route, compared);
      for (const auto& row : compared.differences) judge_by_excuse(row, evidence, findings);
      for (const auto& name : evidence.excluded_columns())
        excluded += (excluded.empty() ? Phrase(", excluding the columns ") : ", ") + name;
    }
    if (!findings.unknowns().empty()) return;
    findings.promise("C-INV-64", Phrase("{} keys of {} compared with {}{}", compared.flow.total,
                                        mirror_.from, mirror_.to, excluded));
  }

  Phrase why_unknown(const ledger::CopyRoute& route, const ledger::ComparedTables& compared) const {
    if (!compared.flow.not_checked.empty())
      return Phrase("{} cannot be compared with {}: {}", mirror_.from, mirror_.to,
                    compared.flow.not_checked);
    if (compared.flow.total == 0) return Phrase("{} never had any rows", mirror_.from);
    const auto& mode = mirror_.capture.settings.snapshot_mode;
    if (!is_of_wal_ && mode != "initial" && mode != "always" && mode != "when_needed" &&
        !was_read_whole_)
      return Phrase("{} has snapshot.mode={}, and no signal triggered a full snapshot of {}",
                    mirror_.capture.connector, mode, mirror_.from);
    const auto is_unlogged = [&](const RowDifference& row) {
      return row.outcome.allowed_by.is(causes::unlogged_updates) || was_never_logged(route.capture);
    };
    if (!is_of_wal_ && std::ranges::any_of(compared.differences, is_unlogged))
      return Phrase(
          "the binary log of {} has no events for {}; a replica logs the changes it applies only "
          "with log_slave_updates",
          mirror_.capture.server, mirror_.from);
    const auto is_upserted = [&](const std::string& column) {
      return contains(mirror_.upserted_fields, compared.rules.name_in_copy(column));
    };
    const auto& key = route.capture.key_columns();
    if (!mirror_.upserted_fields.empty() && !std::ranges::all_of(key, is_upserted))
      return Phrase("the rows of {} cannot be identified by {}, the key of {}", mirror_.to,
                    logquake::joined(key), mirror_.from);
    if (mirror_.only_updates && compared.target->rows.empty())
      return Phrase("{} is empty, and {} inserts no rows with insert.mode=update", mirror_.to,
                    mirror_.sink);
    return {};
  }

  // changes-are-captured reports PostgreSQL's anomalies.
  void judge_by_cause(const RowDifference& row, Findings& findings) const {
    const auto& cause = row.outcome.allowed_by;
    if (cause.empty() || cause.is(causes::other_writer) || cause.is(causes::run_ended))
      reject(row, true, findings);
  }

  void judge_by_excuse(const RowDifference& row, const ledger::MirrorEvidence& evidence,
                       Findings& findings) const {
    if (row.history != nullptr && row.copies.size() > 1) {
      if (!evidence.are_versions(row)) return reject(row, false, findings);
      judge_duplicates(row, evidence, findings);
    }
    if (evidence.has_arrived(row)) return;
    const auto grant = evidence.grant_for(row);
    if (!grant) return reject(row, mirror_.is_steered, findings);
    const Phrase how = row.history == nullptr ? Phrase("has rows that are not in")
                       : row.copies.empty()   ? Phrase("is missing rows of")
                       : row.row != nullptr   ? Phrase("has values that differ from")
                                              : Phrase("still has rows that were deleted from");
    findings.breach({"C-INV-64", main_harm_of(*grant.excuse),
                     Phrase("{} {} {}", mirror_.to, how, mirror_.from), scopes(), 1, facts_of(row)},
                    grant);
  }

  void judge_duplicates(const RowDifference& row, const ledger::MirrorEvidence& evidence,
                        Findings& findings) const {
    const auto tell = [&](const Excuse* excuse, const Phrase& how, std::int64_t count) {
      if (count > 0)
        findings.breach(
            {"C-INV-61", Harm::duplicates, Phrase("rows appear in {} {}", mirror_.to, how),
             scopes(), count, facts_of(row)},
            {excuse});
    };
    const auto versions = evidence.count_versions(row);
    tell(&excuses::row_per_update,
         Phrase(
             "in several versions: the table has no key, so each update is inserted as a new row"),
         versions - 1);
    const auto repeats = std::ssize(row.copies) - versions;
    if (evidence.is_in_snapshot_and_log(row))
      return tell(
          &excuses::snapshot_overlap,
          Phrase("more than once: they were committed after a snapshot recorded its position and "
                 "before it read them, so they are in both the snapshot and the binary log"),
          repeats);
    const bool may_repeat =
        repeat_causes_->exist() && !redeliveries_->has_any("connect-" + mirror_.sink);
    tell(may_repeat ? &excuses::at_least_once : nullptr,
         Phrase("more than once: each delivered event is inserted as a new row"), repeats);
  }

  /// `may_be_behind`: the run does not wait until the connectors have delivered everything.
  void reject(const RowDifference& row, bool may_be_behind, Findings& findings) const {
    std::vector<std::string> copies;
    for (const auto* copy : row.copies) copies.push_back(to_text(*copy));
    auto what =
        row.history == nullptr
            ? Phrase("{} has a row {} that {} never had", mirror_.to, row.key, mirror_.from)
            : Phrase("for key {}, {} has {}, but {} has {}", row.key, mirror_.from,
                     row.row != nullptr ? Phrase(to_text(*row.row)) : Phrase("no row"), mirror_.to,
                     copies.empty() ? "none" : logquake::joined(copies, " and "));
    // A cause that no excuse confirms would mislead.
    if (row.outcome.allowed_by.empty() && !row.outcome.why.empty()) what += ": " + row.outcome.why;
    if (!may_be_behind || row.outcome.column != ledger::Column::pending)
      return findings.violation("C-INV-64", std::move(what), facts_of(row));
    if (findings.unknowns().empty())
      findings.doubt(report::DoubtKind::not_checked,
                     Phrase("{}; it may not have caught up: {}", what, row.outcome.why));
  }

  static std::vector<sim::EventId> facts_of(const RowDifference& row) {
    std::vector<sim::EventId> facts;
    for (const auto* history : {row.history, row.copy_history}) {
      if (history != nullptr && !history->changes.empty())
        facts.push_back(history->changes.back().fact);
    }
    return facts;
  }

  std::vector<std::string> scopes() const {
    return {report::table_scope(mirror_.from), report::table_scope(mirror_.to),
            report::topic_scope(mirror_.topic)};
  }

  Mirror mirror_;
  bool is_of_wal_ = mirror_.capture.settings.engine().has_wal;
  sim::SharedView<ledger::ConnectorFlowsLink> link_;
  bool is_linked_ = false;
  std::unique_ptr<ledger::EventLedger> own_ledger_;  // where the run has none
  sim::SharedView<CapturedChanges> changes_;
  sim::KindFilter kinds_;
  sim::SharedView<Redeliveries> redeliveries_;
  sim::SharedView<RepeatCauses> repeat_causes_;
  bool was_read_whole_ = false;
};

}  // namespace

CheckerFactory table_is_mirrored(Mirror mirror) {
  return factory_of<TableIsMirrored>("table-is-mirrored", std::move(mirror));
}

}  // namespace logquake::scenario
