#include "scenarios/connect/ledger/mirror_evidence.h"

#include <algorithm>

#include "scenarios/common/database_users.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/database/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

Grant lost_binary_log_tail() {
  return {&excuses::unsynced_commit,
          Phrase("their changes were lost with the tail of the binary log")};
}

Grant why_commits_are_lost(const Server& server) {
  if (!server.last_loss()) return {};
  const auto& cause = server.last_loss()->allowed_by;
  const auto& why = server.last_loss()->why;
  if (cause.is(causes::unsynced_redo_log) || cause.is(causes::unsynced_binary_log))
    return {&excuses::unsynced_commit, why};
  if (cause.is(causes::disk_fault) || cause.is(causes::lost_disk))
    return {&excuses::damaged_database_disk, why};
  const auto* own = std::ranges::find(excuses::of_postgres, cause.entry, &Excuse::name);
  return own == excuses::of_postgres.end() ? Grant{} : Grant{*own, why};
}

}  // namespace

MirrorEvidence::MirrorEvidence(const Mirror& mirror, const CapturedChanges& changes,
                               const ConnectorFlows& flows, const CopyRoute& route,
                               const ComparedTables& compared)
    : mirror_(mirror),
      changes_(changes),
      flows_(flows),
      route_(route),
      source_(route.capture.source()),
      table_(source_.server->history(route.capture.table())),
      rules_(compared.rules) {
  std::map<std::string, std::string> first_definitions;
  for (const auto& [fact, columns] : table_.definitions) {
    std::set<std::string> names;
    for (const auto& definition : columns) {
      const auto& name = *names.insert(definition.substr(0, definition.find(' '))).first;
      added_.try_emplace(name, fact);
      if (first_definitions.try_emplace(name, definition).first->second != definition)
        rules_.route.reshaped.insert(name);
    }
    for (const auto& [name, first] : added_) {
      if (first < fact && !names.contains(name)) rules_.route.reshaped.insert(name);
    }
  }
}

bool MirrorEvidence::is_copy(const database::RowImage& version,
                             const database::RowImage& copy) const {
  return rules_.state_of(&version, {&copy}, TableComparison::Absent::nulls) <= KeyState::defaulted;
}

bool MirrorEvidence::has_arrived(const RowDifference& row) const {
  if (row.row == nullptr || row.history == nullptr || row.history->changes.empty()) return false;
  auto logged = *row.row;
  std::erase_if(logged, [&](const database::ColumnImage& column) {
    const auto added = added_.find(column.column);
    return added != added_.end() && added->second > row.history->changes.back().fact;
  });
  return rules_.state_of(&logged, row.copies, TableComparison::Absent::nulls) == KeyState::equal;
}

bool MirrorEvidence::are_versions(const RowDifference& row) const {
  const auto& history = *row.history;
  // A truncation, a lost commit and a rename leave no image of the version that they end.
  if (history.lost_commit || history.renamed != sim::EventId() ||
      std::ranges::count(history.changes, KeyChange::Kind::truncate, &KeyChange::kind) > 0)
    return true;
  return std::ranges::all_of(row.copies, [&](const database::RowImage* copy) {
    // A version that was written before ADD COLUMN lacks what later images of it show.
    const auto is_it = [&](database::RowImage version) {
      std::erase_if(version, [&](const database::ColumnImage& column) {
        const auto added = added_.find(column.column);
        return added != added_.end() && !history.changes.empty() &&
               added->second > history.changes.front().fact;
      });
      return is_copy(version, *copy);
    };
    return (row.row != nullptr && is_it(*row.row)) || std::ranges::any_of(history.older, is_it);
  });
}

// The target's own columns, such as a surrogate key, do not tell versions apart.
std::int64_t MirrorEvidence::count_versions(const RowDifference& row) const {
  std::set<std::string> versions;
  for (const auto* copy : row.copies) {
    database::RowImage carried;
    for (const auto& column : route_.capture.contents().schema.columns) {
      const auto* found = find_column(*copy, rules_.name_in_copy(column.name));
      if (found != nullptr && !rules_.route.reshaped.contains(column.name))
        carried.push_back(*found);
    }
    versions.insert(image_of(carried));
  }
  return std::ssize(versions);
}

std::span<RowRead* const> MirrorEvidence::reads_of(const std::string& key) const {
  const auto table = source_.tables.find(route_.capture.table());
  if (table == source_.tables.end() || !table->second.keys.contains(key)) return {};
  return table->second.keys.at(key);
}

bool MirrorEvidence::is_in_snapshot_and_log(const RowDifference& row) const {
  if (source_.snapshots.empty()) return false;
  return std::ranges::any_of(reads_of(row.key), [&](const RowRead* read) {
    return !read->is_streamed && std::ranges::any_of(row.history->changes, [&](const auto& change) {
      return read->commit < change.commit && change.fact < read->fact;
    });
  });
}

// Whether the last version was in the target, before an earlier one took its place.
bool MirrorEvidence::was_overtaken(const RowDifference& row) const {
  if (row.copy_history == nullptr || row.copy_history->changes.empty()) return false;
  if (row.row == nullptr)
    return row.history->changes.back().fact < row.copy_history->changes.back().fact;
  return std::ranges::any_of(row.copy_history->older,
                             [&](const auto& older) { return is_copy(*row.row, older); });
}

