// A stream that is about to be aggregated by key, in windows or without: Java's KGroupedStream with
// the windowed and cogrouped streams that come of it. Source: S-AGG-1, S-AGG-6, S-NAM-5.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "models/streams/dsl/blueprint.h"
#include "models/streams/dsl/ktable.h"
#include "models/streams/operators/windows.h"

namespace logquake::streams {

class CogroupedKStream;

class KGroupedStream {
 public:
  KGroupedStream(std::shared_ptr<Blueprint> blueprint, Origin origin, std::string name)
      : blueprint_(std::move(blueprint)), origin_(std::move(origin)), name_(std::move(name)) {}

  using Windows = std::variant<std::monostate, TimeWindows, SlidingWindows, SessionWindows>;
  KGroupedStream windowed_by(Windows windows) const;
  /// Of windows only.
  KGroupedStream emit_strategy(EmitStrategy strategy) const;

  KTable count(const Materialized& materialized = {}) const;
  KTable reduce(const Reducer& reducer, const Materialized& materialized = {}) const;
  /// Sessions need a merger, which is given the later session's aggregate as the value.
  KTable aggregate(std::string initial, Aggregator aggregator, Aggregator merger = {},
                   const Materialized& materialized = {}) const;
  CogroupedKStream cogroup(Aggregator aggregator) const;

 private:
  friend class CogroupedKStream;

  KTable fold(Aggregation how, std::string_view prefix, const Materialized& materialized,
              bool is_count) const;
  StoreSpec add_store(const Materialized& materialized, std::string_view prefix) const;
  Origin add_operator(const std::string& name, const Aggregation& how, Role role) const;
  std::optional<Timestamp> time_to_close() const;

  std::shared_ptr<Blueprint> blueprint_;
  Origin origin_;
  std::string name_;
  Windows windows_{};
  EmitStrategy emit_ = EmitStrategy::on_window_update;
};

/// Several grouped streams into one aggregate.
class CogroupedKStream {
 public:
  CogroupedKStream cogroup(KGroupedStream other, Aggregator aggregator) const;
  CogroupedKStream windowed_by(const KGroupedStream::Windows& windows) const;
  KTable aggregate(const std::string& initial, const Aggregator& merger = {},
                   const Materialized& materialized = {}) const;

 private:
  friend class KGroupedStream;
  CogroupedKStream() = default;

  std::vector<std::pair<KGroupedStream, Aggregator>> parts_;
};

}  // namespace logquake::streams
