#include "scenarios/connect/views/row_tracker.h"

#include <algorithm>
#include <iterator>

#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/values/schema.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/connect/views/row_images.h"
#include "scenarios/connect/views/skip_reasons.h"
#include "scenarios/database/views/table_place.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// The field of a record's value as it prints itself: "Struct{id=17,name=a}".
std::optional<std::string> field_in(std::string_view value, const std::string& name) {
  for (const auto* before : {"{", ","}) {
    const auto field = before + name + "=";
    const auto at = value.find(field);
    if (at == std::string_view::npos) continue;
    const auto rest = value.substr(at + field.size());
    return std::string(rest.substr(0, rest.find_first_of(",}")));
  }
  return std::nullopt;
}

}  // namespace

sim::SharedView<RowTracker> shared_rows(RowRoute route) {
  auto name = format("{} to {} by {}", route.from, route.to, route.key);
  return {std::move(name), RowTracker(std::move(route))};
}

void RowTracker::on_fact(const sim::TraceEvent& event) {
  history_.on_fact(event);
  sources_.on_fact(event);
  connect_kinds_.pass(event, [&] { on_connect_fact(event); });
  if (!sources_->just_committed().empty()) note_commits();
  if (!route_.query.empty()) follow_query(event);
  row_kinds_.pass(event, [&] {
    if (!is_elsewhere(event, route_.from, route_.from_server) &&
        !is_elsewhere(event, route_.to, route_.to_server))
      on_row_fact(event);
  });
}

[[gnu::noinline]] void RowTracker::note_commits() {
  for (const auto& commit : sources_->just_committed()) {
    for (const auto& record : commit.records) {
      if (auto held = uncommitted_.extract(record.read))
        store(held.mapped().first, held.mapped().second);
    }
  }
}

// ---- on the way ----

void RowTracker::on_connect_fact(const sim::TraceEvent& event) {
  if (const auto* read = event.as<connect::RecordRead>()) {
    if (is_carrier(read->connector)) note_read(*read);
  } else if (const auto* produced = event.as<connect::RecordProduced>()) {
    if (is_carrier(produced->connector)) note_produced(*produced, event.id);
  } else if (const auto* acknowledged = event.as<kafka::ProduceAcknowledged>()) {
    // Where offsets are given out anew, the batches that began among them are no more.
    auto& epochs = epochs_[acknowledged->partition];
    const auto batch =
        epochs.insert_or_assign(acknowledged->base_offset, acknowledged->epoch).first;
    const auto last = std::max(acknowledged->base_offset, acknowledged->last_offset);
    epochs.erase(std::next(batch), epochs.upper_bound(last));
  } else if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
    if (delivered->partition.topic == topic_) skipped_.deliver(*delivered, *history_);
  } else if (const auto* placed = event.as<kafka::client::PositionSet>()) {
    if (placed->partition.topic == topic_) skipped_.place(*placed, *history_);
  } else if (const auto* put = event.as<connect::SinkPutCompleted>()) {
    note_put(*put);
  } else if (const auto* unsent = event.as<connect::SourceRecordSkipped>()) {
    note_skipped(*unsent);
  } else if (const auto* unwritten = event.as<connect::SinkRecordSkipped>()) {
    if (is_carrier(unwritten->connector))
      unwritten_.insert_or_assign({unwritten->partition, unwritten->offset},
                                  excuse_for(*unwritten));
  } else if (const auto* query = event.as<connect::QueryStarted>()) {
    if (query->table == table_read(route_) && is_carrier(query->connector)) note_query(*query);
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    deleted_topics_[ended->name()] = event.id;
  } else if (const auto deleting = TopicIncarnation::deleting_at(event)) {
    deleted_topics_[deleting->name()] = event.id;
  }
}

// An answer, and Kafka's acknowledgement of it, may come after the next change of the row.
bool RowTracker::is_latest(const SourceRow& row, std::int64_t seen_commit) const {
  return !reads_updates() || seen_commit == 0 || row.commit.value() <= seen_commit;
}

