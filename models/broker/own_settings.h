// What one broker's server.properties may say otherwise than those of the others.
#pragma once

#include "models/broker/config.h"
#include "sim/base/result.h"

namespace logquake::kafka {

/// `shared` with a broker's own lines on top. They may repeat what all have, and say what has no
/// effect here. Errors: invalid_argument (those of BrokerConfig::with(); a setting by which the
/// cluster is judged as a whole).
Result<BrokerConfig> with_own_settings(const BrokerConfig& shared, const Properties& own);

}  // namespace logquake::kafka
