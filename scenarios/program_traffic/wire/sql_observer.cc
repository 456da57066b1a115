// Trace events for a program's connection to a database.
#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "models/database/sql/lexer.h"
#include "models/database/wire/messages.h"
#include "models/postgres/wire/messages.h"
#include "models/postgres/wire/protocol.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/program_traffic/wire/observer.h"

namespace logquake::scenario::traffic {
namespace {

constexpr auto ddl_verbs = std::to_array<std::string_view>(
    {"CREATE", "ALTER", "DROP", "RENAME", "TRUNCATE", "GRANT", "REVOKE"});

bool is_ddl(std::string_view verb) { return std::ranges::count(ddl_verbs, verb) > 0; }

/// The first keyword of a statement that matters here, or empty. A SELECT without FROM is a ping.
std::string verb_of(std::string_view sql) {
  using Kind = database::Token::Kind;
  database::Lexer lexer(sql);
  auto token = lexer.next();
  for (const auto* verb : {"INSERT", "UPDATE", "DELETE", "REPLACE", "ROLLBACK"}) {
    if (token.is_word(verb)) return verb;
  }
  for (const auto verb : ddl_verbs) {
    if (token.is_word(verb)) return std::string(verb);
  }
  if (!token.is_word("SELECT") && !token.is_word("WITH")) return {};
  for (; token.kind != Kind::end && token.kind != Kind::broken; token = lexer.next()) {
    if (token.is_word("FROM")) return "SELECT";
  }
  return {};
}

class SqlObserver : public Observer {
 public:
  using Observer::Observer;

 private:
  void greet(std::int64_t connection, Passage& passage) {
    connection_ = connection;
    record(passage, Connected{{}, server(), connection, while_open()});
  }

  template <class Fact>
  void record_own(Passage& passage, Fact fact) const {
    fact.connection = connection_;
    record(passage, std::move(fact));
  }

  void on_request(const sim::Payload& message, Passage& /*passage*/) override {
    const auto* query = message.as<database::Query>();
    verb_ = query == nullptr ? "" : verb_of(query->sql);
    if (message.as<database::ResetSession>() != nullptr) verb_ = "ROLLBACK";
  }

  void on_response(const sim::Payload& message, Passage& passage) override {
    if (const auto* greeting = message.as<database::Greeting>())
      greet(greeting->connection_id, passage);
    if (const auto* ready = message.as<postgres::Ready>()) greet(ready->pid, passage);
    if (const auto* batch = message.as<postgres::BackendBatch>()) on_batch(*batch, passage);
    const auto* answer = message.as<database::Answer>();
    if (answer == nullptr) return;
    const auto error = answer->error ? static_cast<std::int64_t>(answer->error->code) : 0;
    if (verb_ == "SELECT") {
      if (error == 0) record_own(passage, SqlRead{{}, server(), std::ssize(answer->result.rows)});
    } else if (is_ddl(verb_)) {
      record(passage, AdminRequestSent{{}, server(), verb_});
    } else if (!verb_.empty() && verb_ != "ROLLBACK") {
      record_own(passage, SqlWritten{{}, server(), verb_, answer->result.affected_rows, error});
      has_changes_ = has_changes_ || answer->result.affected_rows > 0;
    }
    if (answer->in_transaction) return;
    if (std::exchange(has_changes_, false) && error == 0 && verb_ != "ROLLBACK")
      record_own(passage, SqlCommitted{{}, server()});
  }

  void on_batch(const postgres::BackendBatch& batch, Passage& passage) {
    const auto end_transaction = [&] {
      if (std::exchange(has_changes_, false) && !was_undone_)
        record_own(passage, SqlCommitted{{}, server()});
    };
    for (const auto& [verb, rows, error] : batch.statements) {
      was_undone_ = error || verb == "ROLLBACK";
      if (verb == "SELECT" && !error) record_own(passage, SqlRead{{}, server(), rows});
      if (is_ddl(verb)) record(passage, AdminRequestSent{{}, server(), verb});
      if (verb == "INSERT" || verb == "UPDATE" || verb == "DELETE" || verb == "COPY") {
        record_own(passage, SqlWritten{{}, server(), verb, rows, 0, error ? error->sqlstate : ""});
        has_changes_ = has_changes_ || rows > 0;
      }
      if (verb == "COMMIT") end_transaction();
    }
    if (batch.is_idle) end_transaction();
  }

  std::int64_t connection_ = 0;
  bool was_undone_ = false;   // PostgreSQL's last statement failed or rolled back
  std::string verb_;          // of the statement that is being answered
  bool has_changes_ = false;  // in the current transaction
};

}  // namespace

std::unique_ptr<Interpreter> sql_observer(std::unique_ptr<Interpreter> inner, std::string server) {
  return std::make_unique<SqlObserver>(std::move(inner), std::move(server));
}

}  // namespace logquake::scenario::traffic
