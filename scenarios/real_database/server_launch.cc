#include "scenarios/real_database/server_launch.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "harness/document/patterns.h"
#include "harness/programs/prepared_volume.h"
#include "models/database/values/engine_kind.h"
#include "models/database/values/schema.h"
#include "scenarios/real_database/real_engine.h"
#include "sim/base/format.h"

namespace logquake::scenario::real_database {
namespace {

std::string without_bom(const std::string& text) {
  return text.substr(text.starts_with("\xEF\xBB\xBF") ? 3 : 0);
}

/// Comments out the lines that match, so that the server's errors keep their line numbers.
std::string without_lines(const std::string& text, std::string_view pattern) {
  std::istringstream lines(config::replaced(without_bom(text), "\r\n", "\n"));
  std::string kept;
  for (std::string line; std::getline(lines, line);)
    kept += format("{}{}\n", config::has_match(line, pattern) ? "# " : "", line);
  return kept;
}

// Paths and addresses are the simulation's. The last group is MySQL's, which MariaDB would refuse.
std::string option_file(const ClusterDatabaseServer& server) {
  auto text = without_lines(
      server.my_cnf,
      R"((?i)^\s*(!include|ssl|(user|basedir|log.error|skip.networking|require.secure.transport|\w+.log.file|slow.query.log.file|log.bin.index|relay.log(.index)?|secure.file.priv|innodb.\S*dir(ectory)?|)"
      R"(default.authentication.plugin|mysql.native.password|gtid.mode|enforce.gtid.consistency)\s*(=|$)))");
  for (const auto& path : config::all_matches(text, R"((?m)^\s*log.bin\s*=\s*["']?(/\S*/))"))
    text = config::replaced(text, path.groups[1], "");
  // A small redo log and buffer pool make each start cheaper. utf8mb4 is the default of Debian and Docker.
  return "[mysqld]\ninnodb_log_file_size=8M\ninnodb_buffer_pool_size=32M\nkey_buffer_size=1M\n"
         "aria_pagecache_buffer_size=4M\ncharacter_set_server=utf8mb4\n" +
         text;
}

bool is_created_by_script(const ClusterDatabaseServer& server, const std::string& what,
                          const std::string& name) {
  const auto pattern = format(R"((?im)(^|;)\s*CREATE\s+({})\s+["'`]?\Q{}\E(?![\w-]))", what,
                              config::replaced(name, "\\E", ""));
  return std::ranges::any_of(server.databases, [&pattern](const auto& each) {
    return config::has_match(each.sql, pattern);
  });
}

/// Without those that a script creates.
std::vector<ClusterAccount> further_accounts(const ClusterDatabaseServer& server) {
  auto accounts = server.accounts;
  std::erase_if(accounts, [&server](const auto& each) {
    return each.user == "*" || each.user == observer_user ||
           is_created_by_script(server, "USER|ROLE", each.user);
  });
  accounts.push_back({observer_user, ""});
  return accounts;
}

std::string postgres_accounts(const ClusterDatabaseServer& server) {
  auto sql = format("ALTER ROLE CURRENT_USER PASSWORD {};\n", sql_quoted(server.password, '\''));
  for (const auto& [user, password] : further_accounts(server)) {
    if (user != server.user)
      sql += format("CREATE ROLE {} SUPERUSER REPLICATION LOGIN PASSWORD {};\n",
                    sql_quoted(user, '"'), sql_quoted(password, '\''));
  }
  return sql;
}

// Passwords are sent in the clear, as to the model. SCRAM would cost more than all else in a connection.
std::string host_rules(const ClusterDatabaseServer& server) {
  std::string rules = "local all all trust\n";
  for (const auto& [user, password] : further_accounts(server)) {
    if (password.empty()) rules += format("host all {} all trust\n", sql_quoted(user, '"'));
  }
  return rules + format("host all,replication all all {}\n",
                        trusts_all(server) || server.password.empty() ? "trust" : "password");
}

std::string mariadb_accounts(const ClusterDatabaseServer& server) {
  std::string sql =
      "SET sql_log_bin=0, sql_mode='';\nDELETE FROM mysql.global_priv WHERE user IN ('root', '') "
      "AND host <> 'localhost';\nFLUSH PRIVILEGES;\n";
  auto accounts = further_accounts(server);
  if (!is_created_by_script(server, "USER", server.user))
    accounts.push_back({server.user, server.password});
  for (const auto& [user, password] : accounts)
    sql += format("GRANT ALL ON *.* TO {}@'%' IDENTIFIED BY {} WITH GRANT OPTION;\n",
                  database::quoted_text(user), database::quoted_text(password));
  sql += "SET sql_log_bin=1;\n";
  for (const auto& each : server.databases) {
    if (!is_created_by_script(server, "DATABASE|SCHEMA", each.name))
      sql += format("CREATE DATABASE IF NOT EXISTS {};\n", sql_quoted(each.name, '`'));
  }
  return sql;
}

std::map<std::string, std::string> preparation_files(const ClusterDatabaseServer& server) {
  std::map<std::string, std::string> files{{"databases", ""}};
  if (server.engine == &database::postgres_engine) {
    // Other locales are not installed everywhere.
    files["settings"] =
        without_lines(server.postgresql_conf, R"((?i)^\s*(include|lc_|stats_temp_directory))");
    files["accounts"] = postgres_accounts(server);
    files["hba"] = host_rules(server);
  } else {
    files["settings"] = option_file(server);
    files["accounts"] = mariadb_accounts(server);
  }
  const auto real = real_engine_of(*server.engine);
  const std::string verb(real.database_keywords);
  int number = 0;
  for (const auto& each : server.databases) {
    if (each.sql.empty() && is_created_by_script(server, verb, each.name)) continue;
    // A dump that creates its own database starts in the system's.
    const std::string system(server.engine->system_database);
    files["databases"] +=
        (is_created_by_script({.databases = {each}}, verb, each.name) ? system : each.name) + "\n";
    files[format("script-{}", ++number)] = without_bom(each.sql) + std::string(real.script_ending);
  }
  return files;
}

}  // namespace

ProgramPlan server_launch(const ClusterDatabaseServer& server, const DatabaseSoftware& software) {
  ProgramPlan program;
  program.name = server.node;
  program.machines = {server.node};
  program.command = {"sh", "-c", std::string(real_engine_of(*server.engine).start_script), "sh"};
  // The folder is no part of the command, so that a journal replays on a computer without the server.
  program.directory = software.folder().empty() ? "/" : software.folder();
  // Both engines rely on it for their control data.
  program.environment = {{"LOGQUAKE_ATOMIC_WRITE_BYTES", "512"}, {"OWNER", server.user}};
  program.environment["TRUST"] = trusts_all(server) ? "--skip-grant-tables" : "";
  if (software.image.empty()) {
    program.environment["PATH"] = "/usr/bin:/bin";
  } else {
    program.image = software.image;
    program.entrypoint.emplace();
  }
  for (auto& [name, text] : preparation_files(server))
    program.environment[std::string(preparation_folder) + name] = std::move(text);
  return program;
}

bool trusts_all(const ClusterDatabaseServer& server) {
  return std::ranges::count(server.accounts, "*", &ClusterAccount::user) > 0;
}

std::string sql_quoted(std::string_view text, char quote) {
  return quote + config::replaced(text, std::string(1, quote), std::string(2, quote)) + quote;
}

}  // namespace logquake::scenario::real_database
