#include "scenarios/database/plan/database_trial.h"

#include <algorithm>
#include <utility>

#include "models/database/execution/initial_statement.h"
#include "models/database/execution/session.h"
#include "models/database/sql/parser.h"
#include "models/database/storage/engine.h"
#include "scenarios/common/rhythm.h"
#include "sim/base/ascii.h"
#include "sim/base/setting_values.h"
#include "sim/base/time.h"

namespace logquake::scenario {
namespace {

using database::SqlError;
using database::SqlErrorCode;

bool is_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
         c == '$' || (static_cast<unsigned char>(c) & 0x80U) != 0;
}

/// Where `name` stands as a word of its own, in any case; npos where it does not.
std::size_t find_word(std::string_view text, std::string_view name) {
  const auto same = [](char a, char b) { return to_lower(a) == to_lower(b); };
  for (auto at = text.begin(); !name.empty();) {
    at = std::search(at, text.end(), name.begin(), name.end(), same);
    if (at == text.end()) break;
    const auto end = at + static_cast<std::ptrdiff_t>(name.size());
    const bool begins = at == text.begin() || !is_word(*(at - 1));
    if (begins && (end == text.end() || !is_word(*end)))
      return static_cast<std::size_t>(at - text.begin());
    ++at;
  }
  return std::string_view::npos;
}

/// The place in the statement that the error is about: where its syntax ends, or the first name
/// that the message quotes ("Unknown column 'name' in 'field list'").
std::size_t offset_in(std::string_view sql, const SqlError& error) {
  if (error.line > 0) {
    std::size_t offset = 0;
    for (int line = 1; line < error.line; ++line) offset = sql.find('\n', offset) + 1;
    return std::min(offset + static_cast<std::size_t>(std::max(error.column, 1) - 1), sql.size());
  }
  std::string_view message = error.message;
  while (true) {
    const auto open = message.find('\'');
    const auto close = open == std::string_view::npos ? open : message.find('\'', open + 1);
    if (close == std::string_view::npos) return 0;
    auto name = message.substr(open + 1, close - open - 1);
    name.remove_prefix(name.rfind('.') + 1);  // npos + 1 is zero
    if (const auto at = find_word(sql, name); at != std::string_view::npos) return at;
    message.remove_prefix(close + 1);
  }
}

/// The place in the text before "{n}" was replaced in it.
std::size_t offset_before(std::string_view text, std::int64_t round, std::size_t offset) {
  constexpr std::string_view mark = "{n}";
  const auto number = std::to_string(round).size();
  std::size_t said = 0;
  std::size_t at = 0;
  while (said < offset && at < text.size()) {
    const bool is_mark = text.substr(at).starts_with(mark);
    if (is_mark && said + number > offset) break;
    said += is_mark ? number : 1;
    at += is_mark ? mark.size() : 1;
  }
  return at;
}

std::string_view table_in(const SqlError& error) {
  const std::string_view message = error.message;
  const auto open = message.find('\'');
  return open == std::string_view::npos
             ? std::string_view()
             : message.substr(open + 1, message.find('\'', open + 1) - open - 1);
}

}  // namespace

DatabaseTrial::DatabaseTrial() = default;
DatabaseTrial::~DatabaseTrial() = default;

