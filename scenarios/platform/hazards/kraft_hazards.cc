// Running brokers that the KRaft controller never unfences.
#include <algorithm>
#include <map>
#include <memory>

#include "harness/scenario/hazard_watch.h"
#include "models/kraft/facts.h"
#include "scenarios/common/nodes.h"
#include "scenarios/platform/hazards/excuses.h"
#include "scenarios/platform/hazards/hazards.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::hazards {
namespace {

class KraftHazards : public HazardWatch {
 public:
  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<sim::NodeStarted, kafka::kraft::BrokerStateChanged,
                       kafka::kraft::RoleChanged>();
    if (const auto* started = event.as<sim::NodeStarted>()) {
      if (const auto id = broker_of_node(started->node)) brokers_[*id] = {.started = event.id};
    } else if (const auto* changed = event.as<kafka::kraft::BrokerStateChanged>()) {
      auto& broker = brokers_[changed->broker];
      broker.is_fenced = changed->to != "unfenced";
      if (changed->to.starts_with("registered") &&
          std::exchange(broker.epoch, changed->epoch) != changed->epoch) {
        ++broker.registrations;
        broker.registered = event.id;
      }
    } else if (const auto* role = event.as<kafka::kraft::RoleChanged>()) {
      if (role->role == "Leader") leader_epoch_ = std::max(leader_epoch_, role->epoch);
      if (role->role == "Candidate" && role->epoch > candidate_epoch_) {
        candidate_epoch_ = role->epoch;
        candidacy_ = event.id;
      }
    }
  }

  Grant explain(const report::Violation& violation) const override {
    if (violation.clause != "K-INV-80" && violation.clause != "K-INV-81") return {};
    for (const auto& [id, broker] : brokers_) {
      if (!broker.is_fenced) continue;
      if (broker.registrations > 1) {
        return {&excuses::replaced_registration,
                Phrase("broker {} stays fenced: the registration of its dead predecessor arrived "
                       "after its own",
                       id),
                {broker.registered}};
      }
      // A voter in a higher epoch would have unseated the leader, so that candidate is gone.
      if (leader_epoch_ > 0 && candidate_epoch_ > leader_epoch_ && broker.started < candidacy_) {
        return {&excuses::epoch_of_dead_candidate,
                Phrase("a candidate died in epoch {}, and the leader of epoch {} refuses the "
                       "brokers that had heard of it",
                       candidate_epoch_, leader_epoch_),
                {candidacy_}};
      }
    }
    return {};
  }

 private:
  struct Broker {
    sim::EventId started{};
    sim::EventId registered{};
    kafka::BrokerEpoch epoch{};
    int registrations = 0;  // since it started
    bool is_fenced = true;
  };

  std::map<kafka::BrokerId, Broker> brokers_;
  std::int32_t leader_epoch_ = 0;
  std::int32_t candidate_epoch_ = 0;
  sim::EventId candidacy_{};
};

}  // namespace

CheckerFactory of_kraft() {
  return {"kraft-hazards", [] { return std::make_unique<KraftHazards>(); }};
}

}  // namespace logquake::scenario::hazards
