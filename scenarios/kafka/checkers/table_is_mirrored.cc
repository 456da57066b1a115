#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/connect/cdc/table_structures.h"
#include "models/connect/facts.h"
#include "scenarios/kafka/checkers.h"
#include "scenarios/kafka/checkers/mirror.h"
#include "scenarios/kafka/checkers/row_images.h"
#include "scenarios/kafka/checkers/row_tracker.h"
#include "scenarios/kafka/checkers/table_place.h"
#include "scenarios/kafka/checkers/table_rows.h"
#include "scenarios/kafka/checkers/unwritten_changes.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// Whether the copy's column has the same text. Times arrive as numbers or in UTC, bits as bytes.
bool keeps_its_text(const database::ColumnType& type) {
  using Kind = database::TypeKind;
  if (type.kind == Kind::bigint) return !type.is_unsigned;
  return type.kind < Kind::bigint || type.kind == Kind::decimal ||
         (type.kind >= Kind::character && type.kind <= Kind::longtext);
}

bool is_compared(const database::ColumnType& type) {
  return keeps_its_text(type) || type.kind == database::TypeKind::date ||
         type.kind == database::TypeKind::datetime;
}

class TableIsMirrored : public Checker {
 public:
  explicit TableIsMirrored(Mirror mirror)
      : mirror_(std::move(mirror)),
        changes_(shared_changes(mirror_.capture)),
        unwritten_(mirror_),
        source_(mirror_.from),
        target_(mirror_.to),
        route_(mirror_.columns) {}

  void on_fact(const sim::TraceEvent& event, Findings&) override {
    changes_.on_fact(event);
    history_.on_fact(event);
    unwritten_.on_fact(event);
    if (!is_elsewhere(event, mirror_.from, mirror_.capture.server)) source_.on_fact(event);
    if (!is_elsewhere(event, mirror_.to, mirror_.to_server)) target_.on_fact(event);
    if (const auto* group = event.as<database::GroupLogged>()) {
      if (event.node_name == mirror_.capture.server && group->events) follow(*group);
    } else if (const auto* read = event.as<connect::TableSnapshotted>()) {
      was_read_whole_ |=
          read->connector == mirror_.capture.connector && read->table == mirror_.from;
    } else if (const auto* snapshot = event.as<connect::SnapshotTaken>()) {
      if (snapshot->connector == mirror_.capture.connector)
        snapshots_.push_back({{snapshot->file, snapshot->position}, event.id});
    } else if (const auto* started = event.as<connect::TaskStarted>()) {
      if (started->connector == mirror_.sink && !sink_tasks_.insert(started->task).second)
        sinks_may_overlap_ = true;
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.healed || !ending.pending.empty()) return;  // the world tells what is on its way
    if (source_.keys().empty())
      return findings.unknown(format("no row was ever in {}", mirror_.from));
    const auto& mode = mirror_.capture.settings.snapshot_mode;
    if (mode != "initial" && mode != "always" && mode != "when_needed" && !was_read_whole_) {
      return findings.unknown(
          format("{} has snapshot.mode={}, and no signal has had it read all of {}",
                 mirror_.capture.connector, mode, mirror_.from));
    }
    if (key_columns_.empty()) {
      return findings.unknown(
          format("{} has no primary key of whole numbers or texts, by which rows are told apart",
                 mirror_.from));
    }
    auto copies = copies_by_key();
    if (!copies) {
      return findings.unknown(format("the rows of {} are not told apart by {}, as those of {} are",
                                     mirror_.to, logquake::joined(key_columns_), mirror_.from));
    }
    if (mirror_.only_updates && copies->empty()) {
      return findings.unknown(format("{} has no row, and {} makes none with insert.mode=update",
                                     mirror_.to, mirror_.sink));
    }
    for (const auto& [key, versions] : source_.keys()) {
      const auto own =
          copies->extract(mirror_.is_by_key ? key : key_in(*versions.front().row, false));
      judge_copies(key, versions, own ? own.mapped() : Copies(), findings);
    }
    for (const auto& [key, own] : *copies) {
      findings.violation("C-INV-64",
                         format("{} has a row {} that {} never had", mirror_.to, key, mirror_.from),
                         {own.back()->fact});
    }
    std::string aside;
    for (const auto& name : route_.reshaped)
      aside += (aside.empty() ? ", without the columns " : ", ") + name;
    findings.promise("C-INV-64", format("{} keys of {} compared with {}{}", source_.keys().size(),
                                        mirror_.from, mirror_.to, aside));
  }

