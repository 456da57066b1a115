#include "scenarios/platform/world/kafka_world.h"

#include <utility>

#include "models/broker/request_faults.h"
#include "models/connect/worker/worker_config.h"
#include "models/protocol/internal_topics.h"
#include "reports/stored_names.h"
#include "scenarios/common/listening.h"
#include "scenarios/connect/world/blocked_connectors.h"
#include "scenarios/database/plan/postgres_support.h"
#include "scenarios/kafka/views/cluster_picture.h"
#include "scenarios/kafka/views/quorum_view.h"
#include "scenarios/kafka/world/open_transactions.h"
#include "scenarios/platform/ledger/client_states.h"
#include "scenarios/platform/ledger/ledger.h"
#include "scenarios/platform/ledger/ledger_picture.h"
#include "scenarios/platform/ledger/stalls.h"
#include "scenarios/platform/workloads/cluster_operations.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "scenarios/platform/workloads/operator.h"
#include "scenarios/platform/world/dead_ends.h"
#include "scenarios/platform/world/idle_load.h"
#include "scenarios/platform/world/step_dispatch.h"
#include "scenarios/platform/world/warm_up.h"
#include "scenarios/zookeeper/views/quorum_picture.h"
#include "scenarios/zookeeper/views/znode_picture.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

namespace {

/// A distributed worker creates only its own topics before the operator posts a connector.
bool may_create_declared_topic(const KafkaPlan& plan) {
  const auto& topics = plan.operations.topics;
  if (plan.cluster.connect_workers == 0 || topics.empty()) return false;
  const auto& worker = plan.worker;
  return plan.cluster.standalone_connectors || !worker ||
         std::ranges::any_of(topics, [&worker](const auto& topic) {
           return topic.name == worker->offset_topic.name ||
                  topic.name == worker->config_topic.name ||
                  topic.name == worker->status_topic.name;
         });
}

}  // namespace

KafkaWorld::KafkaWorld(sim::Simulation& simulation, const KafkaPlan& plan,
                       const PlannedConnectors& connectors,
                       const std::shared_ptr<const Pipeline>& pipeline,
                       const std::vector<StoreWorldFactory>& stores)
    : simulation_(simulation),
      plan_(plan),
      cluster_(simulation, plan),
      stores_(simulation, plan, stores),
      connect_(simulation, plan, connectors, cluster_),
      ledger_(ledger::Ledger::open(simulation, plan, pipeline)),
      application_troubles_(listening(simulation, std::make_shared<ledger::ApplicationTroubles>())),
      client_states_(
          listening(simulation, std::make_shared<ledger::ClientStates>(plan, *pipeline))) {
  add(stores_);
  add(cluster_);
  add(connect_);
  if (plan.is_served || plan.is_stepped) listening(simulation, status_);
  if (plan.is_stepped) steps_ = std::make_shared<StepDispatch>(simulation, plan, cluster_, stores_);
  simulation.trace().subscribe([failed = failed_sql_](const sim::TraceEvent& event) {
    const auto* acted = event.as<OperatorActed>();
    if (acted != nullptr && acted->action == run_sql_action && acted->outcome != "done")
      *failed = acted->outcome;
  });
  // The last scripted fault may be an action, which the operator has only begun when it strikes.
  const auto until = std::make_shared<Instant>();
  is_acting_ = [until, &simulation] { return simulation.now() < *until; };
  simulation.trace().subscribe_selective([until](const sim::TraceEvent& event) {
    event.subscribe_to<sim::FaultStruck>();
    const auto* struck = event.as<sim::FaultStruck>();
    if (struck != nullptr && struck->fault == "invoke") *until = event.at + 2s;
  });
  if (stores_.delays_connectors())
    operator_->are_replicas_ready = [this] {
      return have_databases_started() && stores_.is_ready();
    };
  operator_->lacks_tasks = [this](const std::string& connector) {
    return connect_.obstacles().lacks_tasks(connector);
  };
  operator_->silent_connectors = [this] { return connect_.silent_connectors(); };
  add_kafka_actions(simulation, plan);
  const OperatedBrokers brokers{
      [this](auto broker) { return !cluster_.gone().contains(broker); },
      [this](auto broker, Instant) { return cluster_.view().serving().contains(broker); },
      std::bind_front(&ClusterWorld::set_absent, &cluster_)};
  operations_ =
      std::make_shared<ClusterOperations>(simulation, plan, brokers, cluster_.producers());
  request_faults_ = kafka::RequestFaults::install(simulation, Cluster(plan.cluster).broker_nodes());
  auto settings = plan.cluster;
  stores_.prepare(settings, *operator_);
  settings.request_faults = request_faults_;
  settings.absent_brokers = cluster_.absent_brokers();
  settings.new_sources = connect_.first_offsets().hurried();
  // A standalone worker has no internal topics to wait for, and its tasks would fail to create
  // replicated topics while the brokers are still registering.
  const bool outruns_brokers = plan.cluster.standalone_connectors && plan.operations.brokers > 1;
  if (outruns_brokers || may_create_declared_topic(plan))
    settings.have_topics_been_created = {operator_, &operator_->has_created_topics};
  Cluster(std::move(settings))
      .place_with(simulation, plan.postgres != nullptr ? plan.postgres->program : nullptr);
  for (int broker = 1; plan.has_ephemeral_storage && broker <= plan.cluster.brokers; ++broker)
    simulation.make_disk_ephemeral(simulation.node(format("broker-{}", broker)).id());
  simulation.add_node(std::string(operator_node), operator_at_work(plan.operations, operator_));
}