void DatabaseTrial::add_server(const std::string& node, database::EngineSettings settings) {
  database::EngineCarrier carrier;
  carrier.now = [] { return WallTime(std::chrono::seconds(1'700'000'000)); };  // as runs begin
  engines_[node] = std::make_unique<database::Engine>(std::move(settings), std::move(carrier));
}

std::vector<RefusedStatement> DatabaseTrial::create(const std::string& node,
                                                    const std::string& database,
                                                    std::string_view sql) {
  if (!engines_.contains(node)) add_server(node, {});
  const auto& engine = engines_[node];
  nodes_[database] = node;
  made_.clear();
  notice_.reset();
  std::vector<RefusedStatement> refused;
  database::Session session(*engine, {.connection = 0, .database = {}});
  for (const auto* deed : {"CREATE DATABASE ", "USE "}) {
    if (const auto done = session.execute(deed + database::quoted_name(database)); !done)
      refused.push_back({0, done.error()});
  }
  if (!refused.empty()) {
    broken_.insert(database);
    return refused;
  }
  std::vector<std::string_view> failed;  // statements that would have made a table
  std::set<std::string> noted;
  for (const auto& part : database::split_script(sql)) {
    const auto outcome = database::execute_initial(session, part.sql);
    for (const auto& difference : outcome.differences) {
      if (!noted.insert(difference).second) continue;
      if (!notice_)
        notice_ = {part.offset, "loaded into a model of MariaDB 10.11, with these differences: "};
      notice_->message += (noted.size() == 1 ? "" : "; ") + difference;
    }
    if (outcome.status.ok()) continue;
    const auto& error = outcome.status.error();
    if (outcome.is_foreign) {  // it explains all other errors
      refused = {{part.offset, error}};
      notice_.reset();
      break;
    }
    const bool is_consequence =
        error.code == SqlErrorCode::table_missing &&
        std::any_of(failed.begin(), failed.end(), [&error](std::string_view statement) {
          const auto table = table_in(error);
          return find_word(statement, table.substr(table.rfind('.') + 1)) != std::string_view::npos;
        });
    if (!is_consequence) refused.push_back({part.offset + offset_in(part.sql, error), error});
    failed.push_back(part.sql);
  }
  (void)session.execute("COMMIT");
  if (!refused.empty()) broken_.insert(database);
  for (auto& other : engine->databases()) {
    if (!nodes_.try_emplace(other, node).second) continue;
    if (!refused.empty()) broken_.insert(other);
    scripted_.insert(other);
    made_.push_back(std::move(other));
  }
  return refused;
}

std::vector<DatabaseTrial::Outcome> DatabaseTrial::run(const Load& load) {
  std::vector<Outcome> outcomes(load.statements.size());
  auto* engine = engine_of(load.database);
  if (engine == nullptr) return outcomes;
  database::Session session(*engine, {.connection = 1, .database = load.database});
  for (std::int64_t round = 1; round <= load.rounds; ++round) {
    for (std::size_t at = 0; at < load.statements.size(); ++at) {
      auto& outcome = outcomes[at];
      const auto statement = statement_of(load.statements[at], round);
      const auto answer = session.execute(statement);
      if (answer) {
        outcome.ever_succeeded = true;
      } else if (outcome.failed_round == 0) {
        outcome.error = answer.error();
        outcome.failed_round = round;
        outcome.offset =
            offset_before(load.statements[at], round, offset_in(statement, answer.error()));
      }
    }
  }
  session.close("the trial is over");
  return outcomes;
}

std::vector<DatabaseTrial::Account> DatabaseTrial::accounts(const std::string& node) const {
  std::vector<Account> accounts;
  const auto engine = engines_.find(node);
  if (engine == engines_.end()) return accounts;
  for (const auto& [name_and_host, password] : engine->second->accounts())
    accounts.push_back({name_and_host.first, password});
  return accounts;
}

bool DatabaseTrial::has_database(const std::string& database) const {
  return engine_of(database) != nullptr;
}

const database::Table* DatabaseTrial::find(const std::string& database,
                                           const std::string& table) const {
  auto* engine = engine_of(database);
  return engine == nullptr ? nullptr : engine->find(database, table);
}

bool DatabaseTrial::has_table(const std::string& database, const std::string& table) const {
  return find(database, table) != nullptr;
}

bool DatabaseTrial::is_view(const std::string& name) const {
  const auto dot = name.find('.');
  const auto database = name.substr(0, dot);
  const auto* engine = engine_of(database);
  return engine != nullptr && engine->find_view(database, name.substr(dot + 1)) != nullptr;
}

bool DatabaseTrial::has_rows(const std::string& database, const std::string& table) const {
  const auto* found = find(database, table);
  return found != nullptr && found->live_rows() > 0;
}

std::string DatabaseTrial::key_column(const std::string& database, const std::string& table) const {
  const auto* found = find(database, table);
  const auto* key = found == nullptr ? nullptr : found->schema().primary_key();
  if (key == nullptr || key->columns.size() != 1) return {};
  return found->schema().columns[key->columns.front()].name;
}

std::vector<std::string> DatabaseTrial::tables(const std::string& database) const {
  auto* engine = engine_of(database);
  return engine == nullptr ? std::vector<std::string>() : engine->tables_of(database);
}

std::vector<std::string> DatabaseTrial::columns(const std::string& database,
                                                const std::string& table) const {
  std::vector<std::string> names;
  const auto* found = find(database, table);
  if (found == nullptr) return names;
  for (const auto& column : found->schema().columns) names.push_back(column.name);
  return names;
}

std::string DatabaseTrial::update_time_column(const std::string& database,
                                              const std::string& table) const {
  const auto* found = find(database, table);
  if (found == nullptr) return {};
  for (const auto& column : found->schema().columns) {
    if (column.on_update_current_timestamp) return column.name;
  }
  return {};
}

bool DatabaseTrial::is_nullable(const std::string& database, const std::string& table,
                                const std::string& column) const {
  const auto* found = find(database, table);
  if (found == nullptr) return false;
  const auto& columns = found->schema().columns;
  return std::any_of(columns.begin(), columns.end(), [&column](const auto& each) {
    return each.is_nullable && lower_case(each.name) == lower_case(column);
  });
}

database::Engine* DatabaseTrial::engine_of(const std::string& database) const {
  const auto node = nodes_.find(database);
  if (node == nodes_.end()) return nullptr;
  return engines_.at(node->second).get();
}

bool is_about_definitions(const SqlError& error) {
  switch (error.code) {
    case SqlErrorCode::cannot_be_null:
    case SqlErrorCode::duplicate_entry:
    case SqlErrorCode::lock_wait_timeout:
    case SqlErrorCode::deadlock:
    case SqlErrorCode::out_of_range:
    case SqlErrorCode::data_truncated:
    case SqlErrorCode::incorrect_value:
    case SqlErrorCode::incorrect_value_for_column:
    case SqlErrorCode::division_by_zero:
    case SqlErrorCode::data_too_long:
    case SqlErrorCode::bigint_out_of_range:
    case SqlErrorCode::numeric_out_of_range:
    case SqlErrorCode::autoincrement_exhausted:
    case SqlErrorCode::table_exists:
      return false;
    default:
      return true;
  }
}

}  // namespace logquake::scenario
