// A graph of sources, processors and sinks, with its stores. Source: S-APP-3, S-PRO-1.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "models/streams/topology/processor.h"
#include "models/streams/topology/role.h"
#include "models/streams/topology/state_store.h"
#include "sim/base/result.h"

namespace logquake::streams {

struct TopologyNode {
  enum class Kind : std::uint8_t { source, processor, sink };

  std::string name{};
  Kind kind = Kind::processor;
  std::string topic{};           // of a source or a sink
  bool carries_changes = false;  // that topic has old values with the new ones
  ProcessorSupplier supplier{};
  std::vector<std::size_t> children{};
  std::vector<std::string> stores{};
  Role role{};
  bool only_reads_stores = false;
};

/// What one task runs.
struct SubTopology {
  std::vector<std::size_t> nodes{};
  std::set<std::string> sources{};  // topics
  std::set<std::string> sinks{};
  std::vector<std::string> stores{};  // upstream first
};

/// Built by hand, or by a StreamsBuilder. What Java refuses with an exception is kept, and told by
/// check().
class Topology {
 public:
  Topology& add_source(const std::string& name, const std::string& topic);
  Topology& add_processor(const std::string& name, ProcessorSupplier supplier,
                          const std::vector<std::string>& parents);
  Topology& add_sink(const std::string& name, const std::string& topic,
                     const std::vector<std::string>& parents);
  Topology& add_state_store(StoreSpec store, const std::vector<std::string>& processors = {});
  Topology& connect_processor_and_state_stores(const std::string& processor,
                                               const std::vector<std::string>& stores);

  /// The first thing that is wrong with it. Errors: invalid_argument.
  Status check() const;

  const std::vector<TopologyNode>& nodes() const { return nodes_; }
  const std::map<std::string, StoreSpec>& stores() const { return stores_; }
  /// In the order of their first sources.
  std::vector<SubTopology> sub_topologies() const;
  /// The topics of the application's own, with the partitions that were asked for, or zero.
  const std::map<std::string, std::int32_t>& internal_topics() const { return internal_topics_; }
  /// Topics that are joined with each other.
  const std::vector<std::set<std::string>>& copartitioned() const { return copartitioned_; }

  // ---- for the DSL ----
  TopologyNode& node(const std::string& name);
  void add_internal_topic(const std::string& topic, std::int32_t partitions);
  void copartition(std::set<std::string> topics);
  void refuse(std::string why);

 private:
  void add(TopologyNode node, const std::vector<std::string>& parents);
  TopologyNode* find(const std::string& name);

  std::vector<TopologyNode> nodes_;  // parents before their children
  std::map<std::string, StoreSpec> stores_;
  std::map<std::string, std::int32_t> internal_topics_;
  std::vector<std::set<std::string>> copartitioned_;
  std::string problem_;
};

}  // namespace logquake::streams
