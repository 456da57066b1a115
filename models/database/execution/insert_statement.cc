#include "models/database/execution/insert_statement.h"

#include <algorithm>
#include <utility>

#include "models/database/execution/returning.h"
#include "models/database/queries/query.h"
#include "models/database/rows/assignments.h"
#include "models/database/rows/column_values.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::database {
namespace {

bool wants_id(const Value& value, const SqlMode& mode) {
  const auto* id = value.as<std::int64_t>();
  const auto* wide = value.as<std::uint64_t>();
  const bool is_zero = (id != nullptr && *id == 0) || (wide != nullptr && *wide == 0);
  return value.is_null() || (is_zero && !mode.keeps_zero_id());
}

/// What INSERT IGNORE makes a warning of, and goes on with the next row.
bool is_forgivable(SqlErrorCode code) {
  return code == SqlErrorCode::duplicate_entry || code == SqlErrorCode::no_parent_row ||
         code == SqlErrorCode::constraint_failed;
}

/// The number of the last unique key, and how many there are.
std::pair<std::size_t, std::size_t> unique_keys(const TableSchema& schema) {
  std::size_t last = 0;
  std::size_t count = 0;
  for (std::size_t i = 0; i < schema.indexes.size(); ++i) {
    if (!schema.indexes[i].is_unique) continue;
    last = i;
    ++count;
  }
  return {last, count};
}

}  // namespace

SqlResult<ResultSet> InsertStatement::execute() {
  if (auto status = session_.transaction.may_write(); !status.ok()) return status.error();
  return session_.run_on(insert_.table, [this](Table& table) { return run(table); });
}

SqlResult<ResultSet> InsertStatement::run(Table& table) {
  if (auto status = bind_values(table); !status.ok()) return status.error();
  if (auto status = session_.intend(table, LockMode::exclusive); !status.ok())
    return status.error();
  ResultSet result;
  if (auto status = bind_returning(session_, table, insert_.returning, result); !status.ok())
    return status.error();
  const auto id_column = table.schema().auto_increment_column();
  for (std::size_t i = 0; i < insert_.rows.size(); ++i) {
    auto row = row_of(table, i);
    if (!row) return row.error();
    const bool generates = id_column && wants_id((*row)[*id_column], session_.mode);
    if (auto status = give_id(table, *row, i); !status.ok()) return status.error();
    auto stored = check_row(session_, table.schema(), *row);
    bool is_new = false;
    if (stored.ok()) {
      const auto outcome = store(table, *row, i, result);
      if (outcome) {
        is_new = *outcome;
      } else {
        stored = outcome.error();
      }
    }
    if (!stored.ok()) {
      if (!insert_.ignore || !is_forgivable(stored.error().code)) return stored.error();
      session_.warn("Warning", stored.error().code, stored.error().message);
    } else if (auto status = add_returned(session_, table, insert_.returning,
                                          is_new ? *row : updated_, result);
               !status.ok()) {
      return status.error();
    }
    if (is_new && generates && result.last_insert_id == 0)
      result.last_insert_id = positive_id((*row)[*id_column]).value_or(0);
  }
  if (result.last_insert_id != 0) session_.view.last_insert_id = result.last_insert_id;
  result.matched_rows = result.affected_rows;
  return result;
}

SqlStatus InsertStatement::bind_values(const Table& table) {
  if (auto status = find_columns(table.schema()); !status.ok()) return status;
  if (auto status = take_selected(); !status.ok()) return status;
  // INSERT INTO t () VALUES () takes the defaults throughout, with or without the column list.
  const bool all_defaults = insert_.rows.empty() || insert_.rows.front().empty();
  for (std::size_t i = 0; i < insert_.rows.size(); ++i) {
    const bool fits = insert_.rows[i].size() == columns_.size() ||
                      (insert_.rows[i].empty() && all_defaults && !insert_.has_column_list);
    if (fits) continue;
    return SqlError::of(SqlErrorCode::column_count_mismatch,
                        format("Column count doesn't match value count at row {}", i + 1));
  }
  const BindScope names = session_.scope(&table);
  for (InsertRow& row : insert_.rows) {
    for (Expression& value : row) {
      if (auto status = bind(value, names, "VALUES"); !status.ok()) return status;
    }
  }
  return bind_assignments(insert_.on_duplicate, names);
}

