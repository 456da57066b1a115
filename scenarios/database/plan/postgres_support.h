// What the other systems need of the PostgreSQL model. scenarios/postgres supplies it, so that a kit
// without that system links without the model.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "harness/endpoint/door.h"
#include "models/cluster.h"
#include "models/database/values/sql_error.h"
#include "sim/base/setting_table.h"

namespace logquake::scenario {

class DatabaseTrial;
class TrialServer;
struct KafkaPlan;
struct Pipeline;

struct PostgresSupport {
  /// What the server makes of its postgresql.conf.
  SettingsReport (*check_conf)(const ClusterDatabaseServer& server);
  /// As the server's files set it; empty where they do not.
  std::string (*configured)(const ClusterSettings& cluster, const ClusterDatabaseServer& server,
                            const std::string& name);
  database::SqlStatus (*check_syntax)(std::string_view statement);
  std::unique_ptr<TrialServer> (*trial)(const ClusterDatabaseServer& server);
  /// Gives the servers' tables and databases their host and effective settings.
  void (*describe)(const KafkaPlan& plan, const DatabaseTrial& databases, Pipeline& pipeline);
  Cluster::PostgresProgram program;
  Door (*door)(const ClusterDatabaseServer& server, const std::string& database);
};

}  // namespace logquake::scenario
