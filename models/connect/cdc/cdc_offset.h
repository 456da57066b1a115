// How far a connector has read a binary log. Source: C-DBZ-46, 90, 91.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "models/connect/data/json.h"
#include "models/database/binlog/binary_log.h"

namespace logquake::connect {

/// Of an incremental snapshot (C-DBZ-73). Keys are as SQL spells them.
struct IncrementalProgress {
  struct Table {
    std::string name;  // "shop.users"
    std::string filter;
  };
  std::vector<Table> tables{};  // the first is being read; none: it does not run
  std::string signal{};
  std::string last_key{};
  std::string largest_key{};
};

/// The members that the offsets of all Debezium connectors share.
struct CaptureProgress {
  // With provide.transaction.metadata.
  std::string transaction{};
  std::vector<std::pair<std::string, std::int64_t>> counts{};  // of its records, by table
  IncrementalProgress incremental{};

  void add_to(Json& offset) const;
  /// Ignores other members.
  void read(std::string_view name, const Json& value);
};

struct CdcOffset : CaptureProgress {
  database::BinlogPosition start{};  // of the transaction that is being read, or behind the last
  std::string gtids{};               // before that place
  std::int64_t event = 0;            // of the transaction, which are done with
  std::int64_t row = 0;              // likewise of the next event
  std::uint32_t server = 0;
  std::int64_t seconds = 0;
  bool is_in_snapshot = false;

  Json json() const;
  /// What it lacks is as above.
  static CdcOffset of(const Json& json);
};

/// Compares GTID sets where both have one, because files and positions change in a failover.
bool is_at_or_before(const CdcOffset& one, const CdcOffset& other);

}  // namespace logquake::connect
