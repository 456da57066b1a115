#include "harness/programs/image/image_limits.h"

#include <cstdlib>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

Result<ImageLimits> ImageLimits::of_environment() {
  ImageLimits limits;
  const char* text = std::getenv("LOGQUAKE_MAX_IMAGE_MIB");
  if (text == nullptr || *text == '\0') return limits;
  if (read_number(text, limits.max_mib_) && limits.max_mib_ > 0) return limits;
  return Error{
      ErrorCode::invalid_argument,
      format("LOGQUAKE_MAX_IMAGE_MIB: expected a number such as 16384, found \"{}\"", text)};
}

Status ImageLimits::count_file(std::int64_t bytes) {
  constexpr std::int64_t max_files = 1'000'000;  // chosen: several times a large node_modules
  if (++files_ > max_files)
    return Error{ErrorCode::no_space, format("it has more than the limit of {} files", max_files)};
  return add(file_bytes_, bytes);
}

Status ImageLimits::count_decompressed(std::int64_t bytes) {
  return add(decompressed_bytes_, bytes);
}

Status ImageLimits::add(std::int64_t& total, std::int64_t bytes) const {
  if (bytes < 0 || bytes > (std::int64_t{max_mib_} << 20) - total)
    return Error{ErrorCode::no_space, format("it unpacks to more than the limit of {} MiB: use a "
                                             "smaller image, or raise LOGQUAKE_MAX_IMAGE_MIB",
                                             max_mib_)};
  total += bytes;
  return {};
}

}  // namespace logquake::scenario
