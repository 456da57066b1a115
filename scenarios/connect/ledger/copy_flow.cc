#include "scenarios/connect/ledger/copy_flow.h"

#include <algorithm>
#include <array>

#include "models/connect/cdc_postgres/wal_types.h"
#include "models/database/storage/engine.h"
#include "models/database/values/key_label.h"
#include "scenarios/common/database_users.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/ledger/copy_causes.h"
#include "scenarios/connect/ledger/table_comparison.h"
#include "scenarios/connect/plan/row_route.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/connect/views/row_images.h"
#include "scenarios/connect/views/wal_capture.h"
#include "scenarios/kafka/excuses.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

using database::RowImage;

bool has_value(const TableContents& table, const std::string& column,
               bool (*matches)(const std::string&)) {
  return std::ranges::any_of(table.rows, [&](const auto& row) {
    const auto* found = find_column(row.second, column);
    return found != nullptr && found->value && matches(*found->value);
  });
}

/// Debezium sends a BIGINT UNSIGNED as a signed number, which is negative from 2^63.
bool wraps_around(const std::string& number) {
  return parse_number<std::int64_t>(number).value_or(-1) < 0;
}

/// The JDBC source sends times in milliseconds.
bool has_microseconds(const std::string& time) {
  const auto point = time.find('.');
  return point != std::string::npos && time.find_first_not_of('0', point + 4) != std::string::npos;
}

/// False if the copy has another text: Debezium sends times as numbers or in UTC, and bits as bytes.
bool is_comparable_after_cdc(const std::string& table, const database::Column& column,
                             const connect::CdcSettings& cdc) {
  using Kind = database::TypeKind;
  const auto kind = column.type.kind;
  if (!cdc.columns.passes(cdc.id_of(table) + "." + column.name)) return false;
  if (cdc.engine().has_wal) {
    constexpr auto plain = std::to_array<std::string_view>(
        {"text", "varchar", "bpchar", "json", "jsonb", "timestamptz", "float4", "float8"});

    if (kind == Kind::enumeration || contains(plain, column.type.native_name)) return true;
    if (kind == Kind::longblob) return cdc.binary_mode == "bytes";
    if (kind == Kind::longtext) return false;  // arrays, intervals and unknown types
  }
  if (kind == Kind::decimal) return cdc.decimal_mode != "double";
  return kind <= Kind::bigint || kind == Kind::date || kind == Kind::datetime ||
         (kind >= Kind::character && kind <= Kind::longtext);
}

/// Why the sink does not get the rows of the source; empty if it does.
Phrase why_no_rows(const PlacedConnector& source, const PlacedConnector& sink) {
  bool is_unwrapped = !source.is_log_based() || sink.is_cdc_sink();
  for (const auto* connector : {&source, &sink}) {
    for (const auto& alias : list_value(connector->value("transforms"))) {
      const auto type = connector->value(format("transforms.{}.type", alias));
      is_unwrapped = is_unwrapped || type.ends_with("ExtractNewRecordState");
      if (type.ends_with("EventRouter") || type.ends_with("Flatten$Value"))
        return Phrase("the transformation {} of {} changes the structure of the records", alias,
                      connector->name);
    }
  }
  if (!is_unwrapped)
    return Phrase(
        "the sink receives Debezium envelopes, because neither connector uses "
        "ExtractNewRecordState");
  return {};
}

/// Finds the source key of each row of the target. Returns why it cannot, or an empty text.
Phrase index_copies(const TableComparison& tables, const TableContents& target,
                    const std::vector<std::string>& key_columns, CopiesByKey& copies) {
  for (const auto& [own_key, row] : target.rows) {
    const auto* flag = find_column(row, "__deleted");  // delete.handling.mode=rewrite
    if (flag != nullptr && (flag->value == "true" || flag->value == "1")) continue;
    const auto key = tables.key_of(row, key_columns, true);
    if (!key)
      return Phrase("the key column {} is missing from {}, or is changed on the way there",
                    key.error().message, tables.route.to);
    copies[*key].push_back({&own_key, &row});
  }
  return {};
}

/// Whether a row may be missing from a copy, or be old there, because its last record was dropped so.
bool is_intended(const AllowedBy& drop) {
  return drop.is(excuses::source_filter) || drop.is(excuses::sink_filter) ||
         drop.is(excuses::dead_letter) || drop.is(causes::compaction);
}

class Comparison {
 public:
  Comparison(const CopyRoute& route, const EndState& end)
      : route_(route),
        capture_(route.capture),
        source_(route.capture.source()),
        sink_(route.sink),
        end_(end),
        tables_{{.from = capture_.table(), .to = route.table, .key = "(several)"}} {}

