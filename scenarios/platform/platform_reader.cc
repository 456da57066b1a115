#include "scenarios/platform/platform_reader.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "models/broker/config.h"
#include "models/connect/jdbc/jdbc_login.h"
#include "models/connect/jdbc/jdbc_settings.h"
#include "models/connect/plugins/connector_request.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/worker/worker_config.h"
#include "models/database/server/my_cnf.h"
#include "models/zookeeper/zoo_cfg.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/kafka/plan/broker_reader.h"
#include "scenarios/platform/kafka_keys.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

// An ensemble's zoo.cfg lists its servers: here that says how many there are.
void read_zookeeper(TableReader& table, ClusterSettings& cluster) {
  read_settings(table, "zoo_cfg", UnknownSetting::fails, zookeeper::check_zoo_cfg);
  const auto placed = table.placed_text("zoo_cfg");
  std::int64_t listed = 0;
  std::size_t begin = 0;
  while (begin < placed.text.size()) {
    const auto end = std::min(placed.text.find('\n', begin), placed.text.size() - 1) + 1;
    const auto line = placed.text.substr(begin, end - begin);
    if (!line.starts_with("server.")) {
      cluster.zoo_cfg += line;
    } else if (line.find("observer") != std::string::npos) {
      placed.add_problem(table.problems(), begin,
                         "cluster.zoo_cfg: observers are for scenarios with [zookeeper]");
    } else {
      ++listed;
    }
    begin = end;
  }
  const auto servers =
      table.integer("zookeeper", std::max<std::int64_t>(listed, 1), 1, most_zookeeper_servers);
  if (listed > 0 && servers != listed) {
    table.fail("zookeeper", format("expected {}, as many as zoo_cfg has server.N lines, found {}",
                                   listed, servers));
  }
  cluster.zookeeper_servers = static_cast<int>(servers);
}

