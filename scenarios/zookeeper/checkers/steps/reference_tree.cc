#include "scenarios/zookeeper/checkers/steps/reference_tree.h"

#include <algorithm>
#include <utility>

#include "models/zookeeper/wire/path.h"

namespace logquake::scenario::zookeeper_steps {
namespace {

using namespace zookeeper;

bool creates(OpCode op) {
  return op == OpCode::create || op == OpCode::create2 || op == OpCode::create_container ||
         op == OpCode::create_ttl;
}

std::string parent_or_root(const std::string& path) {
  return parent_of(path).empty() ? "/" : std::string(parent_of(path));
}

}  // namespace

bool ReferenceNode::matches(const Znode& node) const {
  return stat == node.stat() && data == node.data && acl == node.acl &&
         is_container == node.is_container() && ttl == node.ttl;
}

ReferenceTree::ReferenceTree(const ZnodeTree& start, bool extended_types)
    : extended_types_(extended_types) {
  for (const auto& [path, node] : start.nodes())
    nodes_.emplace_hint(
        nodes_.end(), path,
        ReferenceNode{node.stat(), node.data, node.acl, node.is_container(), node.ttl});
}

ExpectedWrite ReferenceTree::perform(Writer writer, const Request& request) {
  write_ = {std::move(writer)};
  auto& reply = write_.reply;
  reply.zxid = write_.writer.zxid;              // even if it fails (Z-DM-18)
  if (request.op() == OpCode::close_session) {  // Z-SE-9
    for (const auto& [path, node] : nodes_) {
      if (node.stat.ephemeral_owner == write_.writer.session) erase(path);
    }
    reply.result.op = request.op();
  } else if (request.undecodable) {  // Z-ER-3, Z-ER-10
    const auto error = write_.writer.session_error;
    reply.error = creates(request.op()) || request.op() == OpCode::multi || error == Code::ok
                      ? Code::marshalling_error
                      : error;
  } else if (request.op() == OpCode::multi) {
    reply.error = multi(request.members);
  } else {
    reply.result = single(request.operation, false);
    reply.error = reply.result.error;
  }
  for (const auto& [path, node] : write_.changed) {
    if (node) {
      nodes_[path] = *node;
    } else {
      nodes_.erase(path);
    }
  }
  return std::move(write_);
}

// Z-MU-1 to Z-MU-3.
ReferenceTree::Code ReferenceTree::multi(const std::vector<Operation>& members) {
  for (const auto& member : members) {
    if (!creates(member.op) && member.op != OpCode::remove && member.op != OpCode::set_data &&
        member.op != OpCode::check)
      return Code::marshalling_error;
  }
  auto& results = write_.reply.members;
  for (const auto& member : members) {
    auto& result = results.emplace_back(single(member, true));
    result.op = member_type(result);
    const auto error = result.error;
    if (error == Code::ok) continue;
    write_.changed.clear();
    write_.triggers.clear();
    if (error == Code::marshalling_error) return error;
    for (auto& earlier : results) earlier = {.op = earlier.op, .error = earlier.error};
    results.resize(members.size(), {.op = OpCode::error, .error = Code::runtime_inconsistency});
    break;
  }
  return Code::ok;
}

OperationResult ReferenceTree::single(const Operation& operation, bool in_multi) {
  OperationResult result{.op = operation.op};
  if (creates(operation.op)) result.error = check_flags(operation, in_multi);
  if (operation.op == OpCode::delete_container && write_.writer.session != SessionId())
    result.error = Code::bad_arguments;  // Z-ER-7
  if (result.ok()) result.error = write_.writer.session_error;
  if (!result.ok()) return result;
  if (creates(operation.op)) {
    result.error = create(operation, result);
  } else if (operation.op == OpCode::remove || operation.op == OpCode::delete_container) {
    result.error = remove(operation);
  } else {
    result.error =
        operation.op == OpCode::reconfig ? Code::reconfig_disabled : update(operation, result);
  }
  return result;
}

// Z-DM-13, Z-DM-16, Z-DM-23, Z-ER-9.
ReferenceTree::Code ReferenceTree::check_flags(const Operation& operation, bool in_multi) const {
  const auto mode = static_cast<CreateMode>(operation.flags);
  const bool carries_ttl = operation.op == OpCode::create_ttl;
  if (has_ttl(mode)) {
    if (in_multi && !carries_ttl) return Code::marshalling_error;
    if (!extended_types_) return Code::unimplemented;
    return carries_ttl && operation.ttl >= 1 && operation.ttl <= longest_ttl ? Code::ok
                                                                             : Code::bad_arguments;
  }
  const bool is_known = mode >= CreateMode::persistent && mode <= CreateMode::container;
  const bool fits =
      !carries_ttl && (mode == CreateMode::container) == (operation.op == OpCode::create_container);
  return is_known && (in_multi || fits) ? Code::ok : Code::bad_arguments;
}

// In the order of Z-ER-3 and Z-DM-2.
ReferenceTree::Code ReferenceTree::create(const Operation& operation, OperationResult& result) {
  const auto& writer = write_.writer;
  const auto mode = static_cast<CreateMode>(operation.flags);
  ReferenceNode node{.data = operation.data,
                     .acl = operation.acl,
                     .is_container = mode == CreateMode::container,
                     .ttl = has_ttl(mode) ? operation.ttl : 0};
  if (!is_path_like(operation.path)) return Code::bad_arguments;
  if (!settle_acl(node.acl, writer.identities)) return Code::invalid_acl;
  const auto* parent = find(parent_or_root(operation.path));
  if (const auto error = access(parent, permission::create); error != Code::ok) return error;
  const auto ever_created =
      (parent->stat.cversion + parent->stat.num_children) / 2;  // Z-DM-8, Z-DM-9
  const auto path =
      is_sequential(mode) ? with_sequence(operation.path, ever_created) : operation.path;
  if (!is_valid_path(path)) return Code::bad_arguments;
  if (find(path) != nullptr) return Code::node_exists;
  if (parent->stat.ephemeral_owner != SessionId()) return Code::no_children_for_ephemerals;

  node.stat = {.czxid = writer.zxid,
               .mzxid = writer.zxid,
               .ctime = writer.time,
               .mtime = writer.time,
               .ephemeral_owner = is_ephemeral(mode) ? writer.session : SessionId(),
               .data_length = node.data ? static_cast<std::int32_t>(node.data->size()) : 0,
               .pzxid = writer.zxid};
  result.path = path;
  if (operation.op != OpCode::create) result.stat = node.stat;
  write_.triggers.push_back({EventType::node_created, path, node.acl});
  write_.changed[path] = std::move(node);
  count_child(path, 1);
  return Code::ok;
}

// In the order of Z-ER-4.
ReferenceTree::Code ReferenceTree::remove(const Operation& operation) {
  const auto& path = operation.path;
  const bool is_by_client = operation.op == OpCode::remove;
  if (!is_path_like(path) || is_built_in(path)) return Code::bad_arguments;
  if (const auto error = access(find(parent_or_root(path)), permission::remove);
      is_by_client && error != Code::ok)
    return error;
  const auto* node = find(path);
  if (node == nullptr) return Code::no_node;
  if (operation.version != any_version && operation.version != node->stat.version)
    return Code::bad_version;
  if (node->stat.num_children > 0) return Code::not_empty;
  if (!is_by_client && !node->is_container && node->ttl == 0) return Code::bad_version;
  erase(path);
  return Code::ok;
}

// setData, setACL and check, in the order of Z-ER-4.
ReferenceTree::Code ReferenceTree::update(const Operation& operation, OperationResult& result) {
  const bool sets_acl = operation.op == OpCode::set_acl;
  auto needed = sets_acl ? permission::admin : permission::write;
  if (operation.op == OpCode::check) needed = permission::read;
  auto acl = operation.acl;
  if (!is_valid_path(operation.path)) return Code::bad_arguments;
  if (sets_acl && !settle_acl(acl, write_.writer.identities)) return Code::invalid_acl;
  const auto* before = find(operation.path);
  if (const auto error = access(before, needed); error != Code::ok) return error;
  if (operation.version != any_version &&
      operation.version != (sets_acl ? before->stat.aversion : before->stat.version))
    return Code::bad_version;
  if (operation.op == OpCode::check) return Code::ok;

  auto& node = edit(operation.path);
  if (sets_acl) {  // Z-DM-6
    node.acl = std::move(acl);
    ++node.stat.aversion;
  } else {  // Z-DM-5
    node.data = operation.data;
    node.stat.data_length = node.data ? static_cast<std::int32_t>(node.data->size()) : 0;
    node.stat.mzxid = write_.writer.zxid;
    node.stat.mtime = write_.writer.time;
    ++node.stat.version;
    write_.triggers.push_back({EventType::node_data_changed, operation.path, node.acl});
  }
  result.stat = node.stat;
  return Code::ok;
}

void ReferenceTree::erase(const std::string& path) {
  write_.triggers.push_back({EventType::node_deleted, path, find(path)->acl});
  write_.changed[path].reset();
  count_child(path, -1);
}

// Z-DM-7, Z-DM-8.
void ReferenceTree::count_child(const std::string& path, int added) {
  auto parent_path = parent_or_root(path);
  auto& parent = edit(parent_path);
  parent.stat.num_children += added;
  parent.stat.pzxid = write_.writer.zxid;
  ++parent.stat.cversion;
  write_.triggers.push_back({EventType::node_children_changed, std::move(parent_path), parent.acl});
}

ReferenceTree::Code ReferenceTree::access(const ReferenceNode* node,
                                          std::int32_t permission) const {
  if (node == nullptr) return Code::no_node;
  return allows(node->acl, permission, write_.writer.identities) ? Code::ok : Code::no_auth;
}

const ReferenceNode* ReferenceTree::find(const std::string& path) const {
  if (const auto changed = write_.changed.find(path); changed != write_.changed.end()) {
    const auto& node = changed->second;
    return node ? &*node : nullptr;
  }
  const auto found = nodes_.find(path);
  return found == nodes_.end() ? nullptr : &found->second;
}

ReferenceNode& ReferenceTree::edit(const std::string& path) {
  auto& node = write_.changed[path];
  return node ? *node : node.emplace(nodes_[path]);
}

}  // namespace logquake::scenario::zookeeper_steps
