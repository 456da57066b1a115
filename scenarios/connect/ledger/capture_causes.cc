// Why a polling or binary-log source missed a row change, or why any source stored one twice.
#include <algorithm>

#include "scenarios/connect/excuses.h"
#include "scenarios/connect/ledger/capture_flow.h"
#include "scenarios/connect/views/row_images.h"
#include "scenarios/database/excuses.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

bool is_skipped_by(const connect::CdcSettings& settings, const KeyChange& change) {
  constexpr std::array letters{"c", "u", "d", "t"};
  return settings.skips(letters.at(static_cast<std::size_t>(change.kind)));
}

/// Whether Kafka has only the first records of one row change in that commit (C-DBZ-93).
bool has_half_a_change(const TableReads& table, std::int64_t commit) {
  return std::ranges::any_of(table.keys, [commit](const auto& row) {
    return std::ranges::any_of(row.second, [commit](const RowRead* read) {
      return read->commit == commit && read->is_continued && read->partition != nullptr &&
             (read->continuation == nullptr || read->continuation->partition == nullptr);
    });
  });
}

}  // namespace

Outcome Capture::why_stored_twice(const std::vector<const RowRead*>& reads) const {
  const auto twice = [&reads](AllowedBy allowed_by, Phrase why) {
    return Outcome{Column::duplicated, std::move(allowed_by), std::move(why), reads.back()->fact};
  };
  if (!source_->cdc && source_->setting("mode") == "bulk")
    return twice(excuses::bulk_mode, Phrase("every poll reads the whole table"));
  const auto is_queried = [](const RowRead* read) {
    return !read->is_streamed || read->is_in_incremental_snapshot;
  };
  // The reads of a blocking snapshot have the position of the stream.
  const bool was_signalled = source_->signalled_tables.contains(table_) &&
                             (reads.front()->fact < source_->signalled ||
                              reads.back()->commit <= source_->signalled_commit);
  if (source_->cdc && (std::ranges::any_of(reads, is_queried) || was_signalled))
    return twice(causes::snapshot, Phrase("a snapshot read rows that had already been captured, or "
                                          "that were also streamed after it"));
  if (table_ == connect::own_query)
    return twice(polling_mode_of(*source_), Phrase("the connector's queries returned them again"));
  // These explain only what no restart of the connector does.
  const auto by_database = [&](Phrase otherwise) {
    if (const auto& loss = source_->server->last_loss(); loss && reads.front()->fact < loss->fact)
      return twice(loss->allowed_by, loss->why);
    if (source_->server->history(table_).was_redefined)
      return twice(causes::altered_table,
                   Phrase("the connector read them again after the table was altered"));
    return twice(causes::none, std::move(otherwise));
  };
  if (const auto* transactions = source_->transactions) {
    if (transactions->was_rewound(source_->placed.name, reads.front()->fact))
      return twice(causes::changed_offsets, Phrase("the connector read them again"));
    if (source_->lives > 1 && source_->setting("mode") == "timestamp")
      return twice(causes::timestamp_mode,
                   Phrase("a transaction ended between rows with the same timestamp"));
    const auto grant = transactions->why_repeated(source_->placed.name);
    return grant ? twice(*grant.excuse, grant.why)
                 : by_database(Phrase("the exactly-once source committed them twice"));
  }
  if (source_->has_ignored_offset)
    return twice(causes::none, Phrase("a task started before the source offset that was stored"));
  if (reads.front()->life != reads.back()->life || source_->may_overlap) {
    return twice(causes::at_least_once_offsets,
                 Phrase("after a restart the connector read again from its last stored offset"));
  }
  return by_database(Phrase("the connector read them again without a restart"));
}

