#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "models/broker/facts.h"
#include "models/broker/zookeeper/zookeeper_schema.h"
#include "models/zookeeper/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/cluster_view.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view deletion_marks = "/admin/delete_topics/";

class OrdersFitLives : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<sim::NodeStarted, kafka::BrokerRegistered, zookeeper::ZnodeCreated,
                       zookeeper::ZnodeDeleted, kafka::ControllerElected, kafka::LiveBrokersChanged,
                       kafka::LeaderElected, kafka::BecameLeader>();
    if (const auto* started = event.as<sim::NodeStarted>()) {
      const auto broker = broker_of_node(started->node);
      if (!broker) return;
      lives_[*broker] = event.id;
      unregistered_.insert(*broker);
    } else if (const auto* registered = event.as<kafka::BrokerRegistered>()) {
      // Its epoch is the zxid of the registration, of which no server tells that only recovers it.
      const auto found = found_alive_.find(registered->broker);
      if (found != found_alive_.end() && registered->epoch.value() < found->second.value())
        unregistered_.erase(registered->broker);
      note_registration(registered->broker);
    } else if (const auto* created = event.as<zookeeper::ZnodeCreated>()) {
      latest_ = std::max(latest_, created->zxid);
      // A topic that is marked for deletion has no more elections, so a dead leader keeps its epoch.
      if (created->path.starts_with(deletion_marks)) {
        const auto& topic = *marked_.insert(created->path.substr(deletion_marks.size())).first;
        std::erase_if(elections_, [&](const auto& each) { return each.first.topic == topic; });
      }
      // A controller may see the registration before the broker has its answer.
      const auto broker = std::find_if(unregistered_.begin(), unregistered_.end(), [&](auto id) {
        return created->path == kafka::znode::broker(id);
      });
      if (broker != unregistered_.end()) note_registration(*broker);
    } else if (const auto* deleted = event.as<zookeeper::ZnodeDeleted>()) {
      if (deleted->path.starts_with(deletion_marks))
        marked_.erase(deleted->path.substr(deletion_marks.size()));
    } else if (const auto* controller = event.as<kafka::ControllerElected>()) {
      takes_over_.insert(controller->broker);
    } else if (const auto* changed = event.as<kafka::LiveBrokersChanged>()) {
      // The first that a new controller states: it has read everything, and orders all of it anew.
      if (takes_over_.erase(changed->controller) == 0) return;
      for (const auto broker : changed->live) found_alive_[broker] = latest_;
    } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
      // A reassignment still raises the epoch of a marked topic, and keeps its dead leader.
      if (!marked_.contains(elected->partition.topic))
        elections_[elected->partition][elected->epoch] = event.id;
    } else if (const auto* became = event.as<kafka::BecameLeader>()) {
      ++orders_;
      judge(*became, findings);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    if (orders_ == 0) findings.unknown(Phrase("no broker ever became a partition leader"));
    findings.promise(
        "K-CTL-9",
        Phrase("{} leader changes applied, none decided before the broker's last restart",
               orders_));
  }

 private:
  void note_registration(kafka::BrokerId broker) {
    if (unregistered_.erase(broker) > 0) found_alive_.erase(broker);
  }

  void judge(const kafka::BecameLeader& fact, Findings& findings) const {
    const auto life = lives_.find(fact.leader);
    const auto partition = elections_.find(fact.partition);
    if (life == lives_.end() || partition == elections_.end()) return;
    const auto election = partition->second.find(fact.epoch);
    if (election == partition->second.end() || election->second > life->second) return;
    // Whoever has found it alive as it is now repeats to it what was decided before (K-CTL-6).
    if (found_alive_.contains(fact.leader)) return;
    findings.violation(
        "K-CTL-9",
        Phrase("broker {} leads {} in epoch {}, which was decided before the broker restarted",
               fact.leader, fact.partition, fact.epoch),
        {election->second, life->second});
  }

  // When its process started last. Whoever only registers anew, after its session has expired, may
  // be at work on an order that it has admitted before.
  std::map<kafka::BrokerId, sim::EventId> lives_;
  std::set<kafka::BrokerId> unregistered_;  // in their present life
  std::set<kafka::BrokerId> takes_over_;    // elected, and still reading
  // By a new controller, in their present life; and how far ZooKeeper had come by then.
  std::map<kafka::BrokerId, zookeeper::Zxid> found_alive_;
  zookeeper::Zxid latest_;
  std::map<kafka::TopicPartition, std::map<kafka::LeaderEpoch, sim::EventId>> elections_;
  std::set<std::string> marked_;  // topics, for deletion
  std::int64_t orders_ = 0;
};

}  // namespace

CheckerFactory orders_fit_lives() {
  return {"orders-fit-lives", [] { return std::make_unique<OrdersFitLives>(); }};
}

}  // namespace logquake::scenario