void RowTracker::note_query(const connect::QueryStarted& query) {
  mode_ = query.mode;
  if (mode_.find("incrementing") != std::string::npos)
    seen_by_queries_ = std::max(seen_by_queries_, query.reached);
  seen_stamp_ = std::max(seen_stamp_, query.reached_timestamp);
  seen_commit_ = query.seen_commit;
  if (query.seen_commit == 0 || highest_commit_.value() <= query.seen_commit) return;
  // Rows may have been committed after the answer's view was made, and told of before the answer.
  for (const auto& key : unread_) {
    auto& row = source_.at(key);
    if (row.commit.value() <= query.seen_commit || row.rows.empty()) continue;
    const auto id = parse_number<std::int64_t>(key);
    const bool is_behind = mode_ == "incrementing" ? id && *id > query.after && *id <= query.reached
                                                   : !query.reached_timestamp.empty() &&
                                                         is_passed(key, row.rows.back());
    if (is_behind) row.may_be_missed = true;
  }
}

LOGQUAKE_HOT void RowTracker::note_read(const connect::RecordRead& read) {
  const auto& partition = read.source_partition;
  if (partition != own_partition_) {
    // {"table":"users"}, or {"protocol":"1","table":"mydb.users"}, or {"query":"query"}.
    const auto table =
        route_.query.empty() ? route_.from.substr(route_.from.find('.') + 1) : "query";

    if (partition.find('"' + route_.from + '"') == std::string::npos &&
        partition.find('"' + table + '"') == std::string::npos)
      return;
    own_partition_ = partition;
  }
  if (topic_.empty()) topic_ = read.topic;
  const auto key = field_in(read.value, route_.key);
  if (!key) return;
  auto& reading = reads_[partition][read.source_offset];
  if (reading.number == 0) reading.number = ++readings_;
  auto& rows = reading.rows;
  if (rows.empty() || rows.back().key != *key) rows.push_back({*key, 0});
  rows.back().seen_commit = seen_commit_;
  if (const auto row = source_.find(*key); row != source_.end()) {
    ++row->second.unanswered;
    row->second.is_read = row->second.is_read || is_latest(row->second, seen_commit_);
  }
  if (const auto id = parse_number<std::int64_t>(*key);
      id && mode_.find("incrementing") != std::string::npos)
    seen_by_queries_ = std::max(seen_by_queries_, *id);
}

LOGQUAKE_HOT void RowTracker::note_produced(const connect::RecordProduced& produced,
                                            sim::EventId fact) {
  auto& reads = reads_[produced.source_partition];
  const auto read = reads.find(produced.source_offset);
  if (read == reads.end() || read->second.rows.empty()) return;
  if (!is_partition_of(produced.partition, topic_))
    topic_ = topic_of(produced.partition);  // routed
  auto& rows = read->second.rows;
  const auto found = rows.front();
  if (rows.size() > 1) rows.pop_front();
  const auto row = source_.find(found.key);
  if (row == source_.end()) return;
  --row->second.unanswered;
  const kafka::Offset offset(produced.offset);
  kafka::LeaderEpoch epoch{};
  const auto& epochs = epochs_[produced.partition];
  if (const auto next = epochs.upper_bound(offset); next != epochs.begin())
    epoch = std::prev(next)->second;
  Place place{produced.partition, offset, epoch, fact, read->second.number};
  if (!sources_->acknowledged_in()) return store(found, std::move(place));
  connector_ = produced.connector;
  row->second.transacted.push_back(place);
  uncommitted_[produced.read] = {found, std::move(place)};
}

void RowTracker::store(const Reading::Row& read, Place place) {
  auto& row = source_.at(read.key);
  row.partitions.insert(place.partition);
  (is_latest(row, read.seen_commit) ? row.places : row.earlier_places).push_back(std::move(place));
}

std::int64_t RowTracker::aborted_copies(const SourceRow& row) const {
  if (!sources_->has_uncommitted_sink(topic_)) return 0;
  return std::ranges::count_if(
      row.transacted, [&](const Place& place) { return is_aborted(place) && was_put(place); });
}

bool RowTracker::is_aborted(const Place& place) const {
  return history_->transactions().visibility(place.partition, place.offset) ==
         TransactionLog::Visibility::aborted;
}

bool RowTracker::is_exactly_once() const {
  return !connector_.empty() && mode_.ends_with("incrementing") &&
         !sources_->was_rewound(connector_) && !sources_->why_repeated(connector_);
}

bool RowTracker::is_carrier(const std::string& connector) const {
  return route_.carriers.empty() || route_.carriers.contains(connector);
}

