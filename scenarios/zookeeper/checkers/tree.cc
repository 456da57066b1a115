#include <map>
#include <memory>
#include <string>

#include "models/zookeeper/client/client_facts.h"
#include "models/zookeeper/wire/path.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/views/first_told.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

using zookeeper::SessionId;

class Tree : public SelectiveChecker {
 public:
  Tree() { clear(true); }

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::ZnodeCreated, zookeeper::ZnodeChanged, zookeeper::ZnodeDeleted,
                       zookeeper::ReplyReceived>();
    if (told_.is_gap(event)) clear(false);
    if (const auto* created = event.as<zookeeper::ZnodeCreated>()) {
      if (told_.is_news(event.node_name, created->zxid)) create(*created, event, findings);
    } else if (const auto* changed = event.as<zookeeper::ZnodeChanged>()) {
      if (told_.is_news(event.node_name, changed->zxid)) change(*changed, event, findings);
    } else if (const auto* deleted = event.as<zookeeper::ZnodeDeleted>()) {
      if (told_.is_news(event.node_name, deleted->zxid)) remove(*deleted, findings);
    } else if (const auto* reply = event.as<zookeeper::ReplyReceived>()) {
      judge_stat(*reply, findings);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-14", changes_, Phrase("znode changes"));
  }

 private:
  struct Node {
    std::int32_t version = 0;
    SessionId owner;
    std::int64_t children = 0;  // that are known
    sim::EventId fact;
  };

  void clear(bool is_fresh) {
    is_complete_ = is_fresh;
    nodes_.clear();
    if (!is_fresh) return;
    for (const auto* path : {"/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config"})
      nodes_[path];
  }
  Node* find(std::string_view path) {
    const auto found = nodes_.find(path.empty() ? std::string_view("/") : path);
    return found == nodes_.end() ? nullptr : &found->second;
  }

  void create(const zookeeper::ZnodeCreated& created, const sim::TraceEvent& event,
              Findings& findings) {
    ++changes_;
    auto* parent = find(zookeeper::parent_of(created.path));
    if (parent == nullptr && is_complete_) {
      findings.violation("Z-INV-14",
                         Phrase("{} is created, but its parent does not exist", created.path));
    }
    if (parent != nullptr && parent->owner != SessionId()) {
      findings.violation("Z-INV-14", Phrase("{} is created under an ephemeral znode", created.path),
                         {parent->fact});
    }
    const auto [at, is_new] =
        nodes_.try_emplace(created.path, Node{.owner = created.ephemeral_owner, .fact = event.id});
    if (!is_new) {
      findings.violation("Z-INV-14", Phrase("{} is created, but already exists", created.path),
                         {at->second.fact});
    } else if (parent != nullptr) {
      ++parent->children;
    }
  }
  void change(const zookeeper::ZnodeChanged& changed, const sim::TraceEvent& event,
              Findings& findings) {
    ++changes_;
    auto* node = find(changed.path);
    if (node == nullptr) {
      if (is_complete_)
        findings.violation("Z-INV-14", Phrase("{} is set, but does not exist", changed.path));
      node = &nodes_[changed.path];
    } else if (changed.version != node->version + 1) {
      findings.violation("Z-INV-14",
                         Phrase("{} is set to version {} after version {}", changed.path,
                                changed.version, node->version),
                         {node->fact});
    }
    node->version = changed.version;
    node->fact = event.id;
  }
  void remove(const zookeeper::ZnodeDeleted& deleted, Findings& findings) {
    ++changes_;
    const auto* node = find(deleted.path);
    if (node == nullptr) {
      if (is_complete_)
        findings.violation("Z-INV-14", Phrase("{} is deleted, but does not exist", deleted.path));
      return;
    }
    if (node->children > 0) {
      findings.violation("Z-INV-14",
                         Phrase("{} is deleted with {} children", deleted.path, node->children));
    }
    nodes_.erase(deleted.path);
    if (auto* parent = find(zookeeper::parent_of(deleted.path))) --parent->children;
  }

  static void judge_stat(const zookeeper::ReplyReceived& reply, Findings& findings) {
    if (!reply.stat || reply.error != zookeeper::ErrorCode::ok) return;
    const auto& stat = *reply.stat;
    const auto broken = [&](const Phrase& what) {
      findings.violation("Z-INV-14", Phrase("the Stat of {} at zxid {}: {}", reply.path,
                                            hex_of(reply.zxid), what));
    };
    const bool is_builtin = reply.path == "/" || reply.path.starts_with("/zookeeper");
    if (!is_builtin && stat.czxid > stat.mzxid) broken(Phrase("mzxid before czxid"));
    if (!is_builtin && stat.czxid > stat.pzxid) broken(Phrase("pzxid before czxid"));
    if (reply.op == zookeeper::OpCode::get_data && stat.data_length != reply.data_bytes)
      broken(Phrase("dataLength does not match the data"));
    if (reply.children && stat.num_children != *reply.children)
      broken(Phrase("numChildren does not match the list of children"));
    if (stat.ephemeral_owner != SessionId() && stat.num_children != 0)
      broken(Phrase("an ephemeral znode has children"));
  }

  FirstTold told_;
  bool is_complete_ = true;  // every node that is there is known
  std::map<std::string, Node, std::less<>> nodes_;
  std::int64_t changes_ = 0;
};

}  // namespace

CheckerFactory zookeeper_tree() {
  return {"zookeeper-tree", [] { return std::make_unique<Tree>(); }};
}

}  // namespace logquake::scenario