Outcome Capture::why_not_polled(const std::string& key, const KeyHistory& row,
                                bool was_read) const {
  const auto& change = row.changes.back();
  const auto mode = source_->setting("mode");
  if (change.removes()) {
    if (!was_read) return replaced();
    return unseen_delete(change.fact);
  }
  if (was_read && mode == "incrementing" && change.kind == KeyChange::Kind::insert) {
    const bool is_given = !source_->server->history(table_).has_counter_gone_back;
    return {Column::stale, is_given ? excuses::unseen_update : causes::none,
            Phrase("{} the ids of deleted rows, which the polling query had passed",
                   is_given ? Phrase("they were inserted with")
                            : Phrase("after a restart AUTO_INCREMENT gave them")),
            change.fact};
  }
  if (was_read && mode == "incrementing")
    return {Column::stale, excuses::unseen_update, Phrase("the polling query cannot see updates"),
            change.fact};
  if (source_->outside && end_->has_settled && change.commit <= source_->reached)
    return {Column::lost, causes::none, Phrase("the source sent later changes, and never these"),
            change.fact};
  if (source_->outside || !end_->has_settled || !is_behind_queries(key)) return waiting();
  return {was_read ? Column::stale : Column::lost, polling_mode_of(*source_),
          Phrase("they were committed after a query had read past their {}",
                 mode == "incrementing" ? "ids" : Phrase("timestamps, or have none")),
          change.fact};
}

bool Capture::is_behind_queries(const std::string& key) const {
  const auto mode = source_->setting("mode");
  const auto row = contents_.rows.find(key);
  if (reads_ == nullptr || reads_->unread > 0 || mode == "bulk" || row == contents_.rows.end())
    return false;
  const auto* counter = find_column(row->second, incrementing_column(*source_));
  const auto id =
      parse_number<std::int64_t>(counter != nullptr ? counter->value.value_or("") : key);
  const bool is_below = id && *id <= reads_->reached;
  if (mode == "incrementing") return is_below;
  for (const auto& name : list_value(source_->placed.value("timestamp.column.name"))) {
    const auto* stamp = find_column(row->second, name);
    if (stamp == nullptr || !stamp->value) continue;
    if (const auto order = compare_timestamps(*stamp->value, reads_->reached_timestamp);
        std::is_neq(order))
      return std::is_lt(order);
    return is_below || mode == "timestamp";
  }
  return true;
}

Outcome Capture::why_not_streamed(const std::string& key, std::size_t at, bool was_read) const {
  const auto& row = keys().at(key);
  const auto& change = row.changes[at];
  const auto& settings = *source_->cdc;
  const auto& server = *source_->server;
  const bool is_last = at + 1 == row.changes.size();
  const auto missed = [&](AllowedBy allowed_by, Phrase why) {
    return Outcome{change.removes() || (was_read && is_last) ? Column::stale : Column::lost,
                   std::move(allowed_by), std::move(why), change.fact};
  };
  const auto& snapshots = source_->snapshots;
  const bool is_initial = !snapshots.empty() && change.commit <= snapshots.front();
  const auto& mode = settings.snapshot_mode;
  const AllowedBy by_mode(causes::snapshot_mode, "snapshot.mode=" + mode);
  if (is_initial && (!is_last || (change.removes() && !was_read))) return replaced();
  if (is_initial && !mode.starts_with("initial") && mode != "always" && mode != "when_needed")
    return {Column::removed, by_mode, Phrase("they were written before the connector started")};
  if (!is_initial && !snapshots.empty() && mode == "initial_only")
    return {Column::removed, by_mode, Phrase("they were written after the snapshot")};
  if (change.kind == KeyChange::Kind::truncate)
    return missed(causes::emptied_table, server.engine_kind().has_wal
                                             ? Phrase("the WAL has no row events for it")
                                             : Phrase("the binary log has no row events for it"));
  if (is_skipped_by(settings, change))
    return {Column::removed, causes::skipped_operations,
            Phrase("the connector skips such changes")};
  if (!is_initial && change.commit > 0 && server.has_binary_log() &&
      !server.is_logged(table_, change.commit)) {
    const bool was_replicated = server.is_replica() && !server.bypassed_log(change.commit) &&
                                !server.position_of(change.commit);
    return missed(was_replicated ? causes::unlogged_updates : causes::unlogged_rows,
                  Phrase("the binary log has no row events for them"));
  }
  // A connector whose position is gone never gets to the later changes either.
  if (!end_->has_settled || (change.commit > source_->reached && !source_->is_refused))
    return waiting();
  const bool was_blocked = source_->is_refused || change.fact < source_->refused ||
                           (!snapshots.empty() && change.commit <= snapshots.back());
  if (!source_->refusal.empty() && was_blocked && !had_passed(change, source_->first_refused)) {
    const auto* damage = server.log_damage_before(source_->refused);
    // After a reset the server's error is the one for a purged file.
    if (damage != nullptr && (!source_->was_purged || damage->allowed_by.is(causes::reset_log) ||
                              damage->allowed_by.is(causes::lost_disk)))
      return missed(damage->allowed_by,
                    Phrase("{}, and with it the connector's position", damage->why));
    const bool is_other_log = !source_->was_purged && source_->moved != sim::EventId();
    return missed(is_other_log ? causes::failover : excuses::purged_binary_log, source_->refusal);
  }
  if (change.fact < source_->moved && !had_passed_on_former_server(key, at))
    return missed(
        causes::failover,
        Phrase("the connector resumed at a different position in the new server's binary log"));
  if (const auto* damage = server.log_damage(change); damage && !had_passed(change, damage->fact))
    return missed(damage->allowed_by, damage->why);
  const bool belongs_in_snapshot = mode == "initial" && is_last && !change.removes();
  // A row that was read before the only snapshot was in one whose transaction never committed.
  if ((snapshots.size() > 1 || (is_initial && was_read)) && change.commit <= snapshots.back() &&
      !belongs_in_snapshot)
    return missed(
        mode == "initial" ? causes::repeated_snapshot : by_mode,
        Phrase(
            "Debezium took a new snapshot after a restart, and never sent the changes in between"));
  auto [allowed_by, why] = why_passed(change);
  return missed(std::move(allowed_by), std::move(why));
}

