// What an application that uses transactions needs from the cluster.
#pragma once

#include "models/broker/config.h"
#include "scenarios/kafka/plan/client_settings.h"

namespace logquake::scenario {

/// Fails the table's `properties` if the cluster cannot create __transaction_state.
inline void require_transaction_log(TableReader& table, const ClusterSettings& cluster) {
  const auto config = broker_config_of(cluster);
  if (!config || config->transaction_topic_replication_factor <= cluster.brokers) return;
  table.fail("properties",
             Phrase("no transaction will ever start, because __transaction_state needs {} brokers; "
                    "set transaction.state.log.replication.factor={} and "
                    "transaction.state.log.min.isr=1 in the cluster's properties",
                    config->transaction_topic_replication_factor, cluster.brokers));
}

}  // namespace logquake::scenario
