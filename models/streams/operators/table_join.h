// Joins of two tables, by their keys or by a foreign key. Source: S-JOI-5, S-JOI-6, S-JOI-10.
#pragma once

#include <memory>
#include <string>

#include "models/streams/operators/aggregation.h"
#include "models/streams/operators/table_lookup.h"
#include "models/streams/topology/processor.h"
#include "models/streams/topology/role.h"

namespace logquake::streams {

struct TableJoin {
  JoinType type = JoinType::inner;
  ValueJoiner joiner{};
  Lookup left{};
  Lookup right{};
  ForeignKeyExtractor foreign_key{};  // empty: by their keys
  std::string subscription_store{};   // likewise
  std::shared_ptr<const TableNeeds> needs{};
};

Step join_tables(TableJoin join, bool is_left);
Lookup joined_lookup(const TableJoin& join);

// A foreign key lies in another partition: the left row subscribes there, and is answered.
Step send_subscription(TableJoin join);
Step keep_subscription(TableJoin join);
Step answer_subscription(TableJoin join);
Step answer_subscribers(TableJoin join);  // the right row has changed
Step resolve_answer(TableJoin join);

}  // namespace logquake::streams
