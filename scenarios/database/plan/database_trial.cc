#include "scenarios/database/plan/database_trial.h"

#include <algorithm>
#include <utility>

#include "models/database/server/server.h"
#include "models/database/sql/parser.h"
#include "models/database/storage/engine.h"
#include "models/database/values/engine_kind.h"
#include "models/postgres/sql/lexer.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/database/plan/postgres_support.h"
#include "scenarios/database/plan/trial_server.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

using database::SqlError;
using database::SqlErrorCode;

bool is_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
         c == '$' || (static_cast<unsigned char>(c) & 0x80U) != 0;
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

}  // namespace

std::size_t copy_data_offset(std::string_view statement) {
  if (!postgres::token_at(statement, 0).is("copy")) return statement.size();
  const auto end = postgres::find_token(statement, 0, ";");
  return end ? std::min(statement.find('\n', end.offset), statement.size() - 1) + 1
             : statement.size();
}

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

std::size_t error_offset(std::string_view sql, const SqlError& error) {
  if (error.line > 0 || error.column > 0) {
    std::size_t offset = 0;
    for (int line = 1; line < error.line; ++line) offset = sql.find('\n', offset) + 1;
    return std::min(offset + static_cast<std::size_t>(std::max(error.column, 1) - 1), sql.size());
  }
  const char quote = error.code == SqlErrorCode{} ? '"' : '\'';  // PostgreSQL has no numbers
  std::string_view message = error.message;
  while (true) {
    const auto open = message.find(quote);
    const auto close = open == std::string_view::npos ? open : message.find(quote, open + 1);
    if (close == std::string_view::npos) return 0;
    auto name = message.substr(open + 1, close - open - 1);
    name.remove_prefix(name.rfind('.') + 1);  // npos + 1 is zero
    if (const auto at = find_word(sql, name); at != std::string_view::npos) return at;
    message.remove_prefix(close + 1);
  }
}

DatabaseTrial::DatabaseTrial() = default;
DatabaseTrial::~DatabaseTrial() = default;

void DatabaseTrial::add_server(const std::string& node, database::EngineSettings settings) {
  servers_[node] = mariadb_trial(std::move(settings));
}

void DatabaseTrial::add_server(const ClusterDatabaseServer& server,
                               const PostgresSupport* postgres) {
  if (server.engine == &database::mariadb_engine)
    return add_server(server.node, engine_settings_of(server_settings_of(server)));
  servers_[server.node] = postgres != nullptr ? postgres->trial(server) : nullptr;
}

std::string DatabaseTrial::add_database(const std::string& node, const std::string& name) {
  nodes_[name + "@" + node] = node;
  return nodes_.try_emplace(name, node).first->second == node ? name : name + "@" + node;
}

std::vector<RefusedStatement> DatabaseTrial::create(const std::string& node,
                                                    const std::string& database,
                                                    std::string_view sql) {
  if (!servers_.contains(node)) add_server(node, {});
  const auto key = add_database(node, database);
  notice_.reset();
  made_.clear();
  auto* server = server_on(node);
  if (server == nullptr) {
    broken_.insert(key);
    return {};
  }
  auto loaded = server->create(database, sql);
  notice_ = std::move(loaded.notice);
  if (!loaded.refused.empty()) broken_.insert(key);
  for (auto& other : server->databases()) {
    if (nodes_.contains(format("{}@{}", other, node))) continue;
    const auto other_key = add_database(node, other);
    if (!loaded.refused.empty()) broken_.insert(other_key);
    scripted_.insert(other_key);
    made_.push_back(std::move(other));
  }
  return std::move(loaded.refused);
}

std::vector<DatabaseTrial::Outcome> DatabaseTrial::run(const Load& load) {
  std::vector<Outcome> outcomes(load.statements.size());
  auto* server = host_of(load.database);
  if (server == nullptr) return outcomes;
  const auto execute = server->connect(without_server(load.database));
  for (std::int64_t round = 1; round <= load.rounds; ++round) {
    for (std::size_t at = 0; at < load.statements.size(); ++at) {
      auto& outcome = outcomes[at];
      const auto statement = statement_of(load.statements[at], round);
      const auto answer = execute(statement);
      if (answer) {
        outcome.ever_succeeded = true;
      } else if (outcome.failed_round == 0) {
        outcome.error = answer.error();
        outcome.failed_round = round;
        outcome.offset =
            offset_before(load.statements[at], round, error_offset(statement, answer.error()));
      }
    }
  }
  return outcomes;
}

