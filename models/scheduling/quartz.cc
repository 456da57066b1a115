#include "models/scheduling/quartz.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/scheduling/defects.h"
#include "models/scheduling/facts.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/schedule/sync.h"

namespace logquake::scheduling {
namespace {

using database::Value;

constexpr std::int64_t check_in_interval = 7500;    // org.quartz.jobStore.clusterCheckinInterval
constexpr std::int64_t misfire_threshold = 60'000;  // org.quartz.jobStore.misfireThreshold
constexpr Duration idle_wait = 30s;                 // org.quartz.scheduler.idleWaitTime
constexpr Duration database_retry = 15s;            // dbRetryInterval

constexpr std::array quartz_schema{
    "CREATE TABLE IF NOT EXISTS QRTZ_LOCKS(LOCK_NAME varchar(40) primary key)",
    "CREATE TABLE IF NOT EXISTS QRTZ_TRIGGERS(TRIGGER_NAME varchar(190) primary key, "
    "NEXT_FIRE_TIME "
    "bigint, TRIGGER_STATE varchar(16) not null)",
    "CREATE TABLE IF NOT EXISTS QRTZ_FIRED_TRIGGERS(ENTRY_ID varchar(95) primary key, TRIGGER_NAME "
    "varchar(190) not null, INSTANCE_NAME varchar(190) not null, SCHED_TIME bigint not null, STATE "
    "varchar(16) not null)",
    "CREATE TABLE IF NOT EXISTS QRTZ_SCHEDULER_STATE(INSTANCE_NAME varchar(190) primary key, "
    "LAST_CHECKIN_TIME bigint not null)",
    "INSERT IGNORE INTO QRTZ_LOCKS VALUES('TRIGGER_ACCESS')"};

/// Statements under the lock that all machines take; after the first error none is executed.
class Locked {
 public:
  explicit Locked(ConnectionPool& pool) : session_(pool), is_good_(session_.begin().ok()) {
    (*this)("SELECT * FROM QRTZ_LOCKS WHERE LOCK_NAME = 'TRIGGER_ACCESS' FOR UPDATE");
  }

  template <class... Parameters>
  database::ResultSet operator()(std::string_view sql, const Parameters&... parameters) {
    if (!is_good_) return {};
    auto result = session_.execute(sql, {Value(parameters)...});
    is_good_ = result.ok();
    return is_good_ ? std::move(*result) : database::ResultSet{};
  }

  bool commit() { return is_good_ && session_.commit().ok(); }

 private:
  ConnectionPool::Session session_;
  bool is_good_;
};

std::int64_t number_in(const Value& value) {
  return parse_number<std::int64_t>(to_string(value)).value_or(0);
}

class Quartz {
 public:
  Quartz(sim::Node& node, const std::vector<ScheduledJob>& jobs, ConnectionPool& pool)
      : node_(node),
        jobs_(jobs),
        pool_(pool),
        mistakes_{.never_blocks = node.has(never_block)},
        name_(format("{}/{}", node.name(), now())),
        changed_(node, "a trigger to change") {}

  [[noreturn]] void run() {
    while (!register_jobs()) node_.sleep_for(database_retry);
    last_check_in_ = now();
    check_in();
    for (const auto& job : jobs_)
      node_.spawn("trigger " + job.job.name, [this, &job] { keep_firing(job); });
    for (;;) {
      node_.sleep_for(check_in_interval * 1ms);
      check_in();
    }
  }

 private:
  struct Firing {
    std::string entry;
    std::int64_t tick = 0;
    const ScheduledJob* scheduled = nullptr;
  };

  std::int64_t now() const { return unix_milliseconds(node_.wall_clock()); }
  bool blocks(const Job& job) const {
    return !job.quartz->allows_concurrency && !mistakes_.never_blocks;
  }

  static std::int64_t after(const Job& job, std::int64_t tick, std::int64_t time) {
    if (job.trigger.cron) return job.trigger.cron->next(time);
    const auto period = job.trigger.fixed_rate / 1ms;
    return tick + ((time - tick) / period + 1) * period;
  }

