// Why a committed row or an answered request never led to its output.
#pragma once

#include <string>

#include "scenarios/platform/ledger/leads_to_items.h"

namespace logquake::scenario::ledger {

/// `target` is as for ProgramRecords::why_unwritten().
ProgramRecords::Cause why_unsent(const LeadsTo::End& from, const LeadsToItems::Item& input,
                                 const std::string& target, const LeadsToSources& sources);

}  // namespace logquake::scenario::ledger
