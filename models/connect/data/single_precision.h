// FLOAT32. A Value holds it as the double that is nearest to its shortest digits, and so prints as
// Java's Float does.
#pragma once

#include <cstdint>

namespace logquake::connect {

/// What Java's cast to float leaves of the number, as a Value holds that.
double to_single(double number);
/// What Java's cast to double makes of it: 0.1 becomes 0.10000000149011612.
double from_single(double single);
/// Its bits by IEEE 754, and back.
std::uint32_t bits_of_single(double single);
double single_of_bits(std::uint32_t bits);

}  // namespace logquake::connect
