// Responses with an injected error, which is put where a real broker puts it for each API.
#pragma once

#include <cstdint>
#include <functional>

#include "models/broker/request_fault.h"
#include "sim/payload.h"

namespace logquake::kafka {

/// Executes a request and returns its response, or an empty payload if it has none. May block.
using ExecuteRequest = std::function<sim::Payload(const sim::Payload&)>;

/// Whether the request concerns the fault's topic, and its client can notice the fault.
bool can_fail(const sim::Payload& request, const RequestFault& fault);

/// The response with `fault.error`. What fails is not executed, unless the error says that it was;
/// the parts for other topics are. A Fetch must list all its partitions. Blocks while `execute` does.
sim::Payload error_response(const sim::Payload& request, std::int16_t version,
                            const RequestFault& fault, const ExecuteRequest& execute);

/// Selects the topics, groups or transactional ids that a request lists. A config resource that is
/// not a topic has the empty name. Null selects all.
using EntryFilter = std::function<bool(std::string_view name)>;

/// The same with `error` for the entries that `fails` selects.
sim::Payload error_response_for(const sim::Payload& request, std::int16_t version, ErrorCode error,
                                const EntryFilter& fails, const ExecuteRequest& execute);

}  // namespace logquake::kafka
