#include "harness/steps/state_changes.h"

#include <algorithm>

#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

template <class Item>
std::int64_t common_head(const std::vector<Item>& one, const std::vector<Item>& other) {
  return std::ranges::mismatch(one, other).in1 - one.begin();
}

/// Replaces `sent[name]` by `now`. `similar` names a list that was just replaced, or is empty.
template <class Item>
ListChange<Item> replace_list(std::map<std::string, std::vector<Item>>& sent,
                              const std::string& name, const std::vector<Item>& now,
                              const std::string& similar = {}) {
  auto& own = sent[name];
  const auto kept = common_head(own, now);
  ListChange<Item> change{name, name, kept};
  if (kept < std::ssize(now) && !similar.empty()) {
    if (const auto head = common_head(sent.at(similar), now); head > kept)
      change = {name, similar, head};
  }
  const auto& base = sent.at(change.base);
  change.tail = std::mismatch(now.rbegin(), now.rend() - change.head, base.rbegin(),
                              base.rend() - change.head)
                    .first -
                now.rbegin();
  change.items.assign(now.begin() + change.head, now.end() - change.tail);
  own.erase(own.begin() + kept, own.end());
  own.insert(own.end(), now.begin() + kept, now.end());
  return change;
}

}  // namespace

StateChanges SentLists::changes_to(const PlatformState& state, bool with_logs) {
  StateChanges changes;
  for (const auto& [name, rows] : state.tables)
    changes.tables.push_back(replace_list(tables_, name, rows));
  if (!with_logs) return changes;
  for (const auto& [name, partition] : state.partitions) {
    std::string previous;  // replicas have mostly the same records
    for (const auto& [broker, replica] : partition.replicas) {
      changes.logs.push_back(
          replace_list(logs_, format("{}/{}", name, broker), replica.log, previous));
      previous = changes.logs.back().name;
    }
  }
  return changes;
}

PlatformState without_lists(const PlatformState& state) {
  PlatformState rest{state.nodes,      {}, state.controller, state.quorum,      state.groups,
                     state.connectors, {}, state.metrics,    state.share_groups};
  for (const auto& [name, whole] : state.partitions) {
    auto& partition =
        rest.partitions[name] = {whole.leader, whole.leader_epoch, whole.isr, whole.high_watermark};
    for (const auto& [broker, replica] : whole.replicas)
      partition.replicas[broker] = {replica.log_start, replica.log_end};
  }
  return rest;
}

}  // namespace logquake::scenario
