#include "models/scheduling/shed_lock.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "models/scheduling/defects.h"
#include "sim/base/format.h"
#include "sim/node.h"

namespace logquake::scheduling {
namespace {

/// A time as SQL, by the clock that decides.
std::string time_sql(const LockOptions& options, WallTime now, Duration later = {}) {
  if (options.uses_database_time)
    return format("TIMESTAMPADD(MICROSECOND, {}, UTC_TIMESTAMP(3))", later / 1us);
  const auto time = unix_milliseconds(now + later);
  const std::chrono::sys_days day{std::chrono::days(time / 86'400'000)};
  const std::chrono::year_month_day date(day);
  return format("'{}-{:02}-{:02} {:02}:{:02}:{:02}.{:03}'", static_cast<int>(date.year()),
                static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                time / 3'600'000 % 24, time / 60'000 % 60, time / 1000 % 60, time % 1000);
}

}  // namespace

ShedLock::ShedLock(sim::Node& node, ConnectionPool& pool)
    : node_(node),
      pool_(pool),
      mistakes_{.takes_held = node.has(take_held_lock),
                .releases_at_once = node.has(release_at_once),
                .never_expires = node.has(never_expire)} {}

database::Value ShedLock::holder(const LockOptions& options) const {
  return database::Value::text(options.locked_by.empty() ? node_.name() : options.locked_by);
}

Status ShedLock::acquire(const std::string& name, const LockOptions& options, WallTime now) {
  const auto at = time_sql(options, now);
  const auto until = time_sql(options, now, mistakes_.never_expires ? 8760h : options.at_most_for);
  ConnectionPool::Session session(pool_);
  if (!known_.contains(name)) {
    const auto inserted = session.execute(format("INSERT IGNORE INTO shedlock(name, lock_until, "
                                                 "locked_at, locked_by) VALUES(?, {}, {}, ?)",
                                                 until, at),
                                          {database::Value::text(name), holder(options)});
    if (!inserted) return Error{ErrorCode::io_error, to_string(inserted.error())};
    known_.insert(name);
    if (inserted->affected_rows > 0) return {};
  }
  const auto updated = session.execute(
      format("UPDATE shedlock SET lock_until = {}, locked_at = {}, locked_by = ? WHERE name = ?{}",
             until, at, mistakes_.takes_held ? "" : " AND lock_until <= " + at),
      {holder(options), database::Value::text(name)});
  if (!updated) return Error{ErrorCode::io_error, to_string(updated.error())};
  if (updated->matched_rows == 0) return Error{ErrorCode::fenced, "it does not get the lock"};
  return {};
}

bool ShedLock::release(const std::string& name, const LockOptions& options, WallTime acquired) {
  const auto least = mistakes_.releases_at_once ? Duration() : options.at_least_for;
  const auto until = options.uses_database_time
                         ? format("TIMESTAMPADD(MICROSECOND, {}, locked_at)", least / 1us)
                         : time_sql(options, std::max(node_.wall_clock(), acquired + least));
  const bool compares = options.uses_database_time || options.compares_locked_by;
  std::vector<database::Value> parameters{database::Value::text(name)};
  if (compares) parameters.push_back(holder(options));
  return ConnectionPool::Session(pool_)
      .execute(format("UPDATE shedlock SET lock_until = {} WHERE name = ?{}", until,
                      compares ? " AND locked_by = ?" : ""),
               std::move(parameters))
      .ok();
}

void ShedLock::keep_alive(const std::string& name, const LockOptions& options,
                          const bool& is_over) {
  for (node_.sleep_for(options.at_most_for / 2); !is_over;
       node_.sleep_for(options.at_most_for / 2)) {
    const auto now = node_.wall_clock();
    const auto extended = ConnectionPool::Session(pool_).execute(
        format("UPDATE shedlock SET lock_until = {} WHERE name = ? AND locked_by = ? AND "
               "lock_until > {}",
               time_sql(options, now, options.at_most_for), time_sql(options, now)),
        {database::Value::text(name), holder(options)});
    if (!extended || extended->matched_rows == 0) return;
  }
}

Status ShedLock::execute(const std::string& name, const LockOptions& options,
                         const std::function<void()>& work, const std::function<void()>& released) {
  if (held_.contains(name)) {
    work();
    return {};
  }
  const auto now = node_.wall_clock();
  if (auto acquired = acquire(name, options, now); !acquired) return acquired;
  const auto is_over = std::make_shared<bool>(false);
  if (options.is_kept_alive)
    node_.spawn("keep-alive",
                [this, name, options, is_over] { keep_alive(name, options, *is_over); });
  held_.insert(name);
  work();
  held_.erase(name);
  *is_over = true;
  if (release(name, options, now) && released) released();
  return {};
}

}  // namespace logquake::scheduling
