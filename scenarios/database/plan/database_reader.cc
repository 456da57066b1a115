#include "scenarios/database/plan/database_reader.h"

#include <algorithm>

#include "harness/scenario/real_databases.h"
#include "models/database/server/my_cnf.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/database/plan/postgres_reader.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

void read_server_settings(TableReader& table, ClusterDatabaseServer& server) {
  const auto my_cnf = table.placed_text("my_cnf");
  if (my_cnf.text.empty() || server.engine != &database::mariadb_engine) return;
  if (!server.my_cnf.empty()) {
    table.fail(
        "my_cnf",
        Phrase("{} already has a my.cnf from an earlier [[database]]: expected one per `server`",
               server.node));
  }
  server.my_cnf = my_cnf.text;
}

// Whether a filter or lower_case_table_names changes the run depends on the server's databases.
void check_server_settings(TableReader& table, const ClusterDatabaseServer& server) {
  if (server.my_cnf.empty()) return;
  const auto my_cnf = table.placed_text("my_cnf");
  database::ServerSettings settings{.databases = server_settings_of(server).databases};
  tell_settings(database::read_my_cnf(my_cnf.text, settings), my_cnf,
                format("{}.my_cnf", table.path()), UnknownSetting::fails, table.problems());
}

void read_database_runtime(TableReader& table, bool is_real) {
  if (table.choice("runtime", {"model", "real"}, "") == "model" && is_real)
    table.fail("runtime", Phrase("another [[database]] is real, and the databases of a scenario "
                                 "are all real or all models"));
  if (!table.text("image").empty() && !is_real)
    table.problems().inform(
        table.place_of("image"),
        format(R"({}.image is used only with runtime = "real", and by `confirm`)", table.path()));
}

ProblemCause script_refusal(const database::SqlError& error) {
  constexpr auto kind = ProblemCause::Kind::refused_sql;
  // Without a code, because a real MariaDB would not help.
  if (error.foreign_system == "PostgreSQL")
    return {kind, "",
            format("this is PostgreSQL's syntax at {}: expected engine = \"postgres\" in this "
                   "[[database]]",
                   error.foreign_word)};
  return {kind, error.number() == 0 ? error.sqlstate : std::to_string(error.number()),
          to_string(error)};
}

}  // namespace

void read_databases(TableReader& root, KafkaPlan& plan, DatabaseUsers& users,
                    DatabaseTrial& trial) {
  auto& servers = plan.cluster.databases;
  const auto server_in = [&servers](TableReader& table) {
    const auto node = table.text("server", "database-1");
    const auto server = std::ranges::find(servers, node, &ClusterDatabaseServer::node);
    return server != servers.end() ? server : servers.insert(server, {.node = node});
  };
  const bool is_real = has_real_databases(root.table_value());
  auto tables = root.tables("database");
  for (auto& table : tables) {
    const auto known = servers.size();
    auto& server = *server_in(table);
    read_engine(table, server, plan, servers.size() > known);
    read_database_runtime(table, is_real);
    read_postgres_keys(table, server, plan, is_real);
    read_server_settings(table, server);
    plan.option_tables.try_emplace(server.node, table.path());
  }
  for (const auto& server : servers) trial.add_server(server, plan.postgres);
  for (auto& table : tables) {
    const auto name = table.required_text("name");
    const auto server = server_in(table);
    const auto& node = server->node;
    if (table.has("my_cnf") || table.has("postgresql_conf"))
      plan.option_tables[node] = table.path();
    const auto user = table.text("user", server->user);
    const auto password = table.text("password", server->password);
    // The connectors may bring the password of POSTGRES_USER.
    const bool is_owner = server->engine->has_standbys && user == server->user;
    if ((table.has("user") && !is_owner) || table.has("password"))
      users.admit(*server, user, password);
    if (table.boolean("trust", false)) users.admit(*server, "*", "");
    const auto sql = table.placed_text("sql");
    // Two MariaDB servers cannot share a name, because their checkers go by it.
    const auto* namesake = server_of(plan.cluster, name);
    const bool is_new =
        namesake == nullptr || ((server->engine->has_schemas || namesake->engine->has_schemas) &&
                                !trial.has_database(format("{}@{}", name, node)));
    if (!is_new && sql.text.empty() &&
        trial.is_made_by_a_script(database_key(plan.cluster, node, name)))
      continue;
    if (namesake != nullptr && namesake > &*server && is_new)
      table.fail("name",
                 Phrase("{} has a database \"{}\" too: expected this [[database]] before that one",
                        namesake->node, name));
    server->databases.push_back({name, sql.text});
    if (!is_new) table.fail("name", Phrase("database \"{}\" is defined twice", name));
    if (is_new) {
      // For a real server, the model's attempt only tells which tables and users to expect.
      for (const auto& refused : trial.create(node, name, sql.text)) {
        if (is_real) break;
        const auto cause = script_refusal(refused.error);
        sql.add_problem(table.problems(), refused.offset,
                        Phrase("{}.sql: {}", table.path(), cause.detail), cause);
      }
      if (const auto& notice = trial.notice(); notice && !is_real)
        sql.add_notice(table.problems(), notice->offset,
                       format("{}.sql: {}", table.path(), notice->message));
      // MariaDB's are empty and first, so that the script finds them as it expects.
      for (const auto& other : trial.made_by_the_last_script())
        server->databases.insert(server->databases.end() - (server->engine->has_schemas ? 0 : 1),
                                 {other, {}});
    }
  }
  for (auto& table : tables) {
    if (!is_real) check_server_settings(table, *server_in(table));
  }
  for (auto& server : servers) {
    for (const auto& account : trial.accounts(server.node)) {
      users.note(server.node, account.user, account.password);
      if (server.engine->has_standbys && account.user == server.user)
        server.password = account.password;
    }
  }
}

}  // namespace logquake::scenario
