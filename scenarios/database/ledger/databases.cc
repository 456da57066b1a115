#include "scenarios/database/ledger/databases.h"

#include <algorithm>
#include <utility>

#include "models/database/replication_facts.h"
#include "models/database/storage/engine.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/views/logged_changes.h"
#include "scenarios/database/views/observed_database.h"
#include "scenarios/database/views/postgres_state.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::ledger {

namespace {

std::uint64_t gtid_sequence(const std::string& text) {
  const auto gtids = database::parse_gtids(text);
  return gtids && !gtids->empty() ? static_cast<std::uint64_t>(gtids->front().sequence) : 0;
}

std::vector<std::string> primary_key_of(const database::TableSchema& schema) {
  std::vector<std::string> columns;
  if (const auto* key = schema.primary_key()) {
    for (const auto column : key->columns) columns.push_back(schema.columns[column].name);
  }
  return columns;
}

}  // namespace

void Server::on_fact(const sim::TraceEvent& event, bool has_disk_faults) {
  has_disk_faults_ = has_disk_faults;
  using Kind = KeyChange::Kind;
  const auto of = [&event](Kind kind, const auto& fact) {
    return KeyChange{kind, fact.commit.value(), 1, event.id, event.at};
  };
  if (const auto* inserted = event.as<database::RowInserted>()) {
    change(inserted->table, inserted->key, of(Kind::insert, *inserted), nullptr);
    if (keeps_lost_rows_) tables_[inserted->table].keys[inserted->key].newest = inserted->row;
  } else if (const auto* updated = event.as<database::RowUpdated>()) {
    const bool moves = updated->key != updated->key_before;
    change(updated->table, updated->key_before, of(moves ? Kind::erase : Kind::update, *updated),
           &updated->before);
    if (keeps_lost_rows_) tables_[updated->table].keys[updated->key].newest = updated->row;
    if (moves && keeps_history_) {
      change(updated->table, updated->key, of(Kind::insert, *updated), nullptr);
      // Two keys change, and the binary log has one row event.
      if (updated->commit.value() > last_commit_)
        --tables_[updated->table].changed[updated->commit.value()];
    }
  } else if (const auto* deleted = event.as<database::RowDeleted>()) {
    change(deleted->table, deleted->key, of(Kind::erase, *deleted), &deleted->row);
  } else if (const auto* committed = event.as<database::TransactionCommitted>()) {
    created_.clear();
    if (committed->commit.value() <= last_commit_) return;  // a recovery states it again
    last_commit_ = committed->commit.value();
    rows_[last_commit_] = committed->rows;
    flow_.total += committed->rows;
  } else if (const auto* group = event.as<database::GroupLogged>()) {
    last_gtid_ = group->gtid;
    last_position_ = {group->file, group->position};
    if (group->commit.value() == 0) return;
    auto& kept = groups_[group->commit.value()] = *group;
    if (!keeps_history_) kept.events.reset();
    positions_[{group->file, group->position}] = group->commit.value();
  } else if (const auto* summed = event.as<database::TablesSummed>()) {
    sync_binlog_ = summed->sync_binlog;
  } else if (event.type->level >= sim::Level::info) {
    on_definition(event);
  }
}

void Server::compare_counters() {
  const auto running = engine();
  if (!running || last_loss_) return;
  for (const auto& [name, table] : running->tables()) {
    const auto history = tables_.find(name);
    const auto* key = table->schema().primary_key();
    if (history == tables_.end() || history->second.was_emptied || history->second.was_redefined ||
        key == nullptr || key->columns.size() != 1 ||
        table->schema().auto_increment_column() != key->columns.front())
      continue;
    for (const auto& [id, row] : history->second.keys)
      history->second.has_counter_gone_back |= parse_number<std::uint64_t>(id) >= table->next_id();
  }
}

