#include "scenarios/platform/workloads/kafka_actions.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/kraft/kraft_cluster.h"
#include "models/broker/request_fault.h"
#include "models/connect/worker/rest.h"
#include "models/database/client/database_client.h"
#include "models/database/execution/script.h"
#include "models/database/sql/parser.h"
#include "models/database/values/engine_kind.h"
#include "models/postgres/sql/lexer.h"
#include "models/protocol/controller_ids.h"
#include "models/zookeeper/client/zookeeper_client.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/tree/session_tracker.h"
#include "models/zookeeper/wire/messages.h"
#include "scenarios/common/database_users.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/connect/workloads/command_workload.h"
#include "scenarios/database/plan/trial_server.h"
#include "scenarios/kafka/workloads/admin_actions.h"
#include "scenarios/platform/workloads/cluster_operations.h"
#include "scenarios/platform/workloads/operator.h"
#include "sim/base/format.h"
#include "sim/injector.h"

namespace logquake::scenario {
namespace {

constexpr Duration patience = 30s;              // chosen: a person at the keyboard
constexpr std::uint16_t zookeeper_port = 2181;  // of the cluster's servers

/// What one call does, blocking, on the operator's machine; returns its outcome.
using Deed = std::function<std::string(sim::Node&)>;

std::string restart_connector(sim::Node& node, const sim::Address& worker,
                              const std::string& name) {
  const auto answer = connect::call_rest(
      node, worker,
      {.method = "POST", .path = "/connectors/" + name + "/restart?includeTasks=true", .body = {}},
      patience);
  if (!answer) return to_string(answer.error());
  return answer->status < 300 ? "done" : format("{} {}", answer->status, answer->body);
}

std::string drop_table(sim::Node& node, const database::ConnectionSettings& server,
                       const std::string& table) {
  auto client = database::DatabaseClient::connect(node, server);
  if (!client) return client.error().message;
  const auto dropped = client->execute("DROP TABLE " + table);
  return dropped ? "done" : dropped.error().message;
}

// Takes the session over and closes it; whether it was still there, or why that is not known.
Result<bool> take_over_and_close(sim::Node& node, const std::string& server,
                                 zookeeper::SessionId session) {
  auto connection = node.connect({server, zookeeper_port}, patience);
  if (!connection) return connection.error();
  zookeeper::ConnectRequest take_over;
  take_over.timeout = 30'000;
  take_over.session = session;
  take_over.password = zookeeper::session_password(session);
  if (auto sent = connection->send(std::move(take_over)); !sent) return sent.error();
  zookeeper::Request close;
  close.xid = 1;
  close.operation.op = zookeeper::OpCode::close_session;
  if (auto sent = connection->send(std::move(close)); !sent) return sent.error();
  const auto answer = connection->receive(patience);
  if (!answer) return answer.error();
  const auto* taken = answer->as<zookeeper::ConnectResponse>();
  if (taken == nullptr || taken->session != session) return false;
  // The server hangs up when the session is closed, or when its owner takes it back before.
  while (connection->receive(patience)) {
  }
  return true;
}

// Whoever knows a session's id knows its password (Z-SE-2); to take it over and to close it is how
// people have always expired sessions in tests.
std::string expire_session(sim::Node& node, const std::string& server,
                           zookeeper::SessionId session) {
  constexpr int attempts = 5;  // chosen: the owner takes it back once, if at all
  for (int attempt = 0; attempt < attempts; ++attempt) {
    const auto was_there = take_over_and_close(node, server, session);
    if (!was_there) return to_string(was_there.error());
    if (!*was_there) return attempt > 0 ? "done" : "the session is gone already";
  }
  return "its owner takes it back each time";
}

// Knows the session's id, but not its password (Z-SE-13).
std::string impersonate(sim::Node& node, const std::string& server, zookeeper::SessionId session) {
  auto connection = node.connect({server, zookeeper_port}, patience);
  if (!connection) return to_string(connection.error());
  zookeeper::ConnectRequest take_over;
  take_over.timeout = 30'000;
  take_over.session = session;
  take_over.password = Bytes(16);
  if (auto sent = connection->send(std::move(take_over)); !sent) return to_string(sent.error());
  const auto answer = connection->receive(patience);
  if (!answer) return to_string(answer.error());
  const auto* told = answer->as<zookeeper::ConnectResponse>();
  return told != nullptr && told->session == session ? "done" : "refused";
}

std::string remove_znode(sim::Node& node, const std::vector<sim::Address>& servers,
                         const std::string& path) {
  zookeeper::ZooKeeperClient tool(node, {.servers = servers});
  tool.open_session();
  if (!tool.wait_until_connected(patience)) return "ZooKeeper does not answer";
  const auto removed = tool.remove(path);
  return removed ? "done" : to_string(removed.error());
}

/// The session that each client has now, as ZooKeeper's facts tell it.
class Sessions {
 public:
  void on_fact(const sim::TraceEvent& event) {
    if (const auto* created = event.as<zookeeper::SessionCreated>()) {
      sessions_[created->client] = {std::string(event.node_name), created->session};
    } else if (const auto* closed = event.as<zookeeper::SessionClosed>()) {
      std::erase_if(sessions_,
                    [&](const auto& entry) { return entry.second.session == closed->session; });
    }
  }
  struct Open {
    std::string server;
    zookeeper::SessionId session;
  };
  std::optional<Open> of(const std::string& client) const {
    const auto found = sessions_.find(client);
    if (found == sessions_.end()) return std::nullopt;
    return found->second;
  }

