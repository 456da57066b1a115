#include "scenarios/kafka/system.h"

#include <vector>

#include "harness/document/text_files.h"
#include "harness/scenario/step.h"
#include "models/broker/consumer_group_facts.h"
#include "models/broker/defects.h"
#include "models/broker/facts.h"
#include "models/broker/follower_facts.h"
#include "models/broker/kraft/message_title.h"
#include "models/broker/leader_facts.h"
#include "models/broker/probes.h"
#include "models/broker/replication_defects.h"
#include "models/broker/replication_probes.h"
#include "models/broker/request_faults.h"
#include "models/broker/transaction_defects.h"
#include "models/broker/transaction_facts.h"
#include "models/broker/transaction_probes.h"
#include "models/client/defects.h"
#include "models/client/facts.h"
#include "models/client/member_facts.h"
#include "models/client/probes.h"
#include "models/client/transaction_defects.h"
#include "models/client/transaction_facts.h"
#include "models/groups/consumer_group_defects.h"
#include "models/kraft/defects.h"
#include "models/kraft/facts.h"
#include "models/kraft/probes.h"
#include "models/protocol/message_title.h"
#include "models/protocol/probes.h"
#include "models/zookeeper/defects.h"
#include "models/zookeeper/message_title.h"
#include "models/zookeeper/probes.h"
#include "models/zookeeper/zab/zab_defects.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/section.h"
#include "scenarios/common/server_part.h"
#include "scenarios/kafka/checkers/catalog.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/plan/admin_orders.h"
#include "scenarios/kafka/plan/broker_reader.h"
#include "scenarios/kafka/plan/cluster_reader.h"
#include "scenarios/kafka/remedies.h"
#include "scenarios/kafka/views/broker_monitor.h"
#include "scenarios/kafka/views/group_monitor.h"
#include "scenarios/kafka/views/producer_monitor.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/produce_workload.h"
#include "scenarios/zookeeper/excuses.h"
#include "scenarios/zookeeper/views/ensemble_monitor.h"

namespace logquake::scenario {
namespace {

class KafkaPart : public ServerPart {
 public:
  using ServerPart::ServerPart;

  void add_targets(FaultTargets& targets) const override {
    const Cluster cluster(plan().cluster);
    for (const auto& node : cluster.zookeeper_nodes())
      targets.nodes.push_back({node, "zookeeper", {}});
    for (const auto& node : cluster.broker_nodes()) targets.nodes.push_back({node, "broker", {}});
    for (const auto& node : cluster.controller_nodes())
      targets.nodes.push_back({node, "kraft", {}});
    targets.roles.insert(targets.roles.end(), {"leader-of:", "controller"});
    if (!plan().cluster.release.features.kraft) targets.roles.emplace_back("zk-leader");
  }

