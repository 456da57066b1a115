#include "scenarios/platform/steps/sql_session.h"

#include "scenarios/common/database_users.h"
#include "scenarios/platform/steps/console_steps.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario {

void SqlSession::run(sim::Node& node, const database::ConnectionSettings& server, ClientTask& task,
                     const std::function<void(const database::ResultSet&)>& on_answer) {
  // Inside a transaction the step must see the error, or half of the transaction would be committed.
  if (!client_ || (!client_->in_transaction() && !client_->is_valid(2s))) {
    client_.reset();
    auto connected = database::DatabaseClient::connect(node, server);
    // The console logs in to the server's first database, which a student may have dropped.
    if (!connected && connected.error().code == database::SqlErrorCode::unknown_database &&
        task.step.verb == query_verb && !task.step.options.contains("use")) {
      auto without_database = server;
      without_database.database.clear();
      connected = database::DatabaseClient::connect(node, without_database);
    }
    if (!connected) return task.note_error(to_string(connected.error()));
    client_.emplace(std::move(*connected));
  }
  for (const auto statement : statements_in(*task.step.text, client_->engine())) {
    const auto answer = client_->execute(statement);
    note_changes(statement, answer);
    if (answer) {
      on_answer(*answer);
      if (answer->has_columns()) continue;
    } else {
      task.note_error(to_string(answer.error()));
      // The SQL standard's class for syntax errors and unknown tables or columns.
      task.result.is_suspect = answer.error().sqlstate.starts_with("42");
      if (!client_->is_open()) client_.reset();
    }
    // From this event the ledger learns that not only connectors write to the table.
    node.record(OperatorActed{std::string(run_sql_action),
                              format("{}: {}", task.step.subject, statement),
                              answer ? "done" : task.result.message});
    if (!answer) break;
  }
}

void SqlSession::note_changes(std::string_view statement,
                              const database::SqlResult<database::ResultSet>& answer) {
  const auto words = lower_case(trimmed_value(statement));
  has_open_change_ |= answer && answer->affected_rows > 0 &&
                      (!answer->has_columns() || words.find("returning") != std::string::npos);
  if (!answer && (client_->engine().has_strict_transactions || !client_->is_open()))
    has_open_change_ = false;
  if (client_->in_transaction()) return;
  has_committed_change_ |= std::exchange(has_open_change_, false) && answer &&
                           !words.starts_with("rollback") && !words.starts_with("abort");
}

}  // namespace logquake::scenario
