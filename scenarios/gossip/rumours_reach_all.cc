#include "scenarios/gossip/rumours_reach_all.h"

#include <algorithm>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/gossip/facts.h"
#include "scenarios/gossip/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

using gossip::RumourId;

class RumoursReachAll : public Checker {
 public:
  explicit RumoursReachAll(std::vector<std::string> nodes) : knowledge_(std::move(nodes)) {}

  void on_fact(const sim::TraceEvent& event, Findings&) override { knowledge_.on_fact(event); }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.healed) return;
    const auto& nodes = knowledge_.nodes();
    if (std::all_of(nodes.begin(), nodes.end(),
                    [&](const auto& node) { return ending.gone.contains(node); }))
      return findings.unknown(Phrase("no node came back, so no rumour could be checked"));
    for (const auto& [node, rumours] : knowledge_.missing()) {
      if (ending.gone.contains(node)) continue;
      const auto rumour = *rumours.begin();
      findings.violation(
          "G-INV-1",
          Phrase("{} of {} acknowledged rumours never reached {}; the first is rumour {}",
                 rumours.size(), knowledge_.acknowledged(), node, rumour),
          {knowledge_.acknowledged_by(rumour)});
    }
    findings.promise(
        "G-INV-1", Phrase("{} acknowledged rumours reached all nodes", knowledge_.acknowledged()));
  }

 private:
  RumourKnowledge knowledge_;
};

class AcknowledgedRumoursSurvive : public Checker {
 public:
  explicit AcknowledgedRumoursSurvive(bool is_asked_for) : is_asked_for_(is_asked_for) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* acknowledged = event.as<gossip::RumourAcknowledged>()) {
      acknowledged_[acknowledged->node].emplace(acknowledged->rumour, event.id);
      return;
    }
    const auto* started = event.as<gossip::NodeStarted>();
    if (started == nullptr) return;
    const std::set<RumourId> known(started->known.begin(), started->known.end());
    auto& acknowledged = acknowledged_[started->node];
    if (!acknowledged.empty()) ++starts_;
    if (started->disk_is_damaged) {
      const auto lost = std::erase_if(
          acknowledged, [&](const auto& rumour) { return !known.contains(rumour.first); });
      if (lost > 0) {
        findings.breach({"G-INV-2",
                         Harm::loss,
                         Phrase("a node lost acknowledged rumours because its disk was damaged"),
                         {},
                         static_cast<std::int64_t>(lost),
                         {event.id}},
                        {&excuses::damaged_gossip_disk});
      }
    }
    for (const auto& [rumour, fact] : acknowledged) {
      if (known.contains(rumour)) continue;
      findings.violation(
          "G-INV-2",
          Phrase("{} acknowledged rumour {} and no longer knows it after its restart",
                 started->node, rumour),
          {fact, event.id});
      return;
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    findings.promise("G-INV-2",
                     Phrase("{} restarts of nodes that had acknowledged rumours", starts_));
    if (is_asked_for_ && starts_ == 0)
      findings.unknown(Phrase("no node that had acknowledged a rumour was restarted"));
  }

 private:
  std::map<std::string, std::map<RumourId, sim::EventId>> acknowledged_;
  bool is_asked_for_;
  std::int64_t starts_ = 0;
};

}  // namespace

RumourKnowledge::RumourKnowledge(std::vector<std::string> nodes) : nodes_(std::move(nodes)) {}

void RumourKnowledge::on_fact(const sim::TraceEvent& event) {
  if (const auto* heard = event.as<gossip::RumourHeard>()) {
    known_[heard->node].insert(heard->rumour);
  } else if (const auto* started = event.as<gossip::NodeStarted>()) {
    const std::set<RumourId> known(started->known.begin(), started->known.end());
    for (const auto& rumour : std::exchange(known_[started->node], known)) {
      if (!known.contains(rumour)) (started->disk_is_damaged ? taken_ : forgotten_).insert(rumour);
    }
  } else if (const auto* acknowledged = event.as<gossip::RumourAcknowledged>()) {
    acknowledged_.emplace(acknowledged->rumour, event.id);
  }
}

std::map<std::string, std::set<RumourId>> RumourKnowledge::missing() const {
  std::map<std::string, std::set<RumourId>> missing;
  for (const auto& node : nodes_) {
    const auto known = known_.find(node);
    for (const auto& [rumour, fact] : acknowledged_) {
      if (known == known_.end() || !known->second.contains(rumour)) missing[node].insert(rumour);
    }
  }
  return missing;
}

bool RumourKnowledge::is_known_without(const std::set<std::string>& away) const {
  return std::all_of(acknowledged_.begin(), acknowledged_.end(), [&](const auto& rumour) {
    return !are_unknown_without(away, {rumour.first});
  });
}

bool RumourKnowledge::are_unknown_without(const std::set<std::string>& away,
                                          const std::set<RumourId>& rumours) const {
  return std::none_of(known_.begin(), known_.end(), [&](const auto& known) {
    return !away.contains(known.first) &&
           std::any_of(rumours.begin(), rumours.end(),
                       [&](const RumourId& rumour) { return known.second.contains(rumour); });
  });
}

sim::EventId RumourKnowledge::acknowledged_by(RumourId rumour) const {
  const auto found = acknowledged_.find(rumour);
  return found == acknowledged_.end() ? sim::EventId() : found->second;
}

CheckerFactory rumours_reach_all(std::vector<std::string> nodes) {
  return {"rumours-reach-all",
          [nodes = std::move(nodes)] { return std::make_unique<RumoursReachAll>(nodes); }};
}

CheckerFactory acknowledged_rumours_survive(bool is_asked_for) {
  return {"acknowledged-rumours-survive",
          [is_asked_for] { return std::make_unique<AcknowledgedRumoursSurvive>(is_asked_for); }};
}

}  // namespace logquake::scenario