void RowTracker::note_skipped(const connect::SourceRecordSkipped& skipped) {
  auto& reads = reads_[skipped.source_partition];
  const auto read = reads.find(skipped.source_offset);
  const auto key = field_in(skipped.value, route_.key);
  if (read == reads.end() || !key) return;
  auto& rows = read->second.rows;
  const auto found = std::ranges::find(rows, *key, &Reading::Row::key);
  const auto row = source_.find(*key);
  if (found == rows.end() || row == source_.end()) return;
  --row->second.unanswered;
  if (is_carrier(skipped.connector) && is_latest(row->second, found->seen_commit))
    row->second.skipped = excuse_for(skipped);
  if (rows.size() > 1) rows.erase(found);
}

void RowTracker::note_put(const connect::SinkPutCompleted& put) {
  auto& ranges = puts_[put.partition];
  auto first = put.first;
  auto end = put.last + 1;
  auto at = ranges.upper_bound(end);
  while (at != ranges.begin() && std::prev(at)->second >= first) {
    at = std::prev(at);
    first = std::min(first, at->first);
    end = std::max(end, at->second);
    at = ranges.erase(at);
  }
  ranges.emplace(first, end);
}

bool RowTracker::was_put(const Place& place) const {
  const auto ranges = puts_.find(place.partition);
  if (ranges == puts_.end()) return false;
  const auto next = ranges->second.upper_bound(place.offset.value());
  return next != ranges->second.begin() && place.offset.value() < std::prev(next)->second;
}

// ---- at both ends ----

[[gnu::noinline]] void RowTracker::follow_query(const sim::TraceEvent& event) {
  const auto database = route_.from.substr(0, route_.from.find('.'));
  if (!query_rows_) query_rows_ = std::make_shared<QueryRows>(database, route_.query, route_.key);
  const auto* created = event.as<database::TableCreated>();
  if (source_server_.empty() && created != nullptr && created->table.starts_with(database + "."))
    source_server_ = route_.from_server.empty() ? event.node_name : route_.from_server;
  if (event.node_name != source_server_) return;
  for (const auto& [key, row] : query_rows_->on_fact(event)) {
    if (row) {
      commit_source(*row, query_rows_->commit(), event.id);
    } else {
      delete_source(key, event.id);
    }
  }
}

void RowTracker::delete_source(const std::string& key, sim::EventId fact) {
  source_[key].is_deleted = true;
  source_[key].fact = fact;
  unread_.erase(key);
}

void RowTracker::on_row_fact(const sim::TraceEvent& event) {
  const std::string_view from = table_read(route_);
  if (const auto* inserted = event.as<database::RowInserted>()) {
    if (inserted->table == route_.to) {
      target_server_ = event.node_name;
      insert_target(inserted->key, inserted->row, inserted->commit, event.id);
    }
    if (inserted->table != from) return;
    source_server_ = event.node_name;
    commit_source(inserted->row, inserted->commit, event.id);
  } else if (const auto* updated = event.as<database::RowUpdated>()) {
    if (updated->table == route_.to) {
      if (updated->key != updated->key_before) erase_target(updated->key_before);
      insert_target(updated->key, updated->row, updated->commit, event.id);
    }
    if (updated->table != from) return;
    const auto before = updated->before.empty() ? std::string() : key_of(updated->before, false);
    if (!updated->before.empty() && before != key_of(updated->row, false)) {
      source_[before].is_deleted = true;
      unread_.erase(before);
    }
    commit_source(updated->row, updated->commit, event.id);
  } else if (const auto* deleted = event.as<database::RowDeleted>()) {
    if (deleted->table == route_.to) erase_target(deleted->key);
    if (deleted->table == from) delete_source(key_of(deleted->row, false), event.id);
  } else if (const auto* emptied = event.as<database::TableEmptied>()) {
    if (emptied->table == route_.to) {
      target_.clear();
      initial_.clear();
      initial_keys_.clear();
      copies_.clear();
    }
    if (emptied->table == from) {
      for (auto& [key, row] : source_) row.is_deleted = true;
      unread_.clear();
    }
  } else if (const auto* committed = event.as<database::TransactionCommitted>()) {
    const auto commit = commits_.find(committed->commit);
    const bool is_restated = committed->connection == 0;
    if (event.node_name == target_server_ && commit != commits_.end() && !is_restated)
      commit->second = event.id;
  } else if (const auto* recovered = event.as<database::Recovered>()) {
    forget_unsaved(event.node_name, recovered->last_commit);
  } else if (const auto* started = event.as<sim::NodeStarted>()) {
    if (started->life == 1) filling_.insert(started->node);
  } else if (const auto* lost = event.as<sim::NodeLostDisk>()) {
    filling_.insert(lost->node);
  } else if (event.as<database::ServerStarted>() != nullptr) {
    filling_.erase(std::string(event.node_name));
  }
}

