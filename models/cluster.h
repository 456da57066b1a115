// A Kafka platform: puts ZooKeeper, brokers, databases and Connect workers on the nodes of one
// simulation, by name.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/broker/release.h"
#include "models/database/values/engine_kind.h"
#include "sim/base/result.h"
#include "sim/network/connection.h"
#include "sim/simulation.h"

namespace logquake::connect {
struct WorkerSettings;
}
namespace logquake::kafka {
class RequestFaults;
struct BrokerConfig;
}  // namespace logquake::kafka
namespace logquake::database {
struct ServerSettings;
}
namespace logquake::postgres {
struct ServerSettings;
}

namespace logquake {

/// One database of a server and the SQL that makes its tables.
struct ClusterDatabase {
  std::string name;
  std::string sql;  // statements separated by semicolons; may be empty
};

/// Somebody who may log in to a database server.
struct ClusterAccount {
  std::string user;
  std::string password;
};

struct ClusterDatabaseServer {
  std::string node = "database-1";  // also its host name; the first one is "localhost" too
  std::uint16_t port = 3306;
  std::string user = "root";
  std::string password = "test1357";  // of the tutorials
  std::vector<ClusterDatabase> databases;
  std::vector<ClusterAccount> accounts{};  // more of them; the SQL may make others
  std::vector<std::string> aliases{};      // as URLs call it besides: "mysql:3306"
  std::string my_cnf{};
  std::uint32_t server_id = 1;  // where its my.cnf has none
  std::string primary{};        // of a replica: the server that it follows from its first start
  Duration delay{};             // MASTER_DELAY, or recovery_min_apply_delay

  const database::EngineKind* engine = &database::mariadb_engine;
  // The remaining fields apply only to PostgreSQL.
  std::string postgresql_conf{};
  std::int64_t disk_size = 0;  // bytes for the WAL; zero: no limit
  int postgres_version = 17;
  bool has_decoderbufs = false;
};
inline bool has_wal(const ClusterDatabaseServer& server) { return server.engine->has_wal; }
/// What that server starts with. Its my.cnf is taken as far as it is fit.
database::ServerSettings server_settings_of(const ClusterDatabaseServer& server);

struct ClusterSettings {
  int zookeeper_servers = 1;
  std::string zoo_cfg;            // lines on top of the defaults
  int brokers = 0;                // zero: no Kafka at all, only databases
  std::string broker_properties;  // server.properties, the same for every broker
  std::vector<ClusterDatabaseServer> databases;
  int connect_workers = 0;
  std::string connect_properties;  // connect-distributed.properties
  /// Whether brokers watch for settings that change while they run. Where nobody changes any, a run
  /// has fewer events without.
  bool follows_settings = true;
  /// Lines on top of `broker_properties`, by the broker's number (broker/own_settings.h).
  std::map<int, std::string> own_broker_properties{};
  /// Where the one worker is standalone: what it creates at each start.
  std::optional<std::vector<std::string>> standalone_connectors{};
  bool has_schema_registry = false;
  /// The API versions, setting defaults and features of every broker.
  kafka::Release release = kafka::kafka_3_7();
  /// Of the one simulation that the cluster is placed on. Null: requests cannot be failed on purpose.
  std::shared_ptr<kafka::RequestFaults> request_faults{};
  /// Under KRaft: the voters. They are nodes of their own, or else the first brokers.
  int controllers = 1;
  bool has_separate_controllers = false;
  /// Connect workers start only once this is true, so that they create no declared topic. May be null.
  std::shared_ptr<const bool> have_topics_been_created{};
  /// The last result of broker_config_of(), and the text that it is of.
  mutable std::pair<std::string, std::shared_ptr<const kafka::BrokerConfig>> parsed_brokers{};
  /// PostgreSQL primaries that a failover has replaced: they do not start again. May be null.
  std::shared_ptr<const std::set<std::string>> fenced_servers{};
  /// See connect::WorkerConfig::new_sources and postgres::ServerSettings::is_warming_up.
  std::shared_ptr<const std::set<std::string>> new_sources{};
  std::shared_ptr<const bool> is_warming_up{};
  /// No broker starts on these nodes while they are in the set. It may be null.
  std::shared_ptr<const std::set<std::string>> absent_brokers{};
};

/// What that PostgreSQL server of the cluster starts with.
postgres::ServerSettings postgres_settings_of(const ClusterSettings& cluster,
                                              const ClusterDatabaseServer& server);

/// `broker_properties` with the release's defaults, parsed once. Null if they are invalid.
std::shared_ptr<const kafka::BrokerConfig> broker_config_of(const ClusterSettings& cluster);

/// What `invoke` calls to stop a broker's process in order; its argument is the broker's node.
inline constexpr std::string_view stop_broker_action = "stop-broker";
/// The same after its server.properties was edited: "broker-1 inter.broker.protocol.version=3.7".
inline constexpr std::string_view reconfigure_broker_action = "reconfigure-broker";

/// The same for a Connect worker.
inline constexpr std::string_view stop_worker_action = "stop-worker";

/// Names, addresses and what "localhost" means. A value; place() makes the nodes.
class Cluster {
 public:
  explicit Cluster(ClusterSettings settings) : settings_(std::move(settings)) {}

  const ClusterSettings& settings() const { return settings_; }
  std::vector<std::string> zookeeper_nodes() const;   // "zookeeper-1" ...
  std::vector<std::string> broker_nodes() const;      // "broker-1" ...
  std::vector<std::string> controller_nodes() const;  // "controller-1" ..., if they are separate
  std::vector<std::string> connect_nodes() const;     // "connect-1" ...
  std::vector<sim::Address> bootstrap_servers() const;

  connect::WorkerSettings worker_settings() const;
  /// Where the first worker takes requests, as its `listeners` say.
  sim::Address connect_address() const;

  /// The server that a JDBC URL's "host:port" means: "localhost:3306", "database-1:3306".
  /// Errors: not_found, listing those that exist.
  Result<sim::Address> resolve_database(std::string_view host_and_port) const;
  /// The brokers that one entry of bootstrap.servers means: "localhost:9092" is all of them.
  /// Errors: not_found, listing those that exist.
  Result<std::vector<sim::Address>> resolve_brokers(std::string_view host_and_port) const;

  /// What is wrong with the settings' texts, without running anything: properties, SQL.
  std::vector<std::string> problems() const;

  /// What is wrong with an argument of reconfigure_broker_action. Errors: not_found, invalid_argument.
  Status try_reconfiguration(std::string_view argument) const;

  /// Adds the nodes, ZooKeeper first, and starts their programs.
  void place(sim::Simulation& simulation) const;

  /// Internal: the same without linking PostgreSQL. `postgres` may be null if no server needs it.
  using PostgresProgram = sim::Program (*)(const ClusterSettings&, const ClusterDatabaseServer&);
  void place_with(sim::Simulation& simulation, PostgresProgram postgres) const;

 private:
  void place_brokers(sim::Simulation& simulation) const;
  void place_workers(sim::Simulation& simulation) const;
  ClusterSettings settings_;
};

}  // namespace logquake
