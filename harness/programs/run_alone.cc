#include "harness/programs/run_alone.h"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <utility>

#include "sim/base/format.h"

namespace logquake::scenario {

Status run_alone(ProgramProcess& process, const std::function<bool(std::string_view)>& on_output) {
  using enum loader::FrameKind;
  constexpr std::int64_t second = 1'000'000'000;
  constexpr std::int64_t longest = 900 * second;  // the monotonic clocks of runs start at 1000 s
  constexpr std::int64_t wall_clock = 500'000'000 * second;
  constexpr std::size_t most_shown = 1500;
  std::vector<ProgramFrame> input;
  std::string errors;
  bool wants_more = true;
  for (std::int64_t now = 0; now < longest;) {
    input.push_back({go, 0, now, wall_clock});
    const auto output = process.turn(std::exchange(input, {}));
    const auto& last = output.back();
    for (const auto& frame : output) {
      if (frame.kind == print && frame.id == 1) wants_more = on_output(frame.bytes) && wants_more;
      if (frame.kind == print && frame.id == 2) errors += frame.bytes;
      if (frame.kind == sync) input.push_back({synced, frame.id, last.at});
      if (frame.kind == connect) input.push_back({end, frame.id, last.at, ECONNREFUSED});
    }
    errors.erase(0, errors.size() - std::min(errors.size(), most_shown));
    if (last.kind == failure) return Error{ErrorCode::io_error, last.bytes};
    if (last.kind == exit && last.id != 0)
      return Error{ErrorCode::io_error, format("exit code {}: {}", last.id, errors)};
    if (last.kind == exit || (!wants_more && input.empty() && last.value > last.at)) return {};
    now = input.empty() ? last.value : last.at;
  }
  return Error{ErrorCode::io_error, "it does not finish: " + errors};
}

}  // namespace logquake::scenario