std::string RowTracker::key_of(const database::RowImage& row, bool is_target) {
  auto name = route_.key;
  if (const auto other = route_.renamed.find(name); is_target && other != route_.renamed.end())
    name = other->second;
  const auto* column = find_column(row, name);
  if (column == nullptr) lacks_key_ = true;
  return column == nullptr ? std::string() : column->value.value_or("NULL");
}

LOGQUAKE_HOT void RowTracker::commit_source(const database::RowImage& row,
                                            database::CommitNumber commit, sim::EventId fact) {
  const auto key = key_of(row, false);
  auto image = image_of(row);
  auto& known = source_[key];
  if (!known.versions.empty() && !known.is_deleted && known.versions.back() == image)
    return;  // restated by recovery
  const bool is_new = known.versions.empty() || known.is_deleted;
  if (is_new) {
    known.before_updates.clear();
  } else if (reads_updates()) {
    known.before_updates.push_back({known.commit, known.fact, known.may_be_missed, known.is_read,
                                    known.earlier_places.size()});
  }
  if (is_new || reads_updates()) {
    known.may_be_missed = is_passed(key, row);
    known.is_read = false;
    known.has_arrived = false;
    known.skipped.reset();
    known.earlier_places.insert(known.earlier_places.end(), known.places.begin(),
                                known.places.end());
    known.places.clear();
    if (!is_new || !copies_.contains(key)) unread_.insert(unread_.end(), key);
  }
  known.versions.push_back(std::move(image));
  known.rows.push_back(row);
  known.is_deleted = false;
  known.commit = commit;
  highest_commit_ = std::max(highest_commit_, commit);
  known.fact = fact;
}

bool RowTracker::is_passed(const std::string& key, const database::RowImage& row) const {
  const auto id = parse_number<std::int64_t>(key);
  const bool is_below = id && *id <= seen_by_queries_;
  if (mode_ == "bulk") return false;
  if (!mode_.starts_with("timestamp")) return is_below;
  for (const auto& name : route_.stamps) {
    const auto* stamp = find_column(row, name);
    if (stamp == nullptr || !stamp->value) continue;
    // Texts of one column compare as times do.
    if (*stamp->value != seen_stamp_) return *stamp->value < seen_stamp_;
    return is_below || mode_ == "timestamp";
  }
  return true;  // without a time stamp it is never asked for
}

void RowTracker::insert_target(const std::string& row_key, const database::RowImage& row,
                               database::CommitNumber commit, sim::EventId fact) {
  erase_target(row_key);
  const auto key = key_of(row, true);
  if (filling_.contains(target_server_)) initial_end_ = commit;
  if (commit <= initial_end_) {
    initial_.insert_or_assign({key, row_key}, row);
    initial_keys_.emplace(row_key, key);
    return;
  }
  auto& known = target_[row_key];
  known.key = key;
  known.image = image_of(row);
  known.fact = fact;
  known.row = row;
  known.commit = commit;
  ++copies_[key];
  commits_.try_emplace(commits_.end(), commit, fact);
  const auto source = source_.find(key);
  const bool is_latest = !reads_updates() || source == source_.end() ||
                         source->second.rows.empty() || is_carried(source->second.rows.back(), row);
  if (is_latest) {
    if (source != source_.end()) source->second.has_arrived = true;
    unread_.erase(key);
    unsaved_.erase(key);
  }
  const auto origin = origin_of(known);
  known.is_exact_copy = origin.is_known && origin.limits.empty();
  if (!origin.is_known) note_conflict(known);
}

LOGQUAKE_HOT void RowTracker::erase_target(const std::string& row_key) {
  if (const auto key = initial_keys_.extract(row_key)) initial_.erase({key.mapped(), row_key});
  const auto found = target_.find(row_key);
  if (found == target_.end()) return;
  if (--copies_[found->second.key] == 0) {
    copies_.erase(found->second.key);
    const auto source = source_.find(found->second.key);
    if (source != source_.end() && !source->second.is_deleted) unread_.insert(found->second.key);
  }
  target_.erase(found);
}

