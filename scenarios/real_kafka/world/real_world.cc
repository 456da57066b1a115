#include "scenarios/real_kafka/world/real_world.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "harness/run/run_programs.h"
#include "harness/scenario/composite_world.h"
#include "reports/plain_text.h"
#include "scenarios/common/listening.h"
#include "scenarios/common/store_worlds.h"
#include "scenarios/connect/plan/pipeline.h"
#include "scenarios/connect/workloads/command_workload.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/produce_workload.h"
#include "scenarios/platform/ledger/client_outages.h"
#include "scenarios/platform/ledger/client_states.h"
#include "scenarios/platform/ledger/stalls.h"
#include "scenarios/platform/workloads/cluster_operations.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "scenarios/platform/workloads/operator.h"
#include "scenarios/platform/world/warm_up.h"
#include "scenarios/real_kafka/ledger/outside_ledger.h"
#include "scenarios/real_kafka/plan/launches.h"
#include "scenarios/real_kafka/world/placed_servers.h"
#include "scenarios/real_kafka/world/recovery_watch.h"
#include "scenarios/real_kafka/world/upgrades.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::real {
namespace {

// A status may be older than a restart. A worker that has restarted has rejoined its group and
// started its tasks by then.
constexpr Duration connector_recovery = 20s;
// Without a write for so long, a missing row will not come: sinks commit their offsets every
// minute, and Debezium notices a dead connection after one.
constexpr Duration connector_silence = 90s;

class RealWorld : public ServersWorld {
 public:
  RealWorld(sim::Simulation& simulation, RealPlan real, const SharedSetup& setup,
            const std::vector<ProgramPlan>& programs, const std::set<std::string>& skipped_checkers,
            std::shared_ptr<const Phrase> client_failure)
      : simulation_(simulation),
        real_(std::move(real)),
        plan_(setup.plan),
        connectors_(connectors_in(setup)),
        pipeline_(*setup.pipeline),
        skipped_checkers_(skipped_checkers),
        client_failure_(std::move(client_failure)),
        seen_(std::make_shared<Observations>(real_.has_real_brokers)),
        ledger_(std::make_shared<OutsideLedger>(simulation, plan_, connectors_, setup.pipeline,
                                                seen_->cluster, seen_->end)),
        stores_(simulation, plan_, setup.store_worlds),
        view_(sim::SharedView<ClusterView>().fed_by(simulation.trace())),
        troubles_(sim::SharedView<ClientTroubles>().fed_by(simulation.trace())),
        application_troubles_(
            listening(simulation, std::make_shared<ledger::ApplicationTroubles>())),
        client_states_(
            listening(simulation, std::make_shared<ledger::ClientStates>(plan_, pipeline_))) {
    add(stores_);
    // The trace outlives the world.
    simulation.trace().subscribe([alive = std::weak_ptr(ledger_)](const sim::TraceEvent& event) {
      if (const auto ledger = alive.lock()) ledger->on_fact(event);
    });
    (void)sim::SharedView<OutsideLedgerLink>("", {ledger_.get()}).fed_by(simulation.trace());
    (void)sim::SharedView<RecoveryLink>("", {&recovery_}).fed_by(simulation.trace());
    real_.replays_old_journal = replays_journal_up_to(*program_host_of(simulation), 2);
    if (plan_.is_served)
      (void)sim::SharedView<traffic::AwaitedOutputs>("", {[this] { return missing_outputs(); }})
          .fed_by(simulation.trace());
    add_kafka_actions(simulation, plan_);
    ClusterSettings prepared;
    stores_.prepare(prepared, *operator_);
    servers_ = place_servers(simulation, {real_,
                                          setup,
                                          programs,
                                          seen_,
                                          {operator_, &operator_->has_created_topics},
                                          prepared.fenced_servers});
    seen_->may_read_back = [this] { return healed_at_ && load_done(); };
    simulation.add_node(std::string(observer_node),
                        observer(real_, plan_, connectors_, pipeline_.internal_topics, seen_));
    add_operator();
    const OperatedBrokers brokers{[](auto) { return true; },
                                  [this](auto broker, Instant since) {
                                    const auto seen = seen_->cluster.last_serving.find(broker);
                                    return seen != seen_->cluster.last_serving.end() &&
                                           seen->second > since;
                                  }};
    operations_.emplace(simulation, plan_, brokers, producers_.progress());
    if (real_.has_real_brokers)
      upgrades_.emplace(simulation, real_, plan_, servers_.front(), brokers);
  }

