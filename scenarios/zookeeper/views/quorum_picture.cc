#include "scenarios/zookeeper/views/quorum_picture.h"

#include <algorithm>
#include <map>
#include <utility>

#include "harness/picture/network_picture.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class EnsemblePicture final : public PictureSource {
 public:
  explicit EnsemblePicture(QuorumRule rule) : rule_(std::move(rule)) {}

  void on_event(const sim::TraceEvent& event) override {
    const auto member = [&]() -> picture::Voter& {
      return quorum_.members[std::string(event.node_name)];
    };
    if (const auto* appended = event.as<zookeeper::TransactionAppended>()) {
      append(member(), appended->zxid, event.at);
    } else if (const auto* delivered = event.as<zookeeper::TransactionDelivered>()) {
      // A standalone server, and one that is being synchronized, report no append.
      append(member(), delivered->zxid, event.at);
      commit(member(), delivered->zxid);
    } else if (const auto* recovered = event.as<zookeeper::ServerRecovered>()) {
      cut(member(), recovered->zxid);
      step_down(member());
    } else if (const auto* started = event.as<zookeeper::ServerStarted>()) {
      if (started->mode == "standalone") serve(member(), "leader", event);
    } else if (const auto* looking = event.as<zookeeper::ElectionStarted>()) {
      member().epoch = looking->epoch;
      step_down(member());
    } else if (event.as<zookeeper::ServingStopped>() != nullptr) {
      step_down(member());
    } else if (const auto* decided = event.as<zookeeper::ElectionDecided>()) {
      member().choice = format("zookeeper-{}", decided->leader);
      if (decided->role == "observing") member().role = "observer";
    } else if (const auto* serving = event.as<zookeeper::ServingStarted>()) {
      if (serving->mode == "read-only") return;
      serve(member(), serving->mode, event);
      member().epoch = serving->epoch;
      commit(member(), serving->zxid);
    } else if (const auto* truncated = event.as<zookeeper::HistoryTruncated>()) {
      cut(member(), truncated->to);
    } else if (event.as<zookeeper::HistoryReplaced>() != nullptr) {
      member().entries.clear();
    }
  }

  void draw(picture::Picture& picture) override {
    for (const auto& [name, member] : quorum_.members)
      picture.nodes[name].tier = picture::Tier::zookeeper;
    if (!quorum_.members.empty()) draw_quorum(picture, "ZooKeeper", quorum_, rule_);
  }

 private:
  static void append(picture::Voter& member, zookeeper::Zxid zxid, Instant now) {
    constexpr std::size_t most = 20;  // Chosen: a wide screen has fewer cells.
    auto& entries = member.entries;
    if (!entries.empty() && entries.back().id >= zxid.value()) return;
    entries.push_back({zxid.value(), zookeeper::counter_of(zxid), zookeeper::epoch_of(zxid)});
    if (entries.size() > most) entries.erase(entries.begin());
    member.appended_at = now;
  }

  static void commit(picture::Voter& member, zookeeper::Zxid zxid) {
    for (auto& entry : member.entries) entry.is_committed |= entry.id <= zxid.value();
  }

  static void cut(picture::Voter& member, zookeeper::Zxid last) {
    std::erase_if(member.entries, [last](const auto& entry) { return entry.id > last.value(); });
  }

  static void step_down(picture::Voter& member) {
    if (member.role != "observer") member.role = "candidate";
    member.choice.clear();
  }

  static void serve(picture::Voter& member, const std::string& role, const sim::TraceEvent& event) {
    member.role = role;
    if (role == "leader") member.choice = event.node_name;
  }

  QuorumRule rule_;
  picture::Quorum quorum_;
};

}  // namespace

void draw_quorum(picture::Picture& picture, const std::string& name, picture::Quorum quorum,
                 const QuorumRule& rule) {
  std::size_t voters = 0;
  std::vector<std::string> running;
  for (const auto& [node, member] : quorum.members) {
    picture.outline += format("{} {}", member.role, member.epoch);
    if (member.role == "observer") continue;
    ++voters;
    if (picture::is_running(picture, node)) running.push_back(node);
  }
  std::set<std::string> with_majority;
  for (const auto& node : running) {
    auto& member = quorum.members.at(node);
    std::set<std::string> reached;
    for (const auto& other : running) {
      if (picture::is_cut(picture, node, other)) continue;
      reached.insert(other);
      member.supporters += quorum.members.at(other).choice == node ? 1 : 0;
    }
    if (rule ? rule(reached) : 2 * reached.size() > voters) with_majority.insert(node);
    if (member.role == "leader") picture.nodes.at(node).precedence += 1;
  }
  for (auto& nodes : sides_of(picture, running)) {
    const bool has_majority =
        std::ranges::any_of(nodes, [&](const auto& node) { return with_majority.contains(node); });
    quorum.sides.push_back({std::move(nodes), has_majority});
  }
  picture.quorums[name] = std::move(quorum);
}

std::unique_ptr<PictureSource> ensemble_picture(QuorumRule rule) {
  return std::make_unique<EnsemblePicture>(std::move(rule));
}

}  // namespace logquake::scenario