  bool register_jobs() {
    for (const auto* sql : quartz_schema) {
      if (!ConnectionPool::Session(pool_).execute(sql)) return false;
    }
    Locked sql(pool_);
    for (const auto& [job, work] : jobs_) {
      sql("INSERT IGNORE INTO QRTZ_TRIGGERS VALUES(?, ?, 'WAITING')", job.name,
          job.trigger.cron ? job.trigger.cron->next(now()) : now());
    }
    return sql.commit();
  }

  static void let_go(Locked& sql, const std::string& entry, const std::string& job,
                     bool was_executing) {
    sql("UPDATE QRTZ_TRIGGERS SET TRIGGER_STATE = 'WAITING' WHERE TRIGGER_NAME = ? AND "
        "TRIGGER_STATE = ?",
        job, std::string(was_executing ? "BLOCKED" : "ACQUIRED"));
    sql("DELETE FROM QRTZ_FIRED_TRIGGERS WHERE ENTRY_ID = ?", entry);
  }

  std::optional<Firing> acquire(const ScheduledJob& scheduled) {
    const auto& job = scheduled.job;
    Locked sql(pool_);
    // What it has committed without hearing so.
    for (const auto& row :
         sql("SELECT ENTRY_ID, STATE FROM QRTZ_FIRED_TRIGGERS WHERE INSTANCE_NAME = ? "
             "AND TRIGGER_NAME = ?",
             name_, job.name)
             .rows) {
      if (!running_.contains(to_string(row[0])))
        let_go(sql, to_string(row[0]), job.name, to_string(row[1]) == "EXECUTING");
    }
    const auto waiting =
        sql("SELECT NEXT_FIRE_TIME FROM QRTZ_TRIGGERS WHERE TRIGGER_NAME = ? AND "
            "TRIGGER_STATE = 'WAITING'",
            job.name);
    std::optional<Firing> firing;
    if (!waiting.rows.empty()) {
      const auto tick = unless_misfired(job, number_in(waiting.rows[0][0]));
      if (tick <= now() + idle_wait / 1ms)
        firing = {format("{}/{}", name_, ++entries_), tick, &scheduled};
      sql("UPDATE QRTZ_TRIGGERS SET TRIGGER_STATE = ?, NEXT_FIRE_TIME = ? WHERE TRIGGER_NAME = ?",
          std::string(firing ? "ACQUIRED" : "WAITING"), tick, job.name);
    }
    if (firing) {
      sql("INSERT IGNORE INTO QRTZ_SCHEDULER_STATE VALUES(?, ?)", name_, now());
      sql("INSERT INTO QRTZ_FIRED_TRIGGERS VALUES(?, ?, ?, ?, 'ACQUIRED')", firing->entry, job.name,
          name_, firing->tick);
    }
    return sql.commit() ? firing : std::nullopt;
  }

  std::int64_t unless_misfired(const Job& job, std::int64_t tick) {
    const auto policy = job.quartz->misfire;
    if (now() - tick <= misfire_threshold || policy == MisfirePolicy::ignore) return tick;
    const bool fires = policy == MisfirePolicy::fire_now && job.trigger.cron;
    node_.record(
        TriggerMisfired{job.name, (now() - tick) * 1ms, fires ? "fire-now" : "do-nothing"});
    return fires ? now() : after(job, tick, now());
  }

  bool fire(const Firing& firing) {
    const auto& job = firing.scheduled->job;
    Locked sql(pool_);
    if (sql("UPDATE QRTZ_FIRED_TRIGGERS SET STATE = 'EXECUTING' WHERE ENTRY_ID = ?", firing.entry)
            .matched_rows == 0)
      return false;  // it was taken for dead
    sql("UPDATE QRTZ_TRIGGERS SET TRIGGER_STATE = ?, NEXT_FIRE_TIME = ? WHERE TRIGGER_NAME = ?",
        std::string(blocks(job) ? "BLOCKED" : "WAITING"), after(job, firing.tick, firing.tick),
        job.name);
    return sql.commit();
  }

