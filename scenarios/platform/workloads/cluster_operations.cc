#include "scenarios/platform/workloads/cluster_operations.h"

#include <algorithm>
#include <functional>
#include <map>

#include "models/protocol/metadata.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/plan/admin_orders.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/injector.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view stop_producer_action = "stop-producer";

std::optional<Duration> flush_of(const AdminOrder& order) {
  const auto flush = order.words.find("flush");
  if (flush == order.words.end()) return Duration::zero();
  const auto length = parse_duration(flush->second);
  return length && *length >= Duration::zero() ? std::optional(*length) : std::nullopt;
}

std::optional<std::size_t> producer_index(const std::string& node, const KafkaPlan& plan) {
  for (std::size_t at = 0; at < plan.produce.size(); ++at) {
    if (node == format("producer-{}", at + 1)) return at;
  }
  return std::nullopt;
}

/// Runs one operation in a task of the operator. Its functions block.
class RunningOperation {
 public:
  RunningOperation(sim::Node& node, const KafkaPlan& plan, ClusterWorld& cluster)
      : node_(node),
        plan_(plan),
        cluster_(cluster),
        admin_(kafka::Admin::create(node, plan.operations.admin).value()) {}

  Status run(std::string_view action, const AdminOrder& order) {
    if (action == "rolling-restart") return restart_brokers();
    if (action == "reassign-topic") return reassign(order.subject, kafka::no_broker);
    const auto broker = *broker_of_node(order.subject);
    return action == "add-broker" ? add(broker) : remove(broker, order.words.contains("drain"));
  }

 private:
  using Brokers = std::vector<kafka::BrokerId>;

  Status restart_brokers() {
    for (const auto broker : members()) {
      auto done = await("all replicas to be in sync", [this] { return is_in_sync(); });
      if (done) done = stop(broker);
      if (done) done = await_serving(broker);
      if (!done) return done;
    }
    return await("all replicas to be in sync", [this] { return is_in_sync(); });
  }

  Status add(kafka::BrokerId broker) {
    if (contains(members(), broker))
      return Error{ErrorCode::invalid_argument, "that broker is in the cluster already"};
    cluster_.set_absent(broker, false);
    return await_serving(broker);
  }

  Status remove(kafka::BrokerId broker, bool drains) {
    if (!contains(members(), broker))
      return Error{ErrorCode::invalid_argument, "that broker is not in the cluster"};
    if (const auto drained = drains ? reassign("all", broker) : Status(); !drained) return drained;
    cluster_.set_absent(broker, true);
    return stop(broker);
  }

  /// Spreads the partitions evenly. If a broker leaves, only those that it has are moved.
  Status reassign(const std::string& topic, kafka::BrokerId leaving) {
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
        Brokers replicas;
        for (auto at = first++; replicas.size() < partition.replica_nodes.size(); ++at)
          replicas.push_back(brokers[at % brokers.size()]);
        if (const auto begun = admin_.reassign(name, replicas); !begun)
          return Error{ErrorCode::unreachable, to_string(begun.error())};
      }
    }
    return await("the reassignment to end", [this] {
      const auto moving = admin_.list_reassignments();
      return moving && moving->empty();
    });
  }

  Brokers members() const {
    Brokers all;
    for (int number = 1; number <= plan_.cluster.brokers; ++number) {
      if (!cluster_.gone().contains(kafka::BrokerId(number))) all.emplace_back(number);
    }
    return all;
  }

  /// Returns the first broker of each rack, then the second ones, and so on.
  Brokers in_rack_order(kafka::BrokerId without) const {
    std::map<std::string, int> taken;
    std::map<std::pair<int, std::string>, kafka::BrokerId> sorted;
    for (const auto broker : members()) {
      const auto rack = plan_.properties_of_broker(broker.value()).values()["broker.rack"];
      if (broker != without) sorted[{taken[rack]++, rack}] = broker;
    }
    Brokers ordered;
    for (const auto& [place, broker] : sorted) ordered.push_back(broker);
    return ordered;
  }

  bool is_in_sync() {
    const auto is_whole = [this](const auto& partition) {
      return std::ranges::all_of(partition.replica_nodes, [&](kafka::BrokerId broker) {
        return contains(partition.isr_nodes, broker) || cluster_.gone().contains(broker);
      });
    };
    const auto topics = admin_.metadata_of(std::nullopt);
    return topics && std::ranges::all_of(*topics, [&](const auto& topic) {
             return std::ranges::all_of(topic.partitions, is_whole);
           });
  }

  /// A broker that is down or frozen cannot be asked to stop, and is left as it is.
  Status stop(kafka::BrokerId broker) {
    auto& simulation = node_.simulation();
    const auto node = broker_node(broker);
    if (!simulation.injector().actions().find(stop_broker_action)->second(node)) return {};
    return await(format("{} to stop", node), [&] {
      return simulation.state_of(simulation.node(node).id()) == sim::Simulation::NodeState::down;
    });
  }

  Status await_serving(kafka::BrokerId broker) {
    return await(format("{} to start", broker_node(broker)), [&] {
      if (!cluster_.view().serving().contains(broker)) return false;
      const auto brokers = admin_.brokers();
      return brokers && contains(*brokers, broker);
    });
  }

  Status await(std::string_view what, const std::function<bool()>& is_done) {
    while (node_.simulation().injector().is_armed()) {
      if (is_done()) return {};
      node_.sleep_for(500ms);
    }
    return Error{ErrorCode::timed_out, format("the workload ended while it waited for {}", what)};
  }

  sim::Node& node_;
  const KafkaPlan& plan_;
  ClusterWorld& cluster_;
  kafka::Admin admin_;
};

}  // namespace

