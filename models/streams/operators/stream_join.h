// Joins of a stream with a stream, and with a table. Source: S-JOI-2 to S-JOI-4, S-JOI-7, S-JOI-10.
#pragma once

#include <functional>
#include <string>

#include "models/streams/operators/table_lookup.h"
#include "models/streams/operators/windows.h"
#include "models/streams/topology/processor.h"
#include "models/streams/topology/role.h"

namespace logquake::streams {

struct StreamJoin {
  JoinType type = JoinType::inner;
  JoinWindows windows{};
  ValueJoiner joiner{};
  std::string left_store{};
  std::string right_store{};
  std::string unmatched_store{};  // empty for an inner join
};

/// Forwards a record, and then keeps it for the other side.
Step keep_for_join(std::string store);
Step join_streams(StreamJoin join, bool is_left);

struct TableJoinOfStream {
  bool keeps_unmatched = false;
  Lookup table{};
  std::function<Data(const Data& key, const Data& value)> key{};
  ValueJoiner joiner{};
  std::string buffer_store{};  // empty without a grace period
  Timestamp grace = 0;
};

Step join_with_table(TableJoinOfStream join);

}  // namespace logquake::streams
