// Which trace events of a Kafka platform are about the same record, row or znode.
#pragma once

#include "reports/threads.h"

namespace logquake::scenario {

/// Reads threads.toml, and that of ZooKeeper.
report::Threads kafka_threads();

}  // namespace logquake::scenario