void Server::define(const std::string& table, const std::vector<std::string>& columns,
                    sim::EventId fact) {
  auto& history = tables_[table];
  history.columns = columns;
  if (keeps_history_) history.definitions[fact] = columns;
  note_foreign_keys();
}

// Trace events do not show them.
void Server::note_foreign_keys() {
  const auto running = engine();
  if (!running || !keeps_history_) return;
  for (const auto& [name, table] : running->tables()) {
    if (!table->schema().foreign_keys.empty()) tables_[name].had_foreign_keys = true;
  }
}

void Server::on_definition(const sim::TraceEvent& event) {
  if (const auto* started = event.as<database::ServerStarted>()) {
    engine_ = started->engine;
    flush_log_at_commit_ = started->flush_log_at_commit;
    compare_counters();
    note_foreign_keys();
  } else if (const auto* real = event.as<RealDatabaseOpened>()) {
    observed_ = real->observed;
  } else if (observed_ && event.as<database::Recovered>() != nullptr) {
    lose_commits_after(event.as<database::Recovered>()->last_commit.value(),
                       {Column::lost, observed_->loss,
                        Phrase("{} restarted without its last commits", name_), event.id});
  } else if (postgres_ && event.as<database::Recovered>() != nullptr) {
    const auto last = event.as<database::Recovered>()->last_commit.value();
    const auto outcome = [&](const Grant& grant) {
      return Outcome{Column::lost, entry_of(grant),
                     grant ? grant.why : Phrase("{} restarted without its last commits", name_),
                     event.id};
    };
    // Each commit has its own cause, and one that no client was told of is no loss.
    Outcome why;
    if (postgres_->flushed_loss()) why = outcome(postgres_->flushed_loss());
    for (const auto& lost : postgres_->lost()) {
      why = outcome(lost.grant);
      if (const auto rows = rows_.extract(lost.number)) count(flow_, why, rows.mapped());
    }
    for (auto rest = rows_.upper_bound(last); rest != rows_.end(); rest = rows_.erase(rest))
      flow_.total -= rest->second;
    lose_commits_after(last, why);
    created_.clear();
  } else if (const auto* recovered = event.as<database::Recovered>()) {
    const auto allowed_by =
        flush_log_at_commit_ != 1
            ? AllowedBy(causes::unsynced_redo_log,
                        format("innodb_flush_log_at_trx_commit={}", flush_log_at_commit_))
        : has_binary_log_ && sync_binlog_ != 1
            ? AllowedBy(causes::unsynced_binary_log, format("sync_binlog={}", sync_binlog_))
        : has_disk_faults_ ? causes::disk_fault
                           : causes::none;
    lose_commits_after(recovered->last_commit.value(),
                       {Column::lost, allowed_by,
                        Phrase("{} restarted without its last commits", name_), event.id});
    created_.clear();
  } else if (const auto* opened = event.as<database::LogOpened>()) {
    open_log(*opened, event.id);
  } else if (const auto* steered = event.as<database::ReplicaSteered>()) {
    is_replica_ = !steered->primary.empty();
  } else if (const auto* created = event.as<database::TableCreated>()) {
    created_ = created->table;
    define(created->table, created->columns, event.id);
  } else if (const auto* altered = event.as<database::TableAltered>()) {
    tables_[altered->table].was_redefined = true;
    define(altered->table, altered->columns, event.id);
  } else if (const auto* unlogged = event.as<database::ChangeUnlogged>()) {
    if (keeps_history_ && !unlogged->replicated) unlogged_.insert(unlogged->commit.value());
  } else if (const auto* emptied = event.as<database::TableEmptied>()) {
    auto& table = tables_[emptied->table];
    table.was_emptied = table.was_emptied || !table.keys.empty();
    table.last_emptied = event.id;
    const auto commit = last_commit_ + (engine_kind().has_strict_transactions || observed_
                                            ? 1
                                            : 0);  // there DDL is part of a commit
    for (auto& [key, row] : table.keys) {
      if (!row.changes.empty() && !row.changes.back().removes())
        row.changes.push_back({KeyChange::Kind::truncate, commit, 1, event.id, event.at});
    }
  }
}

