#include "scenarios/platform/world/kafka_world.h"

#include <algorithm>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/protocol/wire/byte_carrier.h"
#include "scenarios/connect/plan/mirror_reader.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/kafka/views/held_start.h"
#include "scenarios/kafka/workloads/final_read.h"
#include "scenarios/platform/ledger/ledger.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "scenarios/platform/world/idle_load.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

// Feeds a listener that the world shares with the trace, which outlives it.
template <class Listener>
std::shared_ptr<Listener> listening(sim::Simulation& simulation,
                                    std::shared_ptr<Listener> listener) {
  simulation.trace().subscribe(
      [listener](const sim::TraceEvent& event) { listener->on_fact(event); });
  return listener;
}

bool all_finished(const std::vector<std::shared_ptr<Progress>>& clients) {
  return std::all_of(clients.begin(), clients.end(),
                     [](const auto& client) { return client->is_finished; });
}

std::int64_t done_by(const std::vector<std::shared_ptr<Progress>>& clients) {
  std::int64_t done = 0;
  for (const auto& client : clients) done += client->done_so_far;
  return done;
}

}  // namespace

std::vector<std::string> consumer_nodes(const KafkaPlan& plan) {
  std::vector<std::string> nodes;
  for (const auto& group : plan.consume) {
    for (int member = 0; member < group.members; ++member)
      nodes.push_back(format("consumer-{}", nodes.size() + 1));
  }
  return nodes;
}

KafkaWorld::KafkaWorld(sim::Simulation& simulation, const KafkaPlan& plan)
    : simulation_(simulation),
      plan_(plan),
      view_(listening(simulation, std::make_shared<ClusterView>())),
      history_(sim::SharedView<CleanHistory>().fed_by(simulation.trace())),
      obstacles_(sim::SharedView<Obstacles>().fed_by(simulation.trace())),
      vanished_clients_(sim::SharedView<VanishedClients>().fed_by(simulation.trace())),
      stuck_followers_(listening(simulation, std::make_shared<StuckFollowers>())),
      inherited_shares_(listening(simulation, std::make_shared<InheritedShares>())),
      ailing_brokers_(listening(simulation, std::make_shared<AilingBrokers>())),
      ledger_(ledger::Ledger::open(simulation, plan)) {
  if (!plan.operations.connectors.empty()) listening(simulation, copies_);
  if (!plan.sinks.empty()) listening(simulation, sink_pace_);
  if (plan.is_served) listening(simulation, sight_);
  if (plan.cluster.connect_workers > 0) listening(simulation, shares_);
  if (plan.cluster.connect_workers > 1) {
    const auto named =
        read_properties(plan.cluster.connect_properties).values()["config.storage.topic"];
    misled_workers_ = listening(
        simulation,
        std::make_shared<MisledWorkers>(named.empty() ? "connect-configs" : named, history_));
  }
  for (auto& type : workload_types()) loads_.push_back({std::move(type), {}});
  for (const auto& route : plan.routes)
    rows_.push_back(shared_rows(route).fed_by(simulation.trace()));
  for (const auto& capture : captures_of(plan))
    captures_.push_back(shared_changes(capture).fed_by(simulation.trace()));
  simulation.trace().subscribe(
      [exit = broker_exit_, failed = failed_sql_](const sim::TraceEvent& event) {
        const auto* acted = event.as<OperatorActed>();
        if (acted != nullptr && acted->action == run_sql_action && acted->outcome != "done")
          *failed = acted->outcome;
        const auto* exited = event.as<sim::NodeExited>();
        if (exited != nullptr && broker_of_node(exited->node)) *exit = exited->sentence();
      });
  if (plan.has_replicas) {
    replicas_ = sim::SharedView<ReplicaLag>().fed_by(simulation.trace());
    std::set<std::string> delayed;  // their schema would come after the time to get ready
    for (const auto& server : plan.cluster.databases) {
      if (server.delay >= 1min) delayed.insert(server.node);
    }
    operator_->are_replicas_ready = [this, delayed] {
      return view_->started_databases().size() == plan_.cluster.databases.size() &&
             replicas_->lagging(delayed).empty();
    };
  }
  operator_->lacks_tasks = [obstacles = obstacles_](const std::string& connector) {
    return obstacles->lacks_tasks(connector);
  };
  operator_->silent_connectors = [rows = rows_, obstacles = obstacles_, view = view_,
                                  topics = plan.folded_topics] {
    const bool is_awaited =
        !view->sinks_behind(topics).empty() ||
        std::any_of(rows.begin(), rows.end(), [](const auto& each) { return each->lacks_rows(); });
    return is_awaited ? obstacles->silent_connectors() : std::vector<std::string>{};
  };
  operator_->dead_sessions = [clients = vanished_clients_, &servers = plan_.cluster.databases] {
    std::vector<OperatorProgress::DeadSession> sessions;
    for (const auto& client : clients->present()) {
      for (const auto& server : servers) {
        if (server.node == client.server)
          sessions.push_back({as_operator(server), client.connection});
      }
    }
    return sessions;
  };
  if (plan.sends_bytes) simulation.network().carry_messages(kafka::wire::carried_as_bytes);
  add_roles();
  add_kafka_actions(simulation, plan);
  Cluster(plan.cluster).place(simulation);
  simulation.add_node(std::string(operator_node), operator_at_work(plan.operations, operator_));
}

