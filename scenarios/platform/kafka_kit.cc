#include "scenarios/platform/kafka_kit.h"

#include <utility>

#include "harness/scenario/grants.h"
#include "models/broker/defects.h"
#include "models/broker/kraft/message_title.h"
#include "models/broker/probes.h"
#include "models/broker/replication_defects.h"
#include "models/broker/replication_probes.h"
#include "models/broker/transaction_defects.h"
#include "models/broker/transaction_probes.h"
#include "models/client/defects.h"
#include "models/client/probes.h"
#include "models/client/transaction_defects.h"
#include "models/connect/defects.h"
#include "models/connect/probes.h"
#include "models/connect/worker/message_title.h"
#include "models/database/defects.h"
#include "models/database/probes.h"
#include "models/database/wire/message_title.h"
#include "models/groups/consumer_group_defects.h"
#include "models/kraft/defects.h"
#include "models/kraft/probes.h"
#include "models/protocol/message_title.h"
#include "models/protocol/probes.h"
#include "models/zookeeper/defects.h"
#include "models/zookeeper/message_title.h"
#include "models/zookeeper/probes.h"
#include "models/zookeeper/zab/zab_defects.h"
#include "scenarios/config/import.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/database/excuses.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/platform/fact_kinds.h"
#include "scenarios/platform/hazards/excuses.h"
#include "scenarios/platform/kafka_setup.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "scenarios/remedies/remedies.h"
#include "scenarios/zookeeper/excuses.h"

namespace logquake::scenario {

extern const std::string_view kafka_views_toml;      // views.toml
extern const std::string_view zookeeper_views_toml;  // scenarios/zookeeper/views.toml

namespace {

// The catalogues of all models, one after another.
template <class T, class... Catalogues>
std::vector<T> concatenated(const Catalogues&... catalogues) {
  std::vector<T> all;
  all.reserve((catalogues.size() + ...));
  (all.insert(all.end(), catalogues.begin(), catalogues.end()), ...);
  return all;
}

class KafkaKit : public Kit {
 public:
  std::string_view name() const override { return "kafka"; }
  std::string_view about() const override {
    return "a Kafka platform: ZooKeeper, brokers, databases, Connect, producers and consumer "
           "groups";
  }
  std::vector<Choice> keys() const override { return KafkaSetup::keys(); }
  std::vector<std::string> file_keys() const override { return KafkaSetup::file_keys(); }
  std::vector<Remedy> remedies(const Value& document, const Symptom& symptom) const override {
    return scenario::remedies::of_platform(document, symptom);
  }
  void import_configuration(Value& document, Problems& problems) const override {
    config::import_configuration(document, problems);
  }
  std::vector<Shrinkable> shrinkable() const override { return KafkaSetup::shrinkable(); }
  std::unique_ptr<Setup> read(TableReader& root) const override {
    return std::make_unique<KafkaSetup>(root);
  }
  std::vector<Choice> workloads() const override { return KafkaSetup::workload_types(); }
  std::vector<Choice> checkers() const override { return KafkaSetup::checker_names(); }
  std::vector<Bar> bars() const override { return bars_of(excuses()); }
  std::vector<const Excuse*> excuses() const override {
    auto all = concatenated<const Excuse*>(excuses::of_kafka, excuses::of_connect,
                                           excuses::of_databases, excuses::of_hazards);
    all.insert(all.end(), {&excuses::lost_zookeeper_disk, &excuses::no_force_sync,
                           &excuses::forgotten_history});
    return all;
  }
  std::vector<sim::Defect> defects() const override {
    return concatenated<sim::Defect>(
        zookeeper::quorum_defects, zookeeper::zab_defects, kafka::log_defects,
        kafka::replication_defects, kafka::group_defects, kafka::client_defects,
        kafka::consumer_group_defects, kafka::kraft::kraft_defects, kafka::transaction_defects,
        kafka::transaction_client_defects, database::database_defects, connect::connect_defects);
  }
  std::vector<sim::Probe> probes() const override {
    return concatenated<sim::Probe>(
        zookeeper::quorum_probes, kafka::log_probes, kafka::replication_probes, kafka::group_probes,
        kafka::transaction_probes, kafka::kraft::kraft_probes, kafka::client_probes,
        database::database_probes, connect::connect_probes);
  }
  std::vector<std::string> fact_kinds() const override { return kafka_fact_kinds(); }
  report::Threads threads() const override { return kafka_threads(); }
  std::vector<sim::YieldSite> yield_sites() const override {
    return concatenated<sim::YieldSite>(
        zookeeper::quorum_yield_sites, kafka::log_yield_sites, kafka::replication_yield_sites,
        kafka::group_yield_sites, kafka::consumer_group_yield_sites, kafka::transaction_yield_sites,
        kafka::kraft::kraft_yield_sites, database::database_yield_sites,
        connect::connect_yield_sites);
  }
  std::vector<sim::BuggifySite> buggify_sites() const override {
    return concatenated<sim::BuggifySite>(
        kafka::protocol_buggify_sites, kafka::replication_buggify_sites,
        kafka::transaction_buggify_sites, kafka::client_buggify_sites);
  }
  std::vector<Choice> roles() const override {
    return {{"leader-of:PARTITION", "the partition's leader, as in leader-of:orders-0"},
            {"controller", "the active controller"},
            {"connect-leader", "the leader of the Connect workers"},
            {"connect-follower", "the first Connect worker that is not the leader"},
            {"worker-of:TASK", "the Connect worker that runs the task, as in worker-of:my-sink-0"},
            {"zk-leader", "the ZooKeeper leader"}};
  }
  std::vector<Choice> actions() const override { return kafka_actions(); }
  std::string views() const override {
    return std::string(kafka_views_toml) + "\n" + std::string(zookeeper_views_toml);
  }
  sim::MessageTitle title_of(const sim::Payload& message) const override {
    if (auto title = kafka::title_of(message)) return std::move(*title);
    if (auto title = kafka::kraft::title_of(message)) return std::move(*title);
    if (auto title = zookeeper::title_of(message)) return std::move(*title);
    if (auto title = database::title_of(message)) return std::move(*title);
    if (auto title = connect::title_of(message)) return std::move(*title);
    return sim::title_by_fields(message);
  }
};

}  // namespace

std::unique_ptr<Kit> kafka_kit() { return std::make_unique<KafkaKit>(); }

}  // namespace logquake::scenario
