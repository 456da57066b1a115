// Ends a served session on SIGINT, SIGTERM and SIGHUP, even while one request keeps it busy.
#pragma once

#include <array>
#include <csignal>
#include <string>
#include <vector>

namespace logquake::scenario {

/// The session's loop asks for the signal with take(). Where it does not within `grace_seconds`,
/// the process leaves `farewell` behind and exits. One at a time in a process.
class StopSignals {
 public:
  /// Prepared in advance, because a signal handler cannot allocate.
  struct Farewell {
    std::string message;  // for standard error
    std::string verdict_path;
    std::string verdict;
    int exit_code = 0;
    std::vector<std::string> obsolete_files{};
  };
  static constexpr unsigned grace_seconds = 5;  // chosen: `docker stop` kills after ten

  explicit StopSignals(Farewell farewell);
  StopSignals(const StopSignals&) = delete;
  StopSignals& operator=(const StopSignals&) = delete;
  ~StopSignals();

  /// Whether a signal has come. The session then has time to heal and be judged, until another one
  /// starts the grace period anew.
  static bool take();

 private:
  static constexpr std::array<int, 4> handled{SIGALRM, SIGINT, SIGTERM, SIGHUP};
  Farewell farewell_;
  std::array<struct sigaction, handled.size()> before_{};
};

}  // namespace logquake::scenario
