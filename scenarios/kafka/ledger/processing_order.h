// The order of each key's records as an application processed them, over all partitions.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "scenarios/kafka/ledger/topic_reader.h"

namespace logquake::scenario::ledger {

/// Calls `visit(older, newer)` for each item that follows a later send of the same producer and key.
/// `record_of(item)` has `session`, `key` and `send`.
template <class Item, class RecordOf, class Visit>
void for_each_overtaken(const std::vector<Item>& in_processing_order, RecordOf record_of,
                        Visit visit) {
  std::map<std::pair<std::int64_t, std::int64_t>, const Item*> newest;  // by session and key
  for (const auto& each : in_processing_order) {
    const auto& record = std::invoke(record_of, each);
    auto& known = newest[{record.session, record.key}];
    if (known == nullptr || std::invoke(record_of, *known).send < record.send) {
      known = &each;
    } else {
      visit(each, *known);
    }
  }
}

/// Why a key's records are in two partitions, by the times at which those were created.
report::FlowCause overtaken_across_partitions(Instant older_created, Instant newer_created,
                                              std::vector<sim::EventId> facts);

/// Adds the records that the reader processed after a later one of the same producer and key.
void count_overtaken(report::Flow& flow, const TopicReader& reader,
                     const std::vector<RecordFates>& fates);

}  // namespace logquake::scenario::ledger
