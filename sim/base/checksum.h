// Checksums that other systems' formats prescribe. Kafka's own, CRC-32C, is in hash.h.
#pragma once

#include <cstdint>

#include "sim/base/bytes.h"

namespace logquake {

/// The CRC-32 of zlib and Ethernet, as the events of a binary log carry it.
std::uint32_t crc32_ieee(ByteView bytes);

}  // namespace logquake
