// The records of a KIP-848 group in __consumer_offsets. Source: K-OFS-10.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/groups/consumer_group.h"
#include "models/protocol/record.h"

namespace logquake::kafka {

struct ConsumerGroupKey {
  enum Type : std::int16_t {
    group_epoch = 3,
    member = 5,
    target_epoch = 6,
    target = 7,
    assignment = 8,
    share_group = 11,  // Unlike in Kafka, this record has the whole group.
    regex = 16
  };
  Type type{};
  std::string name{};  // the member id or the regular expression
  auto operator<=>(const ConsumerGroupKey&) const = default;
};
using ConsumerGroupValues = std::map<ConsumerGroupKey, Bytes>;

ConsumerGroupValues encode_consumer_group(const ConsumerGroupData& data);
/// Leaves out members whose records are incomplete: they have to join again.
ConsumerGroupData decode_consumer_group(const ConsumerGroupValues& values);

/// Applies a record to the values of its group. Ignores other kinds of records.
void replay_consumer_record(const Record& record,
                            std::map<std::string, ConsumerGroupValues>& groups);

/// How far the log is behind one group in memory. It outlives the group, to write its tombstones.
struct ConsumerGroupLog {
  ConsumerGroupValues written{};    // an empty value: it is unknown what the log has
  std::optional<Record> classic{};  // the classic group's record or tombstone, after a conversion
  std::int64_t changes = 0;
  std::int64_t replicated_changes = 0;
  bool is_writing = false;
  ErrorCode last_error{};

  /// The records that turn `written` into `wanted`. Their keys are unknown from now on.
  std::vector<Record> begin_write(const std::string& group, const ConsumerGroupValues& wanted,
                                  Timestamp now);
};

}  // namespace logquake::kafka
