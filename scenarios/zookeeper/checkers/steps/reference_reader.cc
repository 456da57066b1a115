#include "scenarios/zookeeper/checkers/steps/reference_reader.h"

#include "models/zookeeper/wire/path.h"

namespace logquake::scenario::zookeeper_steps {
namespace {

using namespace zookeeper;
using Code = zookeeper::ErrorCode;

// A watch is the bit that its table and its mode have in common.
constexpr unsigned data_table = 0b000111;
constexpr unsigned child_table = 0b111000;
constexpr unsigned one_shot = 0b001001;
constexpr unsigned persistent = 0b010010;
constexpr unsigned recursive = 0b100100;

OperationResult read_znode(const Operation& operation, const ReferenceReader::Access& access) {
  const auto op = operation.op;
  const auto* node = access.tree.find(operation.path);
  if (op == OpCode::exists && operation.path.find('\0') != std::string::npos)
    return {op, Code::bad_arguments};  // Z-DM-2
  if (node == nullptr) return {op, Code::no_node};
  const auto needed =
      op == OpCode::get_acl ? permission::read | permission::admin : permission::read;
  if (op != OpCode::exists && !allows(node->acl, needed, access.identities))
    return {op, Code::no_auth};  // Z-ACL-2

  OperationResult result{op};
  if (op == OpCode::get_all_children_number) {  // Z-WP-13
    const auto prefix = operation.path == "/" ? "/" : operation.path + '/';
    for (const auto& [path, below] : access.tree.nodes()) {
      if (path.starts_with(prefix) && path != operation.path) ++result.number;
    }
    return result;
  }
  if (op != OpCode::get_children) result.stat = node->stat();
  if (op == OpCode::get_data) result.data = node->data;
  if (op == OpCode::get_acl) result.acl = shown_to(access.identities, node->acl);
  if (op == OpCode::get_children || op == OpCode::get_children2)
    result.names.assign(node->children.begin(), node->children.end());
  return result;
}

// Z-MU-6.
Reply read_members(const std::vector<Operation>& members, const ReferenceReader::Access& access) {
  constexpr std::int64_t largest_reply = 16 << 20;  // the model's own limit
  for (const auto& member : members) {
    if (member.op != OpCode::get_data && member.op != OpCode::get_children)
      return {.error = Code::marshalling_error};
  }
  Reply reply{.result = {OpCode::multi_read}};
  std::int64_t bytes = 0;
  for (const auto& member : members) {
    auto& result = reply.members.emplace_back(read_znode(member, access));
    result.op = member_type(result);
    if (result.data) bytes += std::ssize(*result.data);
    for (const auto& name : result.names) bytes += text_bytes(name);
    if (bytes > largest_reply) return {.error = Code::bad_arguments};
  }
  return reply;
}

}  // namespace

Reply ReferenceReader::read(const Request& request, const Access& access) {
  if (request.undecodable) return {.error = Code::marshalling_error};
  const auto& operation = request.operation;
  OperationResult result{operation.op};
  switch (operation.op) {
    case OpCode::exists:
    case OpCode::get_data:
      result = read_znode(operation, access);
      if (operation.watch &&
          (result.ok() || (operation.op == OpCode::exists && result.error == Code::no_node)))
        watches_[operation.path] |= data_table & one_shot;  // Z-ER-6
      break;
    case OpCode::get_children:
    case OpCode::get_children2:
      result = read_znode(operation, access);
      if (operation.watch && result.ok()) watches_[operation.path] |= child_table & one_shot;
      break;
    case OpCode::get_acl:
    case OpCode::get_all_children_number:
      result = read_znode(operation, access);
      break;
    case OpCode::multi_read:
      return read_members(request.members, access);
    case OpCode::get_ephemerals:
      for (const auto& [path, node] : access.tree.nodes()) {
        if (node.owner == access.session && path.starts_with(operation.path))
          result.names.push_back(path);
      }
      break;
    case OpCode::who_am_i:
      for (const auto& identity : access.identities)
        result.identities.push_back({identity.scheme, user_of(identity)});
      break;
    case OpCode::add_watch:
    case OpCode::check_watches:
    case OpCode::remove_watches:
      result.error = change_watch(operation);
      break;
    case OpCode::sync:
      result.path = operation.path;
      break;
    default:
      break;
  }
  const auto error = result.error;
  return {.error = error, .result = std::move(result)};
}

// Z-WT-6, Z-WT-7, Z-WT-16.
Code ReferenceReader::change_watch(const Operation& operation) {
  if (operation.op == OpCode::add_watch) {
    if (operation.flags != 0 && operation.flags != 1) return Code::marshalling_error;
    watches_[operation.path] |= operation.flags == 0 ? persistent : recursive;
    return Code::ok;
  }
  const auto type = static_cast<WatcherType>(operation.flags);
  if (type < WatcherType::children || type > WatcherType::any) return Code::marshalling_error;
  const auto tables = (type == WatcherType::data ? 0 : child_table) |
                      (type == WatcherType::children ? 0 : data_table);
  const auto found = watches_.find(operation.path);
  if (found == watches_.end() || (found->second & tables) == 0) return Code::no_watcher;
  if (operation.op == OpCode::remove_watches) found->second &= ~tables;
  return Code::ok;
}

// Z-WT-2, Z-WT-8, Z-WT-11, Z-WT-18.
bool ReferenceReader::fires(const Trigger& trigger) {
  if (watches_.empty()) return false;
  auto matching = trigger.type == EventType::node_deleted ? data_table | child_table : data_table;
  if (trigger.type == EventType::node_children_changed) matching = child_table & ~recursive;
  if (const auto found = watches_.find(trigger.path);
      found != watches_.end() && (found->second & matching) != 0) {
    found->second &= ~(matching & one_shot);
    if (found->second == 0) watches_.erase(found);
    return true;
  }
  for (std::string_view path = trigger.path; path.size() > 1 && (matching & recursive) != 0;) {
    path = parent_of(path);
    const auto found = watches_.find(path.empty() ? "/" : path);
    if (found != watches_.end() && (found->second & matching & recursive) != 0) return true;
  }
  return false;
}

// Z-WT-13.
std::vector<Trigger> ReferenceReader::restore(const WatchList& list, const ZnodeTree& tree) {
  std::vector<Trigger> missed;
  const auto catch_up = [&](const std::vector<std::string>& paths, EventType awaited) {
    const bool is_of_children = awaited == EventType::node_children_changed;
    const bool had_existed = awaited != EventType::node_created;
    for (const auto& path : paths) {
      const auto* node = tree.find(path);
      if (node == nullptr && had_existed) {
        missed.push_back({EventType::node_deleted, path});
      } else if (node != nullptr && (!had_existed || (is_of_children ? node->pzxid : node->mzxid) >
                                                         list.relative_zxid)) {
        missed.push_back({awaited, path});
      } else {
        watches_[path] |= (is_of_children ? child_table : data_table) & one_shot;
      }
    }
  };
  catch_up(list.data, EventType::node_data_changed);
  catch_up(list.exist, EventType::node_created);
  catch_up(list.child, EventType::node_children_changed);
  for (const auto& path : list.persistent) watches_[path] |= persistent;
  for (const auto& path : list.recursive) watches_[path] |= recursive;
  return missed;
}

}  // namespace logquake::scenario::zookeeper_steps
