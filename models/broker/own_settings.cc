#include "models/broker/own_settings.h"

#include "sim/base/format.h"

namespace logquake::kafka {

Result<BrokerConfig> with_own_settings(const BrokerConfig& shared, const Properties& own) {
  BrokerConfig config = shared;
  for (const auto& [name, value] : own) {
    auto next = config.with({{name, value}});
    if (!next) return next.error();
    // The scenario says who is where.
    next->broker_id = shared.broker_id;
    next->zookeeper_connect = shared.zookeeper_connect;
    next->port = shared.port;
    config.log_dirs = next->log_dirs;
    config.rack = next->rack;
    config.inter_broker_protocol_version = next->inter_broker_protocol_version;
    config.replica_selector = next->replica_selector;
    config.written = next->written;
    if (*next == config) continue;
    return logquake::Error{
        logquake::ErrorCode::invalid_argument,
        format(
            "{} is the same for all brokers, as cluster.properties has it; one broker may have its "
            "own broker.rack, log.dirs, inter.broker.protocol.version and replica.selector.class",
            name)};
  }
  return config;
}

}  // namespace logquake::kafka