std::vector<Choice> cluster_operation_choices() {
  return {
      {"rolling-restart",
       "argument: none; restarts each broker gracefully, and waits for complete ISRs in between"},
      {"reassign-topic",
       "argument: a topic, or `all`; spreads its partitions evenly over the brokers and racks"},
      {"add-broker", "argument: a broker that is spare or was removed; starts it"},
      {"remove-broker",
       "argument: \"broker-3\" or \"broker-3 drain\"; shuts the broker down for good, and with "
       "`drain` reassigns its partitions first"},
      {std::string(stop_producer_action),
       "argument: \"producer-1 flush=1s\"; the application flushes for at most so long, by "
       "default not at all, and exits. It starts again after 5 s"}};
}

std::string cluster_operation_problem(std::string_view action, std::string_view argument,
                                      const KafkaPlan& plan) {
  if (std::ranges::count(cluster_operation_choices(), action, &Choice::name) == 0) return {};
  if (plan.cluster.brokers == 0) return "expected a [cluster], found none";
  if (action == "rolling-restart")
    return argument.empty() ? "" : format("expected no argument, found \"{}\"", argument);
  const auto order = read_order(argument);
  if (!order) return order.error().message;
  const std::string_view option = action == "remove-broker"        ? "drain"
                                  : action == stop_producer_action ? "flush"
                                                                   : "";
  for (const auto& [word, value] : order->words) {
    if (word != option) return format("{} has no option \"{}\"", action, word);
  }
  if (action == stop_producer_action) {
    if (!producer_index(order->subject, plan))
      return format("expected the node of a `produce` workload, found \"{}\"", order->subject);
    if (!flush_of(*order)) return R"(flush: expected a duration such as "1s")";
  } else if (action != "reassign-topic" &&
             !contains(Cluster(plan.cluster).broker_nodes(), order->subject)) {
    return format("no broker \"{}\"; cluster.spare_brokers provides those that can be added",
                  order->subject);
  }
  return {};
}

ClusterOperations::ClusterOperations(sim::Simulation& simulation, const KafkaPlan& plan,
                                     ClusterWorld& cluster)
    : simulation_(simulation), plan_(plan), cluster_(cluster) {
  for (const auto& each : cluster_operation_choices()) {
    simulation.injector().add_action(
        each.name,
        [this, action = each.name](std::string_view argument) { return begin(action, argument); });
  }
}

Status ClusterOperations::begin(const std::string& action, std::string_view argument) {
  if (auto problem = cluster_operation_problem(action, argument, plan_); !problem.empty())
    return Error{ErrorCode::not_found, std::move(problem)};
  const auto order = argument.empty() ? AdminOrder{} : read_order(argument).value();
  auto* node = simulation_.find_node(action == stop_producer_action ? order.subject
                                                                    : std::string(operator_node));
  if (node == nullptr || simulation_.state_of(node->id()) != sim::Simulation::NodeState::up)
    return Error{ErrorCode::unreachable, "its node does not run"};
  if (action == stop_producer_action) {
    const auto& exit = cluster_.producers()[*producer_index(order.subject, plan_)]->exit;
    if (!exit) return Error{ErrorCode::unreachable, "it has not started yet"};
    exit(*flush_of(order));
    return {};
  }
  ++running_;
  node->spawn(action, [this, node, action, order, written = std::string(argument)] {
    const auto done = RunningOperation(*node, plan_, cluster_).run(action, order);
    --running_;
    if (!done && plan_.scripted_actions.contains(action))
      failure_ = Phrase("{} failed: {}", action, done.error().message);
    node->record(OperatorActed{action, written, done ? "done" : done.error().message});
  });
  return {};
}

}  // namespace logquake::scenario
