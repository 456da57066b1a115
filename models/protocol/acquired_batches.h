// Which record batches of a ShareFetch response its member has acquired.
#pragma once

#include <algorithm>
#include <vector>

#include "models/protocol/share_fetch.h"
#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka {

struct AcquiredBatch {
  wire::BatchView batch;
  AcquiredRecords part;  // of that batch
};

/// The result borrows the bytes of `fetched`, and is in the order of the offsets.
inline std::vector<AcquiredBatch> acquired_batches(const ShareFetchPartition& fetched) {
  std::vector<AcquiredBatch> all;
  const auto split = wire::split(fetched.records.view());
  if (!split) return all;
  for (const auto& batch : split->batches) {
    for (auto part : fetched.acquired_records) {
      part.first_offset = std::max(part.first_offset, batch.header.base_offset.value());
      part.last_offset = std::min(part.last_offset, batch.header.last_offset().value());
      if (part.first_offset <= part.last_offset) all.push_back({batch, part});
    }
  }
  return all;
}

}  // namespace logquake::kafka
