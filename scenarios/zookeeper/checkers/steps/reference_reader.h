// The reads and watches of one client connection, by the specification's section 1.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "scenarios/zookeeper/checkers/steps/reference_tree.h"

namespace logquake::scenario::zookeeper_steps {

class ReferenceReader {
 public:
  struct Access {
    const zookeeper::ZnodeTree& tree;
    zookeeper::SessionId session;
    const zookeeper::Identities& identities;
  };

  /// The reply's error and body. Sets or removes watches.
  zookeeper::Reply read(const zookeeper::Request& request, const Access& access);
  /// Whether a watch reports the change. Uses up one-shot watches.
  bool fires(const Trigger& trigger);
  /// Performs a setWatches, and returns the changes that the client has missed.
  std::vector<Trigger> restore(const zookeeper::WatchList& list, const zookeeper::ZnodeTree& tree);

 private:
  zookeeper::ErrorCode change_watch(const zookeeper::Operation& operation);

  std::map<std::string, unsigned, std::less<>> watches_;  // a bit for each table and mode
};

}  // namespace logquake::scenario::zookeeper_steps
