// The latest value of each key, and the stream of its updates. The names are those of Java's
// KTable. Source: S-OPS-1, S-OPS-4, S-AGG-3.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "models/streams/dsl/blueprint.h"
#include "models/streams/operators/suppression.h"

namespace logquake::streams {

class KStream;
class KGroupedTable;

class KTable {
 public:
  KTable(std::shared_ptr<Blueprint> blueprint, TablePlan plan)
      : blueprint_(std::move(blueprint)), plan_(std::move(plan)) {}

  /// Neither sees a tombstone.
  KTable filter(Predicate predicate) const;
  KTable map_values(Mapper mapper) const;
  KTable suppress(Suppressed suppressed) const;
  KStream to_stream() const;
  KGroupedTable group_by(KeyValueMapper selector) const;

  KTable join(const KTable& other, ValueJoiner joiner) const;
  KTable left_join(const KTable& other, ValueJoiner joiner) const;
  KTable outer_join(const KTable& other, ValueJoiner joiner) const;
  KTable join(const KTable& other, ForeignKeyExtractor foreign_key, ValueJoiner joiner) const;
  KTable left_join(const KTable& other, ForeignKeyExtractor foreign_key, ValueJoiner joiner) const;

 private:
  friend class KStream;

  KTable derived(std::string_view prefix, Mapper compute, bool is_filter) const;
  KTable join_by_key(const KTable& other, ValueJoiner joiner, JoinType type) const;
  KTable join_by_foreign_key(const KTable& other, ForeignKeyExtractor foreign_key,
                             ValueJoiner joiner, JoinType type) const;

  std::shared_ptr<Blueprint> blueprint_;
  TablePlan plan_;
};

class KGroupedTable {
 public:
  KGroupedTable(std::shared_ptr<Blueprint> blueprint, std::string node)
      : blueprint_(std::move(blueprint)), node_(std::move(node)) {}

  KTable count(const Materialized& materialized = {}) const;
  KTable reduce(const Reducer& adder, const Reducer& subtractor,
                const Materialized& materialized = {}) const;
  KTable aggregate(std::string initial, Aggregator adder, Aggregator subtractor,
                   const Materialized& materialized = {}) const;

 private:
  KTable fold(Aggregation how, std::string_view prefix, const Materialized& materialized) const;

  std::shared_ptr<Blueprint> blueprint_;
  std::string node_;
};

}  // namespace logquake::streams
