// One server of a DatabaseTrial: an engine without node, disk or network.
#pragma once

#include <functional>

#include "models/database/values/engine_kind.h"
#include "models/database/values/schema.h"
#include "scenarios/database/plan/database_trial.h"

namespace logquake::scenario {

/// Databases have their plain names here.
class TrialServer {
 public:
  struct Loaded {
    std::vector<RefusedStatement> refused{};
    std::optional<ScriptNotice> notice{};
  };
  /// Executes a statement. Destroying it ends the session.
  using Session = std::function<database::SqlStatus(const std::string& statement)>;

  virtual ~TrialServer() = default;
  virtual Loaded create(const std::string& database, std::string_view sql) = 0;
  virtual Session connect(const std::string& database) = 0;

  virtual std::vector<std::string> databases() = 0;
  virtual std::vector<DatabaseTrial::Account> accounts() = 0;
  virtual std::vector<std::string> tables(const std::string& database) = 0;
  virtual const database::TableSchema* schema(const std::string& database,
                                              const std::string& table) = 0;
  virtual bool has_rows(const std::string& database, const std::string& table) = 0;
  virtual bool is_view(const std::string& database, const std::string& name) = 0;
  virtual const database::EngineKind& engine() const { return database::mariadb_engine; }
  virtual std::string setting(const std::string& /*name*/) { return {}; }
};

std::unique_ptr<TrialServer> mariadb_trial(database::EngineSettings settings);

/// Where the rows of "COPY t FROM STDIN;\nROWS" begin; for any other statement, its size.
std::size_t copy_data_offset(std::string_view statement);
/// Where `name` stands as a word of its own, in any case; npos where it does not.
std::size_t find_word(std::string_view text, std::string_view name);
/// The place in the statement that the error is about: where its syntax ends, or the first name
/// that the message quotes ("Unknown column 'name' in 'field list'").
std::size_t error_offset(std::string_view sql, const database::SqlError& error);

}  // namespace logquake::scenario
