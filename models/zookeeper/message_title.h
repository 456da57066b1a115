// What ZooKeeper's servers and clients say to each other, in a line for reports.
#pragma once

#include <optional>

#include "sim/network/message_recorder.h"

namespace logquake::zookeeper {

/// "create2" with its path, "PROPOSAL" with its zxid. No data, passwords or credentials. Nothing for
/// messages of others.
std::optional<sim::MessageTitle> title_of(const sim::Payload& message);

}  // namespace logquake::zookeeper
