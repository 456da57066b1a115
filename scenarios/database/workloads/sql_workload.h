// A client of a database that executes statements, one every so often.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/client/database_client.h"
#include "scenarios/common/progress.h"
#include "sim/base/format.h"
#include "sim/node.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// A statement that is a transaction of its own was answered: so many rows are changed.
struct ChangeAnswered {
  static constexpr std::string_view kind = "workload.change-answered";
  static constexpr sim::Level level = sim::Level::debug;
  std::string server{};  // its machine
  std::int64_t rows = 0;
  LOGQUAKE_FIELDS(server, rows);
  std::string sentence() const { return format("knows that {} changed {} rows", server, rows); }
};

struct SqlWorkload {
  /// Waits for an answer a little longer than the server lets a statement wait for a lock
  /// (innodb_lock_wait_timeout, 50 s), not for ever: a server that loses its power says nothing.
  database::ConnectionSettings connection{.socket_timeout = 60s};
  std::vector<std::string>
      statements;    // executed in turn; "{n}" is the number of the round, from 1
  Duration after{};  // how long after the load begins
  Duration every = 100ms;
  std::int64_t count = 0;  // of rounds; zero: until told to stop
  Duration think{};        // between the statements of a round: transactions stay open so long
};

/// The statement of round `number`.
std::string statement_of(const std::string& text, std::int64_t number);

/// Executes a round's statements one after another, each in its own transaction, and repeats after
/// a lost connection what was not answered: rows may then be inserted twice, as with any such
/// client. A statement that the server refuses counts as failed and is not repeated.
sim::Program sql_client(SqlWorkload workload, std::shared_ptr<Progress> progress);

}  // namespace logquake::scenario
