// The sessions that the tasks of one program have with their database.
#pragma once

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "models/database/client/database_client.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/closing_order.h"

namespace logquake::scheduling {

class ConnectionPool {
 public:
  /// One session, lent. It connects when it is first used; a lost one stays lost, so that no
  /// transaction goes on in another.
  class Session {
   public:
    explicit Session(ConnectionPool& pool) : pool_(pool) {}
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;
    /// What is not committed is rolled back.
    ~Session();

    /// Blocks. Errors: as DatabaseClient's.
    database::SqlResult<database::ResultSet> execute(std::string_view sql,
                                                     std::vector<database::Value> parameters = {});
    database::SqlStatus begin();
    database::SqlStatus commit();
    database::SqlStatus rollback();
    /// Blocks. execute() does it too.
    database::SqlStatus connect();
    /// Returns MariaDB until the session has connected.
    const database::EngineKind& engine() const {
      return client_ ? client_->engine() : database::mariadb_engine;
    }

   private:
    database::SqlStatus end(std::string_view sql);

    ConnectionPool& pool_;
    std::optional<database::DatabaseClient> client_;
    bool is_in_transaction_ = false;
  };

  ConnectionPool(sim::Node& node, database::ConnectionSettings settings)
      : node_(node), settings_(std::move(settings)) {}

 private:
  sim::Node& node_;
  database::ConnectionSettings settings_;
  ClosingVector<std::pair<database::DatabaseClient, Instant>> idle_;  // with their last use
};

}  // namespace logquake::scheduling
