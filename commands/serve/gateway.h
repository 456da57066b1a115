// A simulated platform at real ports, paced by the real clock: what `logquake serve` is.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "commands/serve/addresses.h"
#include "harness/scenario/scenario.h"
#include "harness/steps/pace.h"
#include "reports/run_report.h"

namespace logquake::scenario {

struct ServeRequest {
  std::uint64_t seed = 1;
  std::string bind = "127.0.0.1";
  std::vector<std::string> ports{};  // see port_wishes.h
  Speed speed{};
  std::string directory{};       // of the session
  bool ends_with_input = false;  // when standard input is closed
  /// The session ends beyond so many bytes, for simulated disks are memory. Zero: never; by default
  /// half of the machine's.
  std::optional<std::int64_t> memory{};
  /// The doors are open. An error ends the session.
  std::function<Status(const Addresses&)> on_ready{};
  std::function<void(const std::string& line)> say{};
  /// The verdict in words, for who has said `end`.
  std::function<std::string(const report::RunReport&)> tell{};
  /// Removed where a signal has to end the process.
  std::vector<std::string> ready_files{};
};

/// Serves until SIGINT, SIGTERM, SIGHUP, `end` or a broken promise; then heals and judges as every run does.
/// The directory then has scenario.toml, journal.txt and verdict.json. Errors: invalid_argument,
/// already_exists, io_error. A session too busy to notice the signal ends the process: see StopSignals.
Result<report::RunReport> serve(const Scenario& platform, const ServeRequest& request);

}  // namespace logquake::scenario
