#include "scenarios/real_kafka/ledger/source_records.h"

#include <algorithm>

#include "models/database/values/key_label.h"
#include "scenarios/connect/views/row_images.h"
#include "scenarios/database/views/observed_database.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::real {
namespace {

std::optional<std::string> text_at(const connect::Json& json, std::string_view path) {
  // JsonConverter wraps the data in "payload" where schemas are enabled.
  const auto* node = json.find("schema") != nullptr ? json.find("payload") : &json;
  while (node != nullptr && !path.empty()) {
    const auto name = path.substr(0, path.find('.'));
    node = node->find(name);
    path.remove_prefix(std::min(name.size() + 1, path.size()));
  }
  if (node == nullptr || node->is_null()) return std::nullopt;
  return node->text() != nullptr ? *node->text() : connect::to_json_text(*node);
}

}  // namespace

/// Parsed once, because a record with its schema has several kilobytes.
struct SourceRecords::Content {
  connect::Json key;
  connect::Json value;
  bool is_tombstone = false;

  std::optional<std::string> field(std::string_view path) const { return text_at(value, path); }
  std::int64_t number(std::string_view path) const {
    return parse_number<std::int64_t>(field(path).value_or("")).value_or(0);
  }
};

SourceRecords::SourceRecords(const ledger::Connector& source, const std::string& table,
                             const CommitPositions& positions, sim::Simulation& simulation)
    : source_(source),
      table_(table),
      positions_(positions),
      parts_(simulation),
      history_(source.server->history(table)),
      contents_(source.server->contents(table).value_or(ledger::TableContents{})),
      key_columns_(source.server->key_columns(table)) {
  if (const auto* observed = source.server->observed();
      observed != nullptr && observed->tables.contains(table))
    why_inexact_ = observed->tables.at(table).why_log_differs;
  if (!source.cdc)
    why_inexact_ = Phrase("the records of a polling source do not say which change they are of");
}

std::optional<std::string> SourceRecords::key_of(const Content& record) {
  std::string key;
  for (const auto& column : key_columns_) {
    auto part = text_at(record.key, column);
    for (const auto* prefix : {"", "after.", "before."}) {
      if (!part) part = record.field(prefix + column);
    }
    if (!part) return std::nullopt;
    database::append_key_label(key, *part, &column == &key_columns_.back());
  }
  return history_.keys.contains(key) ? std::optional(key) : std::nullopt;
}

std::optional<SourceRecords::Row> SourceRecords::row_of(const kafka::Record& stored,
                                                        sim::EventId appended) {
  const auto parsed = [&](const char* part) {
    return connect::json_or_null(parts_.of(stored, part).text.value_or("null"));
  };
  const Content record{parsed("key"), parsed("value"), !stored.value};
  const auto table = record.field("source.table");
  const auto operation = table ? record.field("op") : std::nullopt;
  // Several tables may be routed to one topic.
  if (operation == "t" || (table && !table_.ends_with("." + *table))) return std::nullopt;
  const auto key = key_of(record);
  if (stored.value && (!key || !operation) && why_inexact_.empty())
    why_inexact_ =
        Phrase("the records are not Debezium's envelopes with the table's key as it is printed");
  if (!key) return std::nullopt;
  Row row{*key,
          {.server = source_.server,
           .is_streamed = source_.cdc && operation != "r",
           .is_tombstone = record.is_tombstone,
           .fact = appended}};
  if (operation) {
    place_by_envelope(row, record);
    if (operation == "d") deletes_[*key] = row.read;
  } else if (const auto deleted = deletes_.extract(*key)) {
    row.read.commit = deleted.mapped().commit;
    row.read.is_void = deleted.mapped().is_void;
  } else {
    place_by_content(row, record);
  }
  return row;
}

void SourceRecords::place_by_envelope(Row& row, const Content& record) {
  auto& read = row.read;
  const bool has_wal = source_.server->engine_kind().has_wal;
  const ledger::LogPosition position{record.field("source.file").value_or(""),
                                     record.number(has_wal ? "source.txId" : "source.pos")};
  const auto* observed = source_.server->observed();
  if (read.is_streamed) {
    read.commit =
        (observed != nullptr ? observed->commit_at(table_, position.segment, position.offset)
                             : positions_.commit_at(position, read.fact))
            .value_or(-1);
    read.is_void = std::ranges::count(history_.keys.at(row.key).changes, read.commit,
                                      &ledger::KeyChange::commit) == 0;
    if (observed == nullptr) return;
    // A real server shows only a commit's net change of a row, which its first event stands for.
    const std::pair event(record.number(has_wal ? "source.lsn" : "source.pos"),
                          record.number("source.row"));
    read.is_void |= first_events_.try_emplace({row.key, read.commit}, event).first->second != event;
  } else if (record.field("source.snapshot") == "incremental") {
    read.is_in_incremental_snapshot = true;
    place_by_content(row, record);
  } else if (observed != nullptr) {
    read.commit = observed->commit_before(position.segment,
                                          has_wal ? record.number("source.lsn") : position.offset);
  } else {
    read.commit = has_wal ? positions_.commit_before_lsn(record.number("source.lsn"))
                          : source_.server->commit_before(position);
  }
}

// Takes the newest change that the record can be of.
void SourceRecords::place_by_content(Row& row, const Content& record) {
  const auto& changes = history_.keys.at(row.key).changes;
  const bool is_delete = record.is_tombstone || record.field("__deleted") == "true";
  const auto found = std::find_if(changes.rbegin(), changes.rend(), [&](const auto& change) {
    return change.fact < row.read.fact && change.removes() == is_delete &&
           (&change != &changes.back() || !is_outdated(row.key, record));
  });
  row.read.is_void = found == changes.rend();
  if (!row.read.is_void) row.read.commit = found->commit;
}

// A value that no version of the row had was converted on the way, and shows nothing.
bool SourceRecords::is_outdated(const std::string& key, const Content& record) {
  const auto row = contents_.rows.find(key);
  if (row == contents_.rows.end()) return false;
  return std::ranges::any_of(row->second, [&](const database::ColumnImage& column) {
    auto sent = record.field(column.column);
    if (!sent) sent = record.field("after." + column.column);
    return sent && sent != column.value &&
           std::ranges::any_of(history_.keys.at(key).older, [&](const auto& older) {
             const auto* before = find_column(older, column.column);
             return before != nullptr && before->value == sent;
           });
  });
}

}  // namespace logquake::scenario::real
