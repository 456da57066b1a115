#include "scenarios/connect/system.h"

#include <string>
#include <vector>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/defects.h"
#include "models/connect/facts.h"
#include "models/connect/group_facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/connect/probes.h"
#include "models/connect/registry/schema_registry.h"
#include "models/connect/worker/message_title.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/section.h"
#include "scenarios/common/server_part.h"
#include "scenarios/connect/checkers/catalog.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/connect/plan/connect_reader.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/connect/remedies.h"
#include "scenarios/connect/views/connect_monitor.h"
#include "scenarios/connect/workloads/command_workload.h"

namespace logquake::scenario {
namespace {

class ConnectPart : public ServerPart {
 public:
  ConnectPart(SharedSetup& setup, PlannedConnectors connectors)
      : ServerPart(setup, {command_load()}, {}), setup_(setup), connectors_(std::move(connectors)) {
    setup.connectors = &connectors_;
  }

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (!ServerPart::add_workload(type, parameters)) return false;
    connectors_.update(plan());  // curl may post more
    return true;
  }

  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    made = connect_checker_table().read(name, parameters, setup_.plan, connectors_);
    return made.has_value();
  }

  std::vector<CheckerFactory> checkers() const override {
    std::vector<CheckerFactory> factories;
    connect_checker_table().add_defaults(plan(), factories, connectors_);
    return with_internal_marked(std::move(factories));
  }

  // Later systems may have given a database server more names.
  void finish(Problems& /*problems*/) override { connectors_.update(plan()); }

  void add_targets(FaultTargets& targets) const override {
    for (const auto& node : Cluster(plan().cluster).connect_nodes())
      targets.nodes.push_back({node, "connect", {}});
    if (plan().cluster.has_schema_registry)
      targets.nodes.push_back({std::string(connect::registry_node), "registry", {"disk"}});
    targets.roles.insert(targets.roles.end(), {"connect-leader", "connect-follower", "worker-of:"});
  }

  Duration further_settle() const override {
    return plan().topic_discovery + plan().capture_delay + plan().lost_worker_delay;
  }

 private:
  SharedSetup& setup_;
  PlannedConnectors connectors_;
};

std::unique_ptr<Part> read_connect_part(TableReader& root, SharedSetup& setup) {
  read_connect(root, setup.plan);
  read_invoked_commands(root.table_value(), setup.plan, root.problems());
  return std::make_unique<ConnectPart>(setup, read_connectors(root, setup.plan, setup.users));
}

std::vector<Choice> connect_keys() {
  const OperatorPlan operations;
  return {
      {"connect",
       "[connect]: Kafka Connect workers, `connect-1` and so on",
       {number_key("workers", 1, most_workers, "1", "number of workers"),
        boolean_key("standalone", false,
                    "whether the single worker runs as `connect-standalone`: offsets in a file, "
                    "connectors in memory"),
        file_key("properties", "connect-distributed.properties, or connect-standalone.properties"),
        text_key("debezium", "the image's; else 3.6, or 2.7 with Kafka 3.7",
                 "Debezium's version in all connectors and transformations"),
        boolean_key("restarts_failed", operations.restarts_failed,
                    "whether, after the workloads have ended and all faults have healed, an "
                    "operator restarts FAILED connectors and tasks, and workers that read records "
                    "which the config topic later lost"),
        text_key("runtime", "model",
                 "\"real\" runs Kafka's own workers and real connectors; see `logquake setup`"),
        text_key("debezium_release", "",
                 "real workers and `confirm`: a release of `setup --debezium-version`"),
        {"plugins", "a list of texts", "",
         "real workers: folders for `plugin.path`, besides the connectors that `setup` fetched"}}},
      {"connector",
       "[[connector]]: a connector, posted to the worker before the workloads start",
       {{"json", "a text, or a file's name", std::string(needed_key),
         "the body of `POST /connectors` or of `PUT /connectors/NAME/config`, or the .properties "
         "of a standalone worker"},
        text_key("name", "connector-N", "the connector's name, if its configuration has none")}}};
}

