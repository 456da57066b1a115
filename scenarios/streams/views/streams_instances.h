// The state of each Streams instance.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "models/streams/facts.h"
#include "scenarios/common/nodes.h"

namespace logquake::scenario {

/// The instances as their facts tell them, and what an operator has asked of them.
struct StreamsInstances {
  struct One {
    std::string state = "CREATED";
    std::string why{};
    bool is_to_stop = false;
  };

  void on_fact(const sim::TraceEvent& event) {
    if (const auto* changed = event.as<streams::StateChanged>()) {
      all[changed->instance].state = changed->to;
      all[changed->instance].why = changed->why;
    } else if (const auto* failed = event.as<streams::ThreadFailed>()) {
      failures[failed->application] = failed->why;
    } else if (const auto* started = event.as<streams::TaskStarted>()) {
      owners[started->application + '/' + started->task] = event.node;
    } else if (event.as<streams::RecordTaken>() != nullptr) {
      ++taken[std::string(without_number(event.node_name))];
    } else if (const auto lost = all.find(machine_lost(event)); lost != all.end()) {
      lost->second = {};
    }
  }

  std::map<std::string, One> all;
  std::map<std::string, std::string> failures;  // the last of each application
  std::map<std::string, std::int64_t> taken;
  std::map<std::string, sim::NodeId> owners;  // by "counter/0_1"
  std::set<std::string> upgraded;
};

}  // namespace logquake::scenario
