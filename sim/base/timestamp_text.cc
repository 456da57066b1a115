#include "sim/base/timestamp_text.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "sim/base/format.h"

namespace logquake {

std::string timestamp_text(const TimestampFields& time, int digits) {
  auto text = std::to_array("0000-00-00 00:00:00.000000000");
  const auto put = [&text](std::size_t last, std::size_t width, std::int64_t number) {
    for (auto rest = static_cast<std::uint32_t>(number); width-- > 0; rest /= 10)
      text[last--] = static_cast<char>('0' + rest % 10);
  };
  put(3, 4, time.year);
  put(6, 2, time.month);
  put(9, 2, time.day);
  put(12, 2, time.hour);
  put(15, 2, time.minute);
  put(18, 2, time.second);
  if (time.nanos != 0) put(28, 9, time.nanos);
  const std::string_view shown(
      text.data(), static_cast<std::size_t>(digits > 0 ? 20 + std::min(digits, 9) : 19));
  if (time.year < 0 || time.year > 9999) return format("{:04}{}", time.year, shown.substr(4));
  return std::string(shown);
}

}  // namespace logquake
