#include "scenarios/database/workloads/sql_workload.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "models/postgres/sql/lexer.h"
#include "scenarios/common/client_inbox.h"
#include "scenarios/database/plan/trial_server.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/show_step.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

constexpr Duration reconnect_after = 500ms;  // chosen: an impatient client

/// Whether each statement is committed when it is answered.
bool commits_each(const std::vector<std::string>& statements) {
  return std::none_of(statements.begin(), statements.end(), [](std::string text) {
    std::transform(text.begin(), text.end(), text.begin(), [](char letter) {
      return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    });
    return text.find("transaction") != std::string::npos ||
           text.find("begin") != std::string::npos || text.find("autocommit") != std::string::npos;
  });
}

// A healthy server rejects bad data (22), a violated constraint (23) and a wrong statement (42) too.
bool shows_outage(const database::SqlError& error) {
  const auto kind = error.sqlstate.substr(0, 2);
  return kind != "22" && kind != "23" && kind != "42" && error.sqlstate != "25P02";
}

/// Whether a PostgreSQL session is in a transaction block after the statement.
bool is_in_block(std::string_view statement, bool was_in_block) {
  const auto first = postgres::token_at(statement, 0);
  if (first.is("begin") || first.is("start")) return !postgres::find_token(statement, 0, "commit");
  if (first.is("rollback") && postgres::find_token(statement, 0, "to")) return was_in_block;
  return was_in_block && !postgres::is_one_of(first.value(), "commit end rollback abort");
}

/// Tells the checkers when MariaDB has acknowledged the commit of changed rows.
void report_commit(sim::Node& node, const SqlWorkload& workload, const std::string& statement,
                   const database::ResultSet& result, std::int64_t& uncommitted_rows) {
  const auto& server = workload.connection.address.host;
  const auto rows = result.has_columns() ? 0 : result.affected_rows;
  if (commits_each(workload.statements)) {
    if (rows > 0) node.record(ChangeAnswered{server, rows});
    return;
  }

  const auto first = postgres::token_at(statement, 0);
  if (postgres::is_one_of(first.value(), "insert update delete replace")) uncommitted_rows += rows;
  if (lower_case(statement).find("rollback") != std::string::npos) uncommitted_rows = 0;
  // A step and not a trace event, so that stored runs keep their fingerprints.
  if (first.is("commit") && uncommitted_rows > 0)
    sim::show_step(node, ChangeAnswered{server, std::exchange(uncommitted_rows, 0)});
}

// Executes one statement, however often the connection is lost meanwhile; whether the server took
// it.
bool execute(sim::Node& node, const SqlWorkload& workload, const std::string& statement,
             Progress& progress, std::optional<database::DatabaseClient>& client, bool in_block,
             std::int64_t& uncommitted_rows) {
  const auto began = node.simulation().now();
  while (!progress.is_stopped) {
    if (!in_block && (!client || !client->is_open())) {
      auto connected = database::DatabaseClient::connect(node, workload.connection);
      if (!connected) {
        progress.trouble = to_string(connected.error());
        progress.writes.failed(began, node.simulation().now());
        node.sleep_for(reconnect_after);
        continue;
      }
      client.emplace(std::move(*connected));
      uncommitted_rows = 0;
    }
    node.set_cause({});  // a statement comes from nothing that was said before
    const auto result = client->execute(statement);
    if (result || !shows_outage(result.error())) {
      progress.writes.succeeded(began, node.simulation().now());
    } else {
      progress.writes.failed(began, node.simulation().now());
    }
    if (result) {
      if (!client->engine().has_wal)
        report_commit(node, workload, statement, *result, uncommitted_rows);
      return true;
    }
    uncommitted_rows = 0;  // a deadlock, for example, rolls the transaction back
    progress.trouble = to_string(result.error());
    if (!result.error().is_connection_loss()) {
      if (!shows_outage(result.error())) return false;
      if (!lacks_replica_identity(progress.trouble))
        progress.unserved = {0, progress.unserved.failed + 1, progress.trouble};
      if (in_block) client.reset();
      return false;
    }
    client.reset();
    if (in_block) return false;
  }
  return false;
}

/// The statement with `count` copies of its COPY data, numbered by "{i}" from `first` on.
std::string with_copy_rows(std::string statement, std::int64_t count, std::int64_t first) {
  if (count == 0) return statement;
  auto row = statement.substr(copy_data_offset(statement));
  if (row.empty()) return statement;
  statement.resize(statement.size() - row.size());
  if (!row.ends_with('\n')) row += '\n';
  for (auto at = row.find("{i}"); at != std::string::npos; at = row.find("{i}", at))
    row[at + 1] = 'n';
  for (auto number = first; number < first + count; ++number)
    statement += statement_of(row, number);
  return statement;
}

}  // namespace

sim::Program sql_client(SqlWorkload workload, std::shared_ptr<Progress> progress) {
  return [workload = std::move(workload), progress = std::move(progress)](sim::Node& node) {
    std::optional<database::DatabaseClient> client;
    std::int64_t uncommitted_rows = 0;
    ClientTurns turns(node, *progress, {workload.after, workload.every, workload.count});
    turns.begin();
    for (std::int64_t round = 1; turns.next(); ++round) {
      bool in_block = false;
      for (const auto& text : workload.statements) {
        if (workload.think > Duration::zero() && &text != &workload.statements.front())
          rest(node, *progress, workload.think);
        const auto statement = with_copy_rows(statement_of(text, round), workload.copy_rows,
                                              (round - 1) * workload.copy_rows + 1);
        const bool executed =
            execute(node, workload, statement, *progress, client, in_block, uncommitted_rows);
        if (progress->is_stopped && !executed) break;
        progress->count(text, executed);
        if (!executed && turns.task()) turns.task()->note_error(progress->trouble);
        if (in_block && !client) break;
        in_block =
            client && client->engine().has_strict_transactions && is_in_block(text, in_block);
      }
      turns.end_round();
    }
    client.reset();
    progress->is_finished = true;
    for (;;) node.sleep_for(1h);  // a program that returned would be started again
  };
}

}  // namespace logquake::scenario
