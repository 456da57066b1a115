// A client that creates a logical slot and streams from it, as pg_recvlogical does.
#pragma once

#include <string>

#include "scenarios/common/workload_spec.h"

namespace logquake::scenario {

struct SlotReader {
  database::ConnectionSettings server{};
  std::string slot = "reader";
  std::string publication{};
  bool failover = false;
  Duration after{};
  Duration every = 10s;  // pg_recvlogical's --status-interval

  static Choice choice();
  static SlotReader read(TableReader& parameters, const KafkaPlan& plan);
  /// Counts transactions, and sets `is_processing` once it has streamed, unless its last error was
  /// about its request. Never returns.
  void run(sim::Node& node, Progress& progress) const;
};

}  // namespace logquake::scenario