 private:
  using Excuse = CleanHistory::Excuse;
  using Version = TableRows::Version;
  using Copies = std::vector<const Version*>;  // the rows that the copy has of one key

  void follow(const database::GroupLogged& group) {
    places_[group.commit] = {group.file, group.position};
    for (const LoggedChange& change : logged_changes_of(group)) {
      if (format("{}.{}", change.database, change.table) == mirror_.from)
        logged_[group.commit] += change.rows;
    }
    if (group.commit.value() != 0) return;
    ByteView bytes = *group.events;
    while (const auto event = database::take_event(bytes)) {
      const auto* query = event->as<database::QueryEvent>();
      if (query == nullptr) continue;
      for (const auto& change : structures_.apply(query->database, query->sql)) {
        if (change.structure && change.structure->full_name() == mirror_.from)
          define(*change.structure);
      }
    }
  }

  // A column that is defined anew changes in rows of which the log says nothing.
  void define(const database::TableSchema& table) {
    const auto& settings = mirror_.capture.settings;
    for (const database::Column& column : table.columns) {
      const auto first = types_.try_emplace(column.name, column.type).first;
      const bool is_rounded =
          column.type.kind == database::TypeKind::decimal && settings.decimal_mode == "double";
      if (!is_compared(column.type) || first->second != column.type || is_rounded ||
          !settings.columns.passes(format("{}.{}", mirror_.from, column.name)))
        route_.reshaped.insert(column.name);
      if (!column.default_value.value.is_null()) with_default_.insert(column.name);
    }
    for (const auto& [name, type] : types_) {
      if (std::ranges::count(table.columns, name, &database::Column::name) == 0)
        route_.reshaped.insert(name);
    }
    key_columns_.clear();
    const database::Index* key = table.primary_key();
    const auto is_plain = [&table](std::size_t at) {
      return keeps_its_text(table.columns[at].type);
    };
    if (key == nullptr || !std::ranges::all_of(key->columns, is_plain)) return;
    for (const std::size_t at : key->columns) key_columns_.push_back(table.columns[at].name);
  }

  const std::string& name_in_copy(const std::string& column) const {
    const auto other = route_.renamed.find(column);
    return other == route_.renamed.end() ? column : other->second;
  }

  /// Empty where the row lacks a column of the key.
  std::string key_in(const database::RowImage& row, bool is_of_copy) const {
    database::RowImage key;
    for (const std::string& name : key_columns_) {
      const auto* column = find_column(row, is_of_copy ? name_in_copy(name) : name);
      if (column == nullptr || route_.reshaped.contains(name)) return {};
      key.push_back({name, column->value});
    }
    return to_text(key);
  }

  /// Nothing where the sink puts rows together that the source tells apart.
  std::optional<std::map<std::string, Copies>> copies_by_key() const {
    const auto is_upserted = [this](const std::string& column) {
      return mirror_.upserted_fields.empty() ||
             contains(mirror_.upserted_fields, name_in_copy(column));
    };
    if (!std::ranges::all_of(key_columns_, is_upserted)) return std::nullopt;
    std::map<std::string, Copies> copies;
    for (const auto& [own_key, versions] : target_.keys()) {
      if (!versions.back().row) continue;
      const auto key = mirror_.is_by_key ? own_key : key_in(*versions.back().row, true);
      if (key.empty() && !mirror_.is_by_key) return std::nullopt;
      copies[key].push_back(&versions.back());
    }
    return copies;
  }

  bool is_copy(const Version& sent, const Version* found) const {
    if (found == nullptr || !found->row) return !sent.row;
    return sent.row && losses_on(route_, *sent.row, *found->row).has_value();
  }