 private:
  std::map<std::string, Open> sessions_;
};

/// What an action works on.
struct Operations {
  sim::Simulation& simulation;
  const KafkaPlan& plan;
  std::shared_ptr<Sessions> sessions;
};

/// Something that an `invoke` may do, by its name.
struct Action {
  std::string_view name;
  std::string_view about;
  /// Begins it and returns at once. Errors: not_found where the argument names nothing. Null for
  /// what the cluster does itself.
  Status (*begin)(const Operations& on, std::string_view name, const std::string& argument);
};

/// Starts the deed in a task of the operator's.
Status begin(sim::Simulation& simulation, std::string_view action, const std::string& argument,
             Deed deed) {
  sim::Node* node = simulation.find_node(std::string(operator_node));
  if (node == nullptr || simulation.state_of(node->id()) != sim::Simulation::NodeState::up)
    return Error{ErrorCode::unreachable, "the operator's machine does not run"};
  node->spawn(std::string(action), [node, action, argument, deed = std::move(deed)] {
    auto outcome = deed(*node);
    node->record(OperatorActed{std::string(action), argument, std::move(outcome)});
  });
  return {};
}

Status begin_restart(const Operations& on, std::string_view name, const std::string& connector) {
  const auto& names = on.plan.operations.names;
  if (std::find(names.begin(), names.end(), connector) == names.end())
    return Error{ErrorCode::not_found, format("no connector is called \"{}\"", connector)};
  return begin(on.simulation, name, connector,
               [worker = on.plan.operations.connect, connector](sim::Node& node) {
                 return restart_connector(node, worker, connector);
               });
}

Status begin_drop(const Operations& on, std::string_view name, const std::string& argument) {
  const auto dot = std::min(argument.find('.'), argument.size());
  const auto server = connection_to(on.plan, argument.substr(0, dot));
  if (!server || dot == argument.size()) {
    return Error{ErrorCode::not_found,
                 format("expected DATABASE.TABLE of this scenario, found \"{}\"", argument)};
  }
  return begin(on.simulation, name, argument,
               [server = *server, table = argument.substr(dot + 1)](sim::Node& node) {
                 return drop_table(node, server, table);
               });
}

std::string run_sql(sim::Node& node, const database::ConnectionSettings& server,
                    const std::string& script) {
  auto client = database::DatabaseClient::connect(node, server);
  if (!client) return to_string(client.error());
  for (const auto statement : statements_in(script, client->engine())) {
    const auto answer = client->execute(statement);
    if (!answer) return to_string(answer.error());
    if (answer->has_columns())
      node.record(
          CommandRan{format("{} -h {}", client->engine().client_program, server.address.host),
                     database::printed(answer)});
  }
  return "done";
}

Status begin_sql(const Operations& on, std::string_view name, const std::string& argument) {
  const auto server = server_for_sql(on.plan, argument);
  if (!server) return server.error();
  auto login = as_operator(**server);
  if ((*server)->engine->has_schemas) {  // a session belongs to one database
    const auto* primary = server_named(on.plan.cluster, (*server)->primary);
    const auto target = argument.substr(0, argument.find(':'));
    login.database = target == (*server)->node
                         ? (primary != nullptr ? primary : *server)->databases.front().name
                         : without_server(target);
  }
  return begin(on.simulation, name, argument,
               [login, script = argument.substr(argument.find(':') + 1)](sim::Node& node) {
                 return run_sql(node, login, script);
               });
}

Status begin_removal(const Operations& on, std::string_view name, const std::string& path) {
  std::vector<sim::Address> servers;
  for (const auto& server : Cluster(on.plan.cluster).zookeeper_nodes())
    servers.push_back({server, zookeeper_port});
  if (servers.empty()) return Error{ErrorCode::not_found, "this cluster has no ZooKeeper"};
  return begin(on.simulation, name, path,
               [servers, path](sim::Node& node) { return remove_znode(node, servers, path); });
}

template <bool adds>
Status begin_voter_change(const Operations& on, std::string_view name, const std::string& voter) {
  const auto& settings = on.plan.cluster;
  if (!settings.release.features.kraft)
    return Error{ErrorCode::not_found, "this cluster has no KRaft quorum"};
  const Cluster cluster(settings);
  auto hosts =
      settings.has_separate_controllers ? cluster.controller_nodes() : cluster.broker_nodes();
  hosts.resize(static_cast<std::size_t>(settings.controllers));
  const auto found = std::ranges::find(hosts, voter);
  if (found == hosts.end())
    return Error{ErrorCode::not_found,
                 format("expected a controller from {} to {}", hosts.front(), hosts.back())};
  const auto first =
      settings.has_separate_controllers ? kafka::before_controller_ids.value() + 1 : 1;
  const kafka::BrokerId id(first + static_cast<std::int32_t>(found - hosts.begin()));
  return begin(on.simulation, name, voter, [hosts, id](sim::Node& node) {
    const auto error = kafka::kraft::request_voter_change(node, hosts, {id, adds});
    return std::string(error == kafka::ErrorCode::none ? "done" : name_of(error));
  });
}

/// As an administrator, with the admin client.
template <std::string (*deed)(kafka::Admin&, const AdminOrder&)>
Status begin_as_admin(const Operations& on, std::string_view name, const std::string& argument) {
  const auto order = read_order(argument);
  if (!order) return Error{ErrorCode::not_found, order.error().message};
  return begin(on.simulation, name, argument,
               [config = on.plan.operations.admin, order = *order](sim::Node& node) {
                 auto admin = kafka::Admin::create(node, config);
                 return admin ? deed(*admin, order) : to_string(admin.error());
               });
}

/// At the operator's terminal; what is printed is stated as it is for a load of commands.
Status begin_typing(const Operations& on, std::string_view name, const std::string& line) {
  auto* node = on.simulation.find_node(std::string(operator_node));
  auto typed = kafka::tools::read_commands(line);
  if (node == nullptr || typed.commands.size() != 1 || typed.commands[0].tool.empty())
    return Error{ErrorCode::not_found, format("expected one command, found \"{}\"", line)};
  node->spawn(std::string(name), [node, command = std::move(typed.commands[0]),
                                  workload = CommandWorkload{.cluster = on.plan.cluster}] {
    run_command(*node, command, workload, std::make_shared<Progress>());
  });
  return {};
}

/// With the ZooKeeper session that the node of the argument has now.
template <std::string (*deed)(sim::Node&, const std::string& server, zookeeper::SessionId)>
Status begin_with_session(const Operations& on, std::string_view name, const std::string& target) {
  auto owner = target;
  if (target == "crashed") {
    for (const auto id : on.simulation.injector().resolve(target))
      owner = on.simulation.node(id).name();
  }
  const auto open = on.sessions->of(owner);
  if (!open)
    return Error{ErrorCode::not_found, format("\"{}\" has no ZooKeeper session now", owner)};
  return begin(on.simulation, name, owner,
               [open = *open](sim::Node& node) { return deed(node, open.server, open.session); });
}

/// To add an action: give it a row here.
constexpr auto action_table = std::to_array<Action>({
    {"restart-connector", "argument: a connector; restarts it and its tasks", begin_restart},
    {"drop-table", "argument: DATABASE.TABLE; drops the table", begin_drop},
    {run_sql_action,
     "argument: \"database-2: STOP SLAVE; RESET SLAVE ALL\"; executes the statements on that "
     "server, or in that PostgreSQL database",
     begin_sql},
    {"expire-session", "argument: a node, or `crashed`; closes its current ZooKeeper session",
     begin_with_session<expire_session>},
    {stop_broker_action,
     "argument: a broker's node, or a role such as `leader-of:orders-0`; shuts the broker down "
     "gracefully, and its supervisor restarts it",
     nullptr},
    {stop_worker_action,
     "argument: a Connect worker's node; the worker stops its tasks, leaves its group and exits, "
     "and its supervisor restarts it",
     nullptr},
    {reconfigure_broker_action,
     "argument: \"broker-1 inter.broker.protocol.version=3.7\"; writes the setting to the broker's "
     "server.properties and restarts it gracefully",
     nullptr},
    {"remove-znode",
     "argument: a ZooKeeper path; deletes the znode (\"/controller\" forces a controller election)",
     begin_removal},
    {"add-controller", "argument: a controller, \"controller-2\"; makes it a KRaft voter again",
     begin_voter_change<true>},
    {"remove-controller",
     "argument: a controller; removes it from the KRaft voters, which must be dynamic",
     begin_voter_change<false>},
    {create_topic_action,
     "argument: \"orders partitions=3 replicas=2 retention.ms=60000\"; creates the topic",
     begin_as_admin<create_topic>},
    {"delete-topic", "argument: a topic; deletes it", begin_as_admin<delete_topic>},
    {"grow-topic", "argument: \"orders partitions=6\"; adds partitions up to that total",
     begin_as_admin<grow_topic>},
    {move_partition_action,
     "argument: \"orders-0 to=2,3\"; reassigns the partition to those brokers; \"orders-0\" "
     "cancels a reassignment in progress",
     begin_as_admin<move_partition>},
    {"elect-leader",
     "argument: \"orders-0\" elects the preferred leader; \"orders-0 unclean\" elects any replica "
     "if no in-sync replica is left",
     begin_as_admin<elect_leader>},
    {"delete-records",
     "argument: \"orders-0 before=100\" deletes the records below that offset; \"orders-0\" "
     "deletes all committed records",
     begin_as_admin<delete_records>},
    {set_topic_action,
     "argument: \"orders retention.ms=60000 segment.bytes=\"; changes topic settings; an empty "
     "value restores the default",
     begin_as_admin<set_topic>},
    {set_brokers_action,
     "argument: \"all log.retention.ms=60000\" or \"broker-1 ...\"; changes dynamic broker "
     "settings",
     begin_as_admin<set_brokers>},
    {run_command_action,
     "argument: a Kafka command line, \"kafka-topics.sh --describe --bootstrap-server "
     "localhost:9092\"; its output appears in the timeline",
     begin_typing},
    {ledger::leads_to_name,
     "argument: \"from=orders to=shop.orders match=value:id times=once\"; adds that invariant to a "
     "served session",
     nullptr},
    {"impersonate",
     "argument: a node; another client tries to resume its ZooKeeper session with a wrong password",
     begin_with_session<impersonate>},
    {kafka::fail_requests_action,
     "argument: \"Produce error=NOT_ENOUGH_REPLICAS count=3\"; brokers answer requests of that API "
     "with an error, late or not at all",
     nullptr},
    {kafka::clear_request_faults_action,
     "argument: an API, or nothing for all; ends what fail-requests began", nullptr},
});

}  // namespace

std::optional<database::ConnectionSettings> connection_to(const KafkaPlan& plan,
                                                          std::string_view database) {
  for (const auto& server : plan.cluster.databases) {
    for (const auto& each : server.databases) {
      if (database_key(plan.cluster, server.node, each.name) != database) continue;
      auto login = as_operator(server);
      login.database = each.name;
      return login;
    }
  }
  return std::nullopt;
}

std::vector<std::string_view> statements_in(std::string_view script,
                                            const database::EngineKind& engine) {
  std::vector<std::string_view> statements;
  if (&engine == &database::mariadb_engine) {
    for (const auto& part : database::split_script(script)) statements.push_back(part.sql);
    return statements;
  }
  while (postgres::token_at(script, 0)) {
    const auto end = postgres::find_token(script, 0, ";");
    const bool is_last = !end || copy_data_offset(script) < script.size();
    statements.push_back(is_last ? script : script.substr(0, end.end()));
    script.remove_prefix(statements.back().size());
  }
  return statements;
}

Result<const ClusterDatabaseServer*> server_for_sql(const KafkaPlan& plan,
                                                    const std::string& argument) {
  const auto colon = argument.find(':');
  const auto* server = server_named(plan.cluster, argument.substr(0, colon));
  const auto* host = server_of(plan.cluster, argument.substr(0, colon));
  if (server == nullptr && host != nullptr && host->engine->has_schemas) server = host;
  if (colon == std::string::npos || server == nullptr) {
    return Error{ErrorCode::not_found,
                 format("expected \"SERVER: statements\" with a database server of this scenario, "
                        "found \"{}\"",
                        argument.substr(0, colon))};
  }
  for (const auto statement :
       statements_in(std::string_view(argument).substr(colon + 1), *server->engine)) {
    if (const auto refused = syntax_error(statement, *server->engine, plan.postgres))
      return Error{ErrorCode::not_found, to_string(refused->error)};
  }
  return server;
}

std::vector<Choice> kafka_actions() {
  std::vector<Choice> choices;
  for (const auto& action : action_table)
    choices.push_back({std::string(action.name), std::string(action.about)});
  std::ranges::move(cluster_operation_choices(), std::back_inserter(choices));
  return choices;
}

void add_kafka_actions(sim::Simulation& simulation, const KafkaPlan& plan) {
  const Operations operations{simulation, plan, std::make_shared<Sessions>()};
  simulation.trace().subscribe_selective(
      [sessions = operations.sessions](const sim::TraceEvent& event) { sessions->on_fact(event); });
  for (const auto& action : action_table) {
    if (action.begin == nullptr) continue;
    simulation.injector().add_action(
        std::string(action.name), [operations, &action](std::string_view argument) {
          return action.begin(operations, action.name, std::string(argument));
        });
  }
}

}  // namespace logquake::scenario
