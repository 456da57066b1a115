#include "scenarios/kafka/world/cluster_world.h"

#include <algorithm>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/protocol/wire/byte_carrier.h"
#include "scenarios/common/listening.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "scenarios/kafka/plan/zones.h"
#include "scenarios/kafka/views/held_start.h"
#include "scenarios/kafka/views/quorum_view.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/final_read.h"
#include "scenarios/kafka/workloads/produce_workload.h"
#include "scenarios/kafka/world/open_transactions.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

std::vector<std::string> consumer_nodes(const KafkaPlan& plan) {
  std::vector<std::string> nodes;
  for (const auto& group : plan.consume) {
    for (int member = 0; member < group.members; ++member)
      nodes.push_back(format("consumer-{}", nodes.size() + 1));
  }
  return nodes;
}

ClusterWorld::ClusterWorld(sim::Simulation& simulation, const KafkaPlan& plan)
    : simulation_(simulation),
      plan_(plan),
      producers_(produce_load(), plan),
      consumers_(consume_load(), plan),
      view_(sim::SharedView<ClusterView>().fed_by(simulation.trace())),
      permitted_losses_(sim::SharedView<CleanHistory>().fed_by(simulation.trace())),
      stuck_followers_(listening(simulation, std::make_shared<StuckFollowers>())),
      inherited_assignments_(listening(simulation, std::make_shared<InheritedShares>())),
      degraded_brokers_(listening(simulation, std::make_shared<AilingBrokers>())),
      reader_positions_(listening(simulation, std::make_shared<ReaderPositions>())),
      client_troubles_(sim::SharedView<ClientTroubles>().fed_by(simulation.trace())) {
  for (const auto& group : plan.consume) {
    if (!group.is_awaited) reader_positions_->ignore(group.workload.config.at("group.id"));
  }
  simulation.trace().subscribe_selective([exit = broker_exit_](const sim::TraceEvent& event) {
    event.subscribe_to<sim::NodeExited>();
    const auto* exited = event.as<sim::NodeExited>();
    if (exited != nullptr && broker_of_node(exited->node)) *exit = exited->sentence();
  });
  if (plan.sends_bytes) simulation.network().carry_messages(kafka::wire::carried_as_bytes);
  if (plan.cluster.release.features.kraft)
    quorum_ = listening(simulation, std::make_shared<QuorumView>());
  add_roles();
  for (int spare = 0; spare < plan.spare_brokers; ++spare)
    set_absent(kafka::BrokerId(plan.cluster.brokers - spare), true);
}

void ClusterWorld::set_absent(kafka::BrokerId broker, bool is_absent) {
  const auto node = broker_node(broker);
  if (is_absent) {
    absent_->insert(node);
    gone_nodes_.insert(node);
    gone_.insert(broker);
  } else {
    absent_->erase(node);
    gone_nodes_.erase(node);
    gone_.erase(broker);
  }
}

void ClusterWorld::add_roles() {
  const auto node_of = [&simulation = simulation_](const std::optional<kafka::BrokerId>& broker) {
    std::vector<sim::NodeId> nodes;
    if (broker) {
      if (const auto* node = simulation.find_node(broker_node(*broker)))
        nodes.push_back(node->id());
    }
    return nodes;
  };
  auto& injector = simulation_.injector();
  injector.add_role("leader-of", [node_of, view = view_](std::string_view name) {
    const auto partition = kafka::parse_topic_partition(name);
    return node_of(partition ? view->leader_of(*partition) : std::nullopt);
  });
  injector.add_role("controller", [node_of, view = view_](std::string_view) {
    return node_of(view->controller());
  });
  injector.add_role("zk-leader", [&simulation = simulation_, view = view_](std::string_view) {
    const auto* node = simulation.find_node(view->zookeeper_leader());
    return node == nullptr ? std::vector<sim::NodeId>{} : std::vector<sim::NodeId>{node->id()};
  });
}

