// Processors that applications write again and again. Source: S-PRO-2, S-PRO-7, S-PRO-8.
#pragma once

#include <functional>
#include <string>

#include "models/streams/topology/processor.h"
#include "sim/base/time.h"

namespace logquake::streams {

/// Forwards no record, but at each punctuation the key "tick" with the time as its value.
ProcessorSupplier ticker(Duration interval, PunctuationType type);

/// Drops a record whose id it has seen within the retention of `store`, a window store.
ProcessorSupplier deduplicator(std::string store,
                               std::function<Data(const Data& key, const Data& value)> id);

/// Keeps the last record of each key in `store`, and forwards it when none has followed for `after`
/// by the wall clock; a null value calls that off. Looks every `interval`.
ProcessorSupplier timer_per_key(std::string store, Duration after, Duration interval);

/// The same by stream time, which stands still while no record arrives (S-PRO-3).
ProcessorSupplier stream_timer_per_key(std::string store, Duration after, Duration interval);

}  // namespace logquake::streams
