#include "scenarios/services/views/handled_records.h"

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "sim/base/format.h"

namespace logquake::scenario {

HandledRecords::HandledRecords(const AppsPlan& plan) {
  for (const auto& service : plan.services) {
    for (const auto& listener : service.listeners) {
      if (listener.ack_mode != services::AckMode::manual_immediate ||
          !(listener.acknowledges_last || listener.is_own_code))
        continue;
      for (const auto& node : service.nodes())
        groups_.emplace(node, Group{service.name, listener.group_on(node)});
    }
  }
}

void HandledRecords::forget(const std::string& service) {
  std::erase_if(groups_, [&service](const auto& each) { return each.second.service == service; });
}

std::optional<services::RecordHandled> HandledRecords::on_fact(const sim::TraceEvent& event) {
  const auto key_of = [](const auto& fact, std::int64_t offset) {
    return Key{fact.group, format("{} at {}", fact.partition, offset)};
  };
  // Only the handler of the record before a committed offset can have committed it.
  const auto committed_up_to = [&](const auto& fact) -> std::optional<services::RecordHandled> {
    const auto offset = fact.offset.value() - 1;
    const auto open = open_.find(key_of(fact, offset));
    if (open == open_.end() || std::exchange(open->second.is_returned, true)) return std::nullopt;
    return services::RecordHandled{open->second.service, fact.group, fact.partition, offset,
                                   "done"};
  };
  if (const auto* handled = event.as<services::RecordHandled>()) {
    const auto open = open_.extract(key_of(*handled, handled->offset));
    if (open.empty() || !open.mapped().is_returned) return *handled;
  } else if (groups_.empty()) {
    return std::nullopt;
  } else if (const auto* began = event.as<services::WorkBegan>()) {
    for (auto [each, end] = groups_.equal_range(began->instance); each != end; ++each)
      open_[{each->second.name, began->what}] = {began->service};
  } else if (const auto* ended = event.as<services::WorkEnded>()) {
    if (ended->has_acknowledged_early) forget(ended->service);
  } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
    return committed_up_to(*committed);
  } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
    if (set->why == "committed") return committed_up_to(*set);  // the coordinator died too
  }
  return std::nullopt;
}

}  // namespace logquake::scenario