void KafkaWorld::add_roles() {
  const auto node_of = [&simulation = simulation_](const std::optional<kafka::BrokerId>& broker) {
    std::vector<sim::NodeId> nodes;
    if (broker) {
      if (const auto* node = simulation.find_node(broker_node(*broker)))
        nodes.push_back(node->id());
    }
    return nodes;
  };
  auto& injector = simulation_.injector();
  injector.add_role("leader-of", [node_of, view = view_](std::string_view partition) {
    return node_of(view->leader_of(std::string(partition)));
  });
  injector.add_role("controller", [node_of, view = view_](std::string_view) {
    return node_of(view->controller());
  });
  injector.add_role("connect-leader", [this](std::string_view) {
    const auto* node =
        simulation_.find_node(plan_.cluster.connect_workers == 1 ? "connect-1" : shares_->leader());
    return node == nullptr ? std::vector<sim::NodeId>{} : std::vector<sim::NodeId>{node->id()};
  });
  injector.add_role("connect-follower", [this](std::string_view) {
    for (const auto& [node, worker] : shares_->workers()) {
      if (worker.joined && node != shares_->leader())
        return std::vector{simulation_.node(node).id()};
    }
    return std::vector<sim::NodeId>{};
  });
  injector.add_role("worker-of", [this](std::string_view task) {
    std::vector<sim::NodeId> nodes;
    for (const auto& [node, worker] : shares_->workers()) {
      if (worker.running.contains(std::string(task))) nodes.push_back(simulation_.node(node).id());
    }
    return nodes;
  });
  injector.add_role("zk-leader", [&simulation = simulation_, view = view_](std::string_view) {
    const auto* node = simulation.find_node(view->zookeeper_leader());
    return node == nullptr ? std::vector<sim::NodeId>{} : std::vector<sim::NodeId>{node->id()};
  });
}

// Where that can never be, the run goes on without a load, to end soon and to say why.
bool KafkaWorld::is_ready() const { return is_complete() || never_ready(); }

bool KafkaWorld::is_complete() const {
  // Real clients do not wait for what is still starting.
  if (plan_.is_served && (std::ssize(view_->serving()) < plan_.cluster.brokers ||
                          sight_->workers_started() < plan_.cluster.connect_workers))
    return false;
  return operator_->is_ready && view_->started_databases().size() == plan_.cluster.databases.size();
}

std::optional<Hopeless> KafkaWorld::never_ready() const {
  const auto& refused = operator_->refused;
  for (const auto& topic : plan_.operations.topics) {
    if (!refused.starts_with(format("create topic {}:", topic.name))) continue;
    if (const auto hold = hold_on_topic(topic, plan_.cluster))
      return Hopeless{"the operator was refused: " + refused, {}, *hold};
  }
  constexpr Duration patience = 60s;  // chosen: several starts of every broker
  const auto serving = view_->serving().size();
  if (simulation_.now().time_since_epoch() < patience ||
      serving >= static_cast<std::size_t>(plan_.cluster.brokers))
    return std::nullopt;
  const auto hold = hold_on_brokers(plan_.cluster);
  if (broker_exit_->empty() || !hold) return std::nullopt;
  return Hopeless{
      format("{} of {} brokers serve: {}", serving, plan_.cluster.brokers, *broker_exit_),
      {},
      *hold};
}

void KafkaWorld::start_load() {
  if (!is_complete()) {
    unready_ = never_ready();
    return;
  }
  for (auto& load : loads_) {
    for (const auto& program : load.type.clients(plan_)) {
      load.clients.push_back(std::make_shared<Progress>());
      simulation_.add_node(format("{}-{}", load.type.client, load.clients.size()),
                           program(load.clients.back()));
    }
  }
}

