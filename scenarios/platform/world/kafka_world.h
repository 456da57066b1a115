// The platform of one run: the worlds of databases, brokers and Connect, and their operator.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/composite_world.h"
#include "harness/scenario/stepped_kit.h"
#include "scenarios/common/pipeline.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/store_worlds.h"
#include "scenarios/connect/world/connect_world.h"
#include "scenarios/kafka/world/cluster_world.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/platform/ledger/client_outages.h"
#include "scenarios/platform/views/platform_sight.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

namespace ledger {
class Ledger;
class ClientStates;
}  // namespace ledger

class ClusterOperations;
class StepDispatch;
class WarmUp;

class KafkaWorld : public ServersWorld, public SteppedWorld {
 public:
  KafkaWorld(sim::Simulation& simulation, const KafkaPlan& plan,
             const PlannedConnectors& connectors, const std::shared_ptr<const Pipeline>& pipeline,
             const std::vector<StoreWorldFactory>& stores);

  SteppedWorld* steps() override { return this; }
  bool is_ready() const override;
  Phrase preparing() const override { return operator_->task; }
  std::vector<Pending> warm_up() override;
  void start_load() override;
  bool load_done() const override;
  std::set<std::string> expendable(sim::Random& random) const override {
    return cluster_.expendable(random);
  }
  void healed(const std::set<std::string>& gone) override;
  std::vector<DeadEnd> dead_ends() const override;
  bool has_load() const override;
  std::vector<Phrase> idle() const override;
  std::vector<Pending> pending() const override;
  bool is_settled() const override;
  bool has_work_in_flight() const override;
  std::vector<report::Flow> flows(bool has_settled) const override;
  std::vector<report::Timing> timings(const std::vector<report::Flow>& flows) const override;
  std::vector<Outage> outages(const std::vector<report::Timing>& timings) const override;
  std::vector<report::LinkStatus> links() const override;
  ledger::Readers* readers() const override;
  ledger::ShareReaders* share_readers() const override;
  void add_sharer(const std::shared_ptr<Progress>& member) const override;
  Sight sight() const override;
  void add_picture_sources(PictureSources& sources) const override;
  std::shared_ptr<const StepResult> begin_step(const ClientCall& step) override;
  void set_working(bool is_working) override;
  bool has_recovered() const override;
  bool has_unused_writer() const override;

 private:
  KafkaWorld(sim::Simulation& simulation, const KafkaPlan& plan,
             const PlannedConnectors& connectors);

  /// Whether everything that the workloads need exists.
  bool is_complete() const;
  /// Whether a connector has an error of which it is not known yet if it lasts.
  bool may_connector_recover() const;
  bool have_databases_started() const;
  /// Adds the last error of a waiting producer or consumer group.
  void explain(Pending& pending) const;

  sim::Simulation& simulation_;
  const KafkaPlan& plan_;
  ClusterWorld cluster_;
  StoreWorlds stores_;
  ConnectWorld connect_;
  std::shared_ptr<ledger::Ledger> ledger_;
  std::shared_ptr<const ledger::ApplicationTroubles> application_troubles_;
  std::shared_ptr<const ledger::ClientStates> client_states_;
  std::function<bool()> is_acting_;  // the operator, just after an `invoke`
  std::shared_ptr<kafka::RequestFaults> request_faults_;
  std::shared_ptr<PlatformSight> status_ = std::make_shared<PlatformSight>();
  std::shared_ptr<OperatorProgress> operator_ = std::make_shared<OperatorProgress>();
  std::optional<DeadEnd> unready_;  // why no workload was started
  std::optional<Instant> healed_at_;
  std::shared_ptr<std::string> failed_sql_ = std::make_shared<std::string>();  // of run-sql
  std::shared_ptr<ClusterOperations> operations_;
  std::shared_ptr<StepDispatch> steps_;  // null unless the run is stepped
  std::shared_ptr<WarmUp> warm_up_;      // null unless the run waits for a settled platform
};

}  // namespace logquake::scenario