  bool is_ready() const override { return !failure().empty() || is_complete(); }
  Phrase preparing() const override { return operator_->task; }
  ledger::ShareReaders* share_readers() const override { return &ledger_->share_readers(); }

  std::vector<Pending> warm_up() override {
    return failure().empty() ? warm_up_.advance() : std::vector<Pending>();
  }

  void start_load() override {
    if (!failure().empty()) return;
    has_started_ = true;
    ledger_->start_load();
    stores_.start_load();
    for (auto* clients : {&producers_, &consumers_, &terminals_}) clients->start(simulation_);
    if (upgrades_) upgrades_->start_load();
  }

  bool load_done() const override {
    // The runner asks nothing else while a workload waits for broken servers.
    if (healed_at_) recovery_.look(crash_loop());
    return !failure().empty() || recovery_.breakage() ||
           (stores_.load_done() && are_finished(producers_.progress()) &&
            are_finished(terminals_.progress()) && !operations_->is_running() && upgrade().empty());
  }

  void stop_load() override {
    stores_.stop_load();
    for (const auto* clients : {&producers_, &consumers_, &terminals_}) stop(clients->progress());
  }

  void healed(const std::set<std::string>& gone) override {
    healed_at_ = simulation_.now();
    recovery_.healed(gone);
    operator_->restarts_now = plan_.operations.restarts_failed;
    stores_.healed(gone);
    for (auto* clients : {&producers_, &consumers_, &terminals_}) clients->give_up(gone);
  }

  bool has_load() const override {
    return stores_.has_load() || !plan_.produce.empty() || !plan_.consume.empty() ||
           !plan_.commands.empty() || !plan_.operations.connectors.empty();
  }

  std::vector<Pending> pending() const override {
    if (!failure().empty())
      return {{.line = Phrase("the real code cannot run"), .kind = Pending::program_failure}};
    if (!healed_at_)
      return {{Phrase("the operator {}", operator_->task),
               {},
               operator_->trouble + waiting_connector({})}};
    if (recovery_.breakage()) return {*recovery_.breakage()};
    auto all = stores_.pending();
    if (!upgrade().empty())
      all.push_back({upgrade(), {}});
    else if (!load_done())
      all.push_back({Phrase("a workload is still waiting for its last responses"), "K-INV-81"});
    std::ranges::move(recovery_.pending_brokers(), std::back_inserter(all));
    if (all.empty()) add_pending_reads(all);
    if (all.empty() && !plan_.operations.connectors.empty()) add_pending_connectors(all);
    return all;
  }

  // Waiting costs CPU time on real servers, so a permanent failure ends the run.
  bool is_settled() const override {
    return !failure().empty() || recovery_.breakage() || pending().empty() ||
           (healed_at_ && have_connectors_failed_for_good());
  }

  // What is proven to be broken is a violation of `servers-recover`, or a dead link.
  std::vector<DeadEnd> dead_ends() const override {
    std::vector<DeadEnd> all;
    for (const auto& each : pending()) {
      const auto why = failure().empty() ? recovery_.why_unproven(each) : failure();
      all.push_back(DeadEnd{.why = why, .is_only_late = true}.about(each));
    }
    return all;
  }

  std::vector<Phrase> idle() const override {
    auto lines = stores_.idle();
    if (!operations_->failure().empty()) lines.push_back(operations_->failure());
    for (const auto& load : producers_.progress()) {
      if (load->done_so_far == 0)
        lines.push_back(Phrase("a workload has written nothing: {}", load->trouble));
    }
    const auto written = ledger_->flows(true);
    for (const auto& group : plan_.consume) {
      for (const auto& topic : group.workload.topics) {
        if (group.is_awaited && !pipeline_.internal_topics.contains(topic) &&
            std::ranges::count(written, "topic " + topic, &report::Flow::to) == 0)
          lines.push_back(
              Phrase("group {} has read no record: nothing was written to the topic \"{}\"",
                     group.workload.config.at("group.id"), topic));
      }
    }
    return lines;
  }

  std::map<std::string, std::int64_t> counts() const override {
    auto counts = stores_.counts();
    for (const auto* clients : {&producers_, &consumers_, &terminals_})
      counts.merge(clients->counts());
    return counts;
  }