const char* connect_explanation(const Symptom& symptom) {
  if (remedies::has_cause(symptom, {excuses::at_least_once, excuses::snapshot_overlap,
                                    causes::snapshot, causes::at_least_once_offsets}))
    return remedies::make_idempotent;
  if (remedies::has_cause(symptom, {excuses::unseen_delete, causes::polling_source}))
    return "No setting lets a polling query see deletes. Use soft deletes, or log-based CDC.";
  if (symptom.kind == report::HarmKind::loss &&
      remedies::has_cause(symptom, {excuses::unseen_update, excuses::late_id}))
    return "Poll a timestamp column, with timestamp.delay.interval.ms above your longest "
           "transaction, or use log-based CDC.";
  if (remedies::has_cause(symptom, {excuses::unseen_update}))
    return "Polling for updates needs a NOT NULL column with ON UPDATE CURRENT_TIMESTAMP. "
           "Log-based CDC needs none.";
  if (remedies::has_lost_position(symptom))
    return "Keep the binary log for longer than the connector's longest stop. A restart fails "
           "again unless it takes a new snapshot (snapshot.mode=when_needed), which misses the "
           "deletes of the gap.";
  if (remedies::has_cause(symptom, {excuses::failed_task, causes::start_without_server}))
    return "Connect does not restart a FAILED task. Monitor the tasks' status, and restart them.";
  if (remedies::has_cause(symptom, {causes::unsynchronized_slot}))
    return "A new failover slot takes up to a few minutes to reach the standby. Promote it only "
           "when its pg_replication_slots shows the slot as synced and not temporary.";
  if (remedies::has_cause(symptom, {excuses::shared_lsn}))
    return "No setting prevents this up to Debezium 3.6. Use INSERT instead of COPY, and DELETE "
           "and INSERT instead of changing a primary key.";
  if (remedies::has_cause(symptom, {excuses::invisible_commit}))
    return "Only a snapshot that creates its slot is exact. Drop the slot and empty the target "
           "before you repeat a snapshot.";
  if (remedies::has_cause(symptom, {excuses::invalidated_slot}))
    return "An invalidated slot never recovers. Drop it, and restart the connector with "
           "snapshot.mode=when_needed.";
  if (remedies::has_cause(symptom, {excuses::skipped_truncate, causes::ignored_truncate}))
    return "Use DELETE instead of TRUNCATE, or a sink that applies truncate events.";
  return nullptr;
}

}  // namespace

System connect_system() {
  auto all_excuses = list_of(excuses::of_connect);
  all_excuses.insert(all_excuses.end(), excuses::of_postgres_cdc.begin(),
                     excuses::of_postgres_cdc.end());
  return {.read = read_connect_part,
          .keys = connect_keys(),
          .file_keys = {"connect.properties", "connector.*.json", "workload.*.run"},
          .workloads = {command_load().choice()},
          .checkers = connect_checker_table().list(),
          .roles = {{"connect-leader", "the leader of the Connect workers"},
                    {"connect-follower", "the first Connect worker that is not the leader"},
                    {"worker-of:TASK",
                     "the Connect worker that runs the task, as in worker-of:my-sink-0"}},
          .excuses = std::move(all_excuses),
          .causes = list_of(causes::of_connect, causes::of_postgres_cdc),
          .defects = list_of(connect::connect_defects),
          .probes = list_of(connect::connect_probes),
          .yield_sites = list_of(connect::connect_yield_sites),
          .facts = sim::shapes_of<connect::ConnectFacts, connect::WorkerGroupFacts,
                                  connect::JdbcFacts, connect::CdcFacts, connect::WalFacts>,
          .monitors = [](sim::Trace&, const KafkaPlan&,
                         Monitors& all) { all.push_back(connect_monitor()); },
          .title_of = connect::title_of,
          .remedies = remedies::of_connect,
          .explanation = connect_explanation};
}

}  // namespace logquake::scenario
