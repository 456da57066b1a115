#include "scenarios/platform/workloads/cluster_operator.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "models/protocol/metadata.h"
#include "scenarios/common/nodes.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/injector.h"

namespace logquake::scenario {
namespace {

Error fixed_brokers() {
  return {ErrorCode::invalid_argument, "only modelled brokers can be added or removed"};
}

}  // namespace

ClusterOperator::ClusterOperator(sim::Node& node, const KafkaPlan& plan, OperatedBrokers brokers,
                                 std::function<bool()> goes_on)
    : node_(node),
      plan_(plan),
      brokers_(std::move(brokers)),
      goes_on_(std::move(goes_on)),
      admin_(kafka::Admin::create(node, plan.operations.admin).value()) {}

Status ClusterOperator::restart_brokers(const std::function<Status(const std::string&)>& stop) {
  for (const auto broker : members()) {
    auto done = await_full_isrs();
    if (done) done = stop(broker_node(broker));
    if (done) done = await_serving(broker);
    if (!done) return done;
  }
  return await_full_isrs();
}

Status ClusterOperator::restart_brokers() {
  return restart_brokers(std::bind_front(&ClusterOperator::stop_gracefully, this));
}

Status ClusterOperator::reassign(const std::string& topic, kafka::BrokerId leaving) {
  // During a reassignment, a partition lists its old and its new replicas.
  if (const auto idle = await_reassignments(); !idle) return idle;
  const auto brokers = in_rack_order(leaving);
  const auto topics =
      admin_.metadata_of(topic == "all" ? std::nullopt : std::optional(std::vector{topic}));
  if (!topics) return Error{ErrorCode::unreachable, to_string(topics.error())};
  std::size_t first = 0;
  for (const auto& each : *topics) {
    if (each.partitions.empty())
      return Error{ErrorCode::not_found, format("topic {} does not exist", each.name)};
    for (const auto& partition : each.partitions) {
      if (leaving != kafka::no_broker && !contains(partition.replica_nodes, leaving)) continue;
      const kafka::TopicPartition name{each.name, partition.partition_index};
      if (partition.replica_nodes.size() > brokers.size())
        return Error{ErrorCode::invalid_argument,
                     format("{} has {} replicas, and only {} brokers are left", name,
                            partition.replica_nodes.size(), brokers.size())};
      std::vector<kafka::BrokerId> replicas;
      for (auto at = first++; replicas.size() < partition.replica_nodes.size(); ++at)
        replicas.push_back(brokers[at % brokers.size()]);
      if (const auto begun = admin_.reassign(name, replicas); !begun)
        return Error{ErrorCode::unreachable, to_string(begun.error())};
    }
  }
  return await_reassignments();
}

Status ClusterOperator::add(kafka::BrokerId broker) {
  if (!brokers_.set_absent) return fixed_brokers();
  if (brokers_.is_member(broker))
    return Error{ErrorCode::invalid_argument, "that broker is in the cluster already"};
  brokers_.set_absent(broker, false);
  return await_serving(broker);
}

Status ClusterOperator::remove(kafka::BrokerId broker, bool drains) {
  if (!brokers_.set_absent) return fixed_brokers();
  if (!brokers_.is_member(broker))
    return Error{ErrorCode::invalid_argument, "that broker is not in the cluster"};
  if (const auto drained = drains ? reassign("all", broker) : Status(); !drained) return drained;
  brokers_.set_absent(broker, true);
  return stop_gracefully(broker_node(broker));
}

Status ClusterOperator::await(std::string_view what, const std::function<bool()>& is_done) {
  awaited_ = what;
  while (goes_on_()) {
    if (is_done()) return {};
    node_.sleep_for(500ms);
  }
  return Error{ErrorCode::timed_out, format("the workload ended while it waited for {}", what)};
}

Status ClusterOperator::await_exit(const std::string& node) {
  auto& simulation = node_.simulation();
  return await(format("{} to stop", node), [&] {
    return simulation.state_of(simulation.node(node).id()) == sim::Simulation::NodeState::down;
  });
}

std::vector<kafka::BrokerId> ClusterOperator::members() const {
  std::vector<kafka::BrokerId> all;
  for (int number = 1; number <= plan_.cluster.brokers; ++number) {
    if (brokers_.is_member(kafka::BrokerId(number))) all.emplace_back(number);
  }
  return all;
}

// The first broker of each rack comes first, then the second ones, and so on.
std::vector<kafka::BrokerId> ClusterOperator::in_rack_order(kafka::BrokerId without) const {
  std::map<std::string, int> taken;
  std::map<std::pair<int, std::string>, kafka::BrokerId> sorted;
  for (const auto broker : members()) {
    const auto rack = plan_.properties_of_broker(broker.value()).values()["broker.rack"];
    if (broker != without) sorted[{taken[rack]++, rack}] = broker;
  }
  const auto brokers = std::views::values(sorted);
  return {brokers.begin(), brokers.end()};
}

// A broker that is down or frozen cannot be asked to stop, and is left as it is.
Status ClusterOperator::stop_gracefully(const std::string& node) {
  if (!node_.simulation().injector().actions().find(stop_broker_action)->second(node)) return {};
  return await_exit(node);
}

Status ClusterOperator::await_serving(kafka::BrokerId broker) {
  return await(format("{} to start", broker_node(broker)), [&, since = node_.simulation().now()] {
    if (!brokers_.serves(broker, since)) return false;
    const auto listed = admin_.brokers();
    return listed && contains(*listed, broker);
  });
}

Status ClusterOperator::await_full_isrs() {
  const auto is_whole = [this](const auto& partition) {
    return std::ranges::all_of(partition.replica_nodes, [&](kafka::BrokerId broker) {
      return contains(partition.isr_nodes, broker) || !brokers_.is_member(broker);
    });
  };
  return await("all replicas to be in sync", [&] {
    const auto topics = admin_.metadata_of(std::nullopt);
    return topics && std::ranges::all_of(*topics, [&](const auto& topic) {
             return std::ranges::all_of(topic.partitions, is_whole);
           });
  });
}

Status ClusterOperator::await_reassignments() {
  return await("the reassignment to end", [this] {
    const auto moving = admin_.list_reassignments();
    return moving && moving->empty();
  });
}

}  // namespace logquake::scenario
