#include "scenarios/user_programs/world/keepalive_timer.h"

#include <algorithm>
#include <cerrno>

namespace logquake::scenario {

void KeepaliveTimer::set_options(const loader::KeepaliveOptions& options) {
  // Linux's ranges, which also keep a damaged journal from overflowing the clock.
  const auto seconds = [](std::int64_t time) {
    return std::clamp<Duration>(Duration(time), 1s, 32767s);
  };
  idle_ = options.idle > 0 ? seconds(options.idle) : Duration::zero();
  interval_ = seconds(options.interval);
  most_probes_ = std::max<std::int64_t>(options.probes, 1);
  user_timeout_ = std::clamp<Duration>(Duration(options.user_timeout), 0s, 25 * 24h);
}

void KeepaliveTimer::received(Instant now) {
  last_heard_ = now;
  probes_ = 0;
}

void KeepaliveTimer::sent(Instant now, PeerReply reply) {
  if (reply == PeerReply::acknowledgement) {
    received(now);
    unacknowledged_since_.reset();
  } else if (!unacknowledged_since_) {
    unacknowledged_since_ = last_attempt_ = now;
    back_off_ = 200ms;  // TCP_RTO_MIN
  }
}

std::optional<Instant> KeepaliveTimer::due() const {
  if (!is_enabled()) return std::nullopt;
  // No probe is sent while data is unacknowledged.
  if (unacknowledged_since_)
    return std::min(last_attempt_ + back_off_, data_deadline(*unacknowledged_since_));
  if (idle_ == 0s) return std::nullopt;
  return probes_ == 0 ? last_heard_ + idle_ : last_attempt_ + interval_;
}

int KeepaliveTimer::expire(Instant now, PeerReply reply) {
  if (reply == PeerReply::reset) return ECONNRESET;
  // Even at the deadline: a link that only delays segments has delivered the earlier ones by now.
  if (reply == PeerReply::acknowledgement) {
    sent(now, reply);
    return 0;
  }
  last_attempt_ = now;
  if (unacknowledged_since_) {
    back_off_ = std::min<Duration>(2 * back_off_, 120s);  // TCP_RTO_MAX
    return now >= data_deadline(*unacknowledged_since_) ? ETIMEDOUT : 0;
  }
  const bool has_given_up = has_user_timeout() ? probes_ > 0 && now - last_heard_ >= user_timeout_
                                               : probes_ >= most_probes_;
  ++probes_;
  return has_given_up ? ETIMEDOUT : 0;
}

Instant KeepaliveTimer::data_deadline(Instant first_sent) const {
  constexpr Duration fifteen_retries = 924'600ms;  // net.ipv4.tcp_retries2
  return first_sent + (has_user_timeout() ? user_timeout_ : fifteen_retries);
}

}  // namespace logquake::scenario