  std::vector<report::Flow> flows(bool has_settled) const override {
    if (!failure().empty()) return {};
    seen_->end.are_consumers_processing =
        std::ranges::any_of(consumers_.progress(), &Progress::is_processing);
    auto all = ledger_->flows(has_settled);
    all.push_back(
        {.kind = report::PipelineStage::outside,
         .from = Phrase("the real code"),
         .to = Phrase("its inner state"),
         .unit = "record",
         .not_checked = Phrase("{} need a model: {}",
                               report::counted(std::ssize(skipped_checkers_), "checker"),
                               joined({skipped_checkers_.begin(), skipped_checkers_.end()}))});
    if (upgrades_ && upgrades_->late_steps() > 0)
      all.push_back({.kind = report::PipelineStage::outside,
                     .from = Phrase("the old release"),
                     .to = Phrase("the new one"),
                     .unit = "record",
                     .not_checked = Phrase(
                         "{} of the upgrade came after the workload and the faults; raise `length`",
                         report::counted(upgrades_->late_steps(), "step"))});
    return all;
  }

  std::vector<report::Timing> timings(const std::vector<report::Flow>& flows) const override {
    auto all = stores_.timings(flows);
    std::ranges::move(ledger_->timings(flows), std::back_inserter(all));
    return all;
  }

  std::vector<Outage> outages(const std::vector<report::Timing>& timings) const override {
    auto all = ledger::client_outages(*troubles_, pipeline_.internal_topics);
    for (auto more :
         {application_troubles_->outages(), ledger::statement_outages(stores_.clients()),
          ledger::long_stalls(timings, {*troubles_, Instant::max()})})
      std::ranges::move(more, std::back_inserter(all));
    return all;
  }

  // The REST API shows that a task has failed, but not that it retries.
  std::vector<report::LinkStatus> links() const override {
    if (!failure().empty()) return {};
    auto all = client_states_->links();
    for (const auto& connector : connectors_.declared) {
      const auto seen = seen_->connectors.find(connector.name);
      if (seen == seen_->connectors.end()) continue;
      auto& link = all.emplace_back(
          report::LinkStatus{.link = title_of_connector(connector), .error = seen->second.trouble});
      if (recovery_.failing_time(seen->second) >= connector_silence) {
        link.state = report::LinkState::failed;
        link.error = seen->second.error;
      } else if (!link.error.empty()) {
        link.state = link.error.text().starts_with("FAILED") ? report::LinkState::failed
                                                             : report::LinkState::waiting;
      }
    }
    return all;
  }

 private:
  void add_operator() {
    auto operations = plan_.operations;
    for (auto& connector : operations.connectors) {
      if (real_.has_real_workers) connector = with_cluster_addresses(connector, plan_.cluster);
    }
    operator_->are_replicas_ready = [this] {
      return view_->started_databases().size() == plan_.cluster.databases.size() &&
             stores_.is_ready();
    };
    simulation_.add_node(
        std::string(operator_node),
        [seen = seen_, work = operator_at_work(std::move(operations), operator_)](sim::Node& node) {
          while (!seen->has_placed_topics) node.sleep_for(100ms);
          work(node);
        });
  }

  std::vector<Pending> unsettled_servers() {
    std::vector<Pending> all;
    for (const auto& [name, partition] : seen_->cluster.partitions) {
      if (partition.terms.back().isr.size() < partition.replicas.size())
        all.push_back({Phrase("a replica of {} is not in sync", name), "K-INV-80"});
    }
    if (const auto waiting = waiting_connector({}); !waiting.empty())
      all.push_back({Phrase("the connectors have not started"), {}, waiting});
    if (std::ranges::none_of(connectors_.declared, &PlacedConnector::is_source)) return all;
    // A client cannot see a worker store its offsets, but the worker does so once in each interval.
    // Heartbeats never let the topics come to rest, so the wait has a limit.
    const auto interval = plan_.worker.value().offset_flush_interval + 5s;
    if (!warm_up_began_) warm_up_began_ = simulation_.now();
    const auto last_write =
        std::clamp(ledger_->last_write(), *warm_up_began_, *warm_up_began_ + 3 * interval);
    if (const auto left = last_write + interval - simulation_.now(); left > Duration::zero())
      all.push_back({Phrase("the sources store their offsets within {}", left), {}});
    return all;
  }

  Phrase upgrade() const { return upgrades_ ? upgrades_->waiting() : Phrase(); }

