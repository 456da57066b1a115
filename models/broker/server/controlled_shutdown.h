// What a broker does before it stops: it asks the controller to give its leaderships to others.
// Source: K-CTL-14; Kafka 3.7, KafkaServer.controlledShutdown().
#pragma once

#include "models/broker/config.h"
#include "models/broker/metadata/metadata_image.h"
#include "models/protocol/ids.h"
#include "sim/node.h"

namespace logquake::kafka {

/// Asks until nothing is left that this broker leads and others could, at most
/// controlled.shutdown.max.retries times with controlled.shutdown.retry.backoff.ms in between.
/// Whether that came about; the broker stops in any case. States broker.leaderships-moved. Blocks.
bool hand_leaderships_over(sim::Node& node, const BrokerConfig& config,
                           const MetadataImage& metadata, BrokerEpoch epoch);

}  // namespace logquake::kafka
