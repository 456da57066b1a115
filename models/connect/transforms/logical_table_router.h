// Debezium's ByLogicalTableRouter: several tables in one topic. Source: Debezium 2.7.0.
#pragma once

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

TransformationClass logical_table_router();

}  // namespace logquake::connect
