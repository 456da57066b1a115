// The [[program]] tables of a scenario.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/base/time.h"

namespace logquake::scenario {

struct ProgramPlan {
  enum class Restart : std::uint8_t { always, on_failure, never };

  std::string name;                   // also the group of its machines
  std::vector<std::string> machines;  // "billing-1", "billing-2"
  std::vector<std::string> command;
  std::string directory;
  std::map<std::string, std::string> environment;
  std::map<std::string, std::string> hosts;  // machines by further names
  Restart restart = Restart::on_failure;
  Duration restart_delay = 1s;
  Duration stop_grace = 30s;                    // between SIGTERM and SIGKILL
  std::optional<std::set<std::int64_t>> exits;  // the allowed exit codes
};

}  // namespace logquake::scenario