  /// Why no workload can run; empty if they can.
  Phrase failure() const {
    for (const auto& servers : servers_) {
      if (!servers->failure().empty()) return servers->failure();
    }
    if (client_failure_ && !client_failure_->empty()) return *client_failure_;
    if (upgrades_ && !upgrades_->failure().empty()) return upgrades_->failure();
    if (!operator_->refused.empty()) return operator_->refused;
    if (!seen_->refusal.empty() || has_started_) return seen_->refusal;
    for (const auto& [name, state] : seen_->connectors) {
      if (state.trouble.text().starts_with("FAILED"))
        return Phrase("connector {} is {}", name, state.trouble);
    }
    return {};
  }

  bool is_complete() const {
    const auto is_known = [this](const kafka::NewTopic& topic) {
      return !seen_->cluster.config(topic.name, "cleanup.policy").empty();
    };
    return has_started_ || (operator_->is_ready && waiting_connector({}).empty() &&
                            std::ranges::all_of(plan_.operations.topics, is_known));
  }

  /// The first connector that was not seen running since then, with the reason; empty if all were.
  Phrase waiting_connector(Instant since) const {
    for (const auto& name : plan_.operations.names) {
      if (plan_.is_taken_over(name)) continue;
      const auto state = seen_->connectors.find(name);
      if (state == seen_->connectors.end() || state->second.at < since)
        return Phrase("no worker reports on connector {}", name);
      if (!state->second.trouble.empty())
        return Phrase("connector {}: {}", name, state->second.trouble);
    }
    return {};
  }

  Phrase crash_loop() const {
    for (const auto& servers : servers_) {
      if (servers->has_crash_loop()) return servers->failure();
    }
    return {};
  }

  /// Whether all that is left to wait for are connectors that fail again after each restart.
  bool have_connectors_failed_for_good() const {
    // The task of a lost worker keeps its last status until it is assigned again.
    const auto patience =
        connector_silence + (plan_.cluster.connect_workers > 1 ? plan_.lost_worker_delay : 0s);
    const auto keeps_failing = [&](const auto& each) {
      return recovery_.failing_time(each.second) >= patience;
    };
    const auto is_decided = [&](const auto& each) {
      return keeps_failing(each) || each.second.trouble.empty();
    };
    if (std::ranges::none_of(seen_->connectors, keeps_failing) ||
        !std::ranges::all_of(seen_->connectors, is_decided) ||
        simulation_.now() - ledger_->last_write() < connector_silence)
      return false;
    auto others = stores_.pending();
    add_pending_reads(others);
    return others.empty();
  }

  void add_pending_reads(std::vector<Pending>& all) const {
    const auto& end = seen_->end;
    // A program or a connector may never stop writing.
    const auto now = simulation_.now();
    auto due = ledger_->last_write() + 1s;
    if (plan_.is_served ||
        (!plan_.operations.connectors.empty() && now > *healed_at_ + 2 * connector_silence))
      due = std::min(due, now - 5s);
    const auto is_outdated = [this](const auto& each) {
      const auto known = seen_->cluster.partitions.find(each.first);
      return known != seen_->cluster.partitions.end() &&
             known->second.terms.back().since >= seen_->end.read_at;
    };
    if (end.read_at < std::max(*healed_at_, due) || std::ranges::any_of(end.logs, is_outdated))
      return all.push_back({Phrase("the topics have not been read back"), "K-INV-81", end.trouble});
    // A program's transaction may stay ongoing for its whole timeout, but not after it has ended.
    for (const auto& [where, open] : end.open_transactions) {
      if (!plan_.is_served || open.ended)
        all.push_back({.line = Phrase("a transaction is open in {}", where.first),
                       .clause = "K-INV-91",
                       .partition = to_string(where.first)});
    }
    for (const auto& [partition, log] : end.logs) {
      for (const auto& group : plan_.consume) {
        if (!group.is_awaited || !contains(group.workload.topics, partition.topic)) continue;
        const auto& id = group.workload.config.at("group.id");
        const auto& read = ledger_->groups().of(id, partition);
        if (read.reader.empty() || read.position < log.visible_end() ||
            (read.position > log.end && simulation_.now() < *healed_at_ + connector_silence))
          all.push_back({Phrase("group {} is at offset {} of {} in {}", id, read.position, log.end,
                                partition),
                         "K-INV-81",
                         read.reader.empty() ? Phrase("no member has the partition") : ""});
      }
    }
    if (std::ranges::any_of(consumers_.progress(), &Progress::is_processing))
      all.push_back({Phrase("a consumer is still processing records"), "K-INV-81"});
  }