// A platform that can never start goes on without workloads, so that the run ends soon and says why.
bool KafkaWorld::is_ready() const { return is_complete() || cluster_.never_ready(*operator_); }

bool KafkaWorld::have_databases_started() const {
  return cluster_.view().started_databases().size() == plan_.cluster.databases.size();
}

bool KafkaWorld::is_complete() const {
  // Real clients do not wait for servers that are still starting.
  if (plan_.is_served && (std::ssize(cluster_.view().serving()) < plan_.operations.brokers ||
                          status_->workers_started() < plan_.cluster.connect_workers))
    return false;
  return operator_->is_ready && have_databases_started();
}

std::vector<Pending> KafkaWorld::warm_up() {
  if (!is_complete() || plan_.cluster.brokers == 0) return {};
  if (!warm_up_) {
    const auto pending = [this] {
      auto all = cluster_.pending();
      std::ranges::move(connect_.warm_up(), std::back_inserter(all));
      return all;
    };
    warm_up_ = std::make_shared<WarmUp>(
        simulation_, plan_, stores_,
        WarmUp::Servers{
            .pending = pending,
            .need_write = [this] { return connect_.first_offsets().needs_write(); },
            .have_topic = [this](const auto& topic) { return cluster_.view().has_topic(topic); }});
  }
  return warm_up_->advance();
}

void KafkaWorld::start_load() {
  if (is_complete()) {
    ledger_->start_load();
    CompositeWorld::start_load();
    if (steps_) steps_->start_load();
  } else {
    unready_ = cluster_.never_ready(*operator_);
  }
}

bool KafkaWorld::load_done() const {
  return CompositeWorld::load_done() && !operations_->is_running();
}

void KafkaWorld::healed(const std::set<std::string>& gone) {
  healed_at_ = simulation_.now();
  operator_->restarts_now = plan_.operations.restarts_failed;
  operator_->treat_machines = [this](sim::Node& terminal) {
    cluster_.repair(terminal);
    if (operator_->restarts_now) connect_.repair(terminal);
  };
  CompositeWorld::healed(gone);
  if (steps_) steps_->healed();
  ledger_->end_steps(cluster_.view());
  if (!unready_) cluster_.add_final_reader(*this);
}

std::vector<DeadEnd> KafkaWorld::dead_ends() const {
  if (unready_) return {*unready_};
  if (auto storm = connect_.endless_rebalances(*this); !storm.empty()) return storm;
  if (auto late = connect_.delayed_rebalance(*this)) return std::move(*late);
  const auto now = simulation_.now();
  auto all = find_dead_ends({.plan = plan_,
                             .view = cluster_.view(),
                             .logs = cluster_.permitted_losses()->logs(),
                             .obstacles = connect_.obstacles(),
                             .stuck_followers = cluster_.stuck_followers(),
                             .inherited_shares = cluster_.inherited_assignments(),
                             .rows = connect_.rows(),
                             .producers = cluster_.producers(),
                             .consumers = cluster_.consumers(),
                             .consumer_nodes = consumer_nodes(plan_),
                             .behind = cluster_.groups_behind(),
                             .gone = cluster_.gone(),
                             .captures = connect_.captures(),
                             .pending = pending(),
                             .since_healing = now - healed_at_.value_or(now)});
  std::ranges::move(stores_.dead_ends_of(connect_.pending()), std::inserter(all, all.begin()));
  std::ranges::move(connect_.missing_workers(), std::back_inserter(all));
  std::ranges::move(connect_.stuck_on_postgres(), std::back_inserter(all));
  std::ranges::move(hanging_transactions(*cluster_.permitted_losses(), plan_, pending()),
                    std::back_inserter(all));
  std::ranges::move(blocked_connectors(connect_, plan_, *cluster_.permitted_losses(), pending()),
                    std::back_inserter(all));
  if (const auto refused = connect_.obstacles().of_topic(std::string(kafka::transactions_topic));
      refused && cluster_.gone().empty() && !cluster_.view().has_topic(kafka::transactions_topic)) {
    for (const auto& each : pending())
      all.push_back(
          {each.line, each.clause,
           Phrase(
               "no transaction can start, because of transaction.state.log.replication.factor: {}",
               refused->why),
           true});
  }
  std::ranges::move(cluster_.dead_ends_of(pending()), std::back_inserter(all));
  return all.empty() ? connect_.rows_of_busy_sinks(*this) : all;
}

