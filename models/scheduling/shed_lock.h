// ShedLock's JDBC provider: a row of the table `shedlock` for each job. Source: S-LCK-1 to S-LCK-8,
// S-LCK-27, S-LCK-28.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "models/scheduling/connection_pool.h"
#include "models/scheduling/job.h"
#include "sim/base/result.h"

namespace logquake::scheduling {

/// One for each process.
class ShedLock {
 public:
  ShedLock(sim::Node& node, ConnectionPool& pool);

  /// Does `work` if it gets the lock, or has it already. Blocks. Errors: fenced (another has it),
  /// io_error (the database's). `released` is told when the database has the release.
  Status execute(const std::string& name, const LockOptions& options,
                 const std::function<void()>& work, const std::function<void()>& released = {});

 private:
  struct Mistakes {
    bool takes_held = false;
    bool releases_at_once = false;
    bool never_expires = false;
  };

  Status acquire(const std::string& name, const LockOptions& options, WallTime now);
  bool release(const std::string& name, const LockOptions& options, WallTime acquired);
  void keep_alive(const std::string& name, const LockOptions& options, const bool& is_over);
  database::Value holder(const LockOptions& options) const;

  sim::Node& node_;
  ConnectionPool& pool_;
  Mistakes mistakes_;
  std::set<std::string> known_;  // rows that it takes to exist
  std::set<std::string> held_;
};

}  // namespace logquake::scheduling