  /// The version as it is without those of its NULLs for which a converter writes a default.
  Version without_defaulted(Version version) const {
    if (version.row) {
      std::erase_if(*version.row, [this](const database::ColumnImage& column) {
        return !column.value && with_default_.contains(column.column);
      });
    }
    return version;
  }

  /// The last version must be among them, and each must be some version.
  void judge_copies(const std::string& key, const TableRows::Versions& versions,
                    const Copies& copies, Findings& findings) const {
    if (copies.size() < 2)
      return judge(key, versions, copies.empty() ? nullptr : copies.front(), findings);
    std::map<const Version*, Copies> by_version;
    for (const Version* copy : copies) {
      const auto origin =
          std::find_if(versions.rbegin(), versions.rend(),
                       [&](const Version& each) { return is_copy(without_defaulted(each), copy); });
      if (origin == versions.rend()) return judge(key, versions, copy, findings);
      by_version[&*origin].push_back(copy);
    }
    judge(key, versions, by_version.rbegin()->second.front(), findings);
    const auto tell = [&](const char* clause, const char* how, std::size_t rows,
                          sim::EventId fact) {
      if (rows > 1)
        findings.anomaly(clause, format("rows stand in {} {}", mirror_.to, how),
                         static_cast<std::int64_t>(rows) - 1, {fact});
    };
    tell("C-JSI-64", "in several versions: without a key each update is a row of its own",
         by_version.size(), copies.back()->fact);
    for (const auto& [version, same] : by_version) {
      if (is_in_snapshot_and_log(*version)) {
        tell("C-DBZ-32",
             "more than once: committed after a snapshot's position and before it read, they are "
             "in it and in the log",
             same.size(), version->fact);
      } else {
        tell("C-INV-61", "more than once: each event that comes is a row of its own", same.size(),
             same.back()->fact);
      }
    }
  }

  bool is_in_snapshot_and_log(const Version& version) const {
    const auto place = places_.find(version.commit);
    return place != places_.end() && std::ranges::any_of(snapshots_, [&](const Snapshot& snapshot) {
             return snapshot.position <= place->second && version.fact < snapshot.ended;
           });
  }

  void judge(const std::string& key, const TableRows::Versions& versions, const Version* found,
             Findings& findings) const {
    const Version& last = versions.back();
    const bool is_one_lost = last.is_lost != (found != nullptr && found->is_lost);
    if (is_copy(last, found)) {
      if (!is_one_lost || found == nullptr) return;
      return findings.anomaly("C-DB-62",
                              format("{} has changes that {} lost with its power",
                                     last.is_lost ? mirror_.to : mirror_.from,
                                     last.is_lost ? mirror_.from : mirror_.to),
                              1, {last.fact, found->fact});
    }
    const bool is_there = found != nullptr && found->row;
    std::vector<sim::EventId> facts{last.fact};
    if (found != nullptr) facts.push_back(found->fact);
    if (const auto excuse = excuse_for(key, versions, found)) {
      const auto* how = !is_there  ? "lacks rows of"
                        : last.row ? "has other values than"
                                   : "keeps rows that are gone from";
      return findings.anomaly(excuse->clause,
                              format("{} {} {}: {}", mirror_.to, how, mirror_.from, excuse->why), 1,
                              facts);
    }
    findings.violation("C-INV-64",
                       format("of the key {}, {} has {}, and {} has {}", key, mirror_.from,
                              last.row ? to_text(*last.row) : "no row", mirror_.to,
                              is_there ? to_text(*found->row) : "none"),
                       std::move(facts));
  }

