// How the joins of a KStream are wired.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/streams/dsl/kstream.h"
#include "models/streams/operators/stream_join.h"
#include "sim/base/format.h"

namespace logquake::streams {

Origin KStream::keyed(bool keeps_null_keys) const {
  auto origin = origin_.has_new_keys ? blueprint_->repartition(origin_, origin_.node) : origin_;
  for (const auto& is_open : origin.null_key_gates) *is_open = *is_open || keeps_null_keys;
  return origin;
}

KStream KStream::join_stream(const KStream& other, ValueJoiner joiner, JoinWindows windows,
                             JoinType type) const {
  auto& plan = *blueprint_;
  if (windows.before + windows.after < 0 || windows.grace < 0)
    plan.topology.refuse("Window interval (ie, beforeMs+afterMs) must not be negative.");
  auto left = keyed(type != JoinType::inner);
  const auto right = other.keyed(type != JoinType::inner);
  const auto keeps_left = plan.next_name("KSTREAM-WINDOWED");
  const auto keeps_right = plan.next_name("KSTREAM-WINDOWED");
  const auto joins_left =
      plan.next_name(type == JoinType::outer ? "KSTREAM-OUTERTHIS" : "KSTREAM-JOINTHIS");
  const auto joins_right =
      plan.next_name(type == JoinType::inner ? "KSTREAM-JOINOTHER" : "KSTREAM-OUTEROTHER");
  StreamJoin join{type, windows, std::move(joiner), joins_left + "-store", joins_right + "-store"};
  for (const auto& name : {join.left_store, join.right_store}) {
    plan.topology.add_state_store({.name = name,
                                   .kind = StoreKind::window,
                                   .retention = windows.before + windows.after + windows.grace});
  }
  std::vector<std::string> left_stores{join.right_store};
  std::vector<std::string> right_stores{join.left_store};
  if (type != JoinType::inner) {
    join.unmatched_store =
        format("KSTREAM-OUTERSHARED{}-store", joins_left.substr(joins_left.rfind('-')));
    plan.topology.add_state_store({.name = join.unmatched_store});
    left_stores.push_back(join.unmatched_store);
    right_stores.push_back(join.unmatched_store);
  }
  const Role role{.kind = Role::Kind::stream_join,
                  .name = joins_left,
                  .grace = windows.grace,
                  .type = type,
                  .before = windows.before,
                  .after = windows.after};
  plan.add(keeps_left, keep_for_join(join.left_store), {left.node}, {join.left_store});
  plan.add(keeps_right, keep_for_join(join.right_store), {right.node}, {join.right_store});
  plan.add(joins_left, join_streams(join, true), {keeps_left}, left_stores,
           role.as(Role::Part::left));
  plan.add(joins_right, join_streams(join, false), {keeps_right}, right_stores,
           role.as(Role::Part::right));
  left.node = plan.add(plan.next_name("KSTREAM-MERGE"), pass_on, {joins_left, joins_right});
  left.topics.insert(right.topics.begin(), right.topics.end());
  for (const auto& gate : right.null_key_gates) left.null_key_gates.push_back(gate);
  plan.topology.copartition(left.topics);
  return {blueprint_, std::move(left)};
}

KStream KStream::join_table(const KTable& table, ValueJoiner joiner, std::optional<Duration> grace,
                            bool is_left) const {
  auto& plan = *blueprint_;
  auto origin = keyed(is_left);
  const auto name = plan.next_name(is_left ? "KSTREAM-LEFTJOIN" : "KSTREAM-JOIN");
  TableJoinOfStream join{is_left, table.plan_.lookup(plan),
                         [](const Data& key, const Data&) { return key; }, std::move(joiner)};
  auto stores = join.table.stores;
  if (grace) {
    if (!table.plan_.is_versioned)
      plan.topology.refuse(
          "KTable must be versioned to use a grace period in a stream table join.");
    join.buffer_store = name + "-Buffer";
    join.grace = *grace / 1ms;
    plan.topology.add_state_store({.name = join.buffer_store});
    stores.push_back(join.buffer_store);
  }
  origin.node = plan.add(name, join_with_table(std::move(join)), {origin.node}, stores);
  plan.topology.node(name).only_reads_stores = !grace;
  origin.topics.insert(table.plan_.origin.topics.begin(), table.plan_.origin.topics.end());
  plan.topology.copartition(origin.topics);
  return {blueprint_, std::move(origin)};
}

KStream KStream::join_global(const GlobalKTable& table, Mapper key, ValueJoiner joiner,
                             bool is_left) const {
  for (const auto& is_open : origin_.null_key_gates) *is_open = *is_open || is_left;
  return then("KSTREAM-LEFTJOIN", join_with_table({is_left, lookup_in(table.store), std::move(key),
                                                   std::move(joiner)}));
}

KStream KStream::join(const KStream& other, ValueJoiner joiner, JoinWindows windows) const {
  return join_stream(other, std::move(joiner), windows, JoinType::inner);
}

KStream KStream::left_join(const KStream& other, ValueJoiner joiner, JoinWindows windows) const {
  return join_stream(other, std::move(joiner), windows, JoinType::left);
}

KStream KStream::outer_join(const KStream& other, ValueJoiner joiner, JoinWindows windows) const {
  return join_stream(other, std::move(joiner), windows, JoinType::outer);
}

KStream KStream::join(const KTable& table, ValueJoiner joiner,
                      std::optional<Duration> grace) const {
  return join_table(table, std::move(joiner), grace, false);
}

KStream KStream::left_join(const KTable& table, ValueJoiner joiner,
                           std::optional<Duration> grace) const {
  return join_table(table, std::move(joiner), grace, true);
}

KStream KStream::join(const GlobalKTable& table, Mapper key, ValueJoiner joiner) const {
  return join_global(table, std::move(key), std::move(joiner), false);
}

KStream KStream::left_join(const GlobalKTable& table, Mapper key, ValueJoiner joiner) const {
  return join_global(table, std::move(key), std::move(joiner), true);
}

}  // namespace logquake::streams
