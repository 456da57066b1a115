#include <algorithm>
#include <utility>

#include "models/database/execution/script.h"
#include "models/database/sql/parser.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/database/plan/ignored_variables.h"
#include "scenarios/database/plan/trial_server.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

constexpr std::int64_t most_copy_rows = 100'000;

std::vector<KeyChoice> sql_keys() {
  const SqlWorkload usual;
  return {
      text_key("database", needed_key, "the `[[database]]` in which the statements are executed"),
      text_key("server", "the database's", "a `[[replica]]` to execute them on instead"),
      text_key("statement", needed_key,
               "the SQL of each round; `{n}` is the round's number, from 1"),
      {"statements", "a list of texts", "",
       "several statements per round, executed in order; replaces `statement`"},
      number_key("count", 0, most_rounds, "0",
                 "number of rounds; 0: until the scenario's `length` is reached"),
      duration_key("every", usual.every, "interval between the starts of two rounds"),
      duration_key("after", usual.after, "delay from the start of the workload to the first round"),
      duration_key("think", usual.think,
                   "pause between the statements of a round, which keeps transactions open"),
      number_key("copy_rows", 0, most_copy_rows, "0",
                 "PostgreSQL: how often the row after `COPY ... FROM STDIN;` is sent; its `{i}` "
                 "counts the rows of all rounds"),
      duration_key("socket_timeout", usual.connection.socket_timeout,
                   "how long to wait for a response; a server that lost power never sends one"),
      text_key("user", "the server's", "the user to log in as"),
      text_key("password", "the user's",
               "the password; by default taken from the connectors or the database's SQL")};
}

// A statement must at least parse.
void check_syntax(const PlacedText& statement, const std::string& path,
                  const database::EngineKind& engine, const KafkaPlan& plan, Problems& problems) {
  const bool is_mariadb = &engine == &database::mariadb_engine;
  if (is_mariadb) note_ignored_variables(statement.text, problems);
  const auto refused = syntax_error(statement_of(statement.text, 1), engine, plan.postgres);
  if (!refused) return;
  const auto& error = refused->error;
  const bool is_several = is_mariadb && database::split_script(statement.text).size() > 1;
  const auto offset =
      error.line > 0 ? statement.offset_of(error.line, error.column) : refused->offset;
  const auto rest =
      std::string_view(statement.text).substr(std::min(offset, statement.text.size()));
  const bool is_for_a_program = rest.starts_with('?') || rest.starts_with('%');
  statement.add_problem(
      problems, offset,
      format("{}: {}{}", path, to_string(error),
             is_several ? "; for several statements use a list: statements = [\"...\", \"...\"]"
             : is_for_a_program ? "; write the value itself, or {n} for the round's number"
                                : ""));
}

// `statement = "..."` or `statements = ["...", "..."]`.
std::vector<std::string> statements_in(TableReader& parameters, const database::EngineKind& engine,
                                       const KafkaPlan& plan, bool parses) {
  std::vector<std::string> statements;
  const auto path = [&parameters](std::string_view key) {
    return format("{}.{}", parameters.path(), key);
  };
  if (const auto* list = parameters.value("statements"); list != nullptr) {
    for (const auto& element : list->elements()) {
      if (!element.is(Value::Kind::text)) continue;
      statements.push_back(element.text());
      if (parses)
        check_syntax(placed(element), path("statements"), engine, plan, parameters.problems());
    }
    if (!list->is(Value::Kind::list) || statements.size() != list->elements().size() ||
        statements.empty()) {
      parameters.fail_expected("statements", Phrase("a list of SQL statements"));
    }
    return statements;
  }
  statements.push_back(parameters.required_text("statement"));
  if (parses && !statements.front().empty())
    check_syntax(parameters.placed_text("statement"), path("statement"), engine, plan,
                 parameters.problems());
  return statements;
}

template <bool parses>
void read_sql(TableReader& parameters, KafkaPlan& plan, DatabaseUsers& users) {
  SqlWorkload workload;
  auto& connection = workload.connection;
  connection.database = parameters.required_text("database");
  const ClusterDatabaseServer nobody;
  auto* server = server_of(plan.cluster, connection.database);
  if (const auto replica = parameters.optional_text("server"); replica && server != nullptr) {
    auto& servers = plan.cluster.databases;
    const auto found = std::ranges::find(servers, *replica, &ClusterDatabaseServer::node);
    if (found != servers.end() &&
        (server_of(plan.cluster, connection.database + "@" + *replica) != nullptr ||
         &*found == server || !found->primary.empty())) {
      server = &*found;
    } else {
      parameters.fail("server", Phrase("expected {} or the `server` of a [[replica]], found \"{}\"",
                                       server->node, *replica));
    }
  }
  if (server != nullptr) {
    connection.address = {server->node, server->port};
  } else if (parameters.has("database")) {
    std::vector<std::string> names;
    for (const auto& each : plan.cluster.databases) {
      for (const auto& database : each.databases) names.push_back(database.name);
    }
    parameters.fail("database", Phrase("there is no [[database]] named \"{}\"{}",
                                       connection.database, suggested(connection.database, names)));
  }
  // A standby has its primary's roles.
  if (server != nullptr && server->engine->has_standbys && !server->primary.empty())
    server = server_of(plan.cluster, database_key(plan.cluster, server->node, connection.database));
  connection.user = parameters.text("user", server == nullptr ? nobody.user : server->user);
  const auto password = parameters.optional_text("password");
  if (server != nullptr && password) users.admit(*server, connection.user, *password);
  const auto known =
      server == nullptr ? std::nullopt : users.password(server->node, connection.user);
  connection.password = password.value_or(known.value_or(nobody.password));
  workload.after = parameters.duration("after", workload.after);
  workload.every = parameters.duration("every", workload.every, 1us);
  workload.count = parameters.integer("count", 0, 0, most_rounds);
  workload.think = parameters.duration("think", workload.think);
  connection.socket_timeout = parameters.duration("socket_timeout", connection.socket_timeout, 1ms);
  workload.statements = statements_in(
      parameters, server != nullptr ? *server->engine : database::mariadb_engine, plan, parses);
  workload.copy_rows = parameters.integer("copy_rows", 0, 0, most_copy_rows);
  const auto has_data = [](const auto& text) { return copy_data_offset(text) < text.size(); };
  if (workload.copy_rows > 0 && std::ranges::none_of(workload.statements, has_data))
    parameters.fail("copy_rows", R"(expected a statement such as "COPY t FROM STDIN;\n{i}\ttext")");
  connection.database = without_server(connection.database);
  plan.sql.push_back(std::move(workload));
}

std::vector<LoadClient> sql_clients(const KafkaPlan& plan) {
  std::vector<LoadClient> clients;
  for (const auto& workload : plan.sql) {
    clients.emplace_back([&workload](std::shared_ptr<Progress> progress) {
      return sql_client(workload, std::move(progress));
    });
  }
  return clients;
}

}  // namespace

WorkloadType sql_load() {
  return {.name = "sql",
          .about = "a database client executes a round of SQL statements at a fixed interval",
          .keys = sql_keys(),
          .client = "sql",
          .counts = "SQL statements executed",
          .needs_cluster = false,
          .read = read_sql<true>,
          .clients = sql_clients};
}

WorkloadType unparsed_sql_load() {
  auto type = sql_load();
  type.read = read_sql<false>;
  return type;
}

}  // namespace logquake::scenario
