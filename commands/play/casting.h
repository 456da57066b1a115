// Repeats a student's faults by role. With another setting, another node may be the leader.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "harness/picture/picture.h"

namespace logquake::scenario {

/// What a node was when a fault first named it.
struct NodeRole {
  std::string group{};
  /// Its place among the nodes of that group that no fault had named. A leader comes first.
  std::int64_t rank = 0;
};

class Casting {
 public:
  /// `former` has the roles in the run from which the steps come.
  explicit Casting(std::map<std::string, NodeRole> former = {}) : former_(std::move(former)) {}

  /// Returns a fault's words with each node of the former run replaced by the one that has its role.
  std::string translated(const std::string& words, const picture::Picture& now);
  /// Notes the roles of the nodes that a fault of this run names.
  void note(const std::string& words, const picture::Picture& now);
  const std::map<std::string, NodeRole>& roles() const { return roles_; }

 private:
  std::map<std::string, NodeRole> former_;
  std::map<std::string, std::string> successors_;  // by the former node
  std::map<std::string, NodeRole> roles_;
};

}  // namespace logquake::scenario
