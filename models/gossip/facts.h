// What gossiping nodes state about themselves.
#pragma once

#include <string>
#include <vector>

#include "models/gossip/messages.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::gossip {

struct NodeStarted {
  static constexpr std::string_view kind = "gossip.node-started";
  static constexpr sim::Level level = sim::Level::info;
  std::string node;
  std::vector<RumourId> known;   // read from the disk
  bool disk_is_damaged = false;  // which may no longer hold what was synced
  LOGQUAKE_FIELDS(node, known, disk_is_damaged);
  std::string sentence() const {
    return format("{} starts and knows {} rumours", node, known.size());
  }
  std::string subject() const { return "rumours of " + node; }
  std::string state() const { return format("{} rumours", known.size()); }
};

struct RumourHeard {
  static constexpr std::string_view kind = "gossip.rumour-heard";
  static constexpr sim::Level level = sim::Level::debug;
  std::string node;
  RumourId rumour;
  std::string from;
  std::string by;  // "push", "anti-entropy", "tell"
  std::int64_t known = 0;
  LOGQUAKE_FIELDS(node, rumour, from, by, known);
  std::string sentence() const {
    return format("{} receives rumour {} from {} by {}", node, rumour, from, by);
  }
  std::string subject() const { return "rumours of " + node; }
  std::string state() const { return format("{} rumours", known); }
};

/// The node keeps the rumour for good from here on.
struct RumourAcknowledged {
  static constexpr std::string_view kind = "gossip.rumour-acknowledged";
  static constexpr sim::Level level = sim::Level::info;
  std::string node;
  RumourId rumour;
  LOGQUAKE_FIELDS(node, rumour);
  std::string sentence() const { return format("{} acknowledges rumour {}", node, rumour); }
};

struct AntiEntropyRound {
  static constexpr std::string_view kind = "gossip.anti-entropy-round";
  static constexpr sim::Level level = sim::Level::debug;
  std::string node;
  std::string peer;
  std::int64_t learned = 0;
  LOGQUAKE_FIELDS(node, peer, learned);
  std::string sentence() const {
    return format("{} compares with {} and learns {} rumours", node, peer, learned);
  }
};

/// All that this file declares.
using GossipFacts = sim::FactList<NodeStarted, RumourHeard, RumourAcknowledged, AntiEntropyRound>;

}  // namespace logquake::gossip