std::optional<DeadEnd> ClusterWorld::never_ready(const OperatorProgress& progress) const {
  for (const auto& topic : plan_.operations.topics) {
    if (topic.name != progress.refused_topic) continue;
    if (const auto hold = hold_on_topic(topic, plan_.cluster))
      return DeadEnd{Phrase("an admin operation was rejected: {}", progress.refused), {}, *hold};
  }
  constexpr Duration patience = 60s;  // chosen: several starts of every broker
  const auto serving = view_->serving().size();
  if (simulation_.now().time_since_epoch() < patience ||
      serving >= static_cast<std::size_t>(plan_.operations.brokers))
    return std::nullopt;
  const auto hold = hold_on_brokers(plan_.cluster);
  if (broker_exit_->empty() || !hold) return std::nullopt;
  return DeadEnd{
      Phrase("{} of {} brokers are serving: {}", serving, plan_.cluster.brokers, *broker_exit_),
      {},
      *hold};
}

void ClusterWorld::start_load() {
  producers_.start(simulation_);
  consumers_.start(simulation_);
}

void ClusterWorld::stop_load() {
  stop(producers());
  stop(consumers());
}

namespace {

/// In the order of consumer_nodes().
std::vector<std::string> groups_of_consumers(const KafkaPlan& plan) {
  std::vector<std::string> groups;
  for (const auto& group : plan.consume)
    groups.insert(groups.end(), static_cast<std::size_t>(group.members),
                  group.workload.config.at("group.id"));
  return groups;
}

bool keeps_quorum(const ClusterSettings& cluster, const std::set<kafka::BrokerId>& gone) {
  if (!cluster.release.features.kraft || cluster.has_separate_controllers) return true;
  return 2 * std::distance(gone.begin(), gone.upper_bound(kafka::BrokerId(cluster.controllers))) <
         cluster.controllers;
}

}  // namespace

std::set<std::string> ClusterWorld::expendable(sim::Random& random) const {
  std::vector<kafka::BrokerId> brokers;
  for (int number = 1; number <= plan_.cluster.brokers; ++number) brokers.emplace_back(number);
  std::set<kafka::BrokerId> away = gone_;
  while (!brokers.empty()) {
    const auto at = brokers.begin() + static_cast<std::ptrdiff_t>(random.below(brokers.size()));
    auto without = away;
    without.insert(*at);
    brokers.erase(at);
    const bool is_left = !brokers.empty();  // somebody must serve
    if (is_left && keeps_quorum(plan_.cluster, without) &&
        view_->can_spare(without, plan_.most_min_insync) && random.chance({3, 4}))
      away = std::move(without);
  }
  std::set<std::string> names;
  for (const auto broker : away) names.insert(broker_node(broker));
  return names;
}

void ClusterWorld::healed(const std::set<std::string>& gone) {
  gone_nodes_.insert(gone.begin(), gone.end());
  for (const auto& node : gone) {
    if (const auto broker = broker_of_node(node)) gone_.insert(*broker);
  }
  producers_.give_up(gone);
  consumers_.give_up(gone);
  reader_positions_->healed(gone, simulation_.now());
}

bool ClusterWorld::has_work_in_flight() const {
  return reader_positions_->may_read_more(*view_, *permitted_losses_, simulation_.now());
}

Phrase ClusterWorld::lost_quorum() const {
  const bool is_kraft = plan_.cluster.release.features.kraft;
  const auto voters = quorum_nodes(plan_.cluster);
  const auto left = std::ranges::count_if(
      voters, [this](const auto& node) { return !gone_nodes_.contains(node); });
  if (voters.empty() || 2 * left > std::ssize(voters)) return {};
  return Phrase(
      "the {} quorum is lost: {} of {} {} came back, which is no majority, so no leader can be "
      "elected",
      is_kraft ? "KRaft" : "ZooKeeper", left, voters.size(), is_kraft ? "voters" : "servers");
}

