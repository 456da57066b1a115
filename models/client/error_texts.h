// Error messages of the Java client that have no error code of their own.
#pragma once

#include <string_view>

namespace logquake::kafka::client {

inline constexpr std::string_view aborted_batch = "Failing batch since transaction was aborted";
inline constexpr std::string_view closed_producer = "Producer is closed forcefully.";

}  // namespace logquake::kafka::client
