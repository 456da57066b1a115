// Clusters and topics that settings keep from ever being there, whoever keeps his promises.
#pragma once

#include <optional>
#include <string>

#include "models/client/admin.h"
#include "models/cluster.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// Why the brokers hardly ever serve all together; nothing where the settings let them.
std::optional<Phrase> hold_on_brokers(const ClusterSettings& cluster);

/// Why the topic cannot be created; nothing where it can.
std::optional<Phrase> hold_on_topic(const kafka::NewTopic& topic, const ClusterSettings& cluster);

}  // namespace logquake::scenario
