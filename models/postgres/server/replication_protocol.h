// Runs the commands of a real client's replication connection. Source: PG-WIRE-7, PG-WIRE-8.
#pragma once

#include "models/postgres/execution/session.h"
#include "models/postgres/server/instance.h"
#include "models/postgres/server/replication_commands.h"

namespace logquake::postgres {

class ReplicationProtocol {
 public:
  ReplicationProtocol(Instance& instance, Backend& backend, Session& session,
                      sim::Connection& connection)
      : instance_(instance), backend_(backend), session_(session), connection_(connection) {}

  /// A Query message; nothing if it is SQL. Blocks, for START_REPLICATION until the stream ends,
  /// which may close the connection.
  std::optional<QueryOutcome> query(std::string_view text);

 private:
  using Results = SqlResult<std::vector<StatementResult>>;

  Results run(const ReplicationCommand& command);
  Results identify_system() const;
  SqlStatus check_transaction(ReplicationCommand::SnapshotAction action) const;
  Results create_slot(const ReplicationCommand& command);
  Results drop_slot(const ReplicationCommand& command);
  Results start_replication(const ReplicationCommand& command);

  Instance& instance_;
  Backend& backend_;
  Session& session_;
  sim::Connection& connection_;
};

}  // namespace logquake::postgres
