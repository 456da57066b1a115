#include "scenarios/connect/ledger/capture_flow.h"

#include <algorithm>

#include "models/database/values/engine_kind.h"
#include "scenarios/common/database_users.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/ledger/query_answer.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

/// The last of the changes that a reader of that commit sees; nothing where it sees none.
std::optional<std::size_t> change_seen(const KeyHistory& row, std::int64_t commit) {
  const auto next = std::ranges::upper_bound(row.changes, commit, {}, &KeyChange::commit);
  if (next == row.changes.begin()) return std::nullopt;
  const auto last = static_cast<std::size_t>(next - row.changes.begin()) - 1;
  // MariaDB's TRUNCATE has the number of the commit before it, whose rows were still read.
  const auto& change = row.changes[last];
  const bool is_later = change.kind == KeyChange::Kind::truncate && change.commit == commit;
  return is_later && last > 0 ? last - 1 : last;
}

}  // namespace

Outcome Capture::replaced() {
  return {Column::removed, causes::newer_value, Phrase("the row changed again before it was read")};
}

Capture::Capture(const Connector& source, std::string table, const EndState& end)
    : source_(&source), table_(std::move(table)), end_(&end) {
  first_topic_ = first_topic_of(source, table_);
  topic_ = source.placed.routed(first_topic_);
  if (const auto reads = source.tables.find(table_); reads != source.tables.end())
    reads_ = &reads->second;
  if (!source.server->is_up()) {
    trouble_ = Phrase("{} is down", source.server->name());
  } else if (table_ == connect::own_query &&
             &source.server->engine_kind() != &database::mariadb_engine) {
    trouble_ = Phrase("the result of a source's query is not computed for PostgreSQL");
  } else if (table_ == connect::own_query) {
    answer_query();
  } else if (auto contents = source.server->contents(table_)) {
    contents_ = std::move(*contents);
    key_columns_ = source.server->key_columns(table_);
    if (key_columns_.empty()) trouble_ = Phrase("{} has no primary key", table_);
  } else {
    trouble_ = Phrase("{} is a view, or was dropped", table_);
  }
  // A record prints such a key otherwise than the server does.
  const auto is_unknown = [this](const auto& read) { return !keys().contains(read.first); };
  if (trouble_.empty() && !source.cdc && table_ != connect::own_query && reads_ != nullptr &&
      std::ranges::any_of(reads_->keys, is_unknown))
    trouble_ = Phrase("the primary key of {} cannot be recognized in its records", table_);
}

Phrase Capture::why_inexact() const {
  const auto& outside = source_->outside;
  return outside && outside->inexact_tables.contains(table_) ? outside->inexact_tables.at(table_)
                                                             : "";
}

void Capture::answer_query() {
  key_columns_ = {incrementing_column(*source_)};
  auto answer = answer_of(*source_->server, without_server(source_->placed.database()),
                          source_->placed.value("query"), key_columns_.front());
  if (!answer) {
    trouble_ = answer.error().message;
    return;
  }
  contents_.rows = std::move(*answer);
  for (const auto& [key, row] : contents_.rows) query_keys_[key].changes.push_back({});
}

const CachedMap<std::string, KeyHistory>& Capture::keys() const {
  return table_ == connect::own_query ? query_keys_ : source_->server->history(table_).keys;
}

