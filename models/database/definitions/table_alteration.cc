#include "models/database/definitions/table_alteration.h"

#include <algorithm>
#include <set>

#include "models/database/definitions/table_draft.h"
#include "models/database/rows/column_values.h"
#include "models/database/rows/foreign_keys.h"
#include "models/database/sql/table_definition.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/key.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Sources = std::vector<std::optional<std::size_t>>;  // see TableDraft::sources()
using MovedRows = std::vector<Engine::MovedRow>;

/// Whether IF [NOT] EXISTS makes a note of this error.
bool is_about_existence(SqlErrorCode code) {
  return code == SqlErrorCode::duplicate_column_name || code == SqlErrorCode::cannot_drop ||
         code == SqlErrorCode::unknown_column;
}

const std::string& collation_in(const TableSchema& schema, std::size_t column) {
  const std::string& own = schema.columns[column].collation;
  return own.empty() ? schema.collation : own;
}

/// Whether the real server copies the rows, and counts them, instead of changing the table where it
/// is.
bool is_copied(const TableSchema& before, const TableSchema& after, const Sources& sources) {
  if (after.checks.size() > before.checks.size()) return true;
  for (std::size_t i = 0; i < sources.size(); ++i) {
    const Column& column = after.columns[i];
    if (!sources[i]) {
      const bool is_computed = column.default_value.kind == ColumnDefault::Kind::expression;
      if (is_computed || !column.check.empty()) return true;
      continue;
    }
    const Column& old = before.columns[*sources[i]];
    const bool grows = is_text(column.type.kind) && old.type.kind == column.type.kind &&
                       old.type.length <= column.type.length;
    if (old.is_auto_increment != column.is_auto_increment || (old.type != column.type && !grows))
      return true;
  }
  return false;
}

/// A column that can be added without touching the rows.
bool is_instant(const TableChange& change) {
  const ColumnDefinition& added = change.column;
  return change.kind == TableChange::Kind::add_column && !change.is_first && change.after.empty() &&
         !added.is_primary && !added.is_unique && !added.references &&
         !added.column.is_auto_increment && added.column.check.empty() &&
         added.column.default_value.kind != ColumnDefault::Kind::expression;
}

bool is_instant(const AlterTable& alter) {
  return std::all_of(alter.changes.begin(), alter.changes.end(),
                     [](const TableChange& change) { return is_instant(change); }) &&
         alter.options.collation.empty() && !alter.options.comment &&
         alter.options.row_format.empty();
}

/// What rows have in a column that is added to them.
Value value_when_added(const StatementContext& session, const Column& column) {
  if (column.default_value.kind != ColumnDefault::Kind::none) return default_of(session, column);
  const bool may_be_null = column.is_nullable || column.is_auto_increment;
  return may_be_null ? Value::null() : implicit_default(column.type);
}

void add_columns(StatementContext& session, Table& table, const TableSchema& schema) {
  const auto old = static_cast<std::ptrdiff_t>(table.schema().columns.size());
  std::vector<Column> added(schema.columns.begin() + old, schema.columns.end());
  for (Column& column : added) column.value_before_added = value_when_added(session, column);
  if (!added.empty()) session.engine.add_columns(table, std::move(added));
}

void use_table_collation(CreateTable& table) {
  for (ColumnDefinition& definition : table.columns) {
    definition.column.collation.clear();
    definition.column.type.is_case_sensitive = false;
  }
}

/// Makes rows of one schema of those of another.
class TableRebuild {
 public:
  TableRebuild(StatementContext& session, Table& table, TableSchema schema, const Sources& sources)
      : session_(session), table_(table), schema_(std::move(schema)), sources_(sources) {}

  /// Puts the new table in the old one's place; the number of rows that the server says it copied.
  SqlResult<std::int64_t> run(std::uint64_t next_id) {
    MovedRows rows;
    for (const auto& [key, record] : table_.records()) {
      if (record.newest() == nullptr) continue;
      auto row = converted(*record.newest(), rows.size() + 1);
      if (!row) return row.error();
      rows.push_back({key, std::move(*row)});
    }
    next_id = give_ids(rows, next_id);
    if (auto status = check_keys(rows); !status.ok()) return status.error();
    if (auto status = check_constraints(rows); !status.ok()) return status.error();
    const bool copies = is_copied(table_.schema(), schema_, sources_);
    const std::int64_t count = copies ? static_cast<std::int64_t>(rows.size()) : 0;
    session_.engine.replace(table_, std::move(schema_), std::move(rows), next_id);
    return count;
  }

