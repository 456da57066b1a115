// Judges a `leads-to` by what the topics hold at the end. Tables and HTTP requests are read as on the models.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "scenarios/platform/ledger/leads_to_flow.h"
#include "scenarios/real/ledger/topic_fates.h"

namespace logquake::scenario::real {

/// `committed` has the highest offset that any group has committed, by partition.
ledger::LeadsToResult judge_leads_to(const ledger::LeadsTo& leads,
                                     const ledger::LeadsToSources& sources,
                                     const TopicFates& topics,
                                     const std::map<std::string, std::int64_t>& committed);

}  // namespace logquake::scenario::real
