#include "models/scheduling/connection_pool.h"

#include <string_view>
#include <utility>
#include <vector>

#include "sim/node.h"

namespace logquake::scheduling {
namespace {

/// A script's fields have no types, and PostgreSQL infers one only for a quoted literal (PG-TXN-10).
std::string with_untyped_literals(std::string_view sql,
                                  const std::vector<database::Value>& values) {
  std::string text;
  auto next = values.begin();
  bool is_quoted = false;
  for (const char letter : sql) {
    is_quoted = is_quoted != (letter == '\'');
    if (letter != '?' || is_quoted || next == values.end()) {
      text += letter;
    } else if (const auto& value = *next++; value.is_null()) {
      text += "NULL";
    } else {
      text += '\'';
      for (const char each : to_string(value)) text.append(each == '\'' ? 2 : 1, each);
      text += '\'';
    }
  }
  return text;
}

}  // namespace

ConnectionPool::Session::~Session() {
  if (client_ && client_->is_open() && !is_in_transaction_)
    pool_.idle_.emplace_back(std::move(*client_), pool_.node_.now());
}

database::SqlStatus ConnectionPool::Session::connect() {
  while (!client_ && !pool_.idle_.empty()) {
    auto idle = std::move(pool_.idle_.back());
    pool_.idle_.pop_back();
    // HikariCP's aliveBypassWindow and validationTimeout.
    if (pool_.node_.now() - idle.second < 500ms || idle.first.is_valid(5s))
      client_ = std::move(idle.first);
  }
  if (!client_) {
    auto connected = database::DatabaseClient::connect(pool_.node_, pool_.settings_);
    if (!connected) return connected.error();
    client_ = std::move(*connected);
  }
  return {};
}

database::SqlResult<database::ResultSet> ConnectionPool::Session::execute(
    std::string_view sql, std::vector<database::Value> parameters) {
  if (const auto connected = connect(); !connected) return connected.error();
  if (client_->engine().has_strict_types)
    return client_->execute(with_untyped_literals(sql, parameters));
  return client_->execute(sql, std::move(parameters));
}

database::SqlStatus ConnectionPool::Session::begin() {
  const auto begun = execute("START TRANSACTION");
  is_in_transaction_ = true;
  return begun ? database::SqlStatus() : begun.error();
}

database::SqlStatus ConnectionPool::Session::end(std::string_view sql) {
  const auto ended = execute(sql);
  if (!ended) return ended.error();
  is_in_transaction_ = false;
  return {};
}

database::SqlStatus ConnectionPool::Session::commit() { return end("COMMIT"); }

database::SqlStatus ConnectionPool::Session::rollback() { return end("ROLLBACK"); }

}  // namespace logquake::scheduling
