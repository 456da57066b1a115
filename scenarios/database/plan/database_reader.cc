#include "scenarios/database/plan/database_reader.h"

#include <algorithm>

#include "models/database/server/my_cnf.h"
#include "scenarios/common/settings_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

void read_server_settings(TableReader& table, ClusterDatabaseServer& server) {
  const auto my_cnf = table.placed_text("my_cnf");
  if (my_cnf.text.empty()) return;
  if (!server.my_cnf.empty()) {
    table.fail(
        "my_cnf",
        format("{} already has a my.cnf from an earlier [[database]]: expected one per `server`",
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

}  // namespace

void read_databases(TableReader& root, KafkaPlan& plan, DatabaseUsers& users,
                    DatabaseTrial& trial) {
  auto& servers = plan.cluster.databases;
  const auto server_in = [&servers](TableReader& table) {
    const auto node = table.text("server", "database-1");
    const auto server = std::ranges::find(servers, node, &ClusterDatabaseServer::node);
    return server != servers.end() ? server : servers.insert(server, {.node = node});
  };
  auto tables = root.tables("database");
  for (auto& table : tables) read_server_settings(table, *server_in(table));
  for (const auto& server : servers)
    trial.add_server(server.node, engine_settings_of(server_settings_of(server)));
  for (auto& table : tables) {
    const auto name = table.required_text("name");
    const auto server = server_in(table);
    const auto& node = server->node;
    if (table.has("my_cnf")) plan.option_tables[node] = table.path();
    const auto user = table.text("user", server->user);
    const auto password = table.text("password", server->password);
    if (table.has("user") || table.has("password")) users.admit(*server, user, password);
    const auto sql = table.placed_text("sql");
    const bool is_new = server_of(plan.cluster, name) == nullptr;
    if (!is_new && sql.text.empty() && trial.is_made_by_a_script(name)) continue;
    if (!is_new) table.fail("name", format("database \"{}\" is defined twice", name));
    if (is_new) {
      for (const auto& refused : trial.create(node, name, sql.text)) {
        sql.add_problem(table.problems(), refused.offset,
                        format("{}.sql: {}", table.path(), to_string(refused.error)));
      }
      if (const auto& notice = trial.notice())
        sql.add_notice(table.problems(), notice->offset,
                       format("{}.sql: {}", table.path(), notice->message));
      // Empty and first, so that the script finds them as it expects.
      for (const auto& other : trial.made_by_the_last_script())
        server->databases.push_back({other, {}});
    }
    server->databases.push_back({name, sql.text});
  }
  for (auto& table : tables) check_server_settings(table, *server_in(table));
  for (const auto& server : servers) {
    for (const auto& account : trial.accounts(server.node))
      users.note(server.node, account.user, account.password);
  }
}

}  // namespace logquake::scenario