SqlStatus InsertStatement::take_selected() {
  if (!insert_.select) return {};
  auto found = rows_of_query(session_, *insert_.select);
  if (!found) return found.error();
  if (found->columns.size() != columns_.size())
    return SqlError::of(SqlErrorCode::column_count_mismatch,
                        "Column count doesn't match value count at row 1");

  if (auto status = check_copy_size(session_, found->rows.size()); !status.ok()) return status;
  for (Row& row : found->rows) {
    InsertRow& values = insert_.rows.emplace_back();
    for (Value& value : row) values.push_back(Expression::of(std::move(value)));
  }
  return {};
}

LOGQUAKE_HOT SqlStatus InsertStatement::find_columns(const TableSchema& schema) {
  columns_.reserve(schema.columns.size());
  if (!insert_.has_column_list) {
    for (std::size_t i = 0; i < schema.columns.size(); ++i) columns_.push_back(i);
    return {};
  }
  for (const std::string& name : insert_.columns) {
    const auto found = schema.find_column(name);
    if (!found) {
      return SqlError::of(SqlErrorCode::unknown_column,
                          format("Unknown column '{}' in 'INSERT INTO'", name));
    }
    if (std::find(columns_.begin(), columns_.end(), *found) != columns_.end()) {
      return SqlError::of(SqlErrorCode::column_specified_twice,
                          format("Column '{}' specified twice", name));
    }
    columns_.push_back(*found);
  }
  return {};
}

SqlResult<Row> InsertStatement::row_of(const Table& table, std::size_t number) {
  const TableSchema& schema = table.schema();
  const InsertRow& values = insert_.rows[number];
  StorePlace where = store_place(session_, table, number + 1);
  where.forgives = where.forgives || insert_.ignore;
  Row row;
  row.reserve(schema.columns.size());
  for (const Column& column : schema.columns) row.push_back(default_of(session_, column));
  std::vector<bool> is_given(schema.columns.size(), false);
  for (std::size_t i = 0; i < values.size(); ++i) {
    const Column& column = schema.columns[columns_[i]];
    if (values[i].empty()) continue;  // DEFAULT
    // Columns to the left may be used.
    auto stored = evaluated(session_, values[i], session_.evaluation(&row), column, where);
    if (!stored) return stored.error();
    if (column.is_generated()) {
      if (auto status = ignore_generated(session_, *stored, column, where); !status.ok())
        return status.error();
      continue;
    }
    if (stored->is_null() && !column.is_nullable && !column.is_auto_increment) {
      const SqlError error = SqlError::of(SqlErrorCode::cannot_be_null,
                                          format("Column '{}' cannot be null", column.name));
      // Without strict mode a single row is refused all the same.
      if (!insert_.ignore && (!where.forgives || (insert_.rows.size() == 1 && !insert_.select)))
        return error;
      session_.warn("Warning", error.code, error.message);
      *stored = implicit_default(column.type);
    }
    row[columns_[i]] = std::move(*stored);
    is_given[columns_[i]] = true;
  }
  if (auto status = fill_up(schema, where, is_given, row); !status.ok()) return status.error();
  if (auto status = regenerate(session_, table, where, row); !status.ok()) return status.error();
  return row;
}

SqlStatus InsertStatement::fill_up(const TableSchema& schema, const StorePlace& where,
                                   const std::vector<bool>& is_given, Row& row) {
  for (std::size_t i = 0; i < schema.columns.size(); ++i) {
    const Column& column = schema.columns[i];
    if (is_given[i] || column.is_generated()) continue;
    if (auto status = session_.budget.store(row[i]); !status.ok()) return status;
    if (column.default_value.kind == ColumnDefault::Kind::expression) {
      auto value = computed_default(session_, column, schema, row, where);
      if (!value) return value.error();
      row[i] = std::move(*value);
    }
    const bool without = column.default_value.kind == ColumnDefault::Kind::none &&
                         !column.is_nullable && !column.is_auto_increment;
    if (!without) continue;
    row[i] = implicit_default(column.type);
    if (column.type.kind == TypeKind::enumeration) continue;  // begins with its first member
    const SqlError error = SqlError::of(
        SqlErrorCode::no_default, format("Field '{}' doesn't have a default value", column.name));
    if (!where.forgives) return error;
    session_.warn("Warning", error.code, error.message);
  }
  return {};
}

