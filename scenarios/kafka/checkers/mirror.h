// A table that a log-based connector and an upserting sink keep equal to another.
#pragma once

#include <string>

#include "scenarios/kafka/checkers/captured_changes.h"

namespace logquake::scenario {

struct Mirror {
  std::string from;  // "shop.users"
  std::string to;
  PlannedCapture capture{};
  std::string topic{};
  std::string sink{};
  std::string to_server{};       // where replicas have the copy too
  bool carries_deletes = false;  // by the settings of both connectors
};

}  // namespace logquake::scenario
