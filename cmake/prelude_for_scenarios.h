// What most files of scenarios/ include, on top of prelude.h.
#pragma once

#include "cmake/prelude.h"
#include "harness/document/table_reader.h"
#include "harness/scenario/grants.h"
#include "harness/scenario/kit.h"
#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/cluster.h"
#include "models/connect/facts.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "sim/trace/kernel_facts.h"
