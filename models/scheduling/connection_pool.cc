#include "models/scheduling/connection_pool.h"

#include <string_view>
#include <utility>
#include <vector>

#include "sim/node.h"

namespace logquake::scheduling {

ConnectionPool::Session::~Session() {
  if (client_ && client_->is_open() && !is_in_transaction_)
    pool_.idle_.emplace_back(std::move(*client_), pool_.node_.now());
}

database::SqlResult<database::ResultSet> ConnectionPool::Session::execute(
    std::string_view sql, std::vector<database::Value> parameters) {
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
