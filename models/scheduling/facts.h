// What schedulers state. `run` tells one attempt at a job from all others.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::scheduling {

struct JobDue {
  static constexpr std::string_view kind = "scheduler.job-due";
  static constexpr sim::Level level = sim::Level::debug;
  std::string job{};
  std::string instance{};
  std::int64_t run = 0;
  std::int64_t tick = 0;  // the time that it was planned for
  std::int64_t wall_clock = 0;
  LOGQUAKE_FIELDS(job, instance, run, tick, wall_clock);
  std::string sentence() const { return format("{} is due on {}", job, instance); }
};

struct RunBegan {
  static constexpr std::string_view kind = "scheduler.run-began";
  static constexpr sim::Level level = sim::Level::info;
  std::string job{};
  std::string instance{};
  std::int64_t run = 0;
  LOGQUAKE_FIELDS(job, instance, run);
  std::string sentence() const { return format("{} begins to run {}", instance, job); }
  std::string subject() const { return format("job {} on {}", job, instance); }
  std::string state() const { return "runs"; }
};

struct RunEnded {
  static constexpr std::string_view kind = "scheduler.run-ended";
  static constexpr sim::Level level = sim::Level::info;
  std::string job{};
  std::string instance{};
  std::int64_t run = 0;
  LOGQUAKE_FIELDS(job, instance, run);
  std::string sentence() const { return format("{} has run {}", instance, job); }
  std::string subject() const { return format("job {} on {}", job, instance); }
  std::string state() const { return "rests"; }
};

struct RunSkipped {
  static constexpr std::string_view kind = "scheduler.run-skipped";
  static constexpr sim::Level level = sim::Level::info;
  std::string job{};
  std::string instance{};
  std::int64_t run = 0;
  std::string why{};
  LOGQUAKE_FIELDS(job, instance, run, why);
  std::string sentence() const { return format("{} skips {}: {}", instance, job, why); }
};

struct LockReleased {
  static constexpr std::string_view kind = "scheduler.lock-released";
  static constexpr sim::Level level = sim::Level::debug;
  std::string job{};
  std::string instance{};
  std::int64_t run = 0;
  LOGQUAKE_FIELDS(job, instance, run);
  std::string sentence() const { return format("{} releases the lock of {}", instance, job); }
};

struct TriggerMisfired {
  static constexpr std::string_view kind = "scheduler.trigger-misfired";
  static constexpr sim::Level level = sim::Level::info;
  std::string job{};
  Duration overdue{};
  std::string policy{};
  LOGQUAKE_FIELDS(job, overdue, policy);
  std::string sentence() const {
    return format("the trigger of {} is {} overdue, and misfires: {}", job, to_text(overdue),
                  policy);
  }
};

struct InstanceRecovered {
  static constexpr std::string_view kind = "scheduler.instance-recovered";
  static constexpr sim::Level level = sim::Level::info;
  std::string instance{};
  std::string failed{};  // the machine
  std::int64_t firings = 0;
  LOGQUAKE_FIELDS(instance, failed, firings);
  std::string sentence() const {
    return format("{} considers {} failed and recovers {} fired triggers", instance, failed,
                  firings);
  }
};

/// All that this file declares.
using SchedulingFacts = sim::FactList<JobDue, RunBegan, RunEnded, RunSkipped, LockReleased,
                                      TriggerMisfired, InstanceRecovered>;

}  // namespace logquake::scheduling
