#include "scenarios/kafka/plan/admin_orders.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario {

Result<AdminOrder> read_order(std::string_view argument) {
  AdminOrder order;
  while (!argument.empty()) {
    const auto end = std::min(argument.find(' '), argument.size());
    const auto word = argument.substr(0, end);
    argument.remove_prefix(std::min(end + 1, argument.size()));
    if (word.empty()) continue;
    if (order.subject.empty()) {
      order.subject = word;
      continue;
    }
    const auto equals = std::min(word.find('='), word.size());
    const std::string name(word.substr(0, equals));
    const std::string value(word.substr(std::min(equals + 1, word.size())));
    if (!order.words.emplace(name, value).second)
      return Error{ErrorCode::invalid_argument, format("\"{}\" stands there twice", name)};
  }
  if (order.subject.empty())
    return Error{ErrorCode::invalid_argument, "expected what it is about, found nothing"};
  return order;
}

std::multimap<std::string, AdminOrder> orders_in(const Value& document) {
  std::multimap<std::string, AdminOrder> orders;
  const Value* faults = document.find("fault");
  if (faults == nullptr || !faults->is(Value::Kind::list)) return orders;
  for (const auto& fault : faults->elements()) {
    const Value* invoke = fault.find("invoke");
    const Value* action = invoke == nullptr ? nullptr : invoke->find("action");
    const Value* argument = invoke == nullptr ? nullptr : invoke->find("argument");
    if (action != nullptr && (argument == nullptr || argument->text().empty()))
      orders.emplace(action->text(), AdminOrder{});
    if (action == nullptr || argument == nullptr || !action->is(Value::Kind::text) ||
        !argument->is(Value::Kind::text))
      continue;  // that is told elsewhere
    if (auto order = read_order(argument->text()))
      orders.emplace(action->text(), std::move(*order));
  }
  return orders;
}

void prepare_for(const std::multimap<std::string, AdminOrder>& orders, KafkaPlan& plan) {
  auto& durability = plan.durability;
  for (const auto& [action, order] : orders) {
    plan.scripted_actions.insert(action);
    constexpr auto keep_topics = std::to_array<std::string_view>(
        {set_brokers_action, "stop-broker", "expire-session", "impersonate", "elect-leader"});
    if (!contains(keep_topics, action)) plan.own_min_insync.clear();
    const auto in_sync = number_of<std::int32_t>(order, "min.insync.replicas");
    if (in_sync) {
      durability.min_insync_replicas = std::min(durability.min_insync_replicas, *in_sync);
      plan.most_min_insync = std::max(plan.most_min_insync, *in_sync);
    }
    const auto unclean = order.words.find("unclean.leader.election.enable");
    if ((unclean != order.words.end() && unclean->second == "true") ||
        order.words.contains("unclean"))
      durability.unclean_leader_election = true;
    if (action == create_topic_action) {
      const auto replicas = number_of<int>(order, "replicas");
      durability.replicas = std::min(durability.replicas, replicas.value_or(durability.replicas));
    } else if (const auto to = order.words.find("to"); to != order.words.end()) {
      const auto replicas = 1 + std::count(to->second.begin(), to->second.end(), ',');
      durability.replicas = std::min(durability.replicas, static_cast<int>(replicas));
    }
  }
  plan.cluster.follows_settings = plan.is_administered ||
                                  orders.contains(std::string(set_topic_action)) ||
                                  orders.contains(std::string(set_brokers_action));
}

}  // namespace logquake::scenario
