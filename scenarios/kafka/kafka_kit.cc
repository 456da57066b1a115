#include "scenarios/kafka/kafka_kit.h"

#include <utility>

#include "models/broker/defects.h"
#include "models/broker/probes.h"
#include "models/broker/replication_defects.h"
#include "models/broker/replication_probes.h"
#include "models/client/defects.h"
#include "models/client/probes.h"
#include "models/connect/defects.h"
#include "models/connect/probes.h"
#include "models/connect/worker/message_title.h"
#include "models/database/defects.h"
#include "models/database/probes.h"
#include "models/database/wire/message_title.h"
#include "models/protocol/message_title.h"
#include "models/protocol/probes.h"
#include "models/quorum/defects.h"
#include "models/quorum/message_title.h"
#include "models/quorum/probes.h"
#include "models/quorum/zab/zab_defects.h"
#include "scenarios/kafka/fact_kinds.h"
#include "scenarios/kafka/kafka_actions.h"
#include "scenarios/kafka/kafka_setup.h"

namespace logquake::scenario {

extern const std::string_view kafka_views_toml;      // views.toml
extern const std::string_view zookeeper_views_toml;  // scenarios/zookeeper/views.toml

namespace {

// The catalogues of all models, one after another.
template <class T, class... Catalogues>
std::vector<T> joined(const Catalogues&... catalogues) {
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
  std::vector<Shrinkable> shrinkable() const override { return KafkaSetup::shrinkable(); }
  std::unique_ptr<Setup> read(TableReader& root) const override {
    return std::make_unique<KafkaSetup>(root);
  }
  std::vector<Choice> workloads() const override { return KafkaSetup::workload_types(); }
  std::vector<Choice> checkers() const override { return KafkaSetup::checker_names(); }
  std::vector<Bar> bars() const override {
    return {
        {"loss",
         "what was acknowledged or committed is gone, or never arrives: acks=1, unclean elections, "
         "power losses, retention, deleted topics, ids committed late, errors.tolerance=all",
         {"K-INV-1", "K-INV-21", "K-REP-3", "K-REP-26", "K-REP-41", "K-RET-1", "K-CTL-17",
          "C-DB-62", "C-DB-73", "C-DBZ-54", "C-DBZ-59", "C-DBZ-93", "C-JSO-72", "C-JSO-73",
          "C-JSI-21", "C-JSI-22", "C-ERR-2", "C-ERR-5", "C-SRC-7"}},
        {"filtering", "a transformation drops records", {"C-SRC-6", "C-SNK-8"}},
        {"duplicates",
         "a record or a row is there twice, or is read again from the beginning",
         {"K-ANO-2", "K-PRD-25", "K-LOG-49", "K-OFS-7", "C-DBZ-32", "C-INV-61", "C-JSI-64",
          "C-JSO-81"}},
        {"reordering", "a record overtakes an earlier one of its key", {"K-ANO-11", "K-LOG-43"}},
        {"staleness",
         "a copy keeps what was updated or deleted at its source",
         {"C-JSO-70", "C-JSO-71", "C-JSO-85", "C-JSI-56", "C-SMT-4", "C-INV-15", "C-INV-17"}},
        {"imprecision",
         "a value arrives with less than it had: digits of a number, microseconds, a zone",
         {"C-CNV-7", "C-JSO-62", "C-JSO-63", "C-JSO-64", "C-JSI-63"}},
        {"divergence",
         "replicas that never agree again until somebody else leads; of a database, one that "
         "stops, is written to, or is waited for no more",
         {"K-REP-17", "K-REP-37", "C-DB-64", "C-DB-70", "C-DB-71", "C-DB-72"}},
        {"outage",
         "something stands still until somebody comes: a partition without its last replica in "
         "sync, a client that knows only brokers that are gone, a group that its settings "
         "keep from reading, a FAILED connector or task",
         {"K-REP-40", "K-CON-13", "C-TSK-1", "C-CFG-6", "C-DB-90", "C-DB-91", "K-API-11",
          "K-API-19", "K-CON-2", "K-CON-6", "K-GRP-5", "K-GRP-15", "K-ISR-7", "K-LOG-14"}}};
  }
  std::vector<sim::Defect> defects() const override {
    return joined<sim::Defect>(zookeeper::quorum_defects, zookeeper::zab_defects,
                               kafka::log_defects, kafka::replication_defects, kafka::group_defects,
                               kafka::client_defects, database::database_defects,
                               connect::connect_defects);
  }
  std::vector<sim::Probe> probes() const override {
    return joined<sim::Probe>(zookeeper::quorum_probes, kafka::log_probes,
                              kafka::replication_probes, kafka::group_probes, kafka::client_probes,
                              database::database_probes, connect::connect_probes);
  }
  std::vector<std::string> fact_kinds() const override { return kafka_fact_kinds(); }
  report::Threads threads() const override { return kafka_threads(); }
  std::vector<sim::YieldSite> yield_sites() const override {
    return joined<sim::YieldSite>(zookeeper::quorum_yield_sites, kafka::log_yield_sites,
                                  kafka::replication_yield_sites, kafka::group_yield_sites,
                                  database::database_yield_sites, connect::connect_yield_sites);
  }
  std::vector<sim::BuggifySite> buggify_sites() const override {
    return joined<sim::BuggifySite>(kafka::protocol_buggify_sites, kafka::replication_buggify_sites,
                                    kafka::client_buggify_sites);
  }
  std::vector<Choice> roles() const override {
    return {{"leader-of:PARTITION", "the broker that leads the partition, leader-of:orders-0"},
            {"controller", "the broker that is the controller"},
            {"connect-leader", "the Connect worker that leads"},
            {"connect-follower", "the first Connect worker that does not"},
            {"worker-of:TASK", "the Connect worker that runs the task, worker-of:my-sink-0"},
            {"zk-leader", "the ZooKeeper server that leads"}};
  }
  std::vector<Choice> actions() const override { return kafka_actions(); }
  std::string views() const override {
    return std::string(kafka_views_toml) + "\n" + std::string(zookeeper_views_toml);
  }
  sim::MessageTitle title_of(const sim::Payload& message) const override {
    if (auto title = kafka::title_of(message)) return std::move(*title);
    if (auto title = zookeeper::title_of(message)) return std::move(*title);
    if (auto title = database::title_of(message)) return std::move(*title);
    if (auto title = connect::title_of(message)) return std::move(*title);
    return sim::title_by_fields(message);
  }
};

}  // namespace

std::unique_ptr<Kit> kafka_kit() { return std::make_unique<KafkaKit>(); }

}  // namespace logquake::scenario