void Server::open_log(const database::LogOpened& opened, sim::EventId fact) {
  has_binary_log_ = true;
  const auto reached = gtid_sequence(std::exchange(last_gtid_, opened.gtid));
  const auto kept = static_cast<std::uint64_t>(opened.sequence);
  if (reached == 0) return;
  const auto why = [fact](AllowedBy cause, Phrase text) {
    return Outcome{Column::lost, std::move(cause), std::move(text), fact};
  };
  const auto cut = Phrase("{} lost the tail of its binary log in a crash", name_);
  if (opened.why != "start") {
    log_damages_.push_back({why(opened.why == "reset" ? causes::reset_log : causes::lost_disk,
                                Phrase("the binary log of {} was reset", name_)),
                            0, reached, last_position_});
    positions_.clear();
  } else if (kept < reached && sync_binlog_ != 1) {
    log_damages_.push_back(
        {why({causes::unsynced_binary_log, format("sync_binlog={}", sync_binlog_)}, cut), kept,
         reached});
  } else if (kept < reached && has_disk_faults_) {
    log_damages_.push_back({why(causes::disk_fault, cut), kept, reached});
  }
}

const Outcome* Server::log_damage(const KeyChange& change) const {
  const auto* group = group_of(change.commit);
  if (group == nullptr) return nullptr;
  const auto sequence = gtid_sequence(group->gtid);
  for (const auto& damage : log_damages_) {
    if ((sequence > damage.kept && sequence <= damage.reached) ||
        LogPosition{group->file, group->position} <= damage.end)
      return &damage.why;
  }
  return nullptr;
}

const Outcome* Server::log_damage_before(sim::EventId fact) const {
  const auto last = std::find_if(log_damages_.rbegin(), log_damages_.rend(),
                                 [fact](const LogDamage& each) { return each.why.fact < fact; });
  return last == log_damages_.rend() ? nullptr : &last->why;
}

const database::GroupLogged* Server::group_of(std::int64_t commit) const {
  const auto group = groups_.find(commit);
  return group == groups_.end() ? nullptr : &group->second;
}

bool Server::is_logged_after(std::int64_t commit, const std::string& gtid) const {
  const auto* group = group_of(commit);
  return group != nullptr && gtid_sequence(group->gtid) > gtid_sequence(gtid);
}

LOGQUAKE_HOT void Server::change(const std::string& table, const std::string& key, KeyChange change,
                                 const database::RowImage* before) {
  if (!keeps_history_) return;
  auto& history = tables_[table];
  auto& row = history.keys[key];
  if (before != nullptr) row.older.push_back(*before);
  if (change.commit <= last_commit_) {
    // No new commit: ALTER TABLE rewrote the row, a recovery states it again, or RENAME TABLE
    // brings it along. In the last case a row that had gone with the old table is back.
    if (table != created_) return;
    history.was_redefined = true;
    row.renamed = change.fact;
    if (!row.changes.empty() && row.changes.back().kind == KeyChange::Kind::truncate) {
      row.changes.pop_back();
    } else {
      row.changes.push_back(change);
    }
    return;
  }
  ++history.changed.try_emplace(history.changed.end(), change.commit)->second;
  if (!row.changes.empty() && row.changes.back().commit == change.commit) {
    auto& same = row.changes.back();
    ++same.events;
    if (change.kind != KeyChange::Kind::update) same.kind = change.kind;
  } else {
    row.changes.push_back(change);
  }
}

void Server::lose_disk(sim::EventId fact) {
  lose_commits_after(0, {Column::lost, causes::lost_disk, Phrase("{} lost its disk", name_), fact});
}

