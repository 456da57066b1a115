#include "models/streams/topology/topology.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/check.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::streams {

TopologyNode* Topology::find(const std::string& name) {
  const auto found = std::ranges::find(nodes_, name, &TopologyNode::name);
  return found == nodes_.end() ? nullptr : &*found;
}

TopologyNode& Topology::node(const std::string& name) {
  auto* found = find(name);
  LOGQUAKE_CHECK(found != nullptr, "the DSL asks for nodes that it has added");
  return *found;
}

void Topology::refuse(std::string why) {
  if (problem_.empty()) problem_ = std::move(why);
}

void Topology::add(TopologyNode node, const std::vector<std::string>& parents) {
  if (find(node.name) != nullptr)
    return refuse(format("Processor {} is already added.", node.name));
  for (const auto& name : parents) {
    if (auto* parent = find(name)) {
      parent->children.push_back(nodes_.size());
    } else {
      refuse(format("Parent processor {} is not added yet for {}", name, node.name));
    }
  }
  nodes_.push_back(std::move(node));
}

Topology& Topology::add_source(const std::string& name, const std::string& topic) {
  const auto reads_it = [&topic](const TopologyNode& each) {
    return each.kind == TopologyNode::Kind::source && each.topic == topic;
  };
  const auto holds_it = [&topic](const auto& store) { return store.second.global_topic == topic; };
  if (std::ranges::any_of(nodes_, reads_it) || std::ranges::any_of(stores_, holds_it))
    refuse(format("Topic {} has already been registered by another source.", topic));
  add({.name = name, .kind = TopologyNode::Kind::source, .topic = topic}, {});
  return *this;
}

Topology& Topology::add_processor(const std::string& name, ProcessorSupplier supplier,
                                  const std::vector<std::string>& parents) {
  if (parents.empty()) refuse(format("Processor {} must have at least one parent", name));
  add({.name = name, .supplier = std::move(supplier)}, parents);
  return *this;
}

Topology& Topology::add_sink(const std::string& name, const std::string& topic,
                             const std::vector<std::string>& parents) {
  if (parents.empty()) refuse(format("Sink {} must have at least one parent", name));
  add({.name = name, .kind = TopologyNode::Kind::sink, .topic = topic}, parents);
  return *this;
}

Topology& Topology::add_state_store(StoreSpec store, const std::vector<std::string>& processors) {
  const auto name = store.name;
  const auto reads_it = [&store](const TopologyNode& each) {
    return each.kind == TopologyNode::Kind::source && each.topic == store.global_topic;
  };
  if (std::ranges::any_of(nodes_, reads_it))
    refuse(format("Topic {} has already been registered by another source.", store.global_topic));
  if (!stores_.try_emplace(name, std::move(store)).second)
    refuse(format("A different StateStore has already been added with the name {}", name));
  for (const auto& processor : processors) connect_processor_and_state_stores(processor, {name});
  return *this;
}

Topology& Topology::connect_processor_and_state_stores(const std::string& processor,
                                                       const std::vector<std::string>& stores) {
  auto* node = find(processor);
  for (const auto& store : stores) {
    if (node == nullptr) {
      refuse(format("Processor {} is not added yet.", processor));
    } else if (!stores_.contains(store)) {
      refuse(format("StateStore {} is not added yet.", store));
    } else if (!contains(node->stores, store)) {
      node->stores.push_back(store);
    }
  }
  return *this;
}

void Topology::add_internal_topic(const std::string& topic, std::int32_t partitions) {
  internal_topics_[topic] = partitions;
}

void Topology::copartition(std::set<std::string> topics) {
  // Groups with a topic in common are one.
  std::erase_if(copartitioned_, [&topics](const std::set<std::string>& group) {
    const auto is_ours = [&topics](const std::string& topic) { return topics.contains(topic); };
    if (std::ranges::none_of(group, is_ours)) return false;
    topics.insert(group.begin(), group.end());
    return true;
  });
  copartitioned_.push_back(std::move(topics));
}

Status Topology::check() const {
  if (!problem_.empty()) return Error{ErrorCode::invalid_argument, "Invalid topology: " + problem_};
  if (nodes_.empty()) {
    return Error{ErrorCode::invalid_argument,
                 "Invalid topology: Topology has no stream threads and no global threads, must "
                 "subscribe to at least one source topic or global table."};
  }
  return {};
}

std::vector<SubTopology> Topology::sub_topologies() const {
  std::vector<std::size_t> group(nodes_.size());  // the first node that each is connected with
  for (std::size_t at = 0; at < nodes_.size(); ++at) group[at] = at;
  const auto unite = [&group](std::size_t one, std::size_t other) {
    const std::size_t kept = std::min(group[one], group[other]);
    const std::size_t gone = std::max(group[one], group[other]);
    std::ranges::replace(group, gone, kept);
  };
  std::map<std::string, std::size_t> users;
  for (std::size_t at = 0; at < nodes_.size(); ++at) {
    for (const auto child : nodes_[at].children) unite(at, child);
    for (const auto& store : nodes_[at].stores) {
      if (stores_.at(store).global_topic.empty())
        unite(at, users.try_emplace(store, at).first->second);
    }
  }
  std::map<std::size_t, SubTopology> parts;
  for (std::size_t at = 0; at < nodes_.size(); ++at) {
    const auto& node = nodes_[at];
    auto& part = parts[group[at]];
    part.nodes.push_back(at);
    if (node.kind == TopologyNode::Kind::source) part.sources.insert(node.topic);
    if (node.kind == TopologyNode::Kind::sink) part.sinks.insert(node.topic);
    for (const auto& store : node.stores) {
      if (users.contains(store) && !contains(part.stores, store)) part.stores.push_back(store);
    }
  }
  std::vector<SubTopology> all;
  all.reserve(parts.size());
  for (auto& [first, part] : parts) all.push_back(std::move(part));
  return all;
}

}  // namespace logquake::streams
