// One instance of an application, on one machine. Source: S-APP-1, S-APP-2, S-APP-6 to S-APP-8,
// S-STO-8.
#pragma once

#include <memory>
#include <string>

#include "models/streams/runtime/config.h"
#include "models/streams/topology/topology.h"
#include "sim/node.h"

namespace logquake::streams {

struct Instance;

///     KafkaStreams streams(node, builder.build(), config);
///     streams.start();
class KafkaStreams {
 public:
  KafkaStreams(sim::Node& node, Topology topology, StreamsConfig config);

  /// Blocks until the global stores are filled; the threads work beside the caller from then on. What
  /// is wrong with the topology or the settings ends it in the state ERROR.
  void start();
  /// Commits and closes every task. Blocks until the threads have ended; the group is not left.
  void close();

  /// "RUNNING", "REBALANCING", "ERROR" ...
  const std::string& state() const;
  /// From a key-value store of a task that runs here. Errors: not_found (no such key here), closed
  /// (the instance is not RUNNING).
  Result<Stamped> query(const std::string& store, const std::string& key) const;

 private:
  std::shared_ptr<Instance> instance_;
};

}  // namespace logquake::streams
