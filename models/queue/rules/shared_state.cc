#include "models/queue/rules/shared_state.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::queue {

std::string not_found(std::string_view what, std::string_view name) {
  return format("404 NOT_FOUND - no {} '{}' in vhost '/'", what, name);
}

SharedState::SharedState(Definitions definitions, QueueMistakes mistakes)
    : definitions_(std::move(definitions)), mistakes_(mistakes) {}

std::int64_t SharedState::applied(const std::string& node, std::int64_t life) const {
  const auto found = applied_.find(node);
  return found != applied_.end() && found->second.first == life ? found->second.second : 0;
}

std::vector<std::string> SharedState::due(std::int64_t now) const {
  std::vector<std::string> names;
  for (const auto& [name, queue] : queues_) {
    if (queue.is_due(now)) names.push_back(name);
  }
  return names;
}

void SharedState::add(std::vector<Effect> effects) {
  for (auto& effect : effects) effects_.push_back(std::move(effect));
}

void SharedState::order_all(Order::Kind kind, const std::string& node) {
  for (auto& [name, queue] : queues_) add(queue.apply({kind, node + '/'}, now_));
}

std::vector<Effect> SharedState::apply(const Command& command, std::int64_t index) {
  using Kind = Command::Kind;
  const auto before = applied_[command.origin];
  if (command.life < before.first || command.sequence != applied(command.origin, command.life) + 1)
    return {};
  applied_[command.origin] = {command.life, command.sequence};
  if (std::exchange(now_, std::max(now_, command.now)) == 0) {
    for (const auto& [name, queue] : definitions_.queues) {
      if (queue.spec.is_quorum) queues_.try_emplace(name, queue.spec, now_, mistakes_);
    }
  }
  if (command.kind == Kind::start) {
    suspected_.erase(command.origin);
    order_all(Order::Kind::close, command.origin);
    for (const auto& [name, queue] : std::map(definitions_.queues)) {
      const bool was_declared = queue.id > 0;  // the others are loaded again
      if (was_declared && queue.home == command.origin &&
          (!queue.spec.is_durable || queue.spec.is_exclusive))
        delete_queue(name);
    }
  } else if (command.kind == Kind::suspect) {
    suspected_.insert(command.name);
    order_all(Order::Kind::suspend, command.name);
  } else if (command.kind == Kind::trust) {
    suspected_.erase(command.origin);
    order_all(Order::Kind::resume, command.origin);
  } else if (command.kind != Kind::order) {
    auto refusal = define(command, index);
    effects_.push_back({.kind = refusal.empty() ? Effect::Kind::done : Effect::Kind::denied,
                        .channel = command.order.channel,
                        .text = std::move(refusal)});
  } else if (const auto queue = queues_.find(command.name); queue != queues_.end()) {
    add(queue->second.apply(command.order, now_));
  }
  return std::exchange(effects_, {});
}

std::string SharedState::define(const Command& command, std::int64_t index) {
  if (command.kind == Command::Kind::declare_queue) return declare(command, index);
  if (command.kind == Command::Kind::delete_queue) {
    delete_queue(command.name);
  } else if (command.kind == Command::Kind::declare_exchange) {
    const auto& wanted = *command.exchange;
    if (definitions_.exchanges.try_emplace(wanted.name, wanted).first->second != wanted) {
      return format("406 PRECONDITION_FAILED - inequivalent arg for exchange '{}' in vhost '/'",
                    wanted.name);
    }
  } else {
    const auto& binding = *command.binding;
    if (!definitions_.exchanges.contains(binding.exchange))
      return not_found("exchange", binding.exchange);
    if (!definitions_.queues.contains(binding.queue)) return not_found("queue", binding.queue);
    if (!contains(definitions_.bindings, binding)) definitions_.bindings.push_back(binding);
  }
  return {};
}

std::string SharedState::declare(const Command& command, std::int64_t index) {
  const auto& spec = *command.queue;
  if (auto refusal = spec.refusal(); !refusal.empty()) return refusal;
  const DeclaredQueue wanted{spec, spec.is_quorum ? "" : command.origin,
                             spec.is_exclusive ? command.order.channel : "", index};
  if (definitions_.queues.try_emplace(spec.name, wanted).first->second.spec != spec)
    return format("406 PRECONDITION_FAILED - inequivalent arg for queue '{}' in vhost '/'",
                  spec.name);
  if (spec.is_quorum) queues_.try_emplace(spec.name, spec, now_, mistakes_);
  return {};
}

void SharedState::delete_queue(const std::string& name) {
  if (auto queue = queues_.extract(name)) add(queue.mapped().remove());
  definitions_.queues.erase(name);
  std::erase_if(definitions_.bindings, [&name](const Binding& each) { return each.queue == name; });
}

}  // namespace logquake::queue
