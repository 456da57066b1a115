// Which server a connector's or a program's settings mean, and how a program logs in to it.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/init/database.h"
#include "app/init/program_layout.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/connect/plan/placed_connector.h"

namespace logquake::scenario::init {

class ServerSites {
 public:
  explicit ServerSites(const Project& project);

  /// The connector must have a login. Ask for sources before sinks.
  const ServerSite& of(const PlacedConnector& connector);
  /// The primaries in the first deployment of each engine.
  std::vector<std::string> main_hosts() const;

 private:
  struct Service {
    const Deployment* deployment;
    config::ComposeService definition;
    const database::EngineKind* engine;
    bool is_main;
  };
  const Service* service_of(const PlacedConnector& connector) const;
  std::string new_host(const PlacedConnector& connector) const;

  std::vector<Service> services_;
  std::map<std::string, ServerSite> sites_;  // by engine, host and port
};

struct ProgramLogin {
  std::string source;  // the file or service that has it
  std::string user{};  // empty: not known
  std::optional<std::string> password{};
};

struct ProgramDatabase {
  const database::EngineKind* engine = &database::mariadb_engine;
  std::string host;  // "localhost" for any name of the loopback address
  std::string port;
  std::string name;
  ProgramLogin login;
};

/// At most one for each engine whose driver the program has. Its variables count first, then its
/// configuration files, then its code.
std::vector<ProgramDatabase> databases_of(const Project& project, const FoundProgram& program);
/// The user and password that it gives Kafka.
std::optional<ProgramLogin> sasl_login_of(const Project& project, const FoundProgram& program);

}  // namespace logquake::scenario::init
