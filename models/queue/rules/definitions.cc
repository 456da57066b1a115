#include "models/queue/rules/definitions.h"

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::queue {
namespace {

std::vector<std::string_view> words_of(std::string_view key) {
  std::vector<std::string_view> words;
  for (std::size_t from = 0; !key.empty() && from <= key.size();) {
    words.push_back(key.substr(from, key.find('.', from) - from));
    from += words.back().size() + 1;
  }
  return words;
}

bool matches_headers(const Binding& binding, const Message& message) {
  const auto how = binding.arguments.contains("x-match") ? binding.arguments.at("x-match") : "all";
  const bool wants_all = how.starts_with("all");
  for (const auto& [name, value] : binding.arguments) {
    if (name == "x-match" || (name.starts_with("x-") && !how.ends_with("-with-x"))) continue;
    const auto found = message.headers.find(name);
    if ((found != message.headers.end() && found->second == value) != wants_all) return !wants_all;
  }
  return wants_all;
}

bool matches(ExchangeType type, const Binding& binding, const Message& message) {
  if (type == ExchangeType::direct) return binding.key == message.routing_key;
  if (type == ExchangeType::topic) return matches_topic(binding.key, message.routing_key);
  return type == ExchangeType::fanout || matches_headers(binding, message);
}

}  // namespace

std::string QueueSpec::refusal() const {
  const auto invalid = [this](std::string_view what) {
    return format("406 PRECONDITION_FAILED - invalid {} for queue '{}' in vhost '/'", what, name);
  };
  if (!is_quorum) return delivery_limit ? invalid("arg 'x-delivery-limit'") : "";
  if (!is_durable) return invalid("property 'non-durable'");
  if (is_exclusive) return invalid("property 'exclusive-owner'");
  if (is_auto_delete) return invalid("property 'auto-delete'");
  return max_priority > 0 ? invalid("arg 'x-max-priority'") : "";
}

bool matches_topic(std::string_view pattern, std::string_view key) {
  const auto words = words_of(key);
  std::set<std::size_t> reached{0};  // how many words the pattern so far may have taken
  for (const auto part : words_of(pattern)) {
    std::set<std::size_t> next;
    for (const auto taken : reached) {
      for (auto more = taken; part == "#" && more <= words.size(); ++more) next.insert(more);
      if (taken < words.size() && (part == "*" || part == words[taken])) next.insert(taken + 1);
    }
    reached = std::move(next);
  }
  return reached.contains(words.size());
}

std::set<std::string> Definitions::route(const Message& message) const {
  std::set<std::string> found;
  if (message.exchange.empty() && queues.contains(message.routing_key))
    return {message.routing_key};
  std::set<std::string> tried;
  for (auto name = message.exchange;
       found.empty() && exchanges.contains(name) && tried.insert(name).second;
       name = exchanges.at(name).alternate) {
    for (const auto& binding : bindings) {
      if (binding.exchange == name && matches(exchanges.at(name).type, binding, message))
        found.insert(binding.queue);
    }
  }
  return found;
}

Message dead_letter(Message message, const QueueSpec& queue, std::string_view reason) {
  Death death{queue.name, std::string(reason)};
  std::erase_if(message.deaths, [&death](const Death& earlier) {
    const bool is_same = earlier.queue == death.queue && earlier.reason == death.reason;
    if (is_same) death.count += earlier.count;
    return is_same;
  });
  message.deaths.insert(message.deaths.begin(), std::move(death));
  message.exchange = *queue.dead_letter_exchange;
  message.routing_key = queue.dead_letter_routing_key.value_or(message.routing_key);
  message.expiration.reset();
  message.serial = static_cast<std::int64_t>(
      hash64(queue.name, static_cast<std::uint64_t>(message.serial)) >> 12U);
  return message;
}

bool is_cycle(const Message& letter, const std::string& queue) {
  for (const auto& death : letter.deaths) {
    if (death.reason == "rejected") return false;
    if (death.queue == queue) return true;
  }
  return false;
}

}  // namespace logquake::queue
