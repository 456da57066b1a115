// A stream of records. The names are those of Java's KStream. Source: S-OPS-1 to S-OPS-8.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/streams/dsl/blueprint.h"
#include "models/streams/dsl/kgrouped_stream.h"
#include "models/streams/dsl/ktable.h"
#include "models/streams/operators/windows.h"

namespace logquake::streams {

/// A table of which every instance has all partitions (S-APP-6).
struct GlobalKTable {
  std::string store{};
};

class KStream {
 public:
  KStream(std::shared_ptr<Blueprint> blueprint, Origin origin)
      : blueprint_(std::move(blueprint)), origin_(std::move(origin)) {}

  KStream filter(Predicate predicate) const;
  KStream filter_not(Predicate predicate) const;
  KStream select_key(Mapper mapper) const;
  KStream map(KeyValueMapper mapper) const;
  KStream map_values(Mapper mapper) const;
  KStream flat_map(std::function<std::vector<KeyValue>(const Data&, const Data&)> mapper) const;
  KStream flat_map_values(std::function<std::vector<Data>(const Data&, const Data&)> mapper) const;
  KStream peek(std::function<void(const Data&, const Data&)> action) const;
  void foreach (std::function<void(const Data&, const Data&)> action) const;
  KStream merge(const KStream& other) const;
  /// One stream for each predicate, with the records for which it is the first to hold, and a last
  /// one with all others: split(), branch() and defaultBranch() in Java.
  std::vector<KStream> branch(std::vector<Predicate> predicates) const;
  /// Without a number it has as many partitions as its source.
  KStream repartition(std::int32_t partitions = 0, const std::string& name = {}) const;
  /// The stores have been added to the builder.
  KStream process(ProcessorSupplier supplier, const std::vector<std::string>& stores = {}) const;
  /// The same for a processor that keeps the keys.
  KStream process_values(ProcessorSupplier supplier,
                         const std::vector<std::string>& stores = {}) const;
  void to(const std::string& topic) const;
  KTable to_table(const Materialized& materialized = {}) const;

  /// `name` is that of the repartition topic, as Grouped.as() gives it.
  KGroupedStream group_by_key(const std::string& name = {}) const;
  KGroupedStream group_by(Mapper selector, const std::string& name = {}) const;

  KStream join(const KStream& other, ValueJoiner joiner, JoinWindows windows) const;
  KStream left_join(const KStream& other, ValueJoiner joiner, JoinWindows windows) const;
  KStream outer_join(const KStream& other, ValueJoiner joiner, JoinWindows windows) const;
  /// A grace period needs a versioned table.
  KStream join(const KTable& table, ValueJoiner joiner, std::optional<Duration> grace = {}) const;
  KStream left_join(const KTable& table, ValueJoiner joiner,
                    std::optional<Duration> grace = {}) const;
  KStream join(const GlobalKTable& table, Mapper key, ValueJoiner joiner) const;
  KStream left_join(const GlobalKTable& table, Mapper key, ValueJoiner joiner) const;

 private:
  KStream then(std::string_view prefix, Step step, bool has_new_keys = false) const;
  Origin keyed(bool keeps_null_keys) const;
  KStream join_stream(const KStream& other, ValueJoiner joiner, JoinWindows windows,
                      JoinType type) const;
  KStream join_table(const KTable& table, ValueJoiner joiner, std::optional<Duration> grace,
                     bool is_left) const;
  KStream join_global(const GlobalKTable& table, Mapper key, ValueJoiner joiner,
                      bool is_left) const;

  std::shared_ptr<Blueprint> blueprint_;
  Origin origin_;
};

}  // namespace logquake::streams
