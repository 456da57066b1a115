// Started programs, kept at the point where they first need the simulation, so that the runs of a hunt share that part of the start-up.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <list>
#include <string>

#include "harness/programs/loader_child.h"
#include "harness/programs/program_host.h"

namespace logquake::scenario {

/// A snapshot depends only on its key, and every process is a copy of one. So a run is the same whether its snapshot was found or made.
class StartUpSnapshots {
 public:
  struct Copy {
    LoaderChild child;  // its first turn has begun
    LoaderFd volume;
  };

  /// `go` is the input of the first turn. `seed` replaces the invocation's from the snapshot on.
  Result<Copy> start(const LoaderInvocation& invocation, const ProgramFrame& go,
                     std::uint64_t seed);

 private:
  struct Snapshot {
    std::string key;
    LoaderChild child;
    LoaderFd volume;
    std::int64_t uses = 0;
  };

  Status add(std::string key, const LoaderInvocation& invocation, const ProgramFrame& go);

  std::list<Snapshot> snapshots_;
  pid_t owner_ = 0;
};

}  // namespace logquake::scenario
