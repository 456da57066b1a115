// One database server of a drafted scenario, and the search for its tables.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "app/init/project.h"
#include "app/init/row_changes.h"
#include "models/database/values/engine_kind.h"

namespace logquake::connect {
struct CdcSettings;
}

namespace logquake::scenario::init {

/// Where a server is defined. Both pointers are null if no file has it.
struct ServerSite {
  std::string host;
  const Deployment* deployment = nullptr;
  const config::ComposeService* service = nullptr;
  bool is_proven = true;   // false: the server may have other settings than the project's files
  std::string named_at{};  // "FILE:LINE" of its address
};

/// A setting of a server that is not proven, with the value that its files or a usual server have.
struct DurabilitySetting {
  std::string name;
  std::string safe;
  std::string unsafe;
};
/// Adds the safe value to `lines`, which become the table's `key`, and the other as an alternative.
void assume_durable(const ServerSite& site, const DurabilitySetting& setting, std::string_view key,
                    std::vector<std::string>& lines, DraftTable& table);

/// Records that the columns of table `name`, shown as `label`, are invented. The name may be a
/// misspelling of one of `defined`, the tables beside it.
void guess_columns(const std::string& label, const std::string& name,
                   const std::vector<std::string>& defined, DraftTable& server);

/// A PostgreSQL `table` outside the schema public is "schema.table", and "schema." is any there.
class DraftedServer {
 public:
  virtual ~DraftedServer() = default;

  /// Looks for the table in SQL files, then in documents and source code. An empty name means any
  /// table. False if nothing defines it.
  virtual bool find_table(const std::string& database, const std::string& table,
                          bool needs_database_name) = 0;
  virtual void invent_table(const std::string& database, const std::string& table,
                            const std::string& columns) = 0;
  virtual void create_database(const std::string& database) = 0;
  /// Provides what Debezium needs, once its tables exist.
  virtual void prepare_capture(const connect::CdcSettings& capture) = 0;
  /// Adds the [[database]] table.
  virtual void finish() = 0;

  virtual std::vector<std::string> databases() const = 0;
  virtual std::vector<std::string> tables_of(const std::string& database) const = 0;
  /// See row_changes().
  virtual Result<std::vector<std::string>> changes(const std::string& database,
                                                   const std::string& table,
                                                   WantedChanges wanted) = 0;
};

/// `database` is the default one.
std::unique_ptr<DraftedServer> draft_mysql(const Project& project, Draft& draft,
                                           const ServerSite& site, const std::string& database,
                                           bool runs_scripts);
std::unique_ptr<DraftedServer> draft_postgres(const Project& project, Draft& draft,
                                              const ServerSite& site, const std::string& database);
/// Calls one of the two above.
std::unique_ptr<DraftedServer> draft_server(const database::EngineKind& engine,
                                            const Project& project, Draft& draft,
                                            const ServerSite& site, const std::string& database,
                                            bool runs_scripts);

}  // namespace logquake::scenario::init
