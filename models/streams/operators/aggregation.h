// The operators that fold records into a table. Source: S-AGG-1 to S-AGG-5, S-WIN-1 to S-WIN-4,
// S-WIN-10, S-WIN-11.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "models/streams/operators/windows.h"
#include "models/streams/topology/processor.h"

namespace logquake::streams {

using Aggregator = std::function<Data(const Data& key, const Data& value, const Data& aggregate)>;

/// What is decided about a table only when the rest of the topology is known.
struct TableNeeds {
  bool sends_old = false;
  bool has_store = false;
};

struct Aggregation {
  std::string store{};
  Data initial{};  // nothing for reduce(), whose first value is the aggregate
  Aggregator add{};
  Aggregator subtract{};  // of tables
  Aggregator merge{};     // of sessions: the later session's aggregate is the value
  EmitStrategy emit = EmitStrategy::on_window_update;
  std::shared_ptr<const TableNeeds> needs{};
};

Step aggregate_stream(Aggregation aggregation);
Step aggregate_table(Aggregation aggregation);
Step aggregate_windows(Aggregation aggregation, TimeWindows windows);
Step aggregate_windows(Aggregation aggregation, SlidingWindows windows);
Step aggregate_windows(Aggregation aggregation, SessionWindows windows);

}  // namespace logquake::streams