bool KafkaWorld::is_settled() const {
  // A rebalance storm is expensive to simulate, and waiting would change nothing.
  if (!connect_.endless_rebalances(*this).empty()) return true;
  return !connect_.lacks_rows() && cluster_.groups_behind(1).empty() && pending().empty() &&
         !connect_.is_copying() && !ledger_->is_in_flight();
}

bool KafkaWorld::has_work_in_flight() const {
  return is_acting_() || operations_->is_running() || may_connector_recover() ||
         CompositeWorld::has_work_in_flight() || (!plan_.is_served && ledger_->has_pending_items());
}

bool KafkaWorld::may_connector_recover() const {
  const auto& obstacles = connect_.obstacles();
  return obstacles.states().has_failing_query() ||
         (operator_->restarts_now && !plan_.is_served &&
          std::ranges::count(obstacles.links(), report::LinkState::failed,
                             &report::LinkStatus::state) > 0);
}

std::vector<report::LinkStatus> KafkaWorld::links() const {
  auto all = connect_.obstacles().links();
  // No flow shows the lag of a sink whose records repeat rows that it has written, as with mode=bulk.
  for (const auto& [partition, line] : cluster_.view().sinks_behind(plan_.uncompared)) {
    const auto reads_it = [topic = partition.topic](const CopyingSink& sink) {
      return sink.tables.contains(topic);
    };
    if (std::ranges::count_if(plan_.sinks, reads_it) != 1) continue;
    const auto link = std::ranges::find(
        all, report::sink_link(std::ranges::find_if(plan_.sinks, reads_it)->connector),
        &report::LinkStatus::link);
    if (link == all.end()) continue;
    if (link->state == report::LinkState::working)
      *link = {link->link, report::LinkState::waiting, line};
    link->has_backlog = true;
  }
  std::ranges::move(client_states_->links(), std::back_inserter(all));
  return all;
}

std::vector<Pending> KafkaWorld::pending() const {
  if (unready_) return {Pending{unready_->pending, {}}};
  std::vector<Pending> pending;
  if (!operator_->refused.empty())
    pending.push_back({Phrase("an admin operation was rejected: {}", operator_->refused), {}});
  else if (!operator_->is_ready)
    pending.push_back({Phrase("the operator {}", operator_->task),
                       {},
                       operator_->trouble + cluster_.client_troubles().last_worker_exit(),
                       std::string(pending_setup)});
  // Causes come before their effects, because reports show the first lines.
  const auto append = [&](std::vector<Pending> more) {
    for (auto& each : more) explain(pending.emplace_back(std::move(each)));
  };
  append(cluster_.pending());
  append(stores_.pending());
  append(connect_.pending());
  append(cluster_.pending_consumers());
  if (pending.empty()) append(cluster_.pending_last());
  return pending;
}

void KafkaWorld::explain(Pending& pending) const {
  const auto& obstacles = connect_.obstacles();
  if (pending.kind == pending_group) {
    const auto group = pending.subject.substr(0, pending.subject.rfind('/'));
    if (const auto obstacle = obstacles.of_group(group)) pending.why = obstacle->why;
  } else if (pending.kind == pending_producers) {
    for (const auto& workload : plan_.produce) {
      const auto obstacle = obstacles.of_topic(workload.topic);
      if (obstacle && pending.why.empty()) pending.why = obstacle->why;
    }
  }
}

std::vector<Phrase> KafkaWorld::idle() const {
  if (unready_)
    return {Phrase("the workloads could not start: {}: {}", unready_->pending, unready_->why)};
  if (auto lines = steps_ ? steps_->idle_writers() : std::nullopt) return *std::move(lines);
  // A step tells its caller of such an error.
  if (!failed_sql_->empty() && !steps_)
    return {Phrase("{} failed: {}", run_sql_action, *failed_sql_)};
  if (!operations_->failure().empty() && !steps_) return {operations_->failure()};
  // From upstream to downstream, because the first line is the headline: a source that captures no
  // table is the reason for its idle sink.
  auto lines = stores_.idle();
  for (auto& flow : ledger_->idle_connectors()) {
    if (flow.kind == report::PipelineStage::capture &&
        (!plan_.is_served || ledger_->has_programs()))
      lines.push_back(std::move(flow.not_checked));
  }
  std::ranges::move(idle_parts({.plan = plan_,
                                .view = cluster_.view(),
                                .obstacles = connect_.obstacles(),
                                .copies = connect_.copies(),
                                .databases = {},
                                .producers = cluster_.producers(),
                                .consumers = cluster_.consumers(),
                                .terminals = connect_.terminals()}),
                    std::back_inserter(lines));
  // A client that exits is the cause of what it has not done.
  if (const auto& errors = cluster_.client_troubles().fatal_errors();
      !lines.empty() && !errors.empty()) {
    const auto& [who, tally] = *errors.begin();

    lines.insert(lines.begin(), Phrase("{} exited: {}", who.first, tally.cause.why));
  }
  return lines;
}