void read_server_settings(TableReader& table, ClusterDatabaseServer& server) {
  const auto my_cnf = table.placed_text("my_cnf");
  if (my_cnf.text.empty()) return;
  if (!server.my_cnf.empty()) {
    table.fail(
        "my_cnf",
        format("{} has its my.cnf from an earlier [[database]]: expected one for each `server`",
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

// Connectors name the machines of where they come from: "jdbc:mysql://mysql:3306/shop". The
// database's name tells which is meant.
void call_server(ClusterSettings& cluster, const PlacedConnector& connector,
                 const connect::ConnectorLogin& login, Problems& problems) {
  auto* server = server_of(cluster, login.database);
  const bool takes_any =
      server == nullptr && connector.is_log_based() && cluster.databases.size() == 1;
  if (takes_any) server = &cluster.databases.front();
  if (server == nullptr || Cluster(cluster).resolve_database(login.host_and_port)) return;
  server->aliases.push_back(login.host_and_port);
  connector.tell(problems, connector.is_log_based() ? "database.hostname" : "connection.url",
                 format("{} is taken for {}, {}", login.host_and_port, server->node,
                        takes_any ? "the only server"
                                  : format("which has the database \"{}\"", login.database)));
}

// What Connect itself would say against a connector that is posted to it.
void judge(const PlacedConnector& connector, const std::string& usual_name,
           const ClusterSettings& cluster, Problems& problems) {
  const auto resolve = [&cluster](std::string_view where) {
    return Cluster(cluster).resolve_database(where);
  };
  const auto& text = connector.text;
  for (auto problem : connect::check_connector(text.text, resolve, "connect-cluster", usual_name)) {
    const auto offset = problem.line > 0 ? text.offset_of(problem.line, problem.column) : 0;
    problem.line = 0;  // it is told where the file has it
    // Connect lists what it has in the words of Java; what is expected says the same.
    if (!problem.expected.empty())
      problem.message.resize(
          std::min(problem.message.find(", available connectors are: "), problem.message.size()));
    const auto message = format("{}: {}", connector.path, to_string(problem));
    if (problem.is_warning) {
      text.add_notice(problems, offset, message);
    } else {
      text.add_problem(problems, offset, message);
    }
  }
}

// Connect creates topics with settings such as topic.creation.default.min.insync.replicas.
void note_created_topics(const std::map<std::string, std::string>& settings, KafkaPlan& plan) {
  for (const auto& [name, value] : settings) {
    const auto in_sync =
        name.ends_with(".min.insync.replicas") ? number_value<int>(value) : std::nullopt;
    if (!in_sync) continue;
    plan.durability.min_insync_replicas = std::min(plan.durability.min_insync_replicas, *in_sync);
    plan.most_min_insync = std::max(plan.most_min_insync, *in_sync);
  }
}

}  // namespace

void read_cluster(TableReader& root, KafkaPlan& plan) {
  auto table = root.table("cluster");
  if (!table) return;
  auto& cluster = plan.cluster;
  read_zookeeper(*table, cluster);
  cluster.brokers = static_cast<int>(table->integer("brokers", 3, 1, most_brokers));
  read_racks(*table, plan);
  plan.sends_bytes = table->boolean("as_bytes", false);
  cluster.broker_properties = settings_text(*table, "properties").text;
  plan.operations.brokers = cluster.brokers;
  plan.is_administered = table->boolean("administered", false);
  plan.operations.admin = {
      {"bootstrap.servers", addresses_text(Cluster(cluster).bootstrap_servers())},
      {"client.id", "operator"}};
  const auto report =
      read_settings(*table, "properties", UnknownSetting::fails, kafka::check_broker_settings);
  const auto config = kafka::BrokerConfig::from(report.settings);
  if (!config) {
    if (report.ok()) table->fail("properties", config.error().message);
    return;
  }
  plan.durability = {
      .replicas = config->default_replication_factor,
      .min_insync_replicas = config->topic_defaults.min_insync_replicas,
      .unclean_leader_election = config->topic_defaults.unclean_leader_election_enable};
  plan.most_min_insync = config->topic_defaults.min_insync_replicas;
}

void read_topics(TableReader& root, KafkaPlan& plan) {
  auto& durability = plan.durability;
  for (auto& table : root.tables("topic")) {
    kafka::NewTopic topic;
    topic.name = table.required_text("name");
    topic.partitions =
        static_cast<std::int32_t>(table.integer("partitions", -1, 1, most_partitions));
    topic.replication = static_cast<std::int16_t>(table.integer("replicas", -1, 1, most_brokers));
    const auto report =
        read_settings(table, "properties", UnknownSetting::fails, kafka::check_topic_settings);
    topic.configs = report.settings;
    if (const auto valid = kafka::TopicConfig{}.with(topic.configs); !valid) {
      if (report.ok()) table.fail("properties", valid.error().message);
    } else if (topic.configs.contains("min.insync.replicas")) {
      durability.min_insync_replicas =
          std::min(durability.min_insync_replicas, valid->min_insync_replicas);
      plan.most_min_insync = std::max(plan.most_min_insync, valid->min_insync_replicas);
      if (!plan.is_administered && topic.replication >= valid->min_insync_replicas)
        plan.own_min_insync[topic.name] = valid->min_insync_replicas;
    }
    if (topic.replication > 0)
      durability.replicas = std::min<int>(durability.replicas, topic.replication);
    if (plan.cluster.brokers == 0) root.fail("topic", "a topic needs a [cluster]");
    plan.operations.topics.push_back(std::move(topic));
  }
}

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
    const auto user = table.text("user", server->user);
    const auto password = table.text("password", server->password);
    if (table.has("user") || table.has("password")) users.admit(*server, user, password);
    const auto sql = table.placed_text("sql");
    const bool is_new = server_of(plan.cluster, name) == nullptr;
    if (!is_new && sql.text.empty() && trial.is_made_by_a_script(name)) continue;
    if (!is_new) table.fail("name", format("database \"{}\" stands here twice", name));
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

void read_connect(TableReader& root, KafkaPlan& plan) {
  auto table = root.table("connect");
  if (!table) return;
  plan.cluster.connect_workers = static_cast<int>(table->integer("workers", 1, 1, most_workers));
  const auto properties = settings_text(*table, "properties");
  read_settings(*table, "properties", UnknownSetting::is_told, connect::check_worker_settings);
  const auto servers =
      bootstrap_servers(plan.cluster, properties, "connect.properties", root.problems());
  plan.cluster.connect_properties = properties.text;
  note_created_topics(read_properties(properties.text).values(), plan);
  if (read_properties(properties.text).find("bootstrap.servers") !=
      nullptr)  // the last line counts
    plan.cluster.connect_properties += "\nbootstrap.servers=" + addresses_text(servers) + "\n";
  plan.cluster.has_schema_registry = names_avro(properties.text);
  if (table->boolean("standalone", false)) {
    plan.cluster.standalone_connectors.emplace();
    if (plan.cluster.connect_workers > 1)
      table->fail("workers", format("expected 1 beside standalone = true, found {}",
                                    plan.cluster.connect_workers));
  }
  plan.operations.restarts_failed = table->boolean("restarts_failed", true);
  if (plan.cluster.brokers == 0) root.fail("connect", "Connect needs a [cluster]");
  plan.operations.connect = Cluster(plan.cluster).connect_address();
  const auto worker =
      connect::WorkerConfig::from(Cluster(plan.cluster).worker_settings().properties);
  if (!worker || plan.cluster.connect_workers == 1) return;
  plan.lost_worker_delay = worker->is_eager ? Duration{} : worker->longest_rebalance_delay;
  if (!worker->rest_host.empty()) {
    const auto* entry = "rest.advertised.host.name";
    properties.add_notice(root.problems(),
                          read_properties(properties.text).find(entry)->key_place.offset,
                          format("connect.properties: {}: all {} workers call themselves {}, so "
                                 "that none can reach another; without it each has its own name",
                                 entry, plan.cluster.connect_workers, worker->rest_host));
  }
}

void let_in(const PlacedConnector& connector, KafkaPlan& plan, DatabaseUsers& users,
            Problems& problems) {
  const auto login = connector.login();
  if (!login) return;
  call_server(plan.cluster, connector, *login, problems);
  const auto where = Cluster(plan.cluster).resolve_database(login->host_and_port);
  for (auto& server : plan.cluster.databases) {
    if (where && server.node == where->host) users.admit(server, login->user, login->password);
  }
}

void read_connectors(TableReader& root, KafkaPlan& plan, DatabaseUsers& users) {
  for (auto& table : root.tables("connector")) {
    const auto text = table.placed_text("json");
    const auto name = table.text("name", format("connector-{}", plan.operations.names.size() + 1));
    if (!table.has("json")) {
      table.fail("json", "a connector needs its JSON");
      continue;
    }
    if (text.source != nullptr && text.source->is_missing) continue;
    if (plan.cluster.connect_workers == 0) root.fail("connector", "a connector needs [connect]");
    const auto connector = read_connector(text, name, format("{}.json", table.path()));
    let_in(connector, plan, users, table.problems());
    note_created_topics(connector.config, plan);
    plan.cluster.has_schema_registry |= names_avro(connector.body);
    if (auto& own = plan.cluster.standalone_connectors) own->push_back(connector.body);
    judge(connector, name, plan.cluster, table.problems());
    plan.operations.connectors.push_back(connector.body);
    plan.operations.names.push_back(connector.name);
  }
}

}  // namespace logquake::scenario
