// The promises of the gossip model: models/gossip/gossip_node.h, G-INV-1 and G-INV-2.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "harness/scenario/checker.h"
#include "models/gossip/messages.h"

namespace logquake::scenario {

/// Who knows what, as far as the facts tell.
class RumourKnowledge {
 public:
  explicit RumourKnowledge(std::vector<std::string> nodes);
  void on_fact(const sim::TraceEvent& event);
  const std::vector<std::string>& nodes() const { return nodes_; }

  /// Acknowledged rumours that a node does not know, by node.
  std::map<std::string, std::set<gossip::RumourId>> missing() const;
  /// Whether somebody outside `away` knows each acknowledged rumour.
  bool is_known_without(const std::set<std::string>& away) const;
  /// Whether nobody outside `away` knows any of the rumours.
  bool are_unknown_without(const std::set<std::string>& away,
                           const std::set<gossip::RumourId>& rumours) const;
  /// Whether damaged disks have taken the rumour from everybody who knew it and no longer does.
  bool was_taken(gossip::RumourId rumour) const {
    return taken_.contains(rumour) && !forgotten_.contains(rumour);
  }
  std::size_t acknowledged() const { return acknowledged_.size(); }
  /// The fact by which somebody acknowledged it; zero for none.
  sim::EventId acknowledged_by(gossip::RumourId rumour) const;

 private:
  std::vector<std::string> nodes_;
  std::map<std::string, std::set<gossip::RumourId>> known_;
  std::map<gossip::RumourId, sim::EventId> acknowledged_;
  std::set<gossip::RumourId> taken_;      // from somebody, by a damaged disk
  std::set<gossip::RumourId> forgotten_;  // by somebody whose disk was sound
};

/// G-INV-1: once everything has healed, every acknowledged rumour reaches every node.
CheckerFactory rumours_reach_all(std::vector<std::string> nodes);
/// G-INV-2: a node that acknowledged a rumour still knows it when it starts again. What a damaged
/// disk took along is an anomaly. Where it `is_asked_for`, there must be something to judge.
CheckerFactory acknowledged_rumours_survive(bool is_asked_for = false);

}  // namespace logquake::scenario