// With innodb_flush_log_at_trx_commit other than 1 a server forgets its last commits (C-DB-62).
void RowTracker::forget_unsaved(std::string_view server, database::CommitNumber last) {
  if (server == target_server_) {
    commits_.erase(commits_.upper_bound(last), commits_.end());
    std::vector<std::string> gone;
    for (const auto& [row_key, row] : target_) {
      if (row.commit > last) gone.push_back(row_key);
    }
    for (const auto& row_key : gone) {
      const auto key = target_.at(row_key).key;
      erase_target(row_key);
      if (unread_.contains(key)) unsaved_.insert(key);
    }
  }
  if (server != source_server_) return;
  for (auto& [key, row] : source_) {
    undo_unread_updates(key, last);
    if (row.commit <= last || row.versions.size() > 1) continue;
    row.is_deleted = true;
    unread_.erase(key);
  }
}

// No connector can read an update that recovery has undone, so the version before it is due again.
void RowTracker::undo_unread_updates(const std::string& key, database::CommitNumber last) {
  auto& row = source_.at(key);
  while (row.commit > last && !row.is_read && !row.is_deleted && !row.before_updates.empty()) {
    const auto before = row.before_updates.back();
    row.before_updates.pop_back();
    row.versions.pop_back();
    row.rows.pop_back();
    row.commit = before.commit;
    row.fact = before.fact;
    row.may_be_missed = before.may_be_missed;
    row.is_read = before.is_read;
    const auto own =
        row.earlier_places.begin() + static_cast<std::ptrdiff_t>(before.earlier_places);
    row.places.assign(own, row.earlier_places.end());
    row.earlier_places.erase(own, row.earlier_places.end());
    row.has_arrived = std::ranges::any_of(target_, [&](const auto& copy) {
      return copy.second.key == key && is_carried(row.rows.back(), copy.second.row);
    });
    if (row.has_arrived) unread_.erase(key);
  }
}

sim::EventId RowTracker::commit_of(const TargetRow& row) const {
  const auto commit = commits_.find(row.commit);
  return commit == commits_.end() ? row.fact : commit->second;
}

// ---- what was sent, and what was found ----

bool RowTracker::is_carried(const database::RowImage& sent, const database::RowImage& found) const {
  return losses_on(route_, sent, found).has_value();
}

RowTracker::Origin RowTracker::origin_of(const TargetRow& row) const {
  const auto source = source_.find(row.key);
  if (source == source_.end()) return {};
  const auto& versions = source->second.rows;
  for (auto version = versions.rbegin(); version != versions.rend(); ++version) {
    if (auto limits = losses_on(route_, *version, row.row)) return {true, std::move(*limits)};
  }
  return {};
}

void RowTracker::note_conflict(const TargetRow& row) {
  for (const auto& key : unread_) {
    const auto& source = source_.at(key);
    if (source.rows.empty() || !losses_on(route_, source.rows.back(), row.row, route_.key))
      continue;
    // What both rows have is what the unique key does not allow twice.
    std::string shared;
    const auto own = source_.find(row.key);
    for (const auto& column : source.rows.back()) {
      if (own == source_.end() || !column.value || database::same_name(column.column, route_.key))
        continue;
      const bool is_shared = std::any_of(own->second.rows.begin(), own->second.rows.end(),
                                         [&](const database::RowImage& version) {
                                           const auto* same = find_column(version, column.column);
                                           return same != nullptr && same->value == column.value;
                                         });
      if (is_shared)
        shared += format("{}{}={}", shared.empty() ? "" : ", ", column.column, *column.value);
    }
    conflicts_[key] = {row.key, shared, row.fact};
    latest_conflict_ = key;
    return;
  }
}

const RowTracker::Conflict* RowTracker::conflict_of(const std::string& key) const {
  const auto found = conflicts_.find(key);
  return found == conflicts_.end() ? nullptr : &found->second;
}

bool RowTracker::is_overwritten(const std::string& key) const {
  return std::any_of(conflicts_.begin(), conflicts_.end(),
                     [&](const auto& entry) { return entry.second.changed == key; });
}

}  // namespace logquake::scenario
