// A job runs on one machine at a time and once in each period, as far as its lock promises that.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/database/facts.h"
#include "models/scheduling/facts.h"
#include "scenarios/services/checkers/checkers.h"
#include "scenarios/services/excuses.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class OneRunAtATime : public Checker {
 public:
  explicit OneRunAtATime(const AppsPlan* plan) {
    for (const auto& service : plan->services) {
      for (const auto& each : service.jobs) {
        jobs_[each.job.name] = &each.job;
        if (service.database) databases_.insert(service.database->address.host);
      }
    }
  }

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* due = event.as<scheduling::JobDue>()) {
      attempts_[due->run] = {due->job, due->instance, due->tick, event.at,
                             due->wall_clock * 1ms - event.at.time_since_epoch()};
    } else if (const auto* began = event.as<scheduling::RunBegan>()) {
      begin(began->run, event, findings);
    } else if (const auto* skipped = event.as<scheduling::RunSkipped>()) {
      attempts_.erase(skipped->run);
    } else if (const auto* ended = event.as<scheduling::RunEnded>()) {
      attempts_.at(ended->run).ended = event.at;
    } else if (const auto* released = event.as<scheduling::LockReleased>()) {
      attempts_.at(released->run).released = event.at;
    } else if (const auto* recovered = event.as<scheduling::InstanceRecovered>()) {
      if (recovered->firings > 0) recovered_.insert(recovered->failed);
    } else if (const auto* deleted = event.as<database::RowDeleted>()) {
      is_lock_edited_ = is_lock_edited_ || deleted->table.ends_with(".shedlock");
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      if (struck->fault.starts_with("clock_"))
        set_clocks_.insert(struck->nodes.begin(), struck->nodes.end());
    } else if (const auto lost = machine_lost(event); !lost.empty()) {
      for (auto& [run, attempt] : attempts_)
        attempt.is_dead = attempt.is_dead || attempt.instance == lost;
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    findings.promise("S-INV-40", Phrase("{} job runs were checked against their locks", runs_));
  }

 private:
  struct Attempt {
    std::string job{};
    std::string instance{};
    std::int64_t tick = 0;
    Instant due{};
    Duration skew{};  // of its wall clock, against the true time
    std::optional<Instant> began{};
    sim::EventId fact{};
    std::optional<Instant> ended{};
    std::optional<Instant> released{};
    bool is_dead = false;
  };

  void begin(std::int64_t run, const sim::TraceEvent& event, Findings& findings) {
    ++runs_;
    auto& now = attempts_.at(run);
    now.began = event.at;
    now.fact = event.id;
    const auto& job = *jobs_.at(now.job);
    const auto period = job.trigger.period(now.tick);
    std::erase_if(attempts_, [&](const auto& each) {
      const auto& old = each.second;
      const bool is_over = (old.is_dead && !old.ended) || old.released || (old.ended && !job.lock);
      return is_over && old.job == now.job && event.at - old.due > 10 * period + 1h;
    });
    for (const auto& [id, other] : attempts_) {
      if (id == run || other.job != now.job || !other.began) continue;
      const bool overlaps =
          !other.ended && !other.is_dead && !(job.quartz && job.quartz->allows_concurrency);
      const bool repeats =
          job.trigger.cron || job.quartz
              ? other.tick == now.tick
              : other.instance != now.instance && event.at - *other.began < period / 2;
      if (overlaps)
        tell("S-INV-40", Phrase("runs twice concurrently"), excuse(job, other, now, true), other,
             now, findings);
      if (repeats)
        tell("S-INV-41", Phrase("runs twice in one period"), excuse(job, other, now, false), other,
             now, findings);
    }
  }

  static void tell(std::string clause, const Phrase& what, const Grant& excuse,
                   const Attempt& first, const Attempt& second, Findings& findings) {
    if (excuse)
      return findings.breach({std::move(clause),
                              Harm::double_runs,
                              Phrase("{} {}", first.job, what),
                              {},
                              1,
                              {first.fact, second.fact}},
                             excuse);
    findings.violation(
        std::move(clause),
        Phrase("{} {}, on {} and on {}", first.job, what, first.instance, second.instance),
        {first.fact});
  }

  Grant excuse(const scheduling::Job& job, const Attempt& first, const Attempt& second,
               bool overlaps) const {
    if (job.quartz) {
      if (!recovered_.contains(first.instance) && !recovered_.contains(second.instance)) return {};
      return {&excuses::quartz_recovery,
              Phrase("Quartz considered an instance dead and recovered its firing")};
    }
    if (!job.lock)
      return {&excuses::no_lock,
              Phrase("it has no lock, and every instance has its own scheduler")};
    const auto& lock = *job.lock;
    if (is_lock_edited_) return {&excuses::deleted_lock, Phrase("its lock's row was deleted")};
    if (!job.trigger.cron && !overlaps)
      return {&excuses::own_periods, Phrase("each instance counts its periods from its own start")};
    // Timestamps have milliseconds.
    const auto apart = *second.began - std::min(first.due, second.due) + 2ms;
    const auto holds_for = overlaps ? lock.at_most_for : lock.at_least_for;
    if (overlaps && apart >= holds_for)
      return {&excuses::expired_lock,
              Phrase("the run, including pauses, lasted longer than lockAtMostFor")};
    const auto skew =
        lock.uses_database_time ? Duration() : std::chrono::abs(second.skew - first.skew);
    if (!overlaps && apart >= holds_for)
      return {&excuses::short_lock,
              Phrase("the instances' triggers are further apart than lockAtLeastFor")};
    const auto is_set = [this](const std::string& node) { return set_clocks_.contains(node); };
    if (apart + skew >= holds_for ||
        (lock.uses_database_time && std::ranges::any_of(databases_, is_set)))
      return {&excuses::skewed_clock,
              Phrase("the lock had expired according to the clock that it uses")};
    if (has_stale_release(lock, first, second))
      return {&excuses::stale_release,
              Phrase("an earlier run released a lock that it no longer held")};
    return {};
  }

  bool has_stale_release(const scheduling::LockOptions& lock, const Attempt& first,
                         const Attempt& second) const {
    const bool compares =
        (lock.uses_database_time || lock.compares_locked_by) && lock.locked_by.empty();
    return std::ranges::any_of(attempts_, [&](const auto& each) {
      const auto& old = each.second;
      if (&old == &first || old.job != first.job || !old.ended ||
          old.released.value_or(Instant::max()) < std::min(first.due, second.due))
        return false;
      return !compares || old.instance == first.instance || old.instance == second.instance;
    });
  }

  std::map<std::string, const scheduling::Job*> jobs_;
  std::set<std::string> databases_;
  std::map<std::int64_t, Attempt> attempts_;
  std::set<std::string> recovered_;   // machines
  std::set<std::string> set_clocks_;  // likewise
  bool is_lock_edited_ = false;
  std::int64_t runs_ = 0;
};

}  // namespace

CheckerFactory one_run_at_a_time(const AppsPlan& plan) {
  return factory_of<OneRunAtATime>("one-run-at-a-time", &plan);
}

}  // namespace logquake::scenario
