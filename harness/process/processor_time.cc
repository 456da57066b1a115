#include "harness/process/processor_time.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <string_view>

namespace logquake::scenario {

Duration time_without_processor() {
  // Three numbers: nanoseconds on a processor, nanoseconds of waiting for one, turns.
  const int file = ::open("/proc/self/schedstat", O_RDONLY | O_CLOEXEC);
  if (file < 0) return {};
  std::array<char, 96> bytes{};
  const auto size = ::read(file, bytes.data(), bytes.size());
  ::close(file);
  std::string_view text(bytes.data(), size < 0 ? 0 : static_cast<std::size_t>(size));
  text.remove_prefix(std::min(text.find(' ') + 1, text.size()));
  std::int64_t waited = 0;
  std::from_chars(text.data(), text.data() + text.size(), waited);
  return std::chrono::nanoseconds(waited);
}

}  // namespace logquake::scenario