Sight KafkaWorld::sight() const {
  auto tables = status_->tables(cluster_.view());
  if (cluster_.quorum() != nullptr) tables.push_back(cluster_.quorum()->table());
  SightTable faults{"Request faults", {"api", "state", "hits", "fault"}};
  for (const auto& fault : request_faults_->all()) {
    const bool is_active = request_faults_->is_active(*fault);
    // Newest first, because `ctl wait` reads the first row of an API.
    faults.rows.insert(
        faults.rows.begin(),
        SightTable::Row{{std::string(name_of(fault->rule.api)), is_active ? "active" : "over",
                         format("{}", fault->hits), fault->text},
                        is_active});
  }
  if (!faults.rows.empty()) tables.push_back(std::move(faults));
  return tables;
}

void KafkaWorld::add_picture_sources(PictureSources& sources) const {
  sources.push_back(ensemble_picture());
  sources.push_back(znode_picture());
  sources.push_back(cluster_picture(plan_, cluster_.view()));
  sources.push_back(ledger::ledger_picture(*ledger_, cluster_.view(), connect_.obstacles()));
  sources.push_back(producer_picture(ledger_->left_out_topics()));
}

std::vector<report::Flow> KafkaWorld::flows(bool has_settled) const {
  return ledger_->flows(has_settled);
}

std::vector<report::Timing> KafkaWorld::timings(const std::vector<report::Flow>& flows) const {
  auto all = CompositeWorld::timings(flows);
  std::ranges::move(ledger_->timings(flows), std::back_inserter(all));
  return all;
}

std::vector<Outage> KafkaWorld::outages(const std::vector<report::Timing>& timings) const {
  const auto& troubles = cluster_.client_troubles();
  auto all = ledger::client_outages(troubles, ledger_->left_out_topics());
  // Records wait for as long as no step consumes them, so their stalls show no outage.
  if (steps_) return all;
  // A command or a real client may stop a flow on purpose, so there no stall counts as unending.
  const auto end = plan_.is_served || !plan_.commands.empty() ? Instant::max() : ledger_->now();
  const auto error_of = [this, at_end = links()](const std::string& link,
                                                 const report::StallPeriod& stall) {
    // A link that stopped before the next item came has no error during the stall.
    const auto last = std::ranges::find(at_end, link, &report::LinkStatus::link);
    if (stall.to >= ledger_->now() && last != at_end.end() &&
        (last->state == report::LinkState::failed || last->waits_forever))
      return &*last;
    if (const auto connector = report::connector_of_link(link))
      return connect_.obstacles().states().history().error_during(*connector, stall.from, stall.to);
    return client_states_->history().error_during(link, stall.from, stall.to);
  };
  const auto explain_table = [this](Outage& stall) { connect_.explain_table_stall(stall); };
  for (auto more : {application_troubles_->outages(), ledger::statement_outages(stores_.clients()),
                    ledger::long_stalls(timings, {troubles, end, error_of, explain_table})})
    std::ranges::move(more, std::back_inserter(all));
  return all;
}

std::shared_ptr<const StepResult> KafkaWorld::begin_step(const ClientCall& step) {
  return steps_->begin(step);
}

void KafkaWorld::set_working(bool is_working) { steps_->set_working(is_working); }

bool KafkaWorld::has_load() const {
  return CompositeWorld::has_load() || (steps_ && steps_->has_written());
}

bool KafkaWorld::has_recovered() const {
  return std::ranges::all_of(cluster_.pending(),
                             [](const Pending& each) { return each.kind == pending_producers; });
}

bool KafkaWorld::has_unused_writer() const {
  if (steps_) return steps_->has_unused_writer();
  return std::ranges::any_of(cluster_.producers(),
                             [](const auto& each) { return each->done_so_far == 0; });
}

void KafkaWorld::add_sharer(const std::shared_ptr<Progress>& member) const {
  if (steps_) steps_->add_sharer(member);
}

ledger::Readers* KafkaWorld::readers() const { return &ledger_->readers(); }

ledger::ShareReaders* KafkaWorld::share_readers() const { return &ledger_->readers().shares(); }

}  // namespace logquake::scenario
