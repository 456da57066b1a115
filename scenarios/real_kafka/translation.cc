#include "scenarios/real_kafka/translation.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "harness/scenario/real_servers.h"
#include "harness/scenario/step.h"
#include "models/broker/config.h"
#include "models/broker/replication_facts.h"
#include "models/broker/topic_facts.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/data/json.h"
#include "reports/plain_text.h"
#include "scenarios/common/operator_plan.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/planned_connectors.h"
#include "scenarios/connect/workloads/command_workload.h"
#include "scenarios/kafka/workloads/workload_clients.h"
#include "scenarios/platform/platform_setup.h"
#include "scenarios/real_database/translation.h"
#include "scenarios/real_kafka/clients/installed_library.h"
#include "scenarios/real_kafka/fault_translation.h"
#include "sim/base/contains.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::real {
namespace {

/// The topics of a run, and the brokers that each partition was first assigned to.
struct ModelTopics {
  struct Topic {
    kafka::TopicCreated first;
    int creations = 0;
    bool is_created_by_a_step = false;  // which would fail if the topic existed already
  };
  std::map<std::string, Topic> topics;
  std::map<kafka::TopicPartition, std::vector<kafka::BrokerId>> replicas;

  void on_fact(const sim::TraceEvent& event) {
    if (const auto* created = event.as<kafka::TopicCreated>())
      ++topics.try_emplace(created->topic, Topic{*created}).first->second.creations;
    if (const auto* acted = event.as<OperatorActed>();
        acted != nullptr && acted->action == "create-topic" && acted->outcome == "done")
      note_step(acted->argument);
    if (const auto* ran = event.as<CommandRan>();
        ran != nullptr && ran->exit_code == 0 && ran->command.find("--create") != std::string::npos)
      note_step(ran->command);
    const auto* elected = event.as<kafka::LeaderElected>();
    if (elected != nullptr && !elected->replicas.empty())
      replicas.try_emplace(elected->partition, elected->replicas);
  }

  void note_step(std::string text) {
    std::ranges::replace_if(
        text, [](char each) { return contains(std::string_view("=\"'\n"), each); }, ' ');
    for (auto& [name, topic] : topics)
      topic.is_created_by_a_step |=
          topic.creations == 1 &&
          format(" {} ", text).find(format(" {} ", name)) != std::string::npos;
  }
};

Value configs_table(const std::string& text) {
  Value table;
  std::string name;
  for (const auto& item : list_value(text)) {
    // A value may have commas of its own: "cleanup.policy=compact,delete".
    const auto equals = item.find('=');
    if (equals != std::string::npos) name = item.substr(0, equals);
    table.set(name,
              Value::of_text(equals != std::string::npos ? item.substr(equals + 1)
                                                         : table.find(name)->text() + "," + item));
  }
  return table;
}

/// Faults name brokers, so each partition has to be on the same ones. What the scenario's steps
/// create or add is left to them.
Value placement_of(const ModelTopics& topics) {
  std::vector<Value> tables;
  for (const auto& [topic, seen] : topics.topics) {
    if (seen.is_created_by_a_step) continue;
    const auto& configs = seen.first.configs;
    std::vector<Value> partitions;
    for (kafka::TopicPartition id{topic, 0};
         id.partition < seen.first.partitions && topics.replicas.contains(id); ++id.partition) {
      std::vector<Value> brokers;
      for (const auto broker : topics.replicas.at(id))
        brokers.push_back(Value::of_integer(broker.value()));
      partitions.push_back(Value::of_list(std::move(brokers)));
    }
    if (partitions.empty()) continue;
    auto& table = tables.emplace_back();
    table.set("topic", Value::of_text(topic));
    table.set("replicas", Value::of_list(std::move(partitions)));
    if (!configs.empty()) table.set("configs", configs_table(configs));
  }
  return Value::of_list(std::move(tables));
}

void replace_zookeeper(Value& cluster, const KafkaPlan& plan, RealTranslation& result) {
  const auto& settings = plan.cluster;
  const auto timeout = broker_config_of(settings)->zookeeper_session_timeout;
  std::string properties;
  for (const auto& [name, value] : plan.broker_settings) {
    if (!name.starts_with("zookeeper.") && name != "inter.broker.protocol.version")
      properties += format("{}={}\n", name, value);
  }
  for (const auto* key : {"zookeeper", "zoo_cfg"}) cluster.remove(key);
  cluster.set("properties", Value::of_text(format("{}broker.session.timeout.ms={}\n", properties,
                                                  timeout / 1ms)));
  cluster.set("quorum", Value::of_text("kraft"));
  cluster.set("separate_controllers", Value::of_boolean(true));
  cluster.set("controllers", Value::of_integer(settings.zookeeper_servers));
  result.changes.push_back(format("{} in place of ZooKeeper, with the same session timeout",
                                  report::counted(settings.zookeeper_servers, "KRaft controller")));
}

/// The models are of Debezium 2.7, and some of its settings have other names since.
std::string for_installed_debezium(const PlacedConnector& connector, RealTranslation& result) {
  auto config = connect::without_debezium_version(connector.config);
  const auto note = [&](const std::string& what) {
    result.changes.push_back(format("connector {}: {}", connector.name, what));
  };
  constexpr auto modes = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"never", "no_data"}, {"schema_only", "no_data"}, {"schema_only_recovery", "recovery"}});
  for (const auto& [old_mode, mode] : modes) {
    if (connector.value("snapshot.mode") != old_mode) continue;
    config["snapshot.mode"] = mode;
    note(format("snapshot.mode={} in place of {}", mode, old_mode));
  }
  if (connect::debezium_version(connector.config) < connect::DebeziumVersion{3, 2, 0}) {
    for (const auto& prefix : connect::unwrap_prefixes(config)) {
      const auto name = prefix + connect::delete_mode_setting;
      const auto mode = connect::nearest_delete_mode(connector.config, prefix);
      if (std::exchange(config[name], mode) != mode)
        note(format("{}={}, which is nearest to the older release", name, mode));
    }
  }
  // Debezium 3.6 takes MariaDB 10.11 for a later MySQL than 8.4, and fails on its SQL.
  if (connector.value("connector.class").ends_with(".MySqlConnector")) {
    config["connector.class"] = "io.debezium.connector.mariadb.MariaDbConnector";
    for (const auto* name : {"connector.adapter", "database.jdbc.driver", "database.protocol"})
      config.erase(name);
    note("MariaDbConnector in place of MySqlConnector, because the simulated server is MariaDB");
  }
  // Each release reads one of the two.
  if (connector.is_cdc_sink() && config.contains("table.name.format"))
    config["collection.name.format"] = config.at("table.name.format");
  connect::Json settings = connect::Json::Object();
  for (const auto& [name, value] : config) settings.set(name, value);
  connect::Json request = connect::Json::Object();
  request.set("name", connector.name);
  request.set("config", std::move(settings));
  return connect::to_json_text(request);
}