void Server::lose_commits_after(std::int64_t commit, const Outcome& why) {
  if (commit >= last_commit_) return;
  last_commit_ = commit;
  const bool is_loss = why.column == Column::lost;
  if (is_loss) last_loss_ = why;
  const auto cause = std::make_shared<const Outcome>(why);
  for (auto lost = rows_.upper_bound(commit); lost != rows_.end(); lost = rows_.erase(lost))
    count(flow_, why, lost->second);
  groups_.erase(groups_.upper_bound(commit), groups_.end());
  std::erase_if(positions_, [commit](const auto& each) { return each.second > commit; });
  for (auto& [name, table] : tables_) {
    table.changed.erase(table.changed.upper_bound(commit), table.changed.end());
    for (auto& [key, row] : table.keys) {
      const auto lost =
          std::erase_if(row.changes, [commit](const auto& each) { return each.commit > commit; });
      if (lost == 0 || !is_loss) continue;
      row.lost_commit = cause;
      if (keeps_lost_rows_) table.lost_rows.push_back({key, row.newest, cause});
    }
  }
}

const Outcome* Server::loss_of_copy(const std::string& table, const std::string& key,
                                    std::size_t key_size) const {
  if (!last_loss_) return nullptr;
  const auto& keys = history(table).keys;
  if (key_columns(table).size() == key_size)
    return keys.contains(key) ? keys.at(key).lost_commit.get() : nullptr;
  // A table without the original's key numbers its rows itself, so any of them may be the copy.
  for (const auto& [own, row] : keys) {
    if (row.lost_commit) return row.lost_commit.get();
  }
  return nullptr;
}

bool Server::is_up() const {
  if (observed_) return observed_->is_up;
  return postgres_ ? postgres_->inspector() != nullptr : !engine_.expired();
}

std::vector<std::string> Server::table_names() const {
  if (postgres_ && !observed_ && is_up()) return postgres_->inspector()->table_names();
  std::vector<std::string> names;
  if (observed_) {
    for (const auto& [name, table] : observed_->tables) names.push_back(name);
  } else if (const auto running = engine()) {
    for (const auto& [name, table] : running->tables()) names.push_back(name);
  } else {
    for (const auto& [name, table] : tables_) names.push_back(name);
  }
  return names;
}

std::optional<TableContents> Server::contents(const std::string& table) const {
  if (observed_) {
    const auto read = observed_->tables.find(table);
    if (!is_up() || read == observed_->tables.end()) return std::nullopt;
    return TableContents{read->second.schema, read->second.rows};
  }
  if (postgres_ && is_up()) {
    if (auto schema = postgres_->inspector()->schema(table))
      return TableContents{*std::move(schema), postgres_->inspector()->rows(table)};
  }
  const auto running = engine();
  if (!running) return std::nullopt;
  const auto tables = running->tables();
  const auto found = tables.find(table);
  if (found == tables.end()) return std::nullopt;
  return TableContents{found->second->schema(), running->committed_rows(*found->second)};
}

std::vector<std::string> Server::key_columns(const std::string& table) const {
  if (!is_up()) return {};
  if (observed_)
    return observed_->tables.contains(table) ? primary_key_of(observed_->tables.at(table).schema)
                                             : std::vector<std::string>();
  if (postgres_)
    return primary_key_of(postgres_->inspector()->schema(table).value_or(database::TableSchema{}));
  const auto tables = engine()->tables();
  const auto found = tables.find(table);
  return found == tables.end() ? std::vector<std::string>()
                               : primary_key_of(found->second->schema());
}

const TableHistory& Server::history(const std::string& table) const {
  const auto found = tables_.find(table);
  return found == tables_.end() ? no_history_ : found->second;
}

std::optional<std::int64_t> Server::commit_at(const LogPosition& position) const {
  const auto found = positions_.find(position);
  return found == positions_.end() ? std::nullopt : std::optional(found->second);
}

