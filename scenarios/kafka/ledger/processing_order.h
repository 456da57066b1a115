// The order of each key's records as an application processed them, over all partitions.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "scenarios/kafka/ledger/topic_reader.h"

namespace logquake::scenario::ledger {

/// Adds the records that the reader processed after a later one of the same producer and key.
void count_overtaken(report::Flow& flow, const TopicReader& reader,
                     const std::vector<RecordFates>& fates);

}  // namespace logquake::scenario::ledger
