// The permission to start the commands in a scenario's [[program]] tables.
#pragma once

#include <functional>
#include <memory>

namespace logquake::scenario {

class ProgramHost;

/// While one exists, runs in this process and its workers may start programs. Without one, such a
/// run has the verdict `unknown`. The permission belongs to the process, not to a scenario, so no
/// file can grant it. Programs run as the current user: this is no sandbox against hostile code.
class AllowPrograms {
 public:
  using HostFactory = std::function<std::unique_ptr<ProgramHost>()>;

  AllowPrograms();
  /// For tests: each run gets its processes from a host that `make_host` returns.
  explicit AllowPrograms(HostFactory make_host);
  AllowPrograms(const AllowPrograms&) = delete;
  AllowPrograms& operator=(const AllowPrograms&) = delete;
  ~AllowPrograms();

  static bool is_active() { return current_ != nullptr; }

 private:
  friend class RunHost;

  static inline const AllowPrograms* current_ = nullptr;
  HostFactory make_host_;
  const AllowPrograms* outer_;
};

}  // namespace logquake::scenario
