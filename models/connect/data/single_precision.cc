#include "models/connect/data/single_precision.h"

#include <bit>
#include <cmath>
#include <limits>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

float nearest_single(double number) {
  constexpr float infinite = std::numeric_limits<float>::infinity();
  constexpr double beyond = 0x1.ffffffp127;  // from here on it is rounded to no finite one
  if (std::abs(number) >= beyond) return number < 0 ? -infinite : infinite;
  return static_cast<float>(number);
}

double by_digits(float single) {
  return parse_number<double>(format("{}", single)).value_or(static_cast<double>(single));
}

}  // namespace

double to_single(double number) { return by_digits(nearest_single(number)); }
double from_single(double single) { return static_cast<double>(nearest_single(single)); }

std::uint32_t bits_of_single(double single) {
  return std::bit_cast<std::uint32_t>(nearest_single(single));
}
double single_of_bits(std::uint32_t bits) { return by_digits(std::bit_cast<float>(bits)); }

}  // namespace logquake::connect
