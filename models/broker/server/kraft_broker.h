// A broker under KRaft: registration, heartbeats and controlled shutdown. Source: K-KR-30 to 35, 42 to 46.
#pragma once

#include "models/broker/server/broker.h"

namespace logquake::kafka {

/// If its id is among the voters, the process is a controller too. Exits when it cannot register in initial.broker.registration.timeout.ms, and when a log directory fails. Never returns.
[[noreturn]] void run_kraft_broker(sim::Node& node, const BrokerSettings& settings);

}  // namespace logquake::kafka
