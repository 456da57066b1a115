// What clients can read of the platform after the faults have healed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "models/protocol/record.h"
#include "sim/base/bytes.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"

namespace logquake::scenario::real {

/// A partition's log up to its high watermark.
struct FinalLog {
  enum class Visibility : std::uint8_t { visible, aborted, open };
  struct Entry {
    std::int64_t offset = 0;
    kafka::Record record{};
    std::int64_t key = 0;  // digests, as clients state them
    std::int64_t value = 0;
    std::int64_t producer = -1;
    kafka::ProducerEpoch producer_epoch{};
    Visibility visibility = Visibility::visible;
  };

  /// Takes the batches of a Fetch response. False if they cannot be decoded.
  bool add(ByteView batches);
  /// The offset after the last record that a read_committed consumer gets.
  std::int64_t visible_end() const;

  std::vector<Entry> entries{};  // without transaction markers
  std::int64_t start = 0;
  std::int64_t end = 0;                               // the next offset to read
  kafka::LeaderEpoch epoch = kafka::no_leader_epoch;  // in which it was read
  Instant first_read = Instant::max();                // later readings only add to `entries`
};

struct FinalState {
  struct Group {
    bool is_stable = false;
    std::map<kafka::TopicPartition, kafka::Offset> committed{};
  };
  struct OpenTransaction {
    std::int64_t producer = -1;
    Instant since{};      // when it was first read
    std::string state{};  // at its coordinator, once that has no open transaction of the producer
    std::optional<Instant> ended{};  // when the coordinator first said so
  };

  /// By partition and first offset, as of `read_at`.
  std::map<std::pair<kafka::TopicPartition, std::int64_t>, OpenTransaction> open_transactions;
  std::map<kafka::TopicPartition, FinalLog> logs;  // of the user's partitions
  std::map<std::string, Group> sink_groups;        // by group id
  /// When the last complete reading began; zero before the first.
  Instant read_at{};
  Phrase trouble;                         // why the last attempt failed
  bool are_consumers_processing = false;  // when the flows are counted
};

}  // namespace logquake::scenario::real