std::vector<DatabaseTrial::Account> DatabaseTrial::accounts(const std::string& node) const {
  auto* server = server_on(node);
  return server != nullptr ? server->accounts() : std::vector<Account>();
}

std::string DatabaseTrial::setting(const std::string& node, const std::string& name) const {
  auto* server = server_on(node);
  return server != nullptr ? server->setting(name) : "";
}

bool DatabaseTrial::has_database(const std::string& database) const {
  return nodes_.contains(database);
}

const database::EngineKind& DatabaseTrial::engine(const std::string& database) const {
  auto* server = host_of(database);
  return server != nullptr ? server->engine() : database::mariadb_engine;
}

const database::TableSchema* DatabaseTrial::schema(const std::string& database,
                                                   const std::string& table) const {
  auto* server = host_of(database);
  return server != nullptr ? server->schema(without_server(database), table) : nullptr;
}

bool DatabaseTrial::has_table(const std::string& database, const std::string& table) const {
  return schema(database, table) != nullptr;
}

bool DatabaseTrial::is_view(const std::string& name) const {
  const auto dot = name.find('.');
  const auto database = name.substr(0, dot);
  auto* server = host_of(database);
  return server != nullptr && server->is_view(without_server(database), name.substr(dot + 1));
}

bool DatabaseTrial::has_rows(const std::string& database, const std::string& table) const {
  auto* server = host_of(database);
  return server != nullptr && server->has_rows(without_server(database), table);
}

std::string DatabaseTrial::key_column(const std::string& database, const std::string& table) const {
  const auto* found = schema(database, table);
  const auto* key = found == nullptr ? nullptr : found->primary_key();
  if (key == nullptr || key->columns.size() != 1) return {};
  return found->columns[key->columns.front()].name;
}

std::vector<std::string> DatabaseTrial::tables(const std::string& database) const {
  auto* server = host_of(database);
  return server != nullptr ? server->tables(without_server(database)) : std::vector<std::string>();
}

std::vector<std::string> DatabaseTrial::columns(const std::string& database,
                                                const std::string& table) const {
  std::vector<std::string> names;
  const auto* found = schema(database, table);
  if (found == nullptr) return names;
  for (const auto& column : found->columns) names.push_back(column.name);
  return names;
}

std::string DatabaseTrial::update_time_column(const std::string& database,
                                              const std::string& table) const {
  const auto* found = schema(database, table);
  if (found == nullptr) return {};
  for (const auto& column : found->columns) {
    if (column.on_update_current_timestamp) return column.name;
  }
  return {};
}

bool DatabaseTrial::is_nullable(const std::string& database, const std::string& table,
                                const std::string& column) const {
  const auto* found = schema(database, table);
  if (found == nullptr) return false;
  const auto& columns = found->columns;
  return std::any_of(columns.begin(), columns.end(), [&column](const auto& each) {
    return each.is_nullable && lower_case(each.name) == lower_case(column);
  });
}

TrialServer* DatabaseTrial::server_on(const std::string& node) const {
  const auto server = servers_.find(node);
  return server == servers_.end() ? nullptr : server->second.get();
}

TrialServer* DatabaseTrial::host_of(const std::string& database) const {
  const auto node = nodes_.find(database);
  if (node == nodes_.end()) return nullptr;
  return server_on(node->second);
}

std::optional<RefusedStatement> syntax_error(std::string_view statement,
                                             const database::EngineKind& engine,
                                             const PostgresSupport* postgres) {
  database::SqlStatus status;
  if (&engine == &database::postgres_engine) {
    if (postgres != nullptr)
      status = postgres->check_syntax(statement.substr(0, copy_data_offset(statement)));
  } else if (const auto parsed = database::parse_statement(statement); !parsed) {
    status = parsed.error();
  }
  if (status) return std::nullopt;
  return RefusedStatement{status.error().column > 0 ? error_offset(statement, status.error()) : 0,
                          status.error()};
}

bool is_about_definitions(const SqlError& error) {
  if (error.code == SqlErrorCode{}) {  // PostgreSQL's: by the class of the SQLSTATE
    const auto kind = error.sqlstate.substr(0, 2);
    return (kind == "42" && error.sqlstate != "42P07") || kind == "0A" || kind == "3F";
  }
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
