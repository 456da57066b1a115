#include "scenarios/real/ledger/change_events.h"

#include <algorithm>

#include "models/database/values/key_label.h"
#include "scenarios/common/nodes.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/platform/ledger/item_parts.h"

namespace logquake::scenario::real {

using ledger::Column;
using ledger::Outcome;

ChangeEvents::ChangeEvents(const SourceTable& source, const ConnectorEnds& ends)
    : source_(source), ends_(ends) {
  if (!source.connector.is_log_based()) {
    not_checked_ = "the records of a polling source do not say which change they are of";
  } else if (source.server.key_columns(source.table).empty()) {
    not_checked_ = "the table has no primary key, or its server is down";
  } else if (!source.connector.value("skipped.operations").empty()) {
    not_checked_ = "the connector skips some operations";
  }
  for (const auto& [partition, log] : ends.brokers.end().logs) {
    if (topic_part(partition) != source.topic) continue;
    for (const auto& entry : log.entries) {
      auto* event =
          entry.visibility == FinalLog::Visibility::visible ? event_of(entry.record) : nullptr;
      if (event != nullptr) ++event->copies;
    }
  }
  for (const auto& fates : ends.fates) {
    if (fates.records().topic == source.topic) note_missing_records(fates);
  }
  for (const auto& [key, history] : source.server.history(source.table).keys) {
    const auto row = rows_.find(key);
    if (row == rows_.end()) continue;
    const auto changes = changes_of(history);
    const auto sent = row->second.is_in_snapshot && row->second.events.empty()
                          ? 0
                          : std::min(changes.size(), row->second.events.size());
    if (sent > 0) reached_ = std::max(reached_, changes[sent - 1]->at);
  }
}

void ChangeEvents::note_missing_records(const ledger::RecordFates& fates) {
  using ledger::Fate;
  const auto& records = fates.records();
  ledger::RecordContents contents;
  for (auto number = records.begin(); number < records.end(); ++number) {
    const auto& record = records[number];
    // A sink that had read the truncated record at this offset may never read this one.
    if (record.replaces != ledger::no_record && fates[record.replaces] == Fate::lost) {
      if (auto loss = fates.why_lost(record.replaces); !loss.allowed_by.empty())
        unread_[key_of(contents.of(record))] = std::move(loss);
    }
    if (!record.is_acknowledged || fates[number] == Fate::in_log ||
        fates[number] == Fate::leaderless)
      continue;
    const auto outcome = fates.outcome(number);
    if (auto* event = event_of(contents.of(record))) event->loss = outcome;
    if (outcome.column == Column::lost || outcome.allowed_by.is(causes::expired_tombstone))
      unread_[key_of(contents.of(record))] = outcome;
  }
}

const Outcome* ChangeEvents::why_unread(const std::string& key) const {
  // A record whose key cannot be read may be of any row.
  auto found = unread_.find(key);
  if (found == unread_.end()) found = unread_.find(std::nullopt);
  return found == unread_.end() ? nullptr : &found->second;
}

std::optional<std::string> ChangeEvents::key_of(const kafka::Record& record) const {
  ledger::ItemParts parts(ends_.simulation);
  const auto columns = source_.server.key_columns(source_.table);
  std::string key;
  for (const auto& column : columns) {
    std::optional<std::string> part;
    for (const auto* place : {"key.", "key.payload.", "value.", "value.payload."}) {
      if (!part) part = parts.of(record, place + column).text;
    }
    if (!part) return std::nullopt;
    database::append_key_label(key, *part, &column == &columns.back());
  }
  return key;
}

ChangeEvents::Event* ChangeEvents::event_of(const kafka::Record& record) {
  if (!record.value || !not_checked_.empty()) return nullptr;
  ledger::ItemParts parts(ends_.simulation);
  // JsonConverter wraps the data in "payload" where schemas are enabled.
  const auto field = [&](const std::string& side, const std::string& path) {
    const auto plain = parts.of(record, format("{}.{}", side, path)).text;
    return plain ? plain : parts.of(record, format("{}.payload.{}", side, path)).text;
  };
  const auto operation = field("value", "op");
  const auto key = key_of(record);
  if (operation == "t") return nullptr;
  if (!operation || !key || !source_.server.history(source_.table).keys.contains(*key)) {
    // Rows of the initial script have no history.
    const auto contents = source_.server.contents(source_.table);
    if (!operation || !key || !contents || !contents->rows.contains(*key))
      not_checked_ =
          "the records are not Debezium's envelopes with the table's key as it is printed";
    return nullptr;
  }
  auto& row = rows_[*key];
  row.is_in_snapshot |= operation == "r";
  if (operation == "r") return nullptr;
  auto identity = *operation;
  for (const auto* path : {"source.file", "source.pos", "source.row", "source.lsn", "after"})
    identity += "|" + field("value", path).value_or("");
  return &row.events[identity];
}

std::vector<const ledger::KeyChange*> ChangeEvents::changes_of(
    const ledger::KeyHistory& history) const {
  std::vector<const ledger::KeyChange*> changes;
  for (const auto& change : history.changes) {
    if (change.at >= ends_.load_began && change.kind != ledger::KeyChange::Kind::truncate)
      changes.insert(changes.end(), static_cast<std::size_t>(change.events), &change);
  }
  return changes;
}

Outcome ChangeEvents::why_unsent(const ledger::KeyChange& change) const {
  if (const auto& damage = source_.server.log_damage()) return *damage;
  if (is_behind(change.at)) return ledger::pending("the source has not sent them yet");
  return {Column::lost, causes::none, "the source sent later changes, and never these",
          change.fact};
}

// Events do not name their commits, so a row's changes are only counted against its events.
report::Flow ChangeEvents::flow() const {
  report::Flow flow{
      .kind = "capture",
      .from = "table " + source_.name(),
      .to = "topic " + source_.topic,
      .unit = "committed row change",
      .scopes = {report::table_scope(source_.name()), report::topic_scope(source_.topic)},
      .not_checked = not_checked_};
  if (!not_checked_.empty()) return flow;
  const Row unsent;
  for (const auto& [key, history] : source_.server.history(source_.table).keys) {
    const auto& row = rows_.contains(key) ? rows_.at(key) : unsent;
    auto event = row.events.begin();
    for (const auto* change : changes_of(history)) {
      ++flow.total;
      if (event == row.events.end()) {
        ledger::count(flow, row.is_in_snapshot ? Outcome{} : why_unsent(*change));
        continue;
      }
      const auto& [copies, loss] = (event++)->second;
      ledger::count(
          flow,
          copies == 0 ? loss->upstream()
          : copies == 1
              ? Outcome{}
              : Outcome{
                    Column::duplicated,
                    ends_.brokers.has_had_faults() ? causes::at_least_once_offsets : causes::none,
                    "the source sent them again from its last stored offset", change->fact});
    }
  }
  return flow;
}

}  // namespace logquake::scenario::real
