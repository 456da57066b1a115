// `logquake serve` as a fixture of a test suite.
#pragma once

#include <sys/types.h>

#include <cstdio>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/result.h"

namespace logquake::scenario {

///     auto platform = ServedPlatform::start({}).value();
///     MyProducer producer(platform->address("kafka"));
///     ASSERT_TRUE(platform->ctl("kill leader-of:orders-0").ok());
///     ...
///     EXPECT_TRUE(platform->end().has_passed());
///
/// A process of its own, on free ports. It ends with this object, and with the test's process.
class ServedPlatform {
 public:
  struct Options {
    std::string scenario = "platform";
    std::string program = "logquake";      // looked for in PATH
    std::vector<std::string> arguments{};  // further ones: {"--speed", "10x"}
  };
  struct Verdict {
    std::string name;  // "passed", "violated", "unknown", "crashed"
    std::string why;
    std::string replay;  // the command that brings the session back
    bool has_passed() const { return name == "passed"; }
  };

  /// Blocks until the doors are open. Errors: not_found for the program; closed where it ended
  /// before, having said why on standard error.
  static Result<std::unique_ptr<ServedPlatform>> start(const Options& options);
  ServedPlatform(const ServedPlatform&) = delete;
  ServedPlatform& operator=(const ServedPlatform&) = delete;
  ~ServedPlatform();

  /// A text of the ready file: "kafka", "zookeeper", "database", "connect". Empty for none.
  std::string address(const std::string& name) const;
  /// The words of `logquake ctl`; blocks as long as they wait. Errors: invalid_argument for bad
  /// words, timed_out for what did not come or found nobody, and those of call_control().
  Result<std::string> ctl(const std::string& words) const;
  /// Heals, lets everything converge, and judges. The same again when it is asked again.
  const Verdict& end();

 private:
  ServedPlatform() = default;

  pid_t process_ = 0;
  pid_t owner_ = 0;  // a forked child leaves the session to its parent
  int input_ = -1;   // the process ends its session when this is closed
  std::FILE* output_ = nullptr;
  std::map<std::string, std::string> addresses_;
  Verdict verdict_;
};

}  // namespace logquake::scenario