SqlStatus InsertStatement::give_id(Table& table, Row& row, std::size_t number) {
  const auto place = table.schema().auto_increment_column();
  if (!place) return {};
  Engine& engine = session_.engine;
  const Column& column = table.schema().columns[*place];
  if (!wants_id(row[*place], session_.mode)) {
    if (const auto id = positive_id(row[*place])) engine.use_id(table, *id);
    return {};
  }
  const std::uint64_t most = range_of(column.type).most;
  const auto exhausted = [&] {
    return SqlError::of(
        SqlErrorCode::autoincrement_exhausted,
        format("Out of range value for column '{}' at row {}", column.name, number + 1));
  };
  if (ids_left_ == 0) {
    if (table.next_id() > most) return exhausted();
    // C-DB-3: a simple INSERT reserves for all its rows at the first one. With a query it does not
    // know how many there are, and takes twice as many each time.
    constexpr std::uint64_t largest_block = 65'535;
    const std::uint64_t wanted =
        insert_.select ? std::exchange(next_block_, std::min(2 * next_block_, largest_block))
                       : insert_.rows.size() - number;
    ids_left_ = std::min(wanted, most - table.next_id() + 1);
    next_id_ = engine.take_ids(table, ids_left_);
  }
  --ids_left_;
  const std::uint64_t id = next_id_++;
  row[*place] = column.type.is_unsigned ? Value(id) : Value(static_cast<std::int64_t>(id));
  return {};
}

SqlResult<bool> InsertStatement::store(Table& table, const Row& row, std::size_t number,
                                       ResultSet& result) {
  if (insert_.replace) {
    const auto affected = replace(table, row);
    if (!affected) return affected.error();
    result.affected_rows += *affected;
    return true;
  }
  const bool updates = !insert_.on_duplicate.empty();
  while (true) {
    const auto duplicate =
        writer_.find_duplicate(table, row, updates ? LockMode::exclusive : LockMode::shared);
    if (!duplicate) return duplicate.error();
    if (*duplicate) {
      if (!updates) return writer_.duplicate_entry(table, row, (*duplicate)->index);
      const Index& met = table.schema().indexes[(*duplicate)->index];
      const auto affected = update_duplicate(table, row, (*duplicate)->key, number);
      if (!affected) return affected.error();
      result.affected_rows += *affected;
      result.duplicate_key = met.name;
      result.duplicate_key_columns.clear();
      for (const std::size_t column : met.columns)
        result.duplicate_key_columns.push_back(table.schema().columns[column].name);
      return false;
    }
    const auto is_stored = writer_.insert(table, row);
    if (!is_stored) return is_stored.error();
    if (!*is_stored) continue;
    ++result.affected_rows;
    return true;
  }
}

SqlResult<std::int64_t> InsertStatement::replace(Table& table, const Row& row) {
  const auto [last_unique, unique_count] = unique_keys(table.schema());
  const bool is_parent =
      !session_.engine.references_to(table.schema().database, table.schema().name).empty();
  std::int64_t affected = 0;
  while (true) {
    const auto duplicate = writer_.find_duplicate(table, row, LockMode::exclusive);
    if (!duplicate) return duplicate.error();
    if (*duplicate) {
      const std::string& key = (*duplicate)->key;
      const auto stored = table.find(key)->newest();
      if ((*duplicate)->index == last_unique && !is_parent) {
        // A hit on the last unique key is an update of that row, unless rows may refer to it (C-DB-44).
        const Row before = table.widened(*stored);
        if (before == row && unique_count == 1) return affected + 1;
        if (auto status = writer_.change(table, key, before, row); !status.ok())
          return status.error();
        return affected + 2;
      }
      if (auto status = writer_.remove(table, key, stored); !status.ok()) return status.error();
      ++affected;
      continue;
    }
    const auto is_stored = writer_.insert(table, row);
    if (!is_stored) return is_stored.error();
    if (*is_stored) return affected + 1;
  }
}

SqlResult<std::int64_t> InsertStatement::update_duplicate(Table& table, const Row& row,
                                                          const std::string& key,
                                                          std::size_t number) {
  const Row before = table.widened(*table.find(key)->newest());
  const Row inserted = shown(session_, table, row);
  auto after = assigned(session_, table, insert_.on_duplicate, before, &inserted, number + 1);
  if (!after) return after.error();
  if (!insert_.returning.empty()) updated_ = *after;
  if (*after == before) return std::int64_t{0};
  if (auto status = writer_.change(table, key, before, std::move(*after)); !status.ok())
    return status.error();
  return std::int64_t{2};
}

SqlStatus check_copy_size(const StatementContext& session, std::size_t rows) {
  constexpr std::size_t most_rows = 131'072;  // chosen: each takes kilobytes in logs and trace
  const bool is_initial_script = session.view.connection_id == 0;
  if (rows <= most_rows || is_initial_script) return {};
  return not_modelled(format("statements that copy more than {} rows", most_rows));
}

}  // namespace logquake::database