  std::optional<Excuse> excuse_for(const std::string& key, const TableRows::Versions& versions,
                                   const Version* found) const {
    const Version& last = versions.back();
    if (is_copy(without_defaulted(last), found))
      return Excuse{
          "the converter writes a column's default for its NULL (replace.null.with.default)",
          "C-CNV-7"};
    if (source_.has_lost(key) || target_.has_lost(key))
      return Excuse{"a server lost its last commits with its power", "C-DB-62"};
    if (target_.emptied()) return Excuse{"somebody emptied the copy", "C-DBZ-59"};
    // Nothing below makes up a row: the copy has what the source had once.
    const auto is_found = [&](const Version& each) {
      return is_copy(without_defaulted(each), found);
    };
    if (found != nullptr && found->row && std::ranges::none_of(versions, is_found))
      return std::nullopt;
    if (mirror_.only_updates && last.row && (found == nullptr || !found->row))
      return Excuse{"a sink with insert.mode=update makes no rows", "C-JSI-22"};
    if (last.fact == source_.emptied())
      return Excuse{"no event tells of the rows that TRUNCATE or DROP takes", "C-DBZ-59"};
    const auto logged = logged_.find(last.commit);
    if (logged == logged_.end() || logged->second < source_.changed_by(last.commit))
      return Excuse{
          "the binary log has no rows of what a foreign key's action, or a session with "
          "sql_log_bin=0, changes",
          "C-DBZ-59"};
    if (!last.row && !mirror_.carries_deletes)
      return Excuse{
          "deletions do not get through ExtractNewRecordState to a sink with delete.enabled",
          "C-SMT-4"};
    return excuse_by_faults(key, last);
  }

  std::optional<Excuse> excuse_by_faults(const std::string& key, const Version& last) const {
    if (changes_->excuse()) return changes_->excuse();
    const database::BinlogPosition& place = places_.at(last.commit);
    if (!changes_->is_logged(place))
      return Excuse{"their change went with the end of the binary log", "C-DB-62"};
    const bool is_unwritten =
        unwritten_.has_any(unwritten_.knows(place) ? place : database::BinlogPosition{});
    for (const auto& [partition, logs] : history_->logs().partitions()) {
      const auto* lost =
          topic_of(partition) == mirror_.topic ? history_->excuse(partition) : nullptr;
      if (lost != nullptr && (is_unwritten || was_overtaken(key))) return *lost;
    }
    if (!last.row && changes_->has_gap())
      return Excuse{"they were deleted between two snapshots", "C-INV-17"};
    if (changes_->is_half_told(place))
      return Excuse{"the task ended between the records of one change", "C-DBZ-93"};
    if (changes_->may_overlap() && was_overtaken(key))
      return Excuse{"records of a task's earlier life may have come behind newer ones", "C-INV-15"};
    if (sinks_may_overlap_ && was_overtaken(key))
      return Excuse{"an older batch was written behind a newer one", "C-JSI-56"};
    return std::nullopt;
  }

  /// Whether the last version was in the copy, before an earlier one took its place.
  bool was_overtaken(const std::string& key) const {
    const Version& last = source_.keys().at(key).back();
    const auto copies = target_.keys().find(key);
    if (copies == target_.keys().end()) return false;
    if (!last.row) return last.fact < copies->second.back().fact;
    return std::ranges::any_of(copies->second, [&](const Version& each) {
      return is_copy(without_defaulted(last), &each);
    });
  }

  Mirror mirror_;
  sim::SharedView<CapturedChanges> changes_;
  sim::SharedView<CleanHistory> history_;
  UnwrittenChanges unwritten_;
  TableRows source_;
  TableRows target_;
  connect::TableStructures structures_;
  RowRoute route_;                                     // says which columns are compared
  std::map<std::string, database::ColumnType> types_;  // as each column was first defined
  std::set<std::string> with_default_;
  std::map<database::CommitNumber, std::int64_t> logged_;  // rows of the table in the log
  std::map<database::CommitNumber, database::BinlogPosition> places_;
  std::set<std::int32_t> sink_tasks_;
  bool sinks_may_overlap_ = false;
  std::vector<std::string> key_columns_;  // none unless they are whole numbers or texts
  struct Snapshot {
    database::BinlogPosition position;
    sim::EventId ended;
  };
  std::vector<Snapshot> snapshots_;
  bool was_read_whole_ = false;
};

}  // namespace

CheckerFactory table_is_mirrored(Mirror mirror) {
  return {"table-is-mirrored",
          [mirror = std::move(mirror)] { return std::make_unique<TableIsMirrored>(mirror); }};
}

}  // namespace logquake::scenario
