// The kinds of facts that a Kafka platform may state, for triggers of faults and for what a hunt
// reports of those that no run stated.
#pragma once

#include <string>
#include <vector>

#include "reports/threads.h"
#include "sim/trace/fact_list.h"

namespace logquake::scenario {

/// Of all models behind the Kafka kit, as they were declared, sorted by kind.
std::vector<sim::FactShape> kafka_facts();

/// Of all models behind the Kafka kit, sorted. A test compares them with the models' own headers.
std::vector<std::string> kafka_fact_kinds();

/// Which of these facts deal with the same thing: threads.toml, and that of the ensemble.
report::Threads kafka_threads();

}  // namespace logquake::scenario
