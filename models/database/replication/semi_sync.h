// A primary's commits wait until a replica has them in its relay log. Source: C-DB-72.
#pragma once

#include <cstdint>

#include "models/database/storage/engine.h"
#include "sim/network/connection.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::database {

class SemiSync {
 public:
  /// Both must outlive it.
  SemiSync(sim::Node& node, Engine& engine);

  /// Blocks until the group is acknowledged, or the primary gives up waiting.
  void await(const Gtid& gtid);
  /// Takes a replica's acknowledgements until its connection ends.
  void listen(sim::Connection& replica);

 private:
  /// Defects; right as they stand.
  struct Mistakes {
    bool waits_for_the_one_before = false;
  };

  sim::Node& node_;
  Engine& engine_;
  SemiSyncStatus& status_;
  const Mistakes mistakes_;
  sim::Signal progress_;
  std::uint64_t acknowledged_ = 0;  // the highest sequence
  std::uint64_t awaited_ = 0;
};

}  // namespace logquake::database
