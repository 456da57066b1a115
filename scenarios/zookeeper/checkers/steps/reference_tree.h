// The writes of the specification's section 1, performed one after another on a plain map.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/zookeeper/tree/znode_tree.h"
#include "models/zookeeper/wire/messages.h"

namespace logquake::scenario::zookeeper_steps {

struct ReferenceNode {
  zookeeper::Stat stat{};
  zookeeper::Data data{};
  zookeeper::Acl acl{};
  bool is_container = false;
  std::int64_t ttl = 0;

  bool matches(const zookeeper::Znode& node) const;
};
/// By path; nothing for a znode that does not exist.
using NodeStates = std::map<std::string, std::optional<ReferenceNode>>;

/// A change that watches report to those who may read the znode.
struct Trigger {
  zookeeper::EventType type{};
  std::string path;
  zookeeper::Acl acl{};
};

struct Writer {
  zookeeper::SessionId session;
  zookeeper::ErrorCode session_error{};
  zookeeper::Identities identities;
  zookeeper::Zxid zxid;
  std::int64_t time = 0;
};

/// What a write must come to.
struct ExpectedWrite {
  Writer writer;
  zookeeper::Reply reply{};
  NodeStates changed{};
  std::vector<Trigger> triggers{};
};

class ReferenceTree {
 public:
  ReferenceTree(const zookeeper::ZnodeTree& start, bool extended_types);

  ExpectedWrite perform(Writer writer, const zookeeper::Request& request);

 private:
  using Operation = zookeeper::Operation;
  using Code = zookeeper::ErrorCode;

  Code multi(const std::vector<Operation>& members);
  zookeeper::OperationResult single(const Operation& operation, bool in_multi);
  Code check_flags(const Operation& operation, bool in_multi) const;
  Code create(const Operation& operation, zookeeper::OperationResult& result);
  Code remove(const Operation& operation);
  Code update(const Operation& operation, zookeeper::OperationResult& result);
  void erase(const std::string& path);
  void count_child(const std::string& path, int added);
  Code access(const ReferenceNode* node, std::int32_t permission) const;
  const ReferenceNode* find(const std::string& path) const;
  ReferenceNode& edit(const std::string& path);

  bool extended_types_;
  std::map<std::string, ReferenceNode> nodes_;
  ExpectedWrite write_;  // the current one; its changes lie over `nodes_`
};

}  // namespace logquake::scenario::zookeeper_steps