// Whether Kafka had a later change of the table before the event, which then cannot be the cause.
bool Capture::had_passed(const KeyChange& change, sim::EventId event) const {
  if (reads_ == nullptr || change.fact > event) return false;
  return std::ranges::any_of(reads_->keys, [&](const auto& row) {
    return std::ranges::any_of(row.second, [&](const RowRead* read) {
      return read->is_streamed && read->server == source_->server && read->partition != nullptr &&
             read->commit > change.commit && read->fact < event && !is_aborted(*read);
    });
  });
}

bool Capture::had_passed_on_former_server(const std::string& key, std::size_t at) const {
  const auto& rows = source_->former_server->history(table_).keys;
  return rows.contains(key) && at < rows.at(key).changes.size() &&
         rows.at(key).changes[at].commit <= source_->reached_on_former;
}

// Most settings have no effect on which changes are read, or on where the connector resumes.
bool Capture::was_excluded_before(const KeyChange& change) const {
  const auto database = table_.substr(0, table_.find('.'));
  const auto bare = table_.substr(database.size() + 1);
  const auto& now = *source_->cdc;
  const auto& former = source_->former_settings;
  return std::any_of(former.upper_bound(change.fact), former.end(), [&](const auto& each) {
    const auto& then = each.second;
    return !then.captures(database, bare) || is_skipped_by(then, change) ||
           then.snapshot_mode != now.snapshot_mode ||
           then.topic_of(database, bare) != first_topic_ ||
           then.postgres.slot != now.postgres.slot ||
           then.postgres.publication != now.postgres.publication;
  });
}

std::pair<AllowedBy, Phrase> Capture::why_passed(const KeyChange& change) const {
  const auto* transactions = source_->transactions;
  if (const auto torn =
          transactions == nullptr ? Grant{} : transactions->why_torn(source_->placed.name))
    return {*torn.excuse, torn.why};
  if (was_excluded_before(change))
    return {causes::reconfiguration, Phrase("the connector was already past them")};
  if (change.kind == KeyChange::Kind::insert && source_->lives > 1 && reads_ != nullptr &&
      has_half_a_change(*reads_, change.commit))
    return {excuses::half_a_change, Phrase("the task stored the offset of a key change before "
                                           "Kafka had the record with the new key")};
  return {causes::none, Phrase("the connector read past them without producing them")};
}

// A torn transaction may have committed the source offset of a record that no broker has stored.
Outcome Capture::why_unsent(const RowRead& read) const {
  const auto* transactions = source_->transactions;
  const auto torn =
      transactions == nullptr ? Grant{} : transactions->why_torn(source_->placed.name);
  const bool has_polled_again = read.life < reads_->life && reads_->unread == 0;
  if (!torn || !end_->has_settled || !has_polled_again) return waiting();
  return {Column::lost, *torn.excuse, torn.why, read.fact};
}

}  // namespace logquake::scenario::ledger