/// Why Connect has to stay a model; empty if it can be real.
std::string why_connect_is_modelled(const KafkaPlan& plan, const PlannedConnectors& connectors,
                                    const InstalledCode& installed) {
  if (installed.connectors.empty()) return "Debezium is not installed";
  if (plan.cluster.has_schema_registry) return "Confluent's Avro converter is not installed";
  for (const auto* list : {&connectors.declared, &connectors.typed}) {
    for (const auto& connector : *list) {
      if (const auto type = connector.value("connector.class"); !type.starts_with("io.debezium."))
        return format("{} is not installed", type.substr(type.rfind('.') + 1));
    }
  }
  return {};
}

void translate_connect(const KafkaPlan& plan, const PlannedConnectors& connectors,
                       const InstalledCode& installed, RealTranslation& result) {
  auto& connect = *result.document.find("connect");
  // With `plugins`, the user has the real connectors at hand.
  const auto why = connect.find("plugins") != nullptr
                       ? ""
                       : why_connect_is_modelled(plan, connectors, installed);
  if (!why.empty()) return result.modelled.push_back(format("Connect ({})", why));
  connect.set("runtime", Value::of_text("real"));
  result.real.push_back(report::counted(plan.cluster.connect_workers, "Connect worker") +
                        (installed.connectors.empty() ? "" : " with " + installed.connectors));
  for (std::size_t at = 0; at < connectors.declared.size(); ++at) {
    const auto& connector = connectors.declared[at];
    if ((connector.value("connector.class").starts_with("io.debezium.") ||
         !connect::unwrap_prefixes(connector.config).empty()) &&
        !installed.connectors.empty())
      result.document.find("connector")
          ->elements()[at]
          .set("json", Value::of_text(for_installed_debezium(connector, result)));
  }
}

/// A real client would need credentials for these brokers, and the modelled ones are trusted.
bool has_security(const KafkaPlan& plan) {
  return std::ranges::any_of(plan.broker_settings, [](const auto& each) {
    return each.first.starts_with("authorizer.") || each.first.find("sasl.") != std::string::npos;
  });
}

void add_once(std::vector<std::string>& texts, std::string text) {
  if (!contains(texts, text)) texts.push_back(std::move(text));
}

