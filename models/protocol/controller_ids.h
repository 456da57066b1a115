// The node ids of controllers that are no brokers.
#pragma once

#include "models/protocol/ids.h"

namespace logquake::kafka {

/// "controller-1" has node.id 1001.
inline constexpr BrokerId before_controller_ids{1000};

}  // namespace logquake::kafka
