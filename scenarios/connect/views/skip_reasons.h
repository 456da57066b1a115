// Why a connector went on without a record, and the clause that lets it.
#pragma once

#include "models/connect/facts.h"
#include "scenarios/kafka/views/clean_history.h"

namespace logquake::scenario {

/// The same for all records that fail alike, whatever their values.
CleanHistory::Excuse excuse_for(const connect::SourceRecordSkipped& skipped);
CleanHistory::Excuse excuse_for(const connect::SinkRecordSkipped& skipped);

}  // namespace logquake::scenario
