#include "harness/steps/pace.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

Result<Speed> parse_speed(std::string_view text) {
  constexpr std::int64_t most = 1000;  // chosen: no platform keeps up with more
  if (text == "max-while-idle") return Speed{.hurries_while_idle = true};
  if (text == "max-while-waiting") return Speed{.skips_waits = true};
  const auto times =
      parse_number<std::int64_t>(text.substr(0, text.size() - (text.ends_with('x') ? 1 : 0)));
  if (times && *times >= 1 && *times <= most) return Speed{.times = *times};
  return Error{
      ErrorCode::invalid_argument,
      format(R"(expected "1x" to "{}x", "max-while-idle" or "max-while-waiting", found "{}")", most,
             text)};
}

Duration Pace::target(Duration now, RealTime real, bool has_clients, Duration room) {
  constexpr Duration step = 20ms;  // chosen: then sockets are looked at again
  constexpr Duration largest_debt =
      250ms;  // chosen: more is not made up for, or time-outs would fire
  is_hurrying_ = speed_.hurries_while_idle && !has_clients && now < hurries_until_;
  auto paced = simulated_ + (real - real_) * speed_.times;
  if (const auto ahead = now + std::min(room, step);
      speed_.skips_waits && ahead > std::max(now, paced)) {
    is_hurrying_ = true;
    skipped_ += ahead - std::max(now, paced);
    real_ = real;
    return simulated_ = ahead;
  }
  if (is_hurrying_ || paced - now > largest_debt * speed_.times) {
    paced = simulated_ = now + (is_hurrying_ ? 5 * step : step);
    real_ = real;
    return paced;
  }
  return std::clamp(paced, now, now + step * speed_.times);
}

Pace::RealTime Pace::due(Duration instant) const {
  return is_hurrying_ ? real_ : real_ + (instant - simulated_) / speed_.times;
}

}  // namespace logquake::scenario
