// Stepped runs over JSON lines: one request in, one reply out. fixtures/README.md describes the protocol.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/steps/state_changes.h"
#include "harness/steps/stepped_run.h"

namespace logquake::scenario {

class JsonRequest;

/// Reads and writes no stream: `logquake steps` carries the lines.
class StepProtocol {
 public:
  static constexpr int version = 1;

  /// What `start` asks for.
  struct ScenarioRequest {
    std::string name;                 // a path or a library scenario
    std::optional<std::string> toml;  // the scenario's text instead
    Overrides overrides;
    std::string handlers{};  // [[program]] tables for the test's own functions
  };
  /// A finished run, written to a file.
  struct Saved {
    std::string path;
    std::string name;  // lq1:...
    std::vector<std::string> steps;
    std::string text;
  };
  /// What needs files or processes. Errors are passed on to the client.
  struct Host {
    std::function<Result<Scenario>(const ScenarioRequest&)> load;
    std::function<Result<Saved>(const SteppedRun&, const std::string& path, bool shrinks)> save;
  };

  explicit StepProtocol(Host host) : host_(std::move(host)) {}

  /// The line that comes before any request.
  static std::string greeting();
  /// One line, without its line break. A bad request gets {"error": "..."} and changes nothing.
  std::string reply_to(std::string_view request);

 private:
  std::string start(const JsonRequest& request);
  std::string step(const JsonRequest& request);
  std::string state(const JsonRequest& request);
  std::string save(const JsonRequest& request);
  SteppedRun& current_run();

  Host host_;
  std::optional<SteppedRun> run_;
  SentLists sent_;
};

}  // namespace logquake::scenario