const KafkaWorld::Clients& KafkaWorld::clients(std::string_view type) const {
  return std::find_if(loads_.begin(), loads_.end(),
                      [type](const Load& load) { return load.type.name == type; })
      ->clients;
}

bool KafkaWorld::load_done() const {
  return std::all_of(loads_.begin(), loads_.end(), [](const Load& load) {
    return !load.type.is_awaited || all_finished(load.clients);
  });
}

void KafkaWorld::stop_load() {
  for (const auto& load : loads_) {
    for (const auto& client : load.clients) client->is_stopped = true;
  }
}

std::set<std::string> KafkaWorld::expendable(sim::Random& random) const {
  std::vector<kafka::BrokerId> brokers;
  for (int number = 1; number <= plan_.cluster.brokers; ++number) brokers.emplace_back(number);
  std::set<kafka::BrokerId> away;
  while (!brokers.empty()) {
    const auto at = brokers.begin() + static_cast<std::ptrdiff_t>(random.below(brokers.size()));
    auto without = away;
    without.insert(*at);
    brokers.erase(at);
    const bool is_left = !brokers.empty();  // somebody must serve
    if (is_left && view_->can_spare(without, plan_.most_min_insync) && random.chance({3, 4}))
      away = std::move(without);
  }
  std::set<std::string> names;
  for (const auto broker : away) names.insert(broker_node(broker));
  return names;
}

void KafkaWorld::healed(const std::set<std::string>& gone) {
  operator_->restarts_now = plan_.operations.restarts_failed;
  operator_->treat_machines = [this](sim::Node& terminal) {
    ailing_brokers_->treat(simulation_, terminal);
    if (misled_workers_ && operator_->restarts_now) misled_workers_->treat(simulation_, terminal);
  };
  for (const auto& node : gone) {
    if (const auto broker = broker_of_node(node)) gone_.insert(*broker);
  }
  const auto nodes = consumer_nodes(plan_);
  const auto& consumers = clients("consume");
  for (std::size_t at = 0; at < consumers.size(); ++at) {
    if (gone.contains(nodes[at])) consumers[at]->is_processing = false;
  }
  if (plan_.reads_in_the_end && !unready_ && std::ssize(gone_) < plan_.cluster.brokers)
    add_final_reader();
}

bool KafkaWorld::can_be_read() const {
  const auto commits = [this](const auto& entry) {
    const auto& partition = entry.second;
    return std::ssize(partition.isr) >= std::min(plan_.most_min_insync, partition.replicas);
  };
  return load_done() && view_->unsettled_partitions(gone_).empty() &&
         std::all_of(view_->partitions().begin(), view_->partitions().end(), commits);
}

void KafkaWorld::add_final_reader() {
  auto servers = Cluster(plan_.cluster).bootstrap_servers();
  std::erase_if(servers, [this](const sim::Address& each) {
    return gone_.contains(*broker_of_node(each.host));
  });
  FinalRead read{.bootstrap_servers = addresses_text(servers),
                 .may_begin = [this] { return can_be_read(); },
                 .partitions = [view = view_] { return view->partitions_of_users(); }};
  simulation_.add_node(std::string(final_reader), final_read_client(std::move(read), final_read_));
}

std::vector<Hopeless> KafkaWorld::hopeless() const {
  if (unready_) return {*unready_};
  if (auto storm = endless_rebalances(); !storm.empty()) return storm;
  constexpr Duration round = 30s;  // chosen: to join, to start, and to catch up
  if (const auto ends = shares_->delay_ends(); ends && simulation_.now() < *ends + round) {
    std::vector<Hopeless> all;
    for (const Pending& each : pending()) {
      all.push_back({each.line,
                     {},
                     format("the work of a lost worker waits until {} "
                            "(scheduled.rebalance.max.delay.ms): `settle` has to be longer",
                            to_text(*ends)),
                     true});
    }
    return all;
  }
  auto all = dead_ends({.plan = plan_,
                        .view = *view_,
                        .logs = history_->logs(),
                        .obstacles = *obstacles_,
                        .stuck_followers = *stuck_followers_,
                        .inherited_shares = *inherited_shares_,
                        .rows = rows_,
                        .producers = clients("produce"),
                        .consumers = clients("consume"),
                        .consumer_nodes = consumer_nodes(plan_),
                        .behind = groups_behind(),
                        .gone = gone_,
                        .captures = captures_,
                        .pending = pending()});
  return all.empty() ? rows_of_busy_sinks() : all;
}

