// The topology that streams and tables of one builder write to, and the counter of their names.
// Source: S-NAM-2, S-NAM-3.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/streams/operators/aggregation.h"
#include "models/streams/operators/table_lookup.h"
#include "models/streams/topology/topology.h"
#include "sim/base/time.h"

namespace logquake::streams {

using Predicate = std::function<bool(const Data& key, const Data& value)>;
/// Makes a key or a value of a record.
using Mapper = std::function<Data(const Data& key, const Data& value)>;
using Reducer = std::function<Data(const Data& aggregate, const Data& value)>;

struct KeyValue {
  Data key{};
  Data value{};
};
using KeyValueMapper = std::function<KeyValue(const Data& key, const Data& value)>;

/// The store of a table. Source: S-STO-1, S-NAM-5.
struct Materialized {
  std::string name{};  // empty: numbered
  std::optional<Duration>
      retention{};  // of windows; of a table that is read, its versions' history
  bool is_persistent = true;
  bool is_logged = true;
  bool is_cached = true;

  static Materialized as(std::string name) { return {std::move(name)}; }
};

/// Where a stream or a table comes from.
struct Origin {
  std::string node{};
  std::set<std::string> topics{};  // that its sub-topology reads for it
  bool has_new_keys = false;       // S-OPS-2
  /// Of repartitions upstream: whether they let null keys pass, as a left join wants (S-OPS-3).
  std::vector<std::shared_ptr<bool>> null_key_gates{};
};

class Blueprint {
 public:
  Topology topology;

  /// "KSTREAM-FILTER-0000000003" for "KSTREAM-FILTER".
  std::string next_name(std::string_view prefix);
  /// The store that was asked for, under the next name unless it has one.
  StoreSpec store_for(const Materialized& materialized, std::string_view prefix);

  /// Adds a processor, and returns its name.
  std::string add(std::string name, Step step, const std::vector<std::string>& parents,
                  const std::vector<std::string>& stores = {}, Role role = {});
  /// Writes to a topic of the application's own and reads it back; the name of the source.
  std::string through(const std::string& topic, const std::string& sink, std::string source,
                      const std::vector<std::string>& parents, std::int32_t partitions = 0);
  /// The same through "NAME-repartition", without the records that have no key.
  Origin repartition(const Origin& origin, const std::string& name, std::int32_t partitions = 0);

 private:
  int names_ = 0;
  std::map<std::pair<std::string, std::string>, Origin> repartitions_;  // by node and topic
};

/// A table while the topology is built: operators further down may yet ask more of it.
struct TablePlan {
  Origin origin{};
  /// Makes it send old values; without `force` only if that needs no further store. Whether it does.
  std::function<bool(Blueprint&, bool force)> send_old_values{};
  std::function<Lookup(Blueprint&)> lookup{};
  std::optional<Timestamp> grace{};  // of the windows upstream
  bool is_versioned = false;
  Timestamp window_size = 0;  // where those windows tumble or hop

  /// Of the records that `parent` forwards; it has a store only if somebody needs one (S-STO-3).
  static TablePlan of_records(Blueprint& blueprint, const std::string& name, Origin parent,
                              StoreSpec store, bool is_named);
  /// Of an operator that keeps `store` up to date.
  static TablePlan of_store(Origin origin, const std::string& store,
                            std::shared_ptr<TableNeeds> needs);
};

/// Forwards what it is given.
void pass_on(const Record& record, ProcessorContext& context);

}  // namespace logquake::streams