  ComparedTables result() && {
    report::Flow flow{
        .kind = report::PipelineStage::copy,
        .from = capture_.table() == connect::own_query ? Phrase("query of {}", source_.placed.name)
                                                       : Phrase("table {}", capture_.name()),
        .to = Phrase("table {}", route_.table),
        .unit = "row",
        .scopes = {report::table_scope(capture_.name()), report::table_scope(route_.table)},
        .not_checked = prepare()};
    if (!flow.not_checked.empty()) return {std::move(flow), std::move(tables_)};
    flow.total = std::ssize(capture_.keys());
    flow.not_compared = columns_left_out();
    std::vector<RowDifference> differences;
    auto history = capture_.keys().begin();
    for (auto& each : tables_.compare(source_rows(), copies_, TableComparison::Absent::nulls)) {
      RowDifference row{each.key, nullptr, each.row, std::move(each.copies)};
      if (history != capture_.keys().end()) {
        row.history = &(history++)->second;
        row.outcome = outcome_of(row, each.state);
        count(flow, row.outcome);
        if (row.outcome.column == Column::delivered) continue;
      }
      differences.push_back(std::move(row));
    }
    for (auto& row : differences) row.copy_history = copy_history_of(row.key);
    return {std::move(flow), std::move(tables_), std::move(owned_target_), std::move(differences)};
  }

 private:
  /// Why the tables cannot be compared; empty where they can.
  Phrase prepare() {
    if (!capture_.trouble().empty()) return capture_.trouble();
    if (sink_.server == nullptr || !sink_.server->is_up())
      return Phrase("the database of {} is down or unknown", sink_.placed.name);
    const auto engine = sink_.server->engine();
    const auto dot = target_name_.find('.');
    if (engine &&
        engine->find_view(target_name_.substr(0, dot), target_name_.substr(dot + 1)) != nullptr)
      return Phrase("{} is a view", route_.table);
    target_ = sink_.server->contents(target_name_).value_or(TableContents{});
    if (auto trouble = follow_transformations(); !trouble.empty()) return trouble;

    return index_copies(tables_, target_, capture_.key_columns(), copies_);
  }

  Phrase follow_transformations() {
    if (auto why = why_no_rows(source_.placed, sink_.placed); !why.empty()) return why;
    shape(tables_.route, source_.placed, capture_.first_topic());
    shape(tables_.route, sink_.placed, *capture_.topic());
    for (const auto& column : capture_.contents().schema.columns) {
      tables_.note_default(column);
      if (is_unsent(column) && tables_.route.reshaped.insert(column.name).second)
        unsent_.push_back(column);
      if (is_changed_by_source(column)) tables_.route.reshaped.insert(column.name);
    }
    return tables_.route.obscured;
  }

  /// Those that both tables have. outcome_of_unsent() judges the unsent ones.
  std::vector<std::string> columns_left_out() const {
    std::vector<std::string> names;
    for (const auto& column : capture_.contents().schema.columns) {
      const auto is_copy = [&](const database::Column& each) {
        return database::same_name(each.name, tables_.name_in_copy(column.name));
      };
      if (tables_.route.reshaped.contains(column.name) &&
          std::ranges::count(unsent_, column.name, &database::Column::name) == 0 &&
          std::ranges::any_of(target_.schema.columns, is_copy))
        names.push_back(column.name);
    }
    return names;
  }

  // Source: PG-OUT-6, PG-DBZ-21, PG-JDBC-2.
  bool is_unsent(const database::Column& column) const {
    const auto& cdc = source_.cdc;
    if (tables_.route.kept && !tables_.route.kept->contains(column.name)) return false;
    if (!cdc) return is_dropped_by_jdbc(column.type.native_name);
    return cdc->engine().has_wal &&
           cdc->columns.passes(cdc->id_of(capture_.table()) + "." + column.name) &&
           (column.is_generated() || !connect::wal_schema_of(column, *cdc));
  }

  Outcome outcome_of_unsent(const RowImage& row, const RowImage& copy) const {
    for (const auto& column : unsent_) {
      const auto* sent = find_column(row, column.name);
      const auto* found = find_column(copy, tables_.name_in_copy(column.name));
      if (sent == nullptr ||
          (found == nullptr ? !sent->value || column.is_generated()
                            : postgres_arrival_of(sent->value, found->value, false).is_own))
        continue;
      return {Column::stale, causes::unsent_column,
              column.is_generated() ? Phrase("the generated column {} is not streamed", column.name)
                                    : Phrase("{} does not support the type of the column {}",
                                             source_.placed.name, column.name)};
    }
    return {};
  }