/// Returns the nodes whose clients are real.
std::set<std::string> translate_clients(const KafkaPlan& plan, const InstalledCode& kafka,
                                        RealTranslation& result) {
  const auto makes_real = [&](const std::string& table, const std::string& library,
                              std::string why) {
    const auto installed = InstalledLibrary::find(library, kafka);
    if (why.empty()) why = has_security(plan) ? "the brokers need credentials" : installed.problem;
    if (!why.empty()) {
      add_once(result.modelled, format("a workload's client ({})", why));
      return false;
    }
    auto& tables = *result.document.find("workload");
    const auto index = parse_number<std::size_t>(table.substr(table.rfind('.') + 1));
    (index ? tables.elements().at(*index) : tables).set("runtime", Value::of_text("real"));
    add_once(result.real, installed.title);
    if (installed.is_kafka_clients && !library.empty())
      add_once(result.changes, format("{} with the defaults of {}", installed.title, library));
    return true;
  };
  std::set<std::string> nodes;
  int producers = 0;
  for (const auto& workload : plan.produce) {
    ++producers;
    if (makes_real(workload.table, workload.library, ""))
      nodes.insert(format("producer-{}", producers));
  }
  int consumers = 0;
  for (const auto& group : plan.consume) {
    const bool is_real =
        makes_real(group.table, group.workload.library, why_never_real(group.workload));
    for (int member = 1; is_real && member <= group.members; ++member)
      nodes.insert(format("consumer-{}", consumers + member));
    consumers += group.members;
  }
  // Either all share workloads become real, or none.
  const auto* workloads = result.document.find("workload");
  for (std::size_t at = 0; !plan.sharer_groups.empty() && at < workloads->elements().size(); ++at) {
    const bool is_share = workloads->elements()[at].find("type")->text() == "share";
    if (is_share && !makes_real(format("workload.{}", at), "", "")) return nodes;
  }
  for (std::size_t sharer = 1; sharer <= plan.sharer_groups.size(); ++sharer)
    nodes.insert(format("sharer-{}", sharer));
  return nodes;
}

void list_modelled(RealTranslation& result) {
  for (const auto& [key, title] : {std::pair("streams", "Kafka Streams"),
                                   {"service", "the services"},
                                   {"queue", "RabbitMQ"}}) {
    if (result.document.find(key) != nullptr) result.modelled.emplace_back(title);
  }
  result.modelled.emplace_back("network, disks and clocks");
}

}  // namespace

RealTranslation translate(const Scenario& scenario, std::uint64_t seed,
                          const InstalledCode& installed) {
  ModelTopics topics;
  const auto* setup = dynamic_cast<const PlatformSetup*>(scenario.setup.get());
  StruckSteps struck(scenario.plan, setup != nullptr ? setup->pipeline()->internal_topics
                                                     : std::set<std::string>());
  RealTranslation result{run(scenario, {.seed = seed, .watch = [&](sim::Simulation& simulation) {
                                          simulation.trace().subscribe(
                                              [&](const sim::TraceEvent& event) {
                                                topics.on_fact(event);
                                                struck.on_fact(event);
                                              });
                                        }})};
  result.runtime = "Kafka " + installed.kafka;
  if (setup == nullptr || setup->plan().cluster.brokers == 0) {
    result.obstacle = "the scenario has no [cluster]";
  } else if (!scenario.defects.empty()) {
    result.obstacle =
        format("the bug {} was injected into a model, and the real code does not have it",
               scenario.defects.front());
  } else if (scenario.journal) {
    result.obstacle = "the clients of a served session would not say the same to other brokers";
  } else if (has_steps(scenario.document)) {
    result.obstacle = "steps drive only the modelled servers";
  } else if (!result.model.load_began) {
    result.obstacle = "the run of the models never became ready: " + result.model.report.stop;
  }
  if (!result.obstacle.empty()) return result;

  const auto& plan = setup->plan();
  auto& document = result.document = scenario.document;
  // These choose among the models' own code paths and schedules.
  for (const auto* key : {"buggify", "buggify_off", "strategy", "probes", "kit"})
    document.remove(key);
  auto& cluster = *document.find("cluster");
  cluster.remove("as_bytes");
  if (!plan.cluster.release.features.kraft) replace_zookeeper(cluster, plan, result);
  if (!plan.cluster.release.is_kafka_4())
    result.changes.emplace_back(
        "eligible leader replicas and transaction protocol 2 are off, as in Kafka 3.7");
  cluster.set("runtime", Value::of_text("real"));
  if (auto placement = placement_of(topics); !placement.elements().empty())
    cluster.set("placement", std::move(placement));
  result.real.push_back(report::counted(plan.cluster.brokers, "broker") + " and the KRaft quorum");
  if (plan.cluster.connect_workers > 0)
    translate_connect(plan, setup->connectors(), installed, result);
  real_database::translate_databases(setup->connectors(), struck.nodes(), result);
  const auto clients = translate_clients(plan, installed, result);
  list_modelled(result);
  translate_faults(scenario.plan, struck, !plan.cluster.release.features.kraft, clients, result);
  return result;
}

}  // namespace logquake::scenario::real
