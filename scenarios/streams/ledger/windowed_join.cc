#include "scenarios/streams/ledger/windowed_join.h"

#include "scenarios/streams/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

bool have_same_task(const PartitionRecords& one, const PartitionRecords& other) {
  return one.name.partition == other.name.partition;
}

bool emits_alone(const streams::Role& role, bool is_left) {
  return role.type == streams::JoinType::outer || (role.type == streams::JoinType::left && is_left);
}

}  // namespace

// An input counts as unmatched from its arrival until pair() names it.
void WindowedJoin::see(const streams::OperatorSaw& saw, const streams::Role& role,
                       const Input& input, sim::EventId fact) {
  if (!saw.key || !saw.value) return;
  const bool is_left = role.part == streams::Role::Part::left;
  sides_.at(is_left ? 0 : 1).emplace(Stamp{*saw.key, saw.timestamp}, input);
  if (!emits_alone(role, is_left))
    input.reader->note_no_effect(
        *input.records, input.number,
        {Column::removed, causes::topology, Phrase("they have no match in {}", role.name), fact});

  const auto separate = [&](const Input& each, bool is_on_the_left) {
    each.reader->note_no_effect(
        *each.records, each.number,
        {emits_alone(role, is_on_the_left) ? Column::stale : Column::lost,
         causes::other_partitioner,
         Phrase("{} found no partner, because their partners are in other partitions", role.name),
         fact});
  };
  const auto& others = sides_.at(is_left ? 1 : 0);
  const Stamp first{*saw.key, saw.timestamp - (is_left ? role.before : role.after)};
  const Stamp last{*saw.key, saw.timestamp + (is_left ? role.after : role.before)};
  for (auto at = others.lower_bound(first); at != others.end() && at->first <= last; ++at) {
    if (have_same_task(*at->second.records, *input.records)) continue;
    separate(input, is_left);
    separate(at->second, !is_left);
  }
}

void WindowedJoin::pair(const streams::RecordsPaired& paired, const PartitionRecords& records) {
  if (!paired.key || paired.left < 0 || paired.right < 0) return;
  const auto match = [&](const auto& side, const Stamp& stamp) {
    for (auto [at, end] = side.equal_range(stamp); at != end; ++at) {
      const auto& input = at->second;
      if (have_same_task(*input.records, records))
        input.reader->note_effect(*input.records, input.number);
    }
  };
  match(sides_.front(), {*paired.key, paired.left});
  match(sides_.back(), {*paired.key, paired.right});
}

}  // namespace logquake::scenario::ledger