  // The transaction of a dead producer stays open until it times out.
  Duration further_settle() const override {
    Duration longest{};
    const auto raise = [&longest](const kafka::Config& settings) {
      if (!settings.contains("transactional.id")) return;
      if (const auto config = kafka::parse_producer_config(settings))
        longest = std::max(longest, config->transaction_timeout);
    };
    for (const auto& each : plan().produce) raise(each.config);
    for (const auto& each : plan().consume) raise(each.workload.producer);
    return longest;
  }
};

std::unique_ptr<Part> read_kafka_part(TableReader& root, SharedSetup& setup) {
  read_cluster(root, setup.plan);
  // Programs are real clients too: they may create topics, change settings and commit any offset.
  setup.plan.is_served = root.has(journal_key) || root.has("program");
  setup.plan.is_stepped = root.has(steps_key);
  read_brokers(root, setup.plan);
  read_topics(root, setup.plan);
  prepare_for(orders_in(root.table_value()), setup.plan);
  if (root.has("faults")) setup.plan.scripted_actions.clear();  // Random faults may thwart them.
  return std::make_unique<KafkaPart>(setup, std::vector{produce_load(), consume_load()},
                                     kafka_checker_table());
}

std::optional<sim::MessageTitle> title_of_kafka_message(const sim::Payload& message) {
  if (auto title = kafka::title_of(message)) return title;
  if (auto title = kafka::kraft::title_of(message)) return title;
  return zookeeper::title_of(message);
}

std::vector<Choice> cluster_keys() {
  const ClusterSettings cluster;
  return {
      {"cluster",
       "[cluster]: the brokers and their ZooKeeper or KRaft quorum",
       {number_key("brokers", 1, most_brokers, "3",
                   "number of brokers, named `broker-1` and so on"),
        number_key("zookeeper", 1, most_zookeeper_servers, format("{}", cluster.zookeeper_servers),
                   "number of ZooKeeper servers, named `zookeeper-1` and so on"),
        text_key(
            "version", "4.3",
            "the Kafka release, from \"3.7\" to \"4.4\"; an image's tag or a `version` in your "
            "files chooses it too. A scenario that names ZooKeeper gets \"3.7\""),
        boolean_key(
            "upgraded", false,
            "whether the cluster was upgraded from Kafka 3, and still lacks eligible leader "
            "replicas and transaction protocol 2"),
        text_key("quorum", "kraft",
                 "\"zookeeper\" or \"kraft\"; modelled Kafka 3 has ZooKeeper, unless "
                 "`controllers` or `process.roles` is set"),
        number_key("controllers", 1, most_zookeeper_servers, "3",
                   "KRaft: number of voters. By default as in `controller.quorum.voters`; 1 with "
                   "fewer than three combined nodes"),
        boolean_key("separate_controllers", false,
                    "KRaft: whether the voters are `controller-1` and so on, in the node group "
                    "`kraft`, instead of the first brokers; true with `process.roles=broker`"),
        number_key("transaction_version", 0, 2, "2 from version 4.0 on",
                   "the feature `transaction.version`; below 2, producers use protocol v1"),
        {"eligible_leader_replicas", "true or false", "true from version 4.1 on",
         "the feature of KIP-966"},
        number_key("racks", 0, most_brokers, "0",
                   "number of racks, named `rack-1` and so on; brokers are assigned round-robin"),
        number_key("zones", 0, most_brokers, "0",
                   "number of zones, named `zone-1` and so on; brokers are assigned round-robin"),
        boolean_key("rack_aware", true,
                    "with `zones`: whether each broker has its zone as `broker.rack`"),
        number_key("spare_brokers", 0, most_brokers, "0",
                   "number of further brokers, which start only with `add-broker`"),
        boolean_key("assumed", false,
                    "whether the cluster is a guess: `aimed` then takes down one broker at a time, "
                    "unless a topic has unsafe settings"),
        boolean_key("administered", false,
                    "whether hunts and properties also operate the cluster: `aimed` then restarts, "
                    "reassigns, scales and stops producers, and `deed` changes topics"),
        file_key("properties", "server.properties, the same for each broker"),
        file_key("zoo_cfg",
                 "zoo.cfg, the same for each server; its `server.N` lines only set the number of "
                 "servers"),
        boolean_key("ephemeral_storage", false,
                    "whether a broker loses its disk when it loses power, as a pod without a "
                    "persistent volume does when it is deleted"),
        boolean_key("as_bytes", false,
                    "whether requests and responses are serialised in Kafka's wire protocol; the "
                    "run is the same, but slower"),
        text_key(
            "runtime", "model",
            "\"real\" runs Kafka's own jars instead of the models, in KRaft mode; see `logquake "
            "setup`. \"observed\" runs the models, and checks only what real brokers would show"),
        {"placement", "a list of tables", "",
         "real brokers: topics to create first, each with `topic`, `replicas` (a list of broker "
         "ids for each partition) and `configs`"},
        text_key("release", "", "real servers and `confirm`: a Kafka of `setup --kafka-version`"),
        {"releases", "a table", "", "real servers that start with another release, by node"},
        text_key("upgrade_to", "",
                 "real servers: a release to which the cluster is upgraded during the run"),
        text_key(
            "log_level", "error",
            "real servers' lines in the timeline: \"error\", \"warn\", \"info\" or \"debug\"")}},
      {"broker",
       "[[broker]]: settings of a single broker",
       {number_key("id", 1, most_brokers, "its position in the file", "the broker id"),
        file_key("properties",
                 "this broker's `broker.rack`, `log.dirs`, `inter.broker.protocol.version` and "
                 "`replica.selector.class`; cluster-wide settings may be repeated")}},
      {"zone",
       "[[zone]]: nodes that fail together",
       {text_key("name", needed_key, "the zone's name; a `broker.rack` names the same zone"),
        {"nodes", "a list of texts", std::string(needed_key),
         "its servers, clients and programs"}}},
      {"topic",
       "[[topic]]: a topic, created before the workloads start",
       {text_key("name", needed_key, "the topic's name"),
        number_key("partitions", 1, most_partitions, "num.partitions", "number of partitions"),
        number_key("replicas", 1, most_brokers, "default.replication.factor",
                   "the replication factor"),
        file_key("properties", "the topic's own settings, such as `min.insync.replicas=2`")}}};
}

const char* kafka_explanation(const Symptom& symptom) {
  if (remedies::has_cause(symptom, {causes::at_least_once_commits}))
    return remedies::make_idempotent;
  if (remedies::has_cause(symptom, {causes::shared_transactional_id, causes::shared_instance_id}))
    return "Give each instance an id of its own, which it keeps over restarts.";
  if (remedies::has_cause(symptom, {excuses::reused_sequence}))
    return "Await each send before the next one. `awaits_sends = true` in the workload tries that.";
  if (remedies::has_cause(symptom, {excuses::zone_loss}))
    return "Use three zones, each with one replica and one voter, and set broker.rack. With two "
           "zones, the loss of one of them always stops writes.";
  if (remedies::has_cause(symptom, {causes::added_partitions}))
    return "Adding partitions moves keys. Let the consumers catch up first, or write to a new "
           "topic.";
  return nullptr;
}

}  // namespace

System kafka_system() {
  using namespace kafka;
  return {
      .read = read_kafka_part,
      .keys = cluster_keys(),
      .file_keys = {"cluster.properties", "cluster.zoo_cfg", "topic.*.properties",
                    "broker.*.properties", "workload.*.properties",
                    "workload.*.producer_properties", "workload.*.avro_schema"},
      .workloads = {produce_load().choice(), consume_load().choice()},
      .checkers = kafka_checker_table().list(),
      .roles = {{"leader-of:PARTITION", "the partition's leader, as in leader-of:orders-0"},
                {"controller", "the active controller"},
                {"zk-leader", "the ZooKeeper leader"}},
      .excuses = list_of(excuses::of_kafka,
                         std::array{&excuses::lost_zookeeper_disk, &excuses::forgotten_epoch,
                                    &excuses::no_force_sync, &excuses::forgotten_history}),
      .causes = list_of(causes::of_kafka),
      .defects = list_of(zookeeper::quorum_defects, zookeeper::zab_defects, log_defects,
                         replication_defects, group_defects, client_defects, consumer_group_defects,
                         kraft::kraft_defects, transaction_defects, transaction_client_defects),
      .probes = list_of(zookeeper::quorum_probes, log_probes, replication_probes, group_probes,
                        transaction_probes, kraft::kraft_probes, client_probes),
      .yield_sites = list_of(zookeeper::quorum_yield_sites, log_yield_sites,
                             replication_yield_sites, group_yield_sites, consumer_group_yield_sites,
                             transaction_yield_sites, kraft::kraft_yield_sites),
      .buggify_sites = list_of(protocol_buggify_sites, replication_buggify_sites,
                               transaction_buggify_sites, client_buggify_sites),
      .facts = sim::shapes_of<ClusterFacts, FollowerFacts, GroupFacts, LeaderFacts,
                              ReplicationFacts, RequestFaultFacts, StorageFacts, TopicFacts,
                              kraft::KraftFacts, TransactionFacts, client::TransactionFacts,
                              client::ClientFacts, ConsumerGroupFacts, client::MemberFacts>,
      .monitors =
          [](sim::Trace& trace, const KafkaPlan& plan, Monitors& all) {
            all.push_back(broker_monitor(trace, plan.cluster));
            all.push_back(producer_monitor());
            all.push_back(group_monitor(trace));
            all.push_back(ensemble_monitor());
          },
      .title_of = title_of_kafka_message,
      .remedies = remedies::of_kafka,
      .explanation = kafka_explanation};
}

}  // namespace logquake::scenario
