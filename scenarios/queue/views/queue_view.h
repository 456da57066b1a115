// The state of the RabbitMQ cluster.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "scenarios/common/nodes.h"
#include "scenarios/queue/facts.h"
#include "scenarios/queue/views/message_moves.h"

namespace logquake::scenario {

/// The cluster as its facts tell it.
struct QueueView {
  void on_fact(const sim::TraceEvent& event) {
    if (const auto* moved = moves.new_move(event)) {
      if (moved->move == "enqueued") contents[moved->queue].insert(moved->serial);
      if (moved->move == "enqueued") ++enqueued;
      if (is_removal(moved->move)) contents[moved->queue].erase(moved->serial);
      if (moved->move == "enqueued" || is_removal(moved->move)) last_turnover = event.at;
      last_change = event.at;
    } else if (event.as<MessageProcessed>() != nullptr) {
      last_change = event.at;
    } else if (const auto* recovered = event.as<queue::QueueRecovered>()) {
      contents[recovered->queue] = {recovered->serials.begin(), recovered->serials.end()};
    } else if (const auto* serves = event.as<queue::NodeServes>()) {
      serving.insert(serves->node);
    } else if (const auto* elected = event.as<queue::LeaderElected>()) {
      leader = elected->node;
    } else {
      serving.erase(machine_lost(event));
    }
  }

  MoveFilter moves;
  std::map<std::string, std::set<std::int64_t>> contents;
  std::int64_t enqueued = 0;
  Instant last_change;
  Instant last_turnover;  // a message came or left
  std::set<std::string> serving;
  std::string leader;
};

}  // namespace logquake::scenario