std::optional<DeadEnd> ClusterWorld::dead_end_of_group(const std::string& group,
                                                       const Pending& pending) const {
  const auto nodes = consumer_nodes(plan_);
  const auto groups = groups_of_consumers(plan_);
  std::vector<std::string> transactional_ids;
  bool has_member = false;
  for (std::size_t at = 0; at < consumers().size(); ++at) {
    if (groups[at] != group) continue;
    has_member = has_member || !gone_nodes_.contains(nodes[at]);
    transactional_ids.push_back(consumers()[at]->transactional_id);
  }
  if (has_member) return client_troubles_->commit_loop(group, pending, transactional_ids);
  return dead_end(pending, excuses::client_is_gone, Phrase("its consumers are permanently down"),
                  {report::group_scope(group)});
}

std::vector<DeadEnd> ClusterWorld::dead_ends_of(const std::vector<Pending>& pending) const {
  std::vector<DeadEnd> found;
  if (const auto why = lost_quorum(); !why.empty()) {
    for (const auto& each : pending)
      found.push_back(dead_end({each.line, each.clause}, excuses::lost_quorum, why));
    return found;
  }
  const auto groups = groups_of_consumers(plan_);
  for (const auto& each : pending) {
    std::string group;
    if (each.kind == pending_group) group = each.subject.substr(0, each.subject.rfind('/'));
    if (each.kind == pending_processing) group = each.subject;
    for (std::size_t at = 0; at < consumers().size(); ++at) {
      // The open transaction of a copier that is in a loop is part of that loop.
      const auto& id = consumers()[at]->transactional_id;
      if (!id.empty() && (each.kind == pending_copier
                              ? each.subject == id
                              : is_open_transaction_of(each, format("consumer-{}-producer", at + 1),
                                                       view_->transactions())))
        group = groups[at];
    }
    if (auto end = group.empty() ? client_troubles_->transaction_loop(each)
                                 : dead_end_of_group(group, each))
      found.push_back(*std::move(end));
  }
  return found;
}

bool ClusterWorld::are_copies_done() const {
  return std::ranges::all_of(plan_.consume,
                             [](const auto& group) { return group.workload.to.empty(); }) ||
         (pending_consumers().empty() && !has_work_in_flight());
}

bool ClusterWorld::can_be_read() const {
  const auto commits = [this](const auto& entry) {
    const auto& partition = entry.second;
    return std::ssize(partition.isr) >= std::min(plan_.most_min_insync, partition.replicas);
  };
  return whole_->load_done() &&
         std::ranges::none_of(view_->transactions().open(), &TransactionLog::Open::is_ongoing) &&
         are_copies_done() && view_->unsettled_partitions(gone_).empty() &&
         std::all_of(view_->partitions().begin(), view_->partitions().end(), commits);
}

void ClusterWorld::add_final_reader(const World& whole) {
  whole_ = &whole;
  if (!plan_.reads_in_the_end || std::ssize(gone_) >= plan_.cluster.brokers) return;
  auto servers = Cluster(plan_.cluster).bootstrap_servers();
  std::erase_if(servers, [this](const sim::Address& each) {
    return gone_.contains(*broker_of_node(each.host));
  });
  FinalRead read{.bootstrap_servers = addresses_text(servers),
                 .may_begin = [this] { return can_be_read(); },
                 .partitions = [view = view_] { return view->partitions_of_users(); }};
  simulation_.add_node(std::string(final_reader), final_read_client(std::move(read), final_read_));
}

std::size_t ClusterWorld::brokers_serving() const {
  auto serving = view_->serving();
  for (const auto broker : gone_) serving.erase(broker);
  return serving.size();
}