  bool is_printed_differently(const database::Column& column) const {
    const auto& columns = target_.schema.columns;
    const auto copy =
        std::ranges::find(columns, tables_.name_in_copy(column.name), &database::Column::name);
    const auto& type = column.type;
    const bool is_plain = (type.kind <= database::TypeKind::bigint && type.native_name != "bool") ||
                          database::is_text(type.kind) || !type.members.empty();
    return !is_plain && copy != columns.end() && copy->type != type;
  }

  bool is_changed_by_source(const database::Column& column) const {
    using Kind = database::TypeKind;
    const auto& name = column.name;
    const auto kind = column.type.kind;
    // How other types arrive depends on the versions of real connectors.
    if (source_.outside &&
        ((kind > Kind::bigint && !database::is_text(kind)) || column.type.native_name == "bool"))
      return true;
    // Keys are compared as texts.
    if (tables_.route.has_postgres && contains(capture_.key_columns(), name) &&
        is_printed_differently(column))
      return true;
    // Values are compared up to such rounding, but keys are not.
    if (!source_.cdc)
      return (kind == Kind::datetime || kind == Kind::timestamp) &&
             contains(capture_.key_columns(), name) &&
             has_value(capture_.contents(), name, has_microseconds);
    if (!is_comparable_after_cdc(capture_.table(), column, *source_.cdc)) return true;
    return kind == Kind::bigint && column.type.is_unsigned &&
           (has_value(capture_.contents(), name, wraps_around) ||
            has_value(target_, name, wraps_around));
  }

  std::vector<KeyedRow> source_rows() const {
    std::vector<KeyedRow> all;
    const auto& live = capture_.contents().rows;
    for (const auto& [key, history] : capture_.keys()) {
      const auto row = live.find(key);
      all.push_back({&key, row == live.end() ? nullptr : &row->second});
    }
    return all;
  }

  const KeyHistory* copy_history_of(const std::string& key) const {
    const auto& keys = sink_.server->history(target_name_).keys;
    const auto copies = copies_.find(key);
    const auto own = keys.find(copies == copies_.end() ? key : *copies->second.back().key);
    return own == keys.end() ? nullptr : &own->second;
  }

  Outcome outcome_of(const RowDifference& compared, KeyState state) const {
    const auto& key = compared.key;
    const auto& history = *compared.history;
    const auto& rows = compared.copies;
    if (state == KeyState::equal && rows.size() == 1)
      return outcome_of_unsent(*compared.row, *rows.front());
    if (state == KeyState::equal)
      return rows.size() > 1 ? causes_.why_twice(key, history) : Outcome{};
    if (state == KeyState::defaulted) {
      return {Column::stale, excuses::default_for_null,
              Phrase("the converter replaces NULL with the column's default")};
    }
    if (state == KeyState::different && has_only_placeholders(key, history, *compared.row, rows)) {
      return {Column::stale, excuses::toast_placeholder,
              Phrase("an update left a large value unchanged, and the sink replaced it with {}",
                     source_.cdc->postgres.placeholder),
              history.changes.back().fact};
    }
    auto outcome = causes_.why_different(key, history, compared.row != nullptr);
    outcome.is_upstream = false;  // earlier flows count records, not rows
    if (outcome.column == Column::lost || outcome.column == Column::stale ||
        (outcome.column == Column::removed && !is_intended(outcome.allowed_by)))
      outcome.column = rows.empty() ? Column::lost : Column::stale;
    return outcome;
  }

  /// Whether the copy differs only by placeholders for what the last update did not log (PG-DBZ-19).
  bool has_only_placeholders(const std::string& key, const KeyHistory& history, RowImage row,
                             const std::vector<const RowImage*>& copies) const {
    const auto* unchanged =
        source_.wal == nullptr ? nullptr : source_.wal->unchanged(capture_.table(), key);
    if (unchanged == nullptr || history.changes.empty() ||
        unchanged->last->commit->commit.value() != history.changes.back().commit)
      return false;
    for (auto& column : row) {
      if (contains(unchanged->last->logged->unchanged, column.column))
        column.value = source_.wal->settings().postgres.placeholder;
    }
    return tables_.state_of(&row, copies, TableComparison::Absent::nulls) <= KeyState::defaulted;
  }

  const CopyRoute& route_;
  const Capture& capture_;
  const Connector& source_;
  const Connector& sink_;
  const EndState& end_;
  TableComparison tables_;
  std::string target_name_ = without_server(route_.table);  // on its server
  std::unique_ptr<TableContents> owned_target_ = std::make_unique<TableContents>();
  TableContents& target_ = *owned_target_;
  std::vector<database::Column> unsent_;
  CopiesByKey copies_;
  CopyCauses causes_{route_, end_, tables_, copies_};
};

}  // namespace

ComparedTables compare_tables(const CopyRoute& route, const EndState& end) {
  return Comparison(route, end).result();
}

}  // namespace logquake::scenario::ledger
