// The first reading of a database: its structures under a lock, then its rows. Source: C-DBZ-30 to 39.
#pragma once

#include <cstdint>

#include "models/connect/cdc/capture.h"

namespace logquake::connect {

enum class SnapshotOf : std::uint8_t {
  everything,
  structures,
  lost_history,  // the structures as they are now, taken for those at the stored offset (C-DBZ-58)
};

/// Leaves its records among the capture's events, and their offset where streaming is to begin.
/// Blocks.
Status take_snapshot(Capture& capture, SnapshotOf what);

}  // namespace logquake::connect
