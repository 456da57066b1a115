// Computes a text in a forked copy of the process, so that the computation can neither change the
// simulation nor delay its clients.
#pragma once

#include <sys/types.h>

#include <functional>
#include <optional>
#include <string>

namespace logquake::scenario {

class ForkedQuery {
 public:
  explicit ForkedQuery(const std::function<std::string()>& compute);
  ForkedQuery(const ForkedQuery&) = delete;
  ForkedQuery& operator=(const ForkedQuery&) = delete;
  ~ForkedQuery();  // kills the copy if it is still running

  /// Never blocks. Nothing while the copy is running; an empty text if it failed.
  std::optional<std::string> poll();

 private:
  pid_t child_ = -1;
  int pipe_ = -1;
  std::string received_;
};

}  // namespace logquake::scenario
