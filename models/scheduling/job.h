// Something that is done again and again, when, and what keeps two machines from both doing it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "models/scheduling/cron.h"
#include "sim/base/time.h"

namespace logquake::scheduling {

/// One of the three. Source: S-SCH-1.
struct Trigger {
  std::optional<Cron> cron{};
  Duration fixed_rate{};
  Duration fixed_delay{};

  /// Between two firings, as it is at `time`.
  Duration period(std::int64_t time) const {
    if (!cron) return fixed_rate + fixed_delay;
    return (cron->next(cron->next(time)) - cron->next(time)) * 1ms;
  }
};

/// Source: S-LCK-2 to S-LCK-6.
struct LockOptions {
  Duration at_most_for = 10min;
  Duration at_least_for{};
  bool uses_database_time = false;
  bool compares_locked_by = false;  // at a release by application time, as from ShedLock 7.0
  bool is_kept_alive = false;
  std::string locked_by{};  // empty: the machine's name
};

enum class MisfirePolicy : std::uint8_t { fire_now, do_nothing, ignore };

/// Source: S-SCH-5, S-SCH-6.
struct QuartzOptions {
  bool allows_concurrency = true;
  bool requests_recovery = false;
  MisfirePolicy misfire = MisfirePolicy::fire_now;
};

struct Job {
  std::string name{};
  Trigger trigger{};
  std::optional<LockOptions> lock{};      // ShedLock
  std::optional<QuartzOptions> quartz{};  // instead
};

}  // namespace logquake::scheduling
