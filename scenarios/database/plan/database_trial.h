// The databases of a scenario before anybody uses them: where statements are tried without a run.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/values/engine_kind.h"
#include "models/database/values/sql_error.h"

namespace logquake {
struct ClusterDatabaseServer;
}
namespace logquake::database {
struct EngineSettings;
struct TableSchema;
}  // namespace logquake::database

namespace logquake::scenario {

class TrialServer;
struct PostgresSupport;

/// A statement that the server refuses.
struct RefusedStatement {
  std::size_t offset = 0;  // of what it complains about, in the text that was given
  database::SqlError error;
};

/// All that was loaded differently from how a script says it.
struct ScriptNotice {
  std::size_t offset = 0;  // of the first statement concerned
  std::string message;
};

/// A `database` is a key of database_key(). A PostgreSQL `table` outside schema public is
/// "schema.table".
class DatabaseTrial {
 public:
  DatabaseTrial();
  ~DatabaseTrial();
  DatabaseTrial(const DatabaseTrial&) = delete;
  DatabaseTrial& operator=(const DatabaseTrial&) = delete;

  /// Before its first database; else it has the usual settings.
  void add_server(const std::string& node, database::EngineSettings settings);
  /// The same for either engine. Its databases are not made. Without `postgres`, those of a
  /// PostgreSQL server will be broken.
  void add_server(const ClusterDatabaseServer& server, const PostgresSupport* postgres);
  /// Makes a database on the server `node` and runs its script, whatever fails on the way. What
  /// fails only because an earlier statement did is left out.
  std::vector<RefusedStatement> create(const std::string& node, const std::string& database,
                                       std::string_view sql);
  /// Of the script of the last create(); nothing where it was loaded as it is.
  const std::optional<ScriptNotice>& notice() const { return notice_; }

  /// A load's statements as its rounds execute them, in one session; "{n}" is the round's number.
  struct Load {
    std::string database;
    std::vector<std::string> statements;
    std::int64_t rounds = 1;
  };
  /// What became of a statement.
  struct Outcome {
    database::SqlStatus error{};    // of the first round that failed
    std::int64_t failed_round = 0;  // zero: none
    std::size_t offset = 0;  // in the statement as the scenario has it, of what is complained about
    bool ever_succeeded = false;
  };
  /// One outcome for each statement.
  std::vector<Outcome> run(const Load& load);

  /// Who may log in to the server `node` by the scripts' own CREATE USER and GRANT.
  struct Account {
    std::string user;
    std::string password;
  };
  std::vector<Account> accounts(const std::string& node) const;

  bool has_database(const std::string& database) const;
  /// The databases that the script of the last create() has made beside its own, by CREATE
  /// DATABASE.
  const std::vector<std::string>& made_by_the_last_script() const { return made_; }
  bool is_made_by_a_script(const std::string& database) const {
    return scripted_.contains(database);
  }
  /// Whether its script has failed: then nobody can tell what is in it.
  bool is_broken(const std::string& database) const { return broken_.contains(database); }
  /// Names compare as the server's do.
  bool has_table(const std::string& database, const std::string& table) const;
  /// Of a name such as "shop.users".
  bool is_view(const std::string& name) const;
  std::vector<std::string> tables(const std::string& database) const;
  /// Nothing where there is no such table.
  std::vector<std::string> columns(const std::string& database, const std::string& table) const;
  /// The column that is the whole primary key; empty where there is none such.
  std::string key_column(const std::string& database, const std::string& table) const;
  /// The first column with ON UPDATE CURRENT_TIMESTAMP; empty if there is none.
  std::string update_time_column(const std::string& database, const std::string& table) const;
  bool has_rows(const std::string& database, const std::string& table) const;
  /// Of a column that is there.
  bool is_nullable(const std::string& database, const std::string& table,
                   const std::string& column) const;
  /// Null where there is no such table. Valid until the next call of create() or run().
  const database::TableSchema* schema(const std::string& database, const std::string& table) const;
  const database::EngineKind& engine(const std::string& database) const;
  /// A PostgreSQL server's setting, after the ALTER SYSTEM of its scripts.
  std::string setting(const std::string& node, const std::string& name) const;

 private:
  /// Both are null where there is none, or its engine is missing.
  TrialServer* server_on(const std::string& node) const;
  TrialServer* host_of(const std::string& database) const;
  /// Registers a database of that server; its key.
  std::string add_database(const std::string& node, const std::string& name);

  std::map<std::string, std::unique_ptr<TrialServer>> servers_;  // by node
  std::map<std::string, std::string> nodes_;                     // by database
  std::set<std::string> broken_;
  std::set<std::string> scripted_;  // databases that scripts have made
  std::vector<std::string> made_;
  std::optional<ScriptNotice> notice_;
};

/// A statement's syntax error in that dialect, or its refusal as not modelled. Without `postgres`,
/// PostgreSQL's are not checked.
std::optional<RefusedStatement> syntax_error(std::string_view statement,
                                             const database::EngineKind& engine,
                                             const PostgresSupport* postgres);

/// Whether the statement can never work on these tables, whatever the rows: an unknown table or
/// column, a syntax error. Others, such as a duplicate entry, depend on what is there.
bool is_about_definitions(const database::SqlError& error);

}  // namespace logquake::scenario