Grant MirrorEvidence::grant_for(const RowDifference& row) const {
  if (row.history == nullptr) {
    if (!source_.has_moved() || reads_of(row.key).empty()) return {};
    return {&excuses::lagging_failover, Phrase("only {} had them", mirror_.former_server)};
  }
  if (row.row != nullptr &&
      rules_.state_of(row.row, row.copies, TableComparison::Absent::nulls) == KeyState::defaulted)
    return {
        &excuses::default_for_null,
        Phrase(
            "the converter replaces NULL with the column's default (replace.null.with.default)")};
  if (row.history->lost_commit) return why_commits_are_lost(*source_.server);
  if (row.copy_history != nullptr && row.copy_history->lost_commit)
    return why_commits_are_lost(*route_.sink.server);
  if (route_.sink.server->history(without_server(route_.table)).was_emptied)
    return {&excuses::no_row_events, Phrase("the target table was emptied")};
  // Nothing below makes up a row.
  if (row.history->changes.empty() || !are_versions(row)) return {};
  if (mirror_.only_updates && row.row != nullptr && row.copies.empty())
    return {&excuses::update_only, Phrase("a sink with insert.mode=update inserts no rows")};
  const auto& last = row.history->changes.back();
  if (auto unlogged = why_unlogged(row, last)) return unlogged;
  if (row.row == nullptr && !mirror_.carries_deletes)
    return {&excuses::dropped_delete,
            Phrase("deletes arrive only if ExtractNewRecordState passes them on and the sink has "
                   "delete.enabled=true")};
  return why_not_delivered(row, last);
}

Grant MirrorEvidence::why_unlogged(const RowDifference& row, const KeyChange& last) const {
  const auto because = [](const Phrase& why) { return Grant{&excuses::no_row_events, why}; };
  if (last.kind == KeyChange::Kind::truncate)
    return because(Phrase("TRUNCATE and DROP produce no row events"));
  // A row that both tables had differs for that reason only if its last record was written.
  if (last.fact == row.history->renamed ||
      (last.fact < row.history->renamed && row.outcome.allowed_by.is(causes::altered_table)))
    return because(Phrase("RENAME TABLE produces no row events"));
  const auto& server = *source_.server;
  if (server.is_logged(route_.capture.table(), last.commit)) return {};
  if (server.bypassed_log(last.commit))
    return because(Phrase("changes made with sql_log_bin=0 are not in the binary log"));
  if (!server.position_of(last.commit) && server.has_log_damage()) return lost_binary_log_tail();
  if (table_.had_foreign_keys || !route_.capture.contents().schema.foreign_keys.empty())
    return because(Phrase("changes made by a foreign key action are not in the binary log"));
  return {};
}

Grant MirrorEvidence::why_not_delivered(const RowDifference& row, const KeyChange& last) const {
  const auto blocked = changes_.excuse() ? changes_.excuse()->grant() : Grant{};
  const auto position = source_.server->position_of(last.commit);
  if (!position) return blocked;
  const database::BinlogPosition place{position->segment, position->offset};
  const bool is_overtaken = was_overtaken(row);
  if (blocked && (!changes_.was_captured_in_time(place) || is_overtaken)) return blocked;
  if (!changes_.is_logged(place)) return lost_binary_log_tail();
  if (auto lost = loss_in_kafka(row, last)) return lost;
  if (source_.transactions != nullptr) {
    if (auto torn = source_.transactions->why_torn(source_.placed.name)) return torn;
  }
  if (row.row == nullptr && changes_.has_gap())
    return {&excuses::between_snapshots, Phrase("they were deleted between two snapshots")};
  if (changes_.is_half_told(place))
    return {&excuses::half_a_change,
            Phrase("the task stopped between two records of the same change")};
  if (is_overtaken && changes_.may_overlap() && source_.transactions == nullptr)
    return {
        &excuses::zombie_source,
        Phrase("records that a task sent before its restart may have arrived after newer ones")};
  if (is_overtaken && route_.sink.lives > 1)
    return {&excuses::zombie_sink, Phrase("an older batch was written after a newer one")};
  return {};
}

// A loss that took a record of the last change or made the sink skip one; or a later one, for which
// the sink wrote older records again.
Grant MirrorEvidence::loss_in_kafka(const RowDifference& row, const KeyChange& last) const {
  const auto& history = flows_.history();
  const auto traces = route_.capture.traces_of(row.key);
  for (const auto* read : traces.back().reads) {
    const auto& name = read->partition->name;
    if (read->record != no_record &&
        route_.reader.outcome(flows_.end().fates[read->partition->id], read->record, true)
            .has_arrived())
      continue;
    // Under acks=0 the offset is not known.
    const kafka::Offset offset(read->record == no_record ? 0
                                                         : (*read->partition)[read->record].offset);
    if (const auto* lost = history.excuse_from(name, offset)) return lost->grant();
    if (const auto* hole = history.excuse_of_hole(name, offset, offset + 1)) return hole->grant();
  }
  if (!was_overtaken(row)) return {};
  for (const auto& [partition, logs] : history.logs().partitions()) {
    if (partition.topic != *route_.capture.topic()) continue;
    if (const auto* lost = history.excuse_since(partition, last.fact)) return lost->grant();
  }
  return {};
}

}  // namespace logquake::scenario::ledger
