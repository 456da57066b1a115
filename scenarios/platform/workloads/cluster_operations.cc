#include "scenarios/platform/workloads/cluster_operations.h"

#include <algorithm>
#include <utility>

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

Status operate(ClusterOperator own, std::string_view action, const AdminOrder& order) {
  if (action == "rolling-restart") return own.restart_brokers();
  if (action == "reassign-topic") return own.reassign(order.subject);
  const auto broker = *broker_of_node(order.subject);
  return action == "add-broker" ? own.add(broker)
                                : own.remove(broker, order.words.contains("drain"));
}

}  // namespace

std::vector<Choice> cluster_operation_choices() {
  return {
      {"rolling-restart",
       "argument: none; restarts each broker gracefully, and waits for complete ISRs in between"},
      {"reassign-topic",
       "argument: a topic, or `all`; spreads its partitions evenly over the brokers and racks"},
      {"add-broker",
       "argument: a broker that is spare or was removed; starts it as a member of the cluster"},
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
                                     OperatedBrokers brokers, const Loads& producers)
    : simulation_(simulation), plan_(plan), brokers_(std::move(brokers)), producers_(producers) {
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
    const auto& exit = producers_[*producer_index(order.subject, plan_)]->exit;
    if (!exit) return Error{ErrorCode::unreachable, "it has not started yet"};
    exit(*flush_of(order));
    return {};
  }
  node->spawn(action, [this, node, action, order, written = std::string(argument),
                       turn = begun_++] {
    while (finished_ < turn) node->sleep_for(100ms);
    const auto goes_on = [this] { return simulation_.injector().is_armed(); };
    const auto done = goes_on() ? operate({*node, plan_, brokers_, goes_on}, action, order)
                                : Error{ErrorCode::timed_out, "the workload ended before its turn"};
    ++finished_;
    if (!done && plan_.scripted_actions.contains(action))
      failure_ = Phrase("{} failed: {}", action, done.error().message);
    node->record(OperatorActed{action, written, done ? "done" : done.error().message});
  });
  return {};
}

}  // namespace logquake::scenario