  void keep_firing(const ScheduledJob& scheduled) {
    for (;;) {
      const auto firing = acquire(scheduled);
      if (!firing) {
        changed_.wait(node_.random().between(idle_wait * 4 / 5, idle_wait));
        continue;
      }
      // It looks at the clock again, which may have been set.
      while (now() < firing->tick)
        node_.sleep_for(std::min<Duration>((firing->tick - now()) * 1ms, 1s));
      if (fire(*firing)) execute(*firing);
    }
  }

  void execute(const Firing& firing) {
    running_.insert(firing.entry);
    node_.spawn("worker", [this, firing] {
      const auto& name = firing.scheduled->job.name;
      run_job(node_, *firing.scheduled, begin_attempt(node_, name, firing.tick));
      for (;; node_.sleep_for(database_retry)) {
        Locked sql(pool_);
        // After an answer that was lost, the trigger may be blocked by the next firing.
        if (!sql("SELECT 1 FROM QRTZ_FIRED_TRIGGERS WHERE ENTRY_ID = ? AND INSTANCE_NAME = ?",
                 firing.entry, name_)
                 .rows.empty())
          let_go(sql, firing.entry, name, true);
        if (sql.commit()) break;
      }
      running_.erase(firing.entry);
      changed_.notify_all();
    });
  }

  void check_in() {
    Locked sql(pool_);
    const auto time = now();
    sql("REPLACE INTO QRTZ_SCHEDULER_STATE VALUES(?, ?)", name_, time);
    const auto patience = std::max(check_in_interval, time - last_check_in_) + check_in_interval;
    std::vector<Firing> again;
    for (const auto& failed :
         sql("SELECT INSTANCE_NAME FROM QRTZ_SCHEDULER_STATE WHERE LAST_CHECKIN_TIME < ?",
             time - patience)
             .rows)
      recover(sql, to_string(failed[0]), again);
    for (const auto& firing : again) running_.insert(firing.entry);
    const bool is_done = sql.commit();
    for (const auto& firing : again)
      is_done ? execute(firing) : static_cast<void>(running_.erase(firing.entry));
    if (is_done) last_check_in_ = time;
  }

  void recover(Locked& sql, const std::string& failed, std::vector<Firing>& again) {
    const auto fired =
        sql("SELECT ENTRY_ID, TRIGGER_NAME, SCHED_TIME, STATE FROM QRTZ_FIRED_TRIGGERS WHERE "
            "INSTANCE_NAME = ?",
            failed);
    node_.record(InstanceRecovered{node_.name(), failed.substr(0, failed.rfind('/')),
                                   std::ssize(fired.rows)});
    for (const auto& row : fired.rows) {
      const auto entry = to_string(row[0]);
      const auto job = std::ranges::find(jobs_, to_string(row[1]),
                                         [](const auto& each) { return each.job.name; });
      const bool was_executing = to_string(row[3]) == "EXECUTING";
      if (was_executing && job != jobs_.end() && job->job.quartz->requests_recovery) {
        sql("UPDATE QRTZ_FIRED_TRIGGERS SET INSTANCE_NAME = ? WHERE ENTRY_ID = ?", name_, entry);
        again.push_back({entry, number_in(row[2]), &*job});
      } else {
        let_go(sql, entry, to_string(row[1]), was_executing);
      }
    }
    sql("DELETE FROM QRTZ_SCHEDULER_STATE WHERE INSTANCE_NAME = ?", failed);
    changed_.notify_all();
  }

  struct Mistakes {
    bool never_blocks = false;
  };

  sim::Node& node_;
  const std::vector<ScheduledJob>& jobs_;
  ConnectionPool& pool_;
  Mistakes mistakes_;
  std::string name_;  // another at each start, as instanceId=AUTO has it
  sim::Signal changed_;
  std::set<std::string> running_;  // entries
  std::int64_t entries_ = 0;
  std::int64_t last_check_in_ = 0;
};

}  // namespace

void run_quartz(sim::Node& node, const std::vector<ScheduledJob>& jobs, ConnectionPool& pool) {
  Quartz(node, jobs, pool).run();
}

}  // namespace logquake::scheduling
