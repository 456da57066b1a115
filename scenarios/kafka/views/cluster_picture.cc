#include "scenarios/kafka/views/cluster_picture.h"

#include <algorithm>
#include <array>
#include <map>

#include "models/kraft/facts.h"
#include "scenarios/zookeeper/views/quorum_picture.h"
#include "sim/base/ascii.h"

namespace logquake::scenario {
namespace {

class ClusterPicture final : public PictureSource {
 public:
  ClusterPicture(const KafkaPlan& plan, const ClusterView& cluster)
      : plan_(plan), cluster_(cluster) {}

  void on_event(const sim::TraceEvent& event) override {
    if (const auto* applied = event.as<kafka::kraft::EntryCommitted>()) {
      append(*applied, event.at);
    } else if (const auto* changed = event.as<kafka::kraft::RoleChanged>()) {
      auto& member = quorum_.members[broker_node(changed->id)];
      member.role = lower_case(changed->role);
      member.epoch = changed->epoch;
      const auto choice = changed->leader.value() >= 0 ? changed->leader : changed->voted;
      // A prospective voter has given up its leader, although it still remembers it.
      const bool has_choice = choice.value() >= 0 && member.role != "prospective";
      member.choice = has_choice ? broker_node(choice) : "";
    } else if (const auto* broker = event.as<kafka::kraft::BrokerStateChanged>()) {
      is_fenced_[broker_node(broker->broker)] =
          broker->to != "unfenced" && broker->to != "shutting down";
    }
  }

  void draw(picture::Picture& picture) override {
    using picture::Tier;
    const auto place = [&picture](const std::string& node, Tier tier) {
      if (picture.nodes.contains(node)) picture.nodes[node].tier = tier;
    };
    const Cluster servers(plan_.cluster);
    for (const auto& node : servers.broker_nodes()) place(node, Tier::broker);
    for (const auto& node : servers.controller_nodes()) place(node, Tier::controller);
    for (const auto& node : servers.connect_nodes()) place(node, Tier::worker);
    for (const auto& server : plan_.cluster.databases) place(server.node, Tier::database);
    for (const auto& [zone, nodes] : plan_.zones) {
      for (const auto& node : nodes) {
        if (picture.nodes.contains(node)) picture.nodes[node].zone = zone;
      }
    }
    if (const auto controller = cluster_.controller(); controller && cluster_.has_controller())
      picture::add_role(picture, broker_node(*controller), Phrase("controller"));
    for (const auto& [node, is_fenced] : is_fenced_) {
      if (is_fenced) picture::add_role(picture, node, Phrase("fenced"));
    }
    if (!quorum_.members.empty()) draw_quorum(picture, "KRaft", quorum_);
    if (plan_.cluster.brokers == 0) return;
    for (const auto* name :
         {"logquake_producer_records_acknowledged_total", "logquake_producer_records_waiting",
          "kafka_producer_record_error_total", "kafka_server_under_replicated_partitions",
          "kafka_consumer_records_lag"})
      picture.metrics[name];
  }

 private:
  void append(const kafka::kraft::EntryCommitted& applied, Instant now) {
    constexpr std::size_t most = 20;  // Chosen: a wide screen has fewer cells.
    const auto member = quorum_.members.find(broker_node(applied.id));
    if (member == quorum_.members.end()) return;
    auto& entries = member->second.entries;
    // A restarted node applies its log again.
    if (!entries.empty() && entries.back().id >= applied.offset) return;
    entries.push_back({applied.offset, applied.offset, applied.epoch, true});
    if (entries.size() > most) entries.erase(entries.begin());
    member->second.appended_at = now;
  }

  const KafkaPlan& plan_;
  const ClusterView& cluster_;
  picture::Quorum quorum_;
  std::map<std::string, bool> is_fenced_;
};

}  // namespace

std::unique_ptr<PictureSource> cluster_picture(const KafkaPlan& plan, const ClusterView& cluster) {
  return std::make_unique<ClusterPicture>(plan, cluster);
}

}  // namespace logquake::scenario
