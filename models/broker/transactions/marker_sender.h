// Sends a transaction's markers to the leaders of its partitions. Source: K-TXN-17, K-API-27.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "models/broker/config.h"
#include "models/broker/transactions/broker_channels.h"
#include "models/broker/transactions/transaction_state.h"
#include "models/protocol/transactions.h"

namespace logquake::kafka {

class MarkerSender {
 public:
  MarkerSender(sim::Node& node, const BrokerConfig& config, const MetadataImage& metadata);

  /// Blocks until every partition has the marker. False if it stopped being wanted, or a leader knows a newer epoch or coordinator.
  bool send(const std::string& id, const TransactionState& state, LeaderEpoch coordinator_epoch,
            const std::function<bool()>& is_wanted);

 private:
  /// Removes the partitions that are done from `left`. False if the marker is fenced.
  bool send_once(const std::string& id, WritableTxnMarker marker, std::set<TopicPartition>& left);

  sim::Node& node_;
  const BrokerConfig& config_;
  const MetadataImage& metadata_;
  BrokerChannels channels_;
};

}  // namespace logquake::kafka
