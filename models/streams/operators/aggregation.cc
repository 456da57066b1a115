#include "models/streams/operators/aggregation.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace logquake::streams {
namespace {

void update_table(const Aggregation& how, const Record& cause, const Data& before,
                  const Data& after, Timestamp timestamp, ProcessorContext& context) {
  auto& store = context.state_store(how.store);
  store.put(*cause.key, after, timestamp);
  context.forward_update(store, {cause.key, after, timestamp, cause.headers, before},
                         how.needs->sends_old);
}

}  // namespace

Step aggregate_stream(Aggregation aggregation) {
  return [how = std::move(aggregation)](const Record& record, ProcessorContext& context) {
    if (!record.key || !record.value)
      return context.drop(record, "S-AGG-1", "its key or its value is null");
    const auto old = context.state_store(how.store).get(*record.key);
    const Data before = old ? old->value : how.initial;
    update_table(how, record, before, how.add(record.key, record.value, before),
                 std::max(record.timestamp, old ? old->timestamp : 0), context);
  };
}

Step aggregate_table(Aggregation aggregation) {
  return [how = std::move(aggregation)](const Record& record, ProcessorContext& context) {
    if (!record.key) return context.fail("Record key for KTable aggregate should not be null.");
    const auto old = context.state_store(how.store).get(*record.key);
    const Data before = old ? Data(old->value) : std::nullopt;
    Data after = before;
    if (record.old_value && after) after = how.subtract(record.key, record.old_value, after);
    if (record.value) after = how.add(record.key, record.value, after ? after : how.initial);
    update_table(how, record, before, after, std::max(record.timestamp, old ? old->timestamp : 0),
                 context);
  };
}

}  // namespace logquake::streams
