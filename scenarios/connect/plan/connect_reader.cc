#include "scenarios/connect/plan/connect_reader.h"

#include <algorithm>
#include <map>
#include <string_view>

#include "harness/document/patterns.h"
#include "harness/scenario/real_servers.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/data/error_texts.h"
#include "models/connect/generic_sink/sink_delivery.h"
#include "models/connect/jdbc/jdbc_login.h"
#include "models/connect/jdbc/jdbc_settings.h"
#include "models/connect/plugins/connector_check.h"
#include "models/connect/plugins/connector_request.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/plugins/unsimulated_settings.h"
#include "models/connect/worker/worker_config.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/connect/plan/workers_debezium.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/kafka/plan/transaction_needs.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

// Connectors name the machines of where they come from: "jdbc:mysql://mysql:3306/shop". The
// database's name tells which is meant.
void call_server(ClusterSettings& cluster, const PlacedConnector& connector,
                 const connect::ConnectorLogin& login, Problems& problems) {
  auto* server = server_of(cluster, login.database);
  for (auto& each : cluster.databases) {
    if (server != nullptr && server->engine != &connector.engine() &&
        each.engine != server->engine &&
        server_of(cluster, login.database + "@" + each.node) != nullptr)
      server = &each;
  }
  const bool takes_any =
      server == nullptr && connector.is_log_based() && cluster.databases.size() == 1;
  if (takes_any) server = &cluster.databases.front();
  if (server == nullptr || Cluster(cluster).resolve_database(login.host_and_port)) return;
  server->aliases.push_back(login.host_and_port);
  connector.tell(problems, connector.description().host_setting,
                 format("{} is mapped to {}, {}", login.host_and_port, server->node,
                        takes_any ? "the only server"
                                  : format("which has the database \"{}\"", login.database)));
}

