// What the Streams checkers need to know about each topology.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "scenarios/streams/plan/streams_plan.h"

namespace logquake::scenario {

struct WatchedOperator {
  streams::Role role{};
  bool follows_records = false;  // a record that is processed again comes to it as before
};

struct WatchedApplication {
  std::map<std::string, WatchedOperator> operators{};  // by node; none where the topology changes
  std::set<std::string> topics{};                      // that it rests on, for KafkaLosses
  bool has_cache = false;
  bool is_exactly_once = false;
};

using Watched = std::shared_ptr<const std::map<std::string, WatchedApplication>>;

Watched watch_applications(const StreamsPlan& plan);

}  // namespace logquake::scenario