// A sink that still comes to new records is slow, and not stuck.
std::vector<Hopeless> KafkaWorld::rows_of_busy_sinks() const {
  constexpr Duration lately = 5s;  // chosen: many polls
  std::vector<Hopeless> late;
  std::set<std::string> unput;  // subjects
  for (const auto& rows : rows_) {
    std::int64_t count = 0;
    const auto missing = rows->missing(1, count);
    if (count > 0 && obstacles_->of_row(*rows, missing.front()).waits_for_a_sink)
      unput.insert(rows->route().from + ">" + rows->route().to);
  }
  for (const Pending& each : pending()) {
    const bool waits_for_a_sink = each.kind == pending_sink || unput.contains(each.subject);
    if (waits_for_a_sink && sink_pace_->has_advanced_since(simulation_.now() - lately))
      late.push_back(
          {each.line, {}, "a sink is still catching up: `settle` has to be longer", true});
  }
  return late;
}

// A worker that has read more of the config topic than it has now never agrees with the others
// (C-GRP-4), where nobody restarts it.
std::vector<Hopeless> KafkaWorld::endless_rebalances() const {
  if (!misled_workers_ || plan_.operations.restarts_failed || !shares_->is_in_storm()) return {};
  const auto* lost = misled_workers_->loss();
  if (lost == nullptr) return {};
  std::vector<Hopeless> all;
  for (const Pending& each : pending()) {
    all.push_back(dead_end(each, *lost->entry,
                           "the workers rebalance for ever, for their config topic has lost what "
                           "one of them has read: " +
                               lost->why));
  }
  return all;
}

bool KafkaWorld::is_settled() const {
  if (!endless_rebalances().empty()) return true;  // each second of waiting would cost dearly
  const auto is_awaited = [](const auto& rows) { return rows->lacks_rows(); };
  return std::none_of(rows_.begin(), rows_.end(), is_awaited) && groups_behind(1).empty() &&
         pending().empty() && !is_copying() && !ledger_->is_in_flight();
}

// None of this is demanded, but a run that ends before anything was copied shows nothing.
bool KafkaWorld::is_copying() const {
  if (unready_) return false;
  const auto is_idle = [this](const CopyingSink& sink) {
    return copies_->rows_of(sink.connector) == 0;
  };
  return !copies_->idle_sources().empty() || copies_->has_open_letters() ||
         std::any_of(plan_.sinks.begin(), plan_.sinks.end(), is_idle) ||
         (plan_.awaits_sources && copies_->is_reading()) ||
         !view_->sinks_behind(plan_.uncompared).empty();
}

std::vector<Pending> KafkaWorld::pending() const {
  if (unready_) return {Pending{unready_->pending, {}}};
  std::vector<Pending> pending;
  if (!operator_->refused.empty())
    pending.push_back({"the operator was refused: " + operator_->refused, {}});
  else if (!operator_->is_ready)
    pending.push_back({"the operator " + operator_->task, {}, operator_->trouble});
  if (!all_finished(clients("produce")))
    pending.push_back({std::string(unfinished_producer), "K-INV-81", why_producers_wait(),
                       std::string(pending_producers)});
  for (auto& [partition, line] : view_->unsettled_partitions(gone_))
    pending.push_back({std::move(line), "K-INV-80", stuck_followers_->why(partition),
                       std::string(pending_replicas), partition});
  for (auto& line : view_->unheard_settings()) pending.push_back({std::move(line), "K-OPS-41"});
  auto serving = view_->serving();
  for (const auto broker : gone_) serving.erase(broker);
  const auto expected = static_cast<std::size_t>(plan_.cluster.brokers) - gone_.size();
  if (serving.size() < expected)
    pending.push_back({format("{} of {} brokers serve", serving.size(), expected), "K-INV-80"});
  for (auto& line : ailing_brokers_->lines(gone_)) pending.push_back({std::move(line), "K-INV-80"});
  if (plan_.cluster.connect_workers > 1) {
    for (auto& line : shares_->unsettled(static_cast<std::size_t>(plan_.cluster.connect_workers)))
      pending.push_back({std::move(line), "C-INV-31"});
  }
  if (replicas_) {
    for (auto& [line, why] : replicas_->lagging())
      pending.push_back({std::move(line), "C-INV-82", std::move(why)});
  }
  pending_rows(pending);
  for (auto& each : groups_behind()) {
    const auto obstacle = obstacles_->of_group(each.group);
    pending.push_back({std::move(each.line), "K-INV-81", obstacle ? obstacle->why : std::string(),
                       std::string(pending_group), format("{}/{}", each.group, each.partition)});
  }
  const auto& consumers = clients("consume");
  if (std::any_of(consumers.begin(), consumers.end(),
                  [](const auto& client) { return client->is_processing; }))
    pending.push_back({"a consumer processes what it was given", "K-INV-81"});
  if (!pending.empty()) return pending;  // what follows may be waiting for that
  if (!serving.empty() && !view_->has_controller())
    pending.push_back({"no broker is the controller", "K-INV-80"});
  if (plan_.reads_in_the_end && !final_read_->is_finished && can_be_read())
    pending.push_back({std::string(unfinished_final_read), "K-INV-81", final_read_->trouble,
                       std::string(pending_final_read)});
  return pending;
}