std::vector<Pending> ClusterWorld::pending() const {
  std::vector<Pending> pending;
  if (!are_finished(producers()))
    pending.push_back({Phrase::translatable(unfinished_producer),
                       "K-INV-81",
                       {},
                       std::string(pending_producers)});
  for (auto& [partition, line] : view_->unsettled_partitions(gone_))
    pending.push_back({std::move(line), "K-INV-80", stuck_followers_->why(partition),
                       std::string(pending_replicas), to_string(partition)});
  for (auto& line : view_->unheard_settings()) pending.push_back({std::move(line), "K-OPS-41"});
  const auto expected = static_cast<std::size_t>(plan_.cluster.brokers) - gone_.size();
  if (const auto serving = brokers_serving(); serving < expected)
    pending.push_back({Phrase("{} of {} brokers are serving", serving, expected), "K-INV-80"});
  if (quorum_) std::ranges::move(quorum_->pending(gone_nodes_), std::back_inserter(pending));
  std::ranges::move(pending_transactions(view_->transactions(), plan_),
                    std::back_inserter(pending));
  std::ranges::move(degraded_brokers_->pending(gone_), std::back_inserter(pending));
  return pending;
}

std::vector<Pending> ClusterWorld::pending_consumers() const {
  std::vector<Pending> pending;
  for (auto& each : groups_behind())
    pending.push_back({std::move(each.line),
                       "K-INV-81",
                       {},
                       std::string(pending_group),
                       format("{}/{}", each.group, each.partition)});
  std::set<std::string> processing;
  for (std::size_t at = 0; at < consumers().size(); ++at) {
    const auto& client = *consumers()[at];
    if (!client.is_processing) continue;
    const auto& id = client.transactional_id;
    if (id.empty()) {
      processing.insert(groups_of_consumers(plan_)[at]);
    } else {
      pending.push_back({Phrase("a consumer is still in a transaction of {}", id), "K-INV-81",
                         client.trouble, std::string(pending_copier), id});
    }
  }
  for (const auto& group : processing)
    pending.push_back({Phrase("a consumer is still processing records of group {}", group),
                       "K-INV-81",
                       {},
                       std::string(pending_processing),
                       group});
  return pending;
}

std::vector<Pending> ClusterWorld::pending_last() const {
  std::vector<Pending> pending;
  if (brokers_serving() > 0 && !view_->has_controller())
    pending.push_back({Phrase("the cluster has no active controller"), "K-INV-80"});
  if (plan_.reads_in_the_end && !final_read_->is_finished && can_be_read())
    pending.push_back({Phrase::translatable(unfinished_final_read), "K-INV-81",
                       final_read_->trouble, std::string(pending_final_read)});
  return pending;
}

std::vector<GroupBehind> ClusterWorld::groups_behind(std::size_t most) const {
  std::vector<GroupBehind> behind;
  for (const auto& group : plan_.consume) {
    if (!group.is_awaited) continue;
    const auto& name = group.workload.config.find("group.id")->second;
    const auto& topics = group.workload.topics;
    if (topics.empty()) continue;
    // This runs after each event, and most partitions are internal ones, which sort first.
    const auto& all = view_->partitions();
    for (const auto& [partition, state] : std::ranges::subrange(
             all.lower_bound(kafka::TopicPartition{std::ranges::min(topics), 0}), all.end())) {
      if (std::find(topics.begin(), topics.end(), partition.topic) == topics.end()) continue;
      const auto next = group.workload.producer.contains("transactional.id")
                            ? view_->committed_in_transactions(name, partition)
                            : view_->delivered(name, partition);
      if (next < state.high_watermark) {
        behind.push_back(
            {name, partition,
             Phrase("group {} is at offset {} of {} in {} (consumer lag {})", name, next,
                    state.high_watermark, partition, state.high_watermark.value() - next.value())});
        if (behind.size() == most) return behind;
      }
    }
  }
  return behind;
}

std::map<std::string, std::int64_t> ClusterWorld::counts() const {
  auto counts = producers_.counts();
  counts.merge(consumers_.counts());
  return counts;
}

}  // namespace logquake::scenario
