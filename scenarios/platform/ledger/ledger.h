// Accounts for every acknowledged record and committed row of a run: see docs/invariants.md.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/connect/ledger/connector_flows.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/database/ledger/replica_flows.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/platform/ledger/leads_to_flow.h"

namespace logquake::scenario::ledger {

/// It states no facts and draws nothing, so it changes no run.
class Ledger {
 public:
  /// Listens to the simulation's facts. The plan must outlive it.
  static std::shared_ptr<Ledger> open(sim::Simulation& simulation, const KafkaPlan& plan,
                                      std::shared_ptr<const Pipeline> pipeline);
  /// That of a run with programs on modelled brokers; otherwise null.
  static std::shared_ptr<Ledger> of(sim::Simulation& simulation);
  /// With `outside`, the brokers are seen only through that view, and its owner observes the connectors.
  Ledger(sim::Simulation& simulation, const KafkaPlan& plan,
         std::shared_ptr<const Pipeline> pipeline, const BrokerView* outside = nullptr);
  void on_fact(const sim::TraceEvent& event);

  /// For kits that put more readers on the platform.
  Readers& readers() { return readers_; }
  Connectors& connectors() { return connectors_; }
  const Databases& databases() const { return databases_; }
  std::vector<RecordFates> fates_now() const;
  /// Whether data is on its way that nobody else waits for: a record sent with acks=0, or the work
  /// of connectors that real clients have posted. Waits for a limited time.
  bool is_in_flight();
  /// Whether a flow that the run waits for has pending items. Counts at growing intervals.
  bool has_pending_items();
  /// Before the run has settled, this changes nothing.
  std::vector<report::Flow> flows(bool has_settled);
  /// Calls `read` with the fate of each record and the flows of the connectors. It changes nothing.
  void inspect(bool has_settled, const ConnectorFlowsLink::Reader& read);
  const Topics& topics() const { return topics_; }
  void start_load();
  /// Notes what the test has committed. The catch-up that follows reads the rest without the test.
  void end_steps(const ClusterView& cluster);
  std::vector<report::Timing> timings(const std::vector<report::Flow>& last_flows);
  /// Sources without a table and sinks without a record, as flows that are not checked.
  std::vector<report::Flow> idle_connectors() const;
  std::vector<LeadsToResult> judge_leads_to(bool has_settled);
  /// Another flow reports what the consumers of this topic do.
  void note_followed(const std::string& topic) { followed_.insert(topic); }
  const std::set<std::string>& left_out_topics() const { return topics_.internal(); }
  Instant now() const;
  bool has_programs() const { return !programs_.processes().all().empty(); }

 private:
  std::vector<RecordFates> fates_of(bool has_settled) const;
  traffic::MissingOutputs missing_outputs();
  void retire_old_records(PartitionRecords& records);
  ConnectorFlows connector_flows(const std::vector<RecordFates>& fates, bool has_settled);
  std::vector<report::Flow> produce_flows(const std::vector<RecordFates>& fates,
                                          const std::set<std::string>& absorbed) const;
  std::vector<report::Flow> real_group_flows(const std::vector<RecordFates>& fates) const;
  bool has_clients(const std::string& table) const;

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  std::shared_ptr<const Pipeline> pipeline_;
  const BrokerView* outside_;
  Topics topics_;
  Readers readers_{topics_};
  Databases databases_;
  Connectors connectors_{plan_.cluster, topics_, readers_, databases_};
  ReplicaFlows replicas_{databases_};
  ProgramRecords programs_;
  std::optional<traffic::MissingOutputs> missing_outputs_;  // until a log or a table changes
  std::shared_ptr<const Obstacles> obstacles_;
  std::vector<LeadsTo> leads_to_;
  CommittedByTest committed_by_test_;
  std::set<std::string> followed_;
  std::map<std::string, report::Flow> retired_;  // by topic
  std::string operator_sql_;                     // in lower case
  std::optional<Instant> first_look_;
  Instant next_look_{};
  Instant next_count_{};
  Duration count_interval_ = 500ms;
  Instant load_began_ = Instant::max();
};

/// The names of the scenario's databases, by which `leads-to` tells tables from topics.
std::vector<std::string> database_names(const KafkaPlan& plan);
/// Of the scenario's `leads-to` with that number. The first judges them all, also those that `ctl`
/// adds to a served session.
CheckerFactory leads_to_checker(std::size_t number);

}  // namespace logquake::scenario::ledger
