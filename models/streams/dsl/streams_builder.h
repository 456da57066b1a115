// Where a topology of the DSL begins. Source: S-NAM-2, S-NAM-6.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "models/streams/dsl/blueprint.h"
#include "models/streams/dsl/kstream.h"
#include "models/streams/dsl/ktable.h"

namespace logquake::streams {

///     StreamsBuilder builder;
///     builder.stream("orders").group_by_key().count().to_stream().to("counts");
///     const auto topology = builder.build();
class StreamsBuilder {
 public:
  KStream stream(const std::string& topic);
  KTable table(const std::string& topic, const Materialized& materialized = {});
  GlobalKTable global_table(const std::string& topic, const Materialized& materialized = {});
  /// For process() to use.
  void add_state_store(StoreSpec store);

  /// Ask its check() whether Java would have taken it.
  Topology build() const { return blueprint_->topology; }

 private:
  std::shared_ptr<Blueprint> blueprint_ = std::make_shared<Blueprint>();
  std::map<std::string, std::string> streams_;  // their sources, by topic
};

}  // namespace logquake::streams