 private:
  SqlResult<Row> converted(const Row& stored, std::size_t row_number) {
    const Row old = table_.widened(stored);
    const Row visible = shown(session_, table_, stored);
    StorePlace where = store_place(session_, table_, row_number);
    where.character_set = character_set_of(schema_.collation);
    Row row;
    for (std::size_t i = 0; i < schema_.columns.size(); ++i) {
      const Column& column = schema_.columns[i];
      if (!sources_[i]) {
        row.push_back(value_when_added(session_, column));
        continue;
      }
      const std::size_t source = *sources_[i];
      if (table_.schema().columns[source].type == column.type && !old[source].is_null() &&
          collation_in(table_.schema(), source) == collation_in(schema_, i)) {
        row.push_back(old[source]);
        continue;
      }
      auto value = refitted(visible[source], column, where);
      if (!value) return value.error();
      row.push_back(std::move(*value));
    }
    for (std::size_t i = 0; i < schema_.columns.size(); ++i) {
      const Column& column = schema_.columns[i];
      if ((sources_[i] && !column.is_generated()) ||
          column.default_value.kind != ColumnDefault::Kind::expression)
        continue;
      auto value = computed_default(session_, column, schema_, row, where);
      if (!value) return value.error();
      row[i] = std::move(*value);
    }
    return row;
  }

  SqlResult<Value> refitted(const Value& old, const Column& column, const StorePlace& where) {
    auto value = fitted(session_, old, column, where);
    if (!value && value.error().code != SqlErrorCode::data_too_long) return value;
    const bool fits = value && (!value->is_null() || column.is_nullable);
    if (fits) return value;
    const SqlError truncated = SqlError::of(
        SqlErrorCode::data_truncated,
        format("Data truncated for column '{}' at row {}", column.name, where.row_number));
    if (!where.forgives) return truncated;
    session_.warn("Warning", truncated.code, truncated.message);
    return implicit_default(column.type);
  }

  /// Gives ids to rows that have none; the next one behind them all.
  std::uint64_t give_ids(MovedRows& rows, std::uint64_t next_id) const {
    next_id = std::max<std::uint64_t>(next_id, 1);
    const auto place = schema_.auto_increment_column();
    if (!place) return next_id;
    if (table_.schema().auto_increment_column()) next_id = std::max(next_id, table_.next_id());
    for (const Engine::MovedRow& moved : rows)
      next_id = std::max(
          next_id, static_cast<std::uint64_t>(std::max(number_of(moved.row[*place]), 0.0)) + 1);
    const bool is_unsigned = schema_.columns[*place].type.is_unsigned;
    for (Engine::MovedRow& moved : rows) {
      Value& id = moved.row[*place];
      const bool wants_id = id.is_null() || (number_of(id) == 0 && !session_.mode.keeps_zero_id());
      if (!wants_id) continue;
      id = is_unsigned ? Value(next_id) : Value(static_cast<std::int64_t>(next_id));
      ++next_id;
    }
    return next_id;
  }

  SqlStatus check_keys(const MovedRows& rows) const {
    for (const Index& index : schema_.indexes) {
      if (!index.is_unique) continue;
      std::set<std::string> seen;
      for (const Engine::MovedRow& moved : rows) {
        if (has_null(moved.row, index.columns)) continue;
        if (seen.insert(key_of(moved.row, index, schema_)).second) continue;
        return SqlError::of(
            SqlErrorCode::duplicate_entry,
            format("Duplicate entry '{}' for key '{}'", key_text(moved.row, index), index.name));
      }
    }
    return {};
  }

  SqlStatus check_constraints(const MovedRows& rows) {
    if (session_.is_replaying) return {};
    const bool refers_anew = schema_.foreign_keys.size() > table_.schema().foreign_keys.size();
    for (const Engine::MovedRow& moved : rows) {
      if (auto status = check_row(session_, schema_, moved.row); !status.ok()) return status;
      if (!refers_anew) continue;
      if (auto status = find_parents(session_, schema_, moved.row, nullptr); !status.ok())
        return status;
    }
    return {};
  }

  StatementContext& session_;
  Table& table_;
  TableSchema schema_;
  const Sources& sources_;
};

}  // namespace

SqlResult<std::int64_t> alter_table(StatementContext& session, const AlterTable& alter) {
  const auto claimed = session.claim_table(alter.table);
  if (!claimed) return claimed.error();
  Table& table = **claimed;

  TableDraft draft(table.schema());
  for (const TableChange& change : alter.changes) {
    const auto status = draft.apply(change);
    if (status.ok()) continue;
    if (!change.if_exists || !is_about_existence(status.error().code)) return status.error();
    session.note(status.error());
  }
  draft.apply(alter.options);
  std::vector<SqlError> notes;
  CreateTable definition = draft.definition();
  if (alter.converts_columns) use_table_collation(definition);
  auto schema = schema_of(definition, table.schema().database, notes);
  if (!schema) return schema.error();
  for (const SqlError& each : notes) session.note(each);
  if (auto status = check_conditions(session, *schema); !status.ok()) return status.error();
  if (auto status = check_references(session, *schema, &table.schema()); !status.ok())
    return status.error();

  const std::uint64_t next_id = alter.options.auto_increment;
  if (!is_instant(alter))
    return TableRebuild(session, table, std::move(*schema), draft.sources()).run(next_id);
  add_columns(session, table, *schema);
  if (next_id > table.next_id()) session.engine.set_next_id(table, next_id);
  return 0;
}

}  // namespace logquake::database
