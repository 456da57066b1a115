// RowTracker: a row's way from the source connector through its topic to the sink.
#include <algorithm>
#include <iterator>

#include "models/connect/jdbc/jdbc_facts.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/connect/views/row_tracker.h"
#include "scenarios/connect/views/skip_reasons.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/hot.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

template <class Record>
std::optional<std::string> column_of_record(const Record& record, const std::string& name) {
  if (record.row) return record.row->value_of(name);
  // Events that a user's test makes by hand have only the text: "Struct{id=17,name=a}".
  const std::string_view value = record.value;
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

void RowTracker::on_connect_fact(const sim::TraceEvent& event) {
  if (const auto* read = event.as<connect::RecordRead>()) {
    if (is_carrier(read->connector)) note_read(*read, event.id);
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
  } else if (const auto* loaded = event.as<connect::SourceOffsetLoaded>()) {
    if (is_carrier(loaded->connector)) note_resumed(*loaded);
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

LOGQUAKE_HOT void RowTracker::note_read(const connect::RecordRead& read, sim::EventId fact) {
  const auto& partition = read.source_partition;
  if (partition != own_partition_) {
    // {"table":"users"}, or {"protocol":"1","table":"mydb.users"}, or {"query":"query"}.
    const auto table =
        route_.query.empty() ? route_.from.substr(route_.from.find('.') + 1) : "query";

    if (route_.has_postgres ? !read.row || read.row->table != route_.from
                            : partition.find('"' + route_.from + '"') == std::string::npos &&
                                  partition.find('"' + table + '"') == std::string::npos)
      return;
    own_partition_ = partition;
  }
  if (topic_.empty()) topic_ = read.topic;
  const auto key = column_of_record(read, route_.key);
  if (!key) return;
  auto& reading = reads_[partition][read.source_offset];
  if (reading.number == 0) reading.number = ++readings_;
  auto& rows = reading.rows;
  if (rows.empty() || rows.back().key != *key) rows.push_back({*key, 0});
  rows.back().seen_commit = seen_commit_;
  rows.back().read = fact;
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
  if (produced.partition.topic != topic_) topic_ = produced.partition.topic;  // routed
  auto& rows = read->second.rows;
  // Rows with one timestamp share a source offset, and two partitions acknowledge them in any order.
  auto own = std::ranges::find(rows, produced.read, &Reading::Row::read);
  if (own == rows.end()) own = rows.begin();
  const auto found = *own;
  if (rows.size() > 1) rows.erase(own);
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

// A torn transaction may have committed the source offset of records that no broker has stored.
void RowTracker::note_resumed(const connect::SourceOffsetLoaded& loaded) {
  const auto torn = sources_->why_torn(loaded.connector);
  const auto reads = reads_.find(loaded.source_partition);
  if (!torn || reads == reads_.end() || !reads->second.contains(loaded.source_offset)) return;
  const auto last = reads->second.at(loaded.source_offset).number;
  for (const auto& [offset, reading] : reads->second) {
    for (const auto& read : reading.rows) {
      const auto row = source_.find(read.key);
      if (reading.number <= last && row != source_.end() && row->second.unanswered > 0)
        row->second.skipped = Excuse::by(*torn.excuse, torn.why);
    }
  }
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
  const auto key = column_of_record(skipped, route_.key);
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

}  // namespace logquake::scenario
