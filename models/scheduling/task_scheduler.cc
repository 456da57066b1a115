#include "models/scheduling/task_scheduler.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/scheduling/facts.h"
#include "models/scheduling/shed_lock.h"

namespace logquake::scheduling {

std::int64_t begin_attempt(sim::Node& node, const std::string& job, std::int64_t tick) {
  const auto run = static_cast<std::int64_t>(node.random().next() >> 12U);
  node.record(JobDue{job, node.name(), run, tick, unix_milliseconds(node.wall_clock())}, {});
  return run;
}

void run_job(sim::Node& node, const ScheduledJob& scheduled, std::int64_t run) {
  node.record(RunBegan{scheduled.job.name, node.name(), run});
  scheduled.work();
  node.record(RunEnded{scheduled.job.name, node.name(), run});
}

void run_scheduler(sim::Node& node, const std::vector<ScheduledJob>& jobs, ConnectionPool* pool) {
  struct Firing {
    Instant at;
    std::int64_t tick = 0;
    const ScheduledJob* scheduled = nullptr;
  };
  // The wall clock is asked once, when the wait begins.
  const auto plan = [&node](Firing& firing, bool is_first) {
    const auto& trigger = firing.scheduled->job.trigger;
    const auto wall = node.wall_clock();
    if (trigger.cron) {
      firing.tick = trigger.cron->next(std::max(firing.tick, unix_milliseconds(wall)));
      firing.at = node.now() + (firing.tick * 1ms - wall.time_since_epoch());
      return;
    }
    const bool has_rate = trigger.fixed_rate > Duration::zero();
    firing.at = is_first   ? node.now()
                : has_rate ? firing.at + trigger.fixed_rate
                           : node.now() + trigger.fixed_delay;
    firing.tick = unix_milliseconds(wall + (firing.at - node.now()));
  };
  std::vector<Firing> firings;
  for (const auto& job : jobs) plan(firings.emplace_back(Firing{.scheduled = &job}), true);
  std::optional<ShedLock> locks;
  if (pool != nullptr) locks.emplace(node, *pool);
  for (;;) {
    auto& firing = *std::ranges::min_element(firings, {}, &Firing::at);
    node.sleep_for(std::max(firing.at - node.now(), Duration::zero()));
    const auto& job = firing.scheduled->job;
    const auto run = begin_attempt(node, job.name, firing.tick);
    const auto work = [&] { run_job(node, *firing.scheduled, run); };
    const auto released = [&] { node.record(LockReleased{job.name, node.name(), run}); };
    if (!job.lock) {
      work();
    } else if (const auto done = locks->execute(job.name, *job.lock, work, released); !done) {
      node.record(RunSkipped{job.name, node.name(), run, done.error().message});
    }
    plan(firing, false);
  }
}

}  // namespace logquake::scheduling