std::vector<Capture::Trace> Capture::traces_of(const std::string& key) const {
  const auto& row = keys().at(key);
  std::vector<std::vector<const RowRead*>> reads(row.changes.size());
  std::optional<std::size_t> last_queried;
  bool was_read = false;
  if (reads_ != nullptr && reads_->keys.contains(key)) {
    for (const auto* read : reads_->keys.at(key)) {
      if (is_aborted(*read)) continue;
      // After a failover the old server's commits have other numbers, and the same order.
      const auto& known = read->server->history(table_).keys;
      const auto own = &known == &keys() ? known.end() : known.find(key);
      auto seen = change_seen(own == known.end() ? row : own->second, read->commit);
      // A snapshot without a lock also reads rows that were inserted after its position.
      if (!seen && source_->cdc && !read->is_streamed) seen = 0;
      was_read = was_read || read->partition != nullptr;
      if (read->is_void || !seen || *seen >= reads.size()) continue;
      reads[*seen].push_back(read);
      if (!read->is_streamed) last_queried = std::max(last_queried, seen);
    }
  }
  std::vector<Trace> traces;
  traces.reserve(reads.size());
  for (std::size_t at = 0; at < reads.size(); ++at) {
    auto& trace = traces.emplace_back();
    std::ranges::copy_if(reads[at], std::back_inserter(trace.reads),
                         [](const RowRead* read) { return read->partition != nullptr; });
    const auto skipped = std::ranges::find_if(
        reads[at], [](const RowRead* read) { return read->skipped.has_value(); });
    const bool is_last = at + 1 == reads.size();
    const bool was_queried = !std::ranges::all_of(trace.reads, &RowRead::is_streamed);
    if (!was_queried && is_partly_missed(key, row.changes[at])) {
      trace.outcome = why_not_decoded(key, row, at, was_read);
    } else if (!trace.reads.empty()) {
      trace.outcome = outcome_of_reads(row.changes[at], trace.reads);
    } else if (skipped != reads[at].end()) {
      trace.outcome = *(*skipped)->skipped;
    } else if (!source_->cdc) {
      // What a task that has ended read and never sent is not on its way.
      const bool is_on_its_way = !reads[at].empty() && !(end_->has_settled && was_read);
      trace.outcome = !is_last        ? replaced()
                      : is_on_its_way ? why_unsent(*reads[at].back())
                                      : why_not_polled(key, row, was_read);
    } else if (source_->wal != nullptr) {
      trace.outcome = why_not_decoded(key, row, at, was_read);
    } else if (last_queried > at && source_->snapshots.size() < 2) {
      trace.outcome = replaced();
    } else if ((!reads[at].empty() && reads[at].back()->life == source_->lives) ||
               awaits_another_read(key, row.changes[at])) {
      trace.outcome = waiting();
    } else {
      trace.outcome = why_not_streamed(key, at, was_read);
    }
  }
  return traces;
}

// An aborted transaction stores no offset, so its changes are lost only once a later one has passed them.
bool Capture::awaits_another_read(const std::string& key, const KeyChange& change) const {
  const auto is_aborted_read = [&](const RowRead* read) {
    const bool has_change = read->is_streamed ? read->commit == change.commit
                                              : read->commit >= change.commit &&
                                                    &change == &keys().at(key).changes.back();
    return has_change && is_aborted(*read);
  };
  if (reads_ == nullptr || !reads_->keys.contains(key) ||
      std::ranges::none_of(reads_->keys.at(key), is_aborted_read))
    return false;
  if (!last_committed_) {
    last_committed_ = 0;
    for (const auto& [name, table] : source_->tables) {
      for (const auto& [row_key, reads] : table.keys) {
        for (const auto* read : reads) {
          if (read->record != no_record &&
              !end_->fates[read->partition->id].why_invisible(read->record))
            last_committed_ = std::max(*last_committed_, read->commit);
        }
      }
    }
  }
  return change.commit >= *last_committed_;
}

bool Capture::is_aborted(const RowRead& read) const {
  if ((source_->transactions == nullptr && !source_->outside) || read.record == no_record)
    return false;
  const auto invisible = end_->fates[read.partition->id].why_invisible(read.record);
  return invisible && invisible->column == Column::removed;
}

bool Capture::has_unacknowledged_read(const std::string& key) const {
  return reads_ != nullptr && reads_->keys.contains(key) &&
         std::ranges::any_of(reads_->keys.at(key), [](const RowRead* read) {
           return read->partition == nullptr && !read->skipped;
         });
}

std::vector<const RowRead*> Capture::aborted_reads(const std::string& key) const {
  std::vector<const RowRead*> aborted;
  if (reads_ != nullptr && reads_->keys.contains(key))
    std::ranges::copy_if(reads_->keys.at(key), std::back_inserter(aborted),
                         [this](const RowRead* read) { return is_aborted(*read); });
  return aborted;
}

