#include "scenarios/real/ledger/change_events.h"

#include <algorithm>

#include "models/database/values/key_label.h"
#include "scenarios/common/nodes.h"
#include "scenarios/connect/excuses.h"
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
  for (const auto& [partition, log] : ends.topics.end().logs) {
    if (topic_part(partition) != source.topic) continue;
    for (const auto& entry : log.entries) {
      auto* event =
          entry.visibility == FinalLog::Visibility::visible ? event_of(entry.record) : nullptr;
      if (event != nullptr) ++event->copies;
    }
  }
  for (const auto& [partition, fates] : ends.topics.of_topic(source.topic)) {
    for (const auto& [sent, copies, outcome] : *fates) {
      const bool is_gone = copies.empty() && sent->appended && outcome.column != Column::pending;
      if (auto* event = is_gone ? event_of(sent->appended->record) : nullptr) event->loss = outcome;
    }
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

ChangeEvents::Event* ChangeEvents::event_of(const kafka::Record& record) {
  if (!record.value || !not_checked_.empty()) return nullptr;
  ledger::ItemParts parts(ends_.simulation);
  // JsonConverter wraps the data in "payload" where schemas are enabled.
  const auto field = [&](const std::string& side, const std::string& path) {
    const auto plain = parts.of(record, format("{}.{}", side, path)).text;
    return plain ? plain : parts.of(record, format("{}.payload.{}", side, path)).text;
  };
  const auto operation = field("value", "op");
  const auto columns = source_.server.key_columns(source_.table);
  std::string key;
  bool has_key = true;
  for (const auto& column : columns) {
    const auto part = field("key", column);
    has_key = has_key && part;
    database::append_key_label(key, part.value_or(""), &column == &columns.back());
  }
  if (operation == "t") return nullptr;
  if (!operation || !has_key || !source_.server.history(source_.table).keys.contains(key)) {
    // Rows of the initial script have no history.
    const auto contents = source_.server.contents(source_.table);
    if (!operation || !has_key || !contents || !contents->rows.contains(key))
      not_checked_ =
          "the records are not Debezium's envelopes with the table's key as it is printed";
    return nullptr;
  }
  auto& row = rows_[key];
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
              : Outcome{Column::duplicated,
                        ends_.topics.sent().has_had_faults ? causes::at_least_once_offsets
                                                           : causes::none,
                        "the source sent them again from its last stored offset", change->fact});
    }
  }
  return flow;
}

}  // namespace logquake::scenario::real
