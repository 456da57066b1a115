// Changes the offsets of a sink's consumer group, as a REST request asks. Source: C-RST-26.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/client/admin.h"
#include "models/connect/stores/submitted_records.h"

namespace logquake::connect {

/// Without `offsets` the group is deleted. Blocks. Errors: bad_request, for what names no partition
/// or offset; connect, with what the brokers said.
Status change_sink_offsets(kafka::Admin& admin, const std::string& group,
                           const std::optional<std::vector<PartitionOffset>>& offsets);

}  // namespace logquake::connect
