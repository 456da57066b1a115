// What a dying child process tells its parent: a small shared page, and the signal handlers that
// fill it.
#pragma once

#include <cstddef>
#include <string>

namespace logquake::scenario {

/// A page shared between a process and the children it forks afterwards.
class CrashMessage {
 public:
  CrashMessage();
  CrashMessage(const CrashMessage&) = delete;
  CrashMessage& operator=(const CrashMessage&) = delete;
  ~CrashMessage();

  /// Names of functions are demangled.
  std::string read() const;
  void clear();

  /// In the child: from now on a fatal signal leaves a message on this page and then kills the
  /// process as it would have. A fault on a fiber's guard page names the task whose stack ran over.
  void catch_signals();

  static constexpr std::size_t bytes = 16384;

 private:
  char* page_;
};

}  // namespace logquake::scenario