void KafkaWorld::pending_rows(std::vector<Pending>& pending) const {
  for (const auto& rows : rows_) {
    std::int64_t count = 0;
    const auto missing = rows->missing(1, count);
    if (count == 0) continue;
    pending.push_back({line_of_missing(*rows, missing.front(), count), "C-INV-63",
                       obstacles_->of_row(*rows, missing.front()).why, std::string(pending_table),
                       rows->route().from + ">" + rows->route().to});
  }
  for (const auto& changes : captures_) {
    const auto lack = changes->lack();
    if (!lack) continue;
    const auto obstacle = obstacles_->of_named(changes->capture().connector);
    pending.push_back({*lack, "C-INV-15", obstacle ? obstacle->why : std::string(),
                       std::string(pending_capture), changes->capture().connector});
  }
  for (const auto& [partition, line] : view_->sinks_behind(plan_.folded_topics)) {
    const auto obstacle = obstacles_->of_sink(partition.substr(0, partition.rfind('-')));
    pending.push_back({line, "C-INV-60", obstacle ? obstacle->why : std::string(),
                       std::string(pending_sink), partition});
  }
}

std::string KafkaWorld::why_producers_wait() const {
  for (const auto& workload : plan_.produce) {
    if (const auto obstacle = obstacles_->of_topic(workload.topic)) return obstacle->why;
  }
  return {};
}

bool KafkaWorld::has_load() const {
  return !plan_.sql.empty() || !plan_.produce.empty() || !plan_.consume.empty() ||
         !plan_.commands.empty() || !plan_.operations.connectors.empty();
}

std::vector<std::string> KafkaWorld::idle() const {
  if (unready_) return {format("nothing could begin: {}: {}", unready_->pending, unready_->why)};
  if (!failed_sql_->empty())
    return {format("{} did not do what it was to: {}", run_sql_action, *failed_sql_)};
  auto lines = idle_parts({.plan = plan_,
                           .view = *view_,
                           .obstacles = *obstacles_,
                           .copies = *copies_,
                           .databases = clients("sql"),
                           .producers = clients("produce"),
                           .consumers = clients("consume"),
                           .terminals = clients("commands")});
  for (auto& flow : ledger_->idle_connectors()) {
    if (flow.kind == "capture" && lines.empty() && !plan_.is_served)
      lines.push_back(std::move(flow.not_checked));
  }
  return lines;
}

std::vector<GroupBehind> KafkaWorld::groups_behind(std::size_t most) const {
  std::vector<GroupBehind> behind;
  for (const auto& group : plan_.consume) {
    if (!group.is_awaited) continue;
    const auto& name = group.workload.config.find("group.id")->second;
    for (const auto& [partition, state] : view_->partitions()) {
      const auto topic = std::string_view(partition).substr(0, partition.rfind('-'));
      const auto& topics = group.workload.topics;
      if (std::find(topics.begin(), topics.end(), topic) == topics.end()) continue;
      const auto next = view_->delivered(name, partition);
      if (next < state.high_watermark) {
        behind.push_back({name, partition,
                          format("group {} has read {} up to {} of {}", name, partition, next,
                                 state.high_watermark)});
        if (behind.size() == most) return behind;
      }
    }
  }
  return behind;
}

std::vector<report::Flow> KafkaWorld::flows(bool has_settled) const {
  return ledger_->flows(has_settled);
}

std::map<std::string, std::int64_t> KafkaWorld::counts() const {
  std::map<std::string, std::int64_t> counts;
  for (const auto& load : loads_) {
    if (!load.clients.empty()) counts[load.type.counts] = done_by(load.clients);
  }
  return counts;
}

}  // namespace logquake::scenario
