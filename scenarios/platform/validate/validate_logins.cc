// Validates the database credentials of connectors and SQL workloads.
#include <algorithm>
#include <string>

#include "models/connect/jdbc/jdbc_login.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/database_users.h"
#include "scenarios/platform/validate/validation.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

// The server's error message, or nothing if the login succeeds.
std::string login_error(const Validation& validation, const sim::Address& where,
                        const std::string& user, const std::string& password) {
  const auto is_meant = [&](const auto& account) {
    return account.user == user && account.password == password;
  };
  // A standby has its primary's roles.
  const auto* asked = server_named(validation.plan.cluster, where.host);
  const auto& host = asked != nullptr && asked->engine->has_standbys && !asked->primary.empty()
                         ? asked->primary
                         : where.host;
  for (const auto& server : validation.plan.cluster.databases) {
    const auto made = validation.databases.accounts(server.node);
    if (server.node != host || is_meant(server) ||
        std::any_of(server.accounts.begin(), server.accounts.end(), is_meant) ||
        std::any_of(made.begin(), made.end(), is_meant))
      continue;
    if (server.engine == &database::postgres_engine)
      return format(
          "password authentication failed for user \"{}\"; expected the password that {} has for "
          "this user",
          user, server.node);
    return format("Access denied for user '{}' (using password: {}); {}", user,
                  password.empty() ? "NO" : "YES",
                  user.empty() ? std::string("expected a user name")
                               : format("{} has a different password for this user", server.node));
  }
  return {};
}

}  // namespace

void validate_connector_login(const Validation& validation, const PlacedConnector& connector) {
  const auto login = connector.login();
  if (!login) return;
  const auto where = Cluster(validation.plan.cluster).resolve_database(login->host_and_port);
  if (!where) return;
  if (&connector.engine() != server_named(validation.plan.cluster, where->host)->engine) {
    return connector.fail(validation.problems, connector.description().host_setting,
                          Phrase("{} has another engine than this connector is for: expected "
                                 "engine = \"{}\" in its [[database]]",
                                 where->host, connector.engine().name));
  }
  const auto refusal = login_error(validation, *where, login->user, login->password);
  const auto& described = connector.description();
  const auto* key = connector.config.contains(described.password_setting)
                        ? described.password_setting
                        : described.host_setting;
  if (!refusal.empty()) connector.fail(validation.problems, key, refusal);
}

void validate_workload_logins(const Validation& validation) {
  std::size_t at = 0;
  std::size_t number = 0;
  for (const auto& table : tables_at(validation.document, "workload")) {
    const auto path = format("workload.{}", at++);
    if (text_at(table, "type") != "sql" || number == validation.plan.sql.size()) continue;
    const auto& client = validation.plan.sql[number++].connection;
    const auto refusal = login_error(validation, client.address, client.user, client.password);
    const auto* password = table.find("password");
    if (refusal.empty()) continue;
    validation.problems.add(password == nullptr ? table.place : password->place,
                            Phrase("{}.password: {}", path, refusal));
  }
}

}  // namespace logquake::scenario