Outcome Capture::outcome_of_reads(const KeyChange& change,
                                  const std::vector<const RowRead*>& reads) const {
  std::array<int, 2> stored{};  // events and tombstones: a deletion has one of each
  std::optional<Outcome> other;
  for (const auto* read : reads) {
    // Under acks=0 no record is known, and the topic's own flow says what became of it.
    auto outcome = read->record == no_record
                       ? Outcome{}
                       : end_->fates[read->partition->id].outcome(read->record);
    if (outcome.column == Column::duplicated) return outcome.upstream();
    if (outcome.has_arrived()) ++stored.at(read->is_tombstone ? 1 : 0);
    if (!outcome.has_arrived() && (!other || other->column == Column::lost))
      other = outcome.upstream();
  }
  const auto copies = std::max(stored[0], stored[1]);
  if (copies > change.events) return why_stored_twice(reads);
  return copies > 0 ? Outcome{} : *other;
}

Outcome Capture::waiting() const {
  const auto obstacle = end_->obstacle_of(*source_);
  return pending(obstacle.empty() ? Phrase("{} has not produced them yet", source_->placed.name)
                                  : Phrase(obstacle),
                 &source_->title);
}

report::Flow Capture::flow(bool is_compared) const {
  const bool is_query = table_ == connect::own_query;
  report::Flow flow{
      .kind = report::PipelineStage::capture,
      .from = is_query ? Phrase("query of {}", source_->placed.name) : Phrase("table {}", name()),
      .to = topic_ ? Phrase("topic {}", *topic_) : Phrase("topics of {}", source_->placed.name),
      .unit = "committed row change",
      .not_checked = trouble_.empty() ? why_inexact() : trouble_};
  if (!is_query) flow.scopes.push_back(report::table_scope(name()));
  if (topic_) flow.scopes.push_back(report::topic_scope(*topic_));
  if (!flow.not_checked.empty()) return flow;
  for (const auto& [key, row] : keys()) {
    flow.total += std::ssize(row.changes);
    auto traces = traces_of(key);
    for (auto& trace : traces) {
      // The copy shows a row's last change, and absorbs duplicates or has them too.
      const bool is_shown = &trace == &traces.back() || trace.outcome.column != Column::lost;
      trace.outcome.is_upstream = trace.outcome.is_upstream || (is_compared && is_shown);
      count(flow, trace.outcome);
    }
  }
  return flow;
}

AllowedBy polling_mode_of(const Connector& source) {
  const auto mode = source.setting("mode");
  return {mode.starts_with("timestamp") ? causes::timestamp_mode
          : mode == "incrementing"      ? excuses::unseen_update
                                        : excuses::bulk_mode,
          "mode=" + mode};
}

std::string first_topic_of(const Connector& source, const std::string& table) {
  const auto dot = table.find('.');
  const auto bare = table == connect::own_query ? std::string() : table.substr(dot + 1);
  return source.cdc
             ? source.cdc->topic_of(table.substr(0, dot), bare)
             : source.placed.value("topic.prefix") +
                   (source.placed.engine().has_schemas ? bare.substr(bare.find('.') + 1) : bare);
}

std::set<std::string> tables_of(const Connector& source) {
  std::set<std::string> tables;
  if (source.server == nullptr) return tables;
  for (const auto& [table, reads] : source.tables) tables.insert(table);
  const auto& placed = source.placed;
  for (const auto& name : source.server->table_names()) {
    const auto dot = name.find('.');

    const bool is_selected =
        source.cdc
            ? source.cdc->captures(name.substr(0, dot), name.substr(dot + 1))
            : placed.value("query").empty() &&
                  source.setting("table.types", "table").find("table") != std::string::npos &&
                  placed.selects(name);
    if (is_selected) tables.insert(name);
  }
  if (source.cdc) tables.erase(source.cdc->signal_table);
  if (!source.cdc && !placed.value("query").empty()) tables.emplace(connect::own_query);
  return tables;
}

std::vector<Capture> captures_by(const Connector& source, const EndState& end) {
  std::vector<Capture> captures;
  for (const auto& table : tables_of(source)) captures.emplace_back(source, table, end);
  return captures;
}

}  // namespace logquake::scenario::ledger
