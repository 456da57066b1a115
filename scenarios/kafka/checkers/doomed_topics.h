// Topics whose deletion was asked for and is not done: their logs go one by one, and a broker that
// is down keeps them from being gone. Source: K-CTL-17.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "models/broker/controller/zookeeper_schema.h"
#include "models/quorum/facts.h"

namespace logquake::scenario {

class DoomedTopics {
 public:
  /// Each server of the ensemble tells of the node.
  void on_created(const zookeeper::ZnodeCreated& asked) {
    const auto name = asked.path.rfind('/');
    if (asked.zxid <= last_ ||
        !std::string_view(asked.path).substr(0, name).ends_with(kafka::znode::deleted_topics))
      return;
    last_ = asked.zxid;
    topics_.insert(asked.path.substr(name + 1));
  }
  /// It is gone.
  void erase(const std::string& topic) { topics_.erase(topic); }
  bool contains(const std::string& topic) const { return topics_.contains(topic); }

 private:
  std::set<std::string> topics_;
  zookeeper::Zxid last_;
};

}  // namespace logquake::scenario