  void add_pending_connectors(std::vector<Pending>& all) const {
    if (const auto waiting = waiting_connector(*healed_at_ + connector_recovery); !waiting.empty())
      return all.push_back({Phrase("the connectors have not recovered"), {}, waiting});
    for (const auto& [group, state] : seen_->end.sink_groups) {
      if (!state.is_stable && plan_.halted.empty()) last_rebalance_ = simulation_.now();
    }
    const auto quiet = simulation_.now() - std::max(ledger_->last_write(), last_rebalance_);
    if (quiet < 6s) return all.push_back({Phrase("the connectors are still at work"), {}});
    if (compared_at_ != seen_->end.read_at) compared_ = ledger_->flows(true);
    compared_at_ = seen_->end.read_at;
    for (const auto& flow : compared_) {
      for (const auto& cause : flow.causes) {
        const bool may_change = !cause.is_upstream && cause.harm != report::Harm::duplicates &&
                                cause.harm != report::Harm::filtering &&
                                (flow.kind == report::PipelineStage::capture ||
                                 flow.kind == report::PipelineStage::copy ||
                                 flow.kind == report::PipelineStage::leads_to);
        if (may_change && (cause.harm == report::Harm::outage || quiet < connector_silence))
          all.push_back({Phrase("{} has {} that {} lacks", flow.from,
                                report::counted(cause.count, flow.unit), flow.to),
                         {},
                         cause.why});
      }
    }
  }

  traffic::MissingOutputs missing_outputs() {
    if (plan_.leads_to.empty()) return {};
    if (seen_->end.read_at == Instant()) return {1, 1, 1};
    if (std::exchange(counted_at_, seen_->end.read_at) == seen_->end.read_at)
      return missing_outputs_;
    missing_outputs_ = {};
    for (const auto& result : ledger_->leads_to_results(false))
      missing_outputs_.add(result.missing);
    return missing_outputs_;
  }

  sim::Simulation& simulation_;
  RealPlan real_;
  const KafkaPlan& plan_;
  const PlannedConnectors& connectors_;
  const Pipeline& pipeline_;
  const std::set<std::string>& skipped_checkers_;
  std::shared_ptr<const Phrase> client_failure_;
  std::shared_ptr<Observations> seen_;
  std::shared_ptr<OutsideLedger> ledger_;
  mutable RecoveryWatch recovery_{simulation_, plan_, *seen_, ledger_->brokers()};
  StoreWorlds stores_;
  std::shared_ptr<const ClusterView> view_;
  std::shared_ptr<const ClientTroubles> troubles_;
  std::shared_ptr<const ledger::ApplicationTroubles> application_troubles_;
  std::shared_ptr<const ledger::ClientStates> client_states_;
  ClientNodes producers_{produce_load(), plan_};
  ClientNodes consumers_{consume_load(), plan_};
  ClientNodes terminals_{command_load(), plan_};
  std::shared_ptr<OperatorProgress> operator_ = std::make_shared<OperatorProgress>();
  std::vector<std::shared_ptr<RealServers>> servers_;
  std::optional<ClusterOperations> operations_;
  std::optional<Upgrades> upgrades_;
  WarmUp warm_up_{
      simulation_,
      plan_,
      stores_,
      {.pending = [this] { return unsettled_servers(); },
       .need_write =
           [this] {
             return std::ranges::any_of(connectors_.declared, &PlacedConnector::is_log_based);
           },
       .have_topic = [this](const auto& topic) { return seen_->cluster.topics.contains(topic); }}};
  std::optional<Instant> warm_up_began_;
  std::optional<Instant> healed_at_;
  bool has_started_ = false;
  mutable Instant last_rebalance_{};  // of a sink's group
  // Both are computed once for each final read.
  mutable std::vector<report::Flow> compared_;
  mutable Instant compared_at_{};
  traffic::MissingOutputs missing_outputs_;
  Instant counted_at_{};
};

}  // namespace

std::unique_ptr<ServersWorld> real_world(sim::Simulation& simulation, const RealPlan& real,
                                         const SharedSetup& setup,
                                         const std::vector<ProgramPlan>& programs,
                                         const std::set<std::string>& skipped_checkers,
                                         std::shared_ptr<const Phrase> client_failure) {
  return std::make_unique<RealWorld>(simulation, real, setup, programs, skipped_checkers,
                                     std::move(client_failure));
}

}  // namespace logquake::scenario::real
