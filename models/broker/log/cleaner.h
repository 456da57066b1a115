// What compaction keeps of a log's batches. Pure: batches in, batches out; log_cleaning.cc carries
// it. Source: K-RET-4 to 6; Kafka 3.7, LogCleaner.Cleaner and MemoryRecords.filterTo().
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "models/broker/log/transaction_index.h"
#include "models/broker/storage_facts.h"
#include "models/protocol/errors.h"
#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "sim/base/bytes.h"

namespace logquake::kafka {

/// Where the newest record of each key is, as far as the dirty part of a log has been read.
class NewestOffsets {
 public:
  /// `most_keys`: as many as log.cleaner.dedupe.buffer.size has room for.
  explicit NewestOffsets(std::size_t most_keys = std::numeric_limits<std::size_t>::max())
      : most_keys_(most_keys) {}

  /// Reads whole batches on, in the order of the log; records below `from` count as clean. Whether
  /// there was room for all of them. Errors: CORRUPT_MESSAGE.
  Outcome<bool> read(ByteView batches, Offset from, const TransactionIndex* transactions = nullptr);
  /// Everything below `offset` has been read, also where nothing is there.
  void note_end(Offset offset) { end_ = offset; }

  /// Below it the map speaks for every record.
  Offset end() const { return end_; }
  /// Nothing for a key that the dirty part does not have.
  std::optional<Offset> find(const Bytes& key) const;

 private:
  std::size_t most_keys_;
  std::map<Bytes, Offset> newest_;
  Offset end_{0};
};

struct CleaningRules {
  Timestamp now = 0;
  std::int64_t delete_retention_ms = 0;            // delete.retention.ms
  std::map<ProducerId, Offset> last_of_producers;  // where the last batch of each one ends
  const TransactionIndex* transactions = nullptr;
  /// Producers of which this pass has met a batch since their last marker; it spans the segments.
  std::set<ProducerId>* with_data = nullptr;
};

/// What is left of some batches, and what went.
struct Cleaned {
  Bytes batches;
  std::vector<OffsetRange> removed;       // sorted, apart from one another
  std::vector<RewrittenBatch> rewritten;  // those that are left with other bytes
};

/// Keeps a record if it is its key's newest, or lies beyond what `newest` has read. Offsets and
/// order stay, batches keep their first and last offset. A tombstone that is kept gives its batch a
/// horizon, after which it goes, too. Errors: CORRUPT_MESSAGE.
Outcome<Cleaned> clean_batches(ByteView batches, const NewestOffsets& newest,
                               const CleaningRules& rules);

}  // namespace logquake::kafka
