#include "scenarios/connect/views/query_rows.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/database/execution/session.h"
#include "models/database/storage/engine.h"
#include "scenarios/connect/views/row_images.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// Each table gets a column for the keys that the facts have, with this before the table's name.
constexpr std::string_view fact_key = "key in ";

std::string name_in_database(const std::string& table) { return table.substr(table.find('.') + 1); }

std::string fact_key_of(const std::string& table) {
  return database::quoted_name(format("{}{:.50}", fact_key, name_in_database(table)));
}

std::string quoted_in_full(const std::string& table) {
  return format("{}.{}", database::quoted_name(table.substr(0, table.find('.'))),
                database::quoted_name(name_in_database(table)));
}

}  // namespace

QueryRows::QueryRows(const std::string& database, std::string query, std::string key)
    : query_(std::move(query)), key_(std::move(key)) {
  database::EngineCarrier carrier;
  carrier.now = [] { return WallTime(); };
  engine_ = std::make_unique<database::Engine>(database::EngineSettings(), std::move(carrier));
  session_ = std::make_unique<database::Session>(
      *engine_, database::SessionSettings{.connection = 0, .database = {}});
  for (const auto* deed : {"CREATE DATABASE ", "USE "})
    (void)session_->execute(deed + database::quoted_name(database));  // or the query fails
}

QueryRows::~QueryRows() = default;

std::vector<QueryRows::Change> QueryRows::on_fact(const sim::TraceEvent& event) {
  const auto is_news = [this](const auto* fact) {
    return fact != nullptr && fact->commit > commit_ && is_read(fact->table);
  };
  if (const auto* inserted = event.as<database::RowInserted>(); is_news(inserted)) {
    store(inserted->table, inserted->key, &inserted->row);
  } else if (const auto* updated = event.as<database::RowUpdated>(); is_news(updated)) {
    store(updated->table, updated->key_before, nullptr);
    store(updated->table, updated->key, &updated->row);
  } else if (const auto* deleted = event.as<database::RowDeleted>(); is_news(deleted)) {
    store(deleted->table, deleted->key, nullptr);
  } else if (const auto* committed = event.as<database::TransactionCommitted>()) {
    if (!is_outdated_) return {};
    commit_ = committed->commit;
    return ask();
  } else if (const auto* created = event.as<database::TableCreated>()) {
    if (!is_read(created->table)) return {};
    define(created->table, created->columns);
    return ask();
  } else if (const auto* altered = event.as<database::TableAltered>()) {
    if (!is_read(altered->table)) return {};
    const auto rows =
        session_->execute(format("SELECT 1 FROM {} LIMIT 1", quoted_in_full(altered->table)));
    if (rows && !rows->rows.empty()) altered_ = altered->table;
    (void)session_->execute("DROP TABLE " + quoted_in_full(altered->table));
    define(altered->table, altered->columns);
    return ask();
  } else if (const auto* emptied = event.as<database::TableEmptied>()) {
    if (!is_read(emptied->table)) return {};
    (void)session_->execute((emptied->dropped ? "DROP TABLE " : "TRUNCATE ") +
                            quoted_in_full(emptied->table));
    return ask();
  }
  return {};
}

bool QueryRows::is_read(const std::string& table) const {
  return query_.find(name_in_database(table)) != std::string::npos;
}

// What cannot be made lets the query fail.
void QueryRows::define(const std::string& table, const std::vector<std::string>& columns) {
  std::string parts;
  for (const std::string& column : columns) {
    const auto space = column.find(' ');
    parts += format("{}{}, ", database::quoted_name(column.substr(0, space)), column.substr(space));
  }
  (void)session_->execute("CREATE DATABASE " +
                          database::quoted_name(table.substr(0, table.find('.'))));
  (void)session_->execute(format("CREATE TABLE {} ({}{} VARBINARY(3072) PRIMARY KEY)",
                                 quoted_in_full(table), parts, fact_key_of(table)));
}

void QueryRows::store(const std::string& table, const std::string& key,
                      const database::RowImage* row) {
  is_outdated_ = true;
  std::vector<database::Value> values;
  std::string statement =
      format("DELETE FROM {} WHERE {} = ?", quoted_in_full(table), fact_key_of(table));
  if (row != nullptr) {
    statement = format("REPLACE INTO {} VALUES (", quoted_in_full(table));
    for (const database::ColumnImage& column : *row) {
      values.push_back(column.value ? database::Value::text(*column.value) : database::Value());
      statement += "?, ";
    }
    statement += "?)";
  }
  values.push_back(database::Value::text(key));
  if (!session_->execute(statement, values)) altered_ = table;
}

std::vector<QueryRows::Change> QueryRows::ask() {
  is_outdated_ = false;
  const auto found = session_->execute(query_);
  trouble_ = !altered_.empty()
                 ? Phrase("the rows of {} cannot be tracked, for example because of an ALTER TABLE",
                          altered_)
             : !found
                 ? Phrase("it refers to something other than tables: {}", found.error().message)
                 : "";
  if (!trouble_.empty()) return {};
  std::map<std::string, database::RowImage> answer;
  for (const database::Row& values : found->rows) {
    database::RowImage row;
    for (std::size_t at = 0; at < values.size(); ++at) {
      const std::string& label = found->columns[at].label;
      if (label.starts_with(fact_key)) continue;
      row.push_back(
          {label, values[at].is_null() ? std::nullopt : std::optional(to_string(values[at]))});
    }
    const auto* key = find_column(row, key_);
    if (key == nullptr || !answer.try_emplace(key->value.value_or("NULL"), row).second) {
      trouble_ = Phrase("it returns no column {} that identifies its rows", key_);
      return {};
    }
  }
  std::vector<Change> changes;
  for (const auto& [key, row] : answer_) {
    if (!answer.contains(key)) changes.push_back({key, std::nullopt});
  }
  for (const auto& [key, row] : answer) {
    const auto before = answer_.find(key);
    if (before == answer_.end() || before->second != row) changes.push_back({key, row});
  }
  answer_ = std::move(answer);
  return changes;
}

}  // namespace logquake::scenario