// What Connect itself would say against a connector that is posted to it.
void judge(const PlacedConnector& connector, const std::string& usual_name, const KafkaPlan& plan,
           Problems& problems) {
  const auto resolve = [&cluster = plan.cluster](std::string_view where) {
    return Cluster(cluster).resolve_database(where);
  };
  const bool is_exactly_once = has_exactly_once_sources(plan);
  if (const auto unmet = connect::unmet_exactly_once(connector.config, is_exactly_once))
    connector.fail(problems, unmet->key, Phrase("{} Expected {}", unmet->message, unmet->expected));
  if (const std::string key = "transaction.boundary";
      !is_exactly_once && connector.config.contains(key))
    connector.tell(problems, key, "has no effect without exactly.once.source.support=enabled");
  for (const auto& name : connect::unsimulated_settings(connector.config))
    problems.leave_out(format("{} of connector {}: not simulated", name, connector.name));
  if (connector.is_generic_sink())
    problems.leave_out(format("the target of sink {}: {}", connector.name,
                              connect::delivery_of(connector.config).text()));
  const auto& text = connector.text;
  for (auto problem : connect::check_connector_on(
           plan.worker_settings, connect::read_connector_text(text.text, usual_name), resolve,
           "connect-cluster")) {
    const auto offset = problem.line > 0 ? text.offset_of(problem.line, problem.column) : 0;
    problem.line = 0;  // it is told where the file has it
    // Connect lists what it has in the words of Java; what is expected says the same.
    if (!problem.expected.empty())
      problem.message.resize(
          std::min(problem.message.find(connect::error_texts::available_connectors),
                   problem.message.size()));
    const auto message = format("{}: {}", connector.path, to_string(problem));
    const auto cause = problem.invalid_value
                           ? ProblemCause{.kind = ProblemCause::Kind::invalid_value,
                                          .detail = *problem.invalid_value}
                           : ProblemCause{};
    if (problem.is_warning) {
      text.add_notice(problems, offset, message, cause);
    } else {
      text.add_problem(problems, offset, message, cause);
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

std::string read_debezium(const Value& document, TableReader& table, bool is_real) {
  const auto version = workers_debezium(document);
  if (table.value("debezium") != nullptr && !connect::parse_debezium_version(version)) {
    table.fail_expected("debezium", Phrase("a version such as \"3.3\""));
    return {};
  }
  if (const auto* release = table.table_value().find("debezium_release");
      release != nullptr && (is_real || !table.has("debezium")) &&
      connect::parse_debezium_version(release->text()))
    return release->text();
  if (!is_real && table.has("debezium_release"))
    table.problems().notice(
        table.place_of("debezium_release"),
        format(R"(connect.debezium_release needs runtime = "real"; the model of Debezium {} runs)",
               version));
  if (const auto setting = setting_of_debezium_2(document); !is_real && !setting.empty())
    table.problems().inform(
        table.table_value().place,
        format("a connector's {} is not valid in Debezium 3.6, so the workers run 2.7; `debezium` "
               "in [connect] chooses another version",
               setting));
  return is_real && !table.has("plugins") ? connect::newest_debezium : version;
}

}  // namespace

void read_connect(TableReader& root, KafkaPlan& plan) {
  auto table = root.table("connect");
  if (!table) return;
  plan.cluster.connect_workers = static_cast<int>(table->integer("workers", 1, 1, most_workers));
  const auto properties = settings_text(*table, "properties");
  for (const auto* key : {"runtime", "plugins", "debezium_release"})
    table->know(key);  // read by scenarios/real_kafka
  // A real worker judges its own settings, and those of its connectors.
  const bool is_real = runs_real_code(root.table_value(), "connect");
  plan.worker_text = read_properties(properties.text);
  const auto& parsed = plan.worker_text;
  if (!is_real)
    report_settings(*table, "properties", UnknownSetting::is_told,
                    connect::check_worker_settings(parsed));
  const auto servers =
      bootstrap_servers(plan.cluster, properties, parsed, "connect.properties", root.problems());
  plan.cluster.connect_properties = properties.text;
  plan.worker_settings = parsed.values();
  for (const auto& name : connect::unsimulated_settings(plan.worker_settings)) {
    if (!is_real)
      root.problems().leave_out(format("{} of the Connect workers: not simulated", name));
  }
  note_created_topics(plan.worker_settings, plan);
  if (parsed.find("bootstrap.servers") != nullptr)  // the last line counts
    plan.cluster.connect_properties += "\nbootstrap.servers=" + addresses_text(servers) + "\n";
  if (const auto version = read_debezium(root.table_value(), *table, is_real); !version.empty()) {
    plan.worker_settings[connect::worker_debezium_setting] = version;
    if (!is_real)
      plan.cluster.connect_properties +=
          format("\n{}={}\n", connect::worker_debezium_setting, version);
  }
  plan.cluster.has_schema_registry = names_avro(properties.text);
  if (table->boolean("standalone", false)) {
    plan.cluster.standalone_connectors.emplace();
    if (plan.cluster.connect_workers > 1)
      table->fail("workers", Phrase("expected 1 with standalone = true, found {}",
                                    plan.cluster.connect_workers));
  }
  plan.operations.restarts_failed = table->boolean("restarts_failed", true);
  if (plan.cluster.brokers == 0) root.fail("connect", Phrase("Connect needs a [cluster]"));
  plan.operations.connect = Cluster(plan.cluster).connect_address();
  const auto effective = Cluster(plan.cluster).worker_settings().properties;
  plan.effective_worker_settings = read_properties(effective).values();
  const auto worker = connect::WorkerConfig::from(effective);
  if (worker) plan.worker = *worker;
  if (worker && worker->has_transactional_leader && !plan.cluster.standalone_connectors)
    require_transaction_log(*table, plan.cluster);
  if (!worker || plan.cluster.standalone_connectors) return;
  plan.lost_worker_delay = worker->is_eager ? Duration{} : worker->longest_rebalance_delay;
  if (plan.cluster.connect_workers == 1) return;
  if (!worker->rest_host.empty()) {
    const auto* entry = "rest.advertised.host.name";
    properties.add_notice(
        root.problems(), parsed.find(entry)->key_place.offset,
        format("connect.properties: {}: all {} workers advertise {}, so they cannot reach each "
               "other; remove the setting and each worker advertises its own name",
               entry, plan.cluster.connect_workers, worker->rest_host));
  } else if (const auto* listeners = parsed.find("listeners")) {
    const auto host = config::captured(listeners->value, R"(://([^:,]+):)");
    if (!host.empty() && host != "0.0.0.0")
      root.problems().leave_out(
          format("connect.properties: the host {} of listeners: real workers advertise it to each "
                 "other, but each simulated one advertises its own name",
                 host));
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

PlannedConnectors read_connectors(TableReader& root, KafkaPlan& plan, DatabaseUsers& users) {
  PlannedConnectors connectors;
  for (auto& table : root.tables("connector")) {
    const auto text = table.placed_text("json");
    const auto name = table.text("name", format("connector-{}", plan.operations.names.size() + 1));
    if (!table.has("json")) {
      table.fail("json", Phrase("a connector needs its JSON"));
      continue;
    }
    if (text.source != nullptr && text.source->is_missing) continue;
    if (plan.cluster.connect_workers == 0)
      root.fail("connector", Phrase("a connector needs [connect]"));
    auto connector = read_connector(text, name, format("{}.json", table.path()));
    let_in(connector, plan, users, table.problems());
    note_created_topics(connector.config, plan);
    plan.cluster.has_schema_registry |= names_avro(connector.body);
    if (auto& own = plan.cluster.standalone_connectors) own->push_back(connector.body);
    if (!runs_real_code(root.table_value(), "connect") ||
        !connector.config.contains("connector.class"))
      judge(connector, name, plan, table.problems());
    plan.operations.connectors.push_back(connector.body);
    plan.operations.names.push_back(connector.name);
    connectors.declared.push_back(std::move(connector));
  }
  connectors.update(plan);
  return connectors;
}

std::string server_of_connector(const KafkaPlan& plan, const PlacedConnector& connector) {
  if (!plan.has_replicas) return {};
  const auto login = connector.login();
  if (!login) return {};
  const auto server = Cluster(plan.cluster).resolve_database(login->host_and_port);
  return server ? server->host : std::string();
}

RowRoute with_servers(RowRoute route, const KafkaPlan& plan, const PlannedConnectors& connectors) {
  if (!plan.has_replicas) return route;
  for (const auto& connector : connectors.declared) {
    if (!route.carriers.empty() && !route.carriers.contains(connector.name)) continue;
    (connector.is_source() ? route.from_server : route.to_server) =
        server_of_connector(plan, connector);
  }
  return route;
}

bool has_twin_databases(const ClusterSettings& cluster) {
  return std::ranges::any_of(cluster.databases, [&](const ClusterDatabaseServer& server) {
    return std::ranges::any_of(server.databases, [&](const ClusterDatabase& each) {
      return database_key(cluster, server.node, each.name) != each.name;
    });
  });
}

bool has_exactly_once_sources(const KafkaPlan& plan) {
  return plan.worker && plan.worker->is_exactly_once && !plan.cluster.standalone_connectors;
}

}  // namespace logquake::scenario
