// Reports the writes that cannot succeed while a zone is down, because of where the replicas and the
// voters are. A failover's own delay is no finding here.
#include <algorithm>
#include <map>
#include <set>

#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/plan/planned_brokers.h"
#include "scenarios/kafka/plan/zones.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

struct ZoneLayout {
  std::map<std::string, std::vector<std::string>> zones;
  std::vector<std::string> voters;
  std::set<std::string> in_assumed_zones;
  int usual_min_insync = 1;
  std::map<std::string, int> min_insync{};  // by topic
};

class WritesSurviveZones : public Checker {
 public:
  explicit WritesSurviveZones(ZoneLayout layout) : layout_(std::move(layout)) {}

  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    view_.on_fact(event);
    if (const auto* struck = event.as<sim::FaultStruck>()) {
      note_fault(*struck, event);
    } else if (const auto* sent = event.as<kafka::client::RecordSent>()) {
      note_send(*sent, event.at);
    } else if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
      note_result({acknowledged->session, acknowledged->send}, acknowledged->acks == -1, event.at);
    } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
      note_result({failed->session, failed->send}, true, event.at, true);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    for (const auto& [place, stop] : stops_) {
      const auto& [zone, topic] = place;
      findings.breach(
          {std::string(excuses::zone_loss.clause),
           report::Harm::outage,
           Phrase("{} takes no writes while zone {} is down: {}", stop.partition, zone, stop.why),
           {report::topic_scope(topic)},
           1,
           {stop.fault}},
          {&excuses::zone_loss});
    }
    if (losses_ > 0 && stops_.empty())
      findings.promise(std::string(excuses::zone_loss.clause),
                       Phrase("{} losses of a zone, none of which left too few replicas", losses_));
  }

 private:
  using SendId = std::pair<std::int64_t, std::int64_t>;
  /// A partition that the placement keeps from taking writes.
  struct Stop {
    kafka::TopicPartition partition;
    std::string zone;
    Phrase why;
    bool stops_all_writes = false;  // Otherwise it stops only those with acks=all.
    sim::EventId fault{};
    Instant since{};  // the fault, and then the send that probes it
  };

  void note_fault(const sim::FaultStruck& fault, const sim::TraceEvent& event) {
    if (fault.fault != "power_loss" && fault.fault != "process_crash" && fault.fault != "split")
      return;
    for (const auto& [zone, nodes] : layout_.zones) {
      if (!std::ranges::is_permutation(nodes, fault.nodes)) continue;
      ++losses_;
      for (const auto& [partition, end] : view_->partitions_of_users()) {
        auto stop = stop_of(partition, nodes);
        if (!stop) continue;
        stop->zone = zone;
        stop->fault = event.id;
        stop->since = event.at;
        unprobed_.insert_or_assign(partition, *std::move(stop));
      }
    }
  }

  std::optional<Stop> stop_of(const kafka::TopicPartition& name,
                              const std::vector<std::string>& zone) const {
    const auto& partition = view_->partitions().at(name);
    // Only a complete ISR shows where the replicas are.
    if (std::ssize(partition.isr) != partition.replicas) return std::nullopt;
    const auto is_inside = [&zone](kafka::BrokerId id) { return contains(zone, broker_node(id)); };
    const auto inside = std::ranges::count_if(partition.isr, is_inside);
    const auto own = layout_.min_insync.find(std::string(name.topic));
    const auto needed = own == layout_.min_insync.end() ? layout_.usual_min_insync : own->second;
    const auto voters = std::ranges::count_if(
        layout_.voters, [&zone](const auto& node) { return contains(zone, node); });
    if (inside == 0) return std::nullopt;
    if (inside == partition.replicas)
      return Stop{name, "", Phrase("all its replicas are there"), true};
    if (partition.replicas - inside < needed)
      return Stop{name, "",
                  Phrase("{} of its {} replicas are there, and min.insync.replicas is {}", inside,
                         partition.replicas, needed)};
    if (2 * voters < std::ssize(layout_.voters)) return std::nullopt;
    const bool is_assumed = std::ranges::any_of(layout_.voters, [&](const auto& node) {
      return contains(zone, node) && layout_.in_assumed_zones.contains(node);
    });
    const auto why =
        Phrase("{} of the quorum's {} members are there, so no leader or ISR can change", voters,
               layout_.voters.size());
    return Stop{name, "", is_assumed ? Phrase("{} (assumed; [[zone]] places them)", why) : why,
                is_inside(partition.leader)};
  }

  void note_send(const kafka::client::RecordSent& send, Instant now) {
    constexpr Duration while_down = 5s;  // chosen: A zone is seldom back sooner.
    auto entry = unprobed_.extract(send.partition);
    if (!entry || now - entry.mapped().since > while_down) return;
    entry.mapped().since = now;
    probes_.insert_or_assign({send.session, send.send}, std::move(entry.mapped()));
  }

  void note_result(SendId send, bool needs_replicas, Instant now, bool has_failed = false) {
    constexpr Duration long_wait = 5s;  // chosen: A write usually takes milliseconds.
    const auto entry = probes_.extract(send);
    if (!entry) return;
    const auto& stop = entry.mapped();
    if ((has_failed || now - stop.since >= long_wait) && (needs_replicas || stop.stops_all_writes))
      stops_.try_emplace({stop.zone, std::string(stop.partition.topic)}, stop);
  }

  ZoneLayout layout_;
  sim::SharedView<ClusterView> view_;
  std::map<kafka::TopicPartition, Stop> unprobed_;
  std::map<SendId, Stop> probes_;
  std::map<std::pair<std::string, std::string>, Stop> stops_;  // by zone and topic
  std::int64_t losses_ = 0;
};

}  // namespace

CheckerFactory writes_survive_zones(const KafkaPlan& plan) {
  ZoneLayout layout{plan.zones, quorum_nodes(plan.cluster), plan.nodes_in_assumed_zones};
  layout.usual_min_insync = brokers_of(plan).topic_defaults.min_insync_replicas;
  for (const auto& topic : plan.operations.topics) {
    if (const auto own = topic.configs.find("min.insync.replicas"); own != topic.configs.end())
      layout.min_insync[topic.name] = parse_number<int>(own->second).value_or(1);
  }
  return {"writes-survive-zones",
          [layout] { return std::make_unique<WritesSurviveZones>(layout); }};
}

}  // namespace logquake::scenario