std::int64_t Server::commit_before(const LogPosition& position, const std::string& gtid) const {
  auto next = positions_.lower_bound(position);
  while (!gtid.empty() && next != positions_.end() &&
         database::is_covered(groups_.at(next->second).gtid, gtid))
    ++next;
  return next == positions_.end() ? last_commit_ : next->second - 1;
}

std::optional<LogPosition> Server::position_of(std::int64_t commit) const {
  const auto group = groups_.find(commit);
  if (group == groups_.end()) return std::nullopt;
  return LogPosition{group->second.file, group->second.position};
}

bool Server::is_logged(const std::string& table, std::int64_t commit) const {
  const auto group = groups_.find(commit);
  const auto& changed = history(table).changed;
  if (group == groups_.end() || !changed.contains(commit)) return false;
  if (observed_) return true;  // its events are not read
  std::int64_t rows = 0;
  for (const auto& logged : logged_changes_of(group->second)) {
    if (logged.database + "." + logged.table == table) rows += logged.rows;
  }
  return rows >= changed.at(commit);
}

std::pair<std::int64_t, std::int64_t> Server::logged_rows(const std::string& gtid) const {
  const auto applied = gtid_sequence(gtid);
  std::pair<std::int64_t, std::int64_t> rows;
  for (const auto& [commit, changed] : rows_) {
    const auto group = groups_.find(commit);
    if (group == groups_.end()) continue;
    rows.first += changed;
    if (gtid_sequence(group->second.gtid) > applied) rows.second += changed;
  }
  return rows;
}

report::Flow Server::commit_flow() const {
  auto flow = flow_;
  flow.kind = report::PipelineStage::commit;
  flow.from = "clients";
  flow.to = name_;
  flow.unit = "committed row change";
  for (const auto& name : table_names()) flow.scopes.push_back(report::table_scope(name));
  std::optional<database::CommitNumber> last;
  if (is_up() && observed_)
    last = database::CommitNumber(last_commit_);
  else if (is_up())
    last = postgres_ ? postgres_->inspector()->last_commit() : engine()->last_commit();
  for (const auto& [commit, rows] : rows_) {
    if (!last) {
      count(flow, pending(Phrase("{} is down", name_)), rows);
    } else if (commit > last->value()) {
      count(flow, {Column::lost, causes::none, Phrase("{} does not have these commits", name_)},
            rows);
    } else {
      count(flow, {}, rows);
    }
  }
  return flow;
}

void Databases::on_fact(const sim::TraceEvent& event) {
  kinds_.pass(event, [&] {
    event.subscribe_to<sim::NodeLostDisk>();
    const bool is_of_database = event.kind().starts_with("database.");
    if (is_of_database) event.was_read = true;
    const auto* wiped = event.as<sim::NodeLostDisk>();
    for (auto& [name, server] : servers_) {
      if (server.postgres_) server.postgres_->on_fact(event);
      const auto& node = server.postgres_ ? server.postgres_->primary() : name;
      if (is_of_database && event.node_name == node) server.on_fact(event, damage_.has_lied(node));
      // PostgreSQL's standby may still have the commits: the next recovery or promotion tells.
      if (wiped != nullptr && wiped->node == node && !server.postgres_ && !server.observed_)
        server.lose_disk(event.id);
    }
    damage_.on_fact(event);
  });
}

void Databases::add_postgres(const std::string& node, const std::string& primary,
                             bool keeps_history) {
  if (primary.empty()) {
    add(node, keeps_history);
    servers_.at(node).postgres_ = std::make_shared<PostgresState>(node);
  } else {
    primaries_[node] = primary;
    servers_.at(primary).postgres_->add(node);
  }
}

const Server* Databases::find(std::string_view node) const {
  if (const auto standby = primaries_.find(node); standby != primaries_.end())
    node = standby->second;
  const auto found = servers_.find(node);
  return found == servers_.end() ? nullptr : &found->second;
}

}  // namespace logquake::scenario::ledger
