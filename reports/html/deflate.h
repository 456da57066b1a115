// Smaller bytes: what browsers open with DecompressionStream("deflate"). Source: RFC 1950.
#pragma once

#include <string>
#include <string_view>

namespace logquake::report {

/// The bytes as a zlib stream.
std::string deflated(std::string_view bytes);

}  // namespace logquake::report
