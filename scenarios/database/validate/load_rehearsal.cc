#include "scenarios/database/validate/load_rehearsal.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/real_databases.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

struct Statement {
  const Value* value = nullptr;  // lent by the document
  std::string path;              // "workload.0.statement"
  std::string database;
  DatabaseTrial::Outcome outcome;
  std::string text{};
};

struct Load {
  DatabaseTrial::Load load;
  std::vector<Statement> statements;
  Duration after{};
};

/// The statements of a [[workload]], but for those whose syntax is wrong: that has been told.
std::vector<Statement> statements_of(const Value& table, const std::string& path,
                                     const std::string& database,
                                     const database::EngineKind& engine, const KafkaPlan& plan) {
  std::vector<Statement> statements;
  const auto add = [&](const Value& statement, std::string_view key) {
    const bool is_sound = statement.is(Value::Kind::text) &&
                          !syntax_error(statement_of(statement.text(), 1), engine, plan.postgres);
    if (is_sound) statements.push_back({&statement, format("{}.{}", path, key), database, {}});
  };
  if (const auto* one = table.find("statement"); one != nullptr) add(*one, "statement");
  if (const auto* all = table.find("statements"); all != nullptr) {
    for (const auto& each : all->elements()) add(each, "statements");
  }
  return statements;
}

std::vector<Load> loads_of(const KafkaPlan& plan, const Value& document,
                           const DatabaseTrial& databases) {
  std::vector<Load> loads;
  const auto* workloads = document.find("workload");
  if (workloads == nullptr || has_real_databases(document)) return loads;
  std::size_t number = 0;
  for (std::size_t at = 0; at < workloads->elements().size(); ++at) {
    const auto& table = workloads->elements()[at];
    const auto* type = table.find("type");
    if (type == nullptr || type->text() != "sql" || number == plan.sql.size()) continue;
    const auto& workload = plan.sql[number++];
    const auto database =
        database_key(plan.cluster, workload.connection.address.host, workload.connection.database);
    if (!databases.has_database(database) || databases.is_broken(database)) continue;
    // What a replica has and does by then only the run knows.
    const auto& servers = plan.cluster.databases;
    const auto server =
        std::ranges::find(servers, workload.connection.address.host, &ClusterDatabaseServer::node);
    if (server != servers.end() && !server->primary.empty()) continue;
    constexpr std::int64_t rounds = 3;  // chosen: what works for one id only shows in the second
    Load load{.load = {.database = database,
                       .statements = {},
                       .rounds = workload.count == 0 ? rounds : std::min(rounds, workload.count)},
              .statements = statements_of(table, format("workload.{}", at), database,
                                          databases.engine(database), plan),
              .after = workload.after};
    for (auto& statement : load.statements) {
      auto& text = statement.text = statement.value->text();
      // One row for each round stands for those of a COPY.
      while (workload.copy_rows > 0 && text.find("{i}") != std::string::npos)
        text[text.find("{i}") + 1] = 'n';
      load.load.statements.push_back(text);
    }
    loads.push_back(std::move(load));
  }
  std::stable_sort(loads.begin(), loads.end(),
                   [](const Load& left, const Load& right) { return left.after < right.after; });
  return loads;
}

/// With MariaDB's code for a table or column that PostgreSQL misses.
database::SqlErrorCode code_of(const database::SqlError& error) {
  if (error.sqlstate == "42P01") return database::SqlErrorCode::table_missing;
  return error.sqlstate == "42703" ? database::SqlErrorCode::unknown_column : error.code;
}

/// `; did you mean "customer"?` for a table or a column that there is not.
std::string name_meant(const database::SqlError& error, const std::string& database,
                       const DatabaseTrial& databases) {
  const auto tables = databases.tables(database);
  std::vector<std::string> known;
  if (code_of(error) == database::SqlErrorCode::table_missing) known = tables;
  if (code_of(error) == database::SqlErrorCode::unknown_column) {
    for (const auto& table : tables) {
      for (auto& column : databases.columns(database, table)) known.push_back(std::move(column));
    }
  }
  const char quote = databases.engine(database).quote_in_errors;
  const auto open = error.message.find(quote);
  const auto close = error.message.find(quote, open + 1);
  if (known.empty() || close == std::string::npos) return {};
  const auto name = error.message.substr(open + 1, close - open - 1);
  const auto near = nearest(name.substr(name.rfind('.') + 1), known);
  return near ? format("; did you mean \"{}\"?", *near) : std::string();
}

}  // namespace

void rehearse_loads(const KafkaPlan& plan, const Value& document, DatabaseTrial& databases,
                    const MadeBySink& is_made_by_a_sink, Problems& problems) {
  std::vector<Statement> refused;
  for (auto& load : loads_of(plan, document, databases)) {
    const auto outcomes = databases.run(load.load);
    for (std::size_t at = 0; at < outcomes.size(); ++at) {
      auto& statement = load.statements[at];
      statement.outcome = outcomes[at];
      if (outcomes[at].failed_round == 0) continue;
      if (!outcomes[at].ever_succeeded) {
        refused.push_back(std::move(statement));
        continue;
      }
      placed(*statement.value)
          .add_notice(problems, outcomes[at].offset,
                      format("{}: round {} fails: {}", statement.path, outcomes[at].failed_round,
                             to_string(outcomes[at].error.error())));
    }
  }
  for (const auto& statement : refused) {
    // What one load makes another may use.
    const auto& text = statement.text;
    const auto again =
        databases.run({.database = statement.database, .statements = {text}, .rounds = 1});
    const auto& error = statement.outcome.error.error();
    if (again.front().ever_succeeded || is_made_by_a_sink(statement.database, code_of(error)))
      continue;
    // A connector may create the slot or the publication (42704); 25P02 only follows another error.
    if (error.sqlstate == "25P02" ||
        (error.sqlstate == "42704" && plan.cluster.connect_workers > 0))
      continue;
    const auto message = format("{}: {}{}", statement.path, to_string(error),
                                name_meant(error, statement.database, databases));
    // A later round has other values, and may work.
    if (lacks_replica_identity(message)) {
      placed(*statement.value).add_notice(problems, statement.outcome.offset, message);
    } else if (is_about_definitions(error) || text.find("{n}") == std::string::npos) {
      placed(*statement.value).add_problem(problems, statement.outcome.offset, message);
    } else {
      placed(*statement.value)
          .add_notice(problems, statement.outcome.offset, message + ", in the first rounds");
    }
  }
}

}  // namespace logquake::scenario
