// Debezium's EventRouter: a row of an outbox table becomes the event that it holds. Source: C-DBZ-60
// to 63; Debezium 2.7.0.
#pragma once

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

TransformationClass event_router();

}  // namespace logquake::connect
