// A program for the tests in harness/programs. Its argument names the case to run under the loader.
#pragma once

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <map>
#include <string>
#include <string_view>

namespace logquake::guest {

using Cases = std::map<std::string, void (*)()>;

Cases child_cases();
Cases disk_cases();
Cases file_cases();
Cases io_cases();
Cases process_cases();
Cases socket_cases();

inline void require(bool holds, const char* file = __builtin_FILE(), int line = __builtin_LINE()) {
  if (holds) return;
  std::printf("%s:%d: failed, errno %d\n", file, line, errno);
  std::exit(1);
}

inline bool fails_with(int error, long result) { return result == -1 && errno == error; }

inline long clock_ms(int clock = CLOCK_MONOTONIC) {
  timespec now{};
  clock_gettime(clock, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1'000'000;
}

/// Allows for the microseconds that calls take.
inline bool has_taken(long ms, long since) {
  const long taken = clock_ms() - since;
  return taken == ms || taken == ms + 1;
}

inline bool put(int fd, std::string_view text) {
  return write(fd, text.data(), text.size()) == std::ssize(text);
}

inline std::string take(int fd) {
  std::string text(4096, '\0');
  const long count = read(fd, text.data(), text.size());
  return count < 0 ? "error" : text.substr(0, count);
}

inline int create(const char* path) { return open(path, O_RDWR | O_CREAT, 0644); }
inline std::string content(const char* path) { return take(open(path, O_RDONLY)); }

/// Runs the function in a child process, which then exits with 0.
template <class Function>
pid_t in_child(Function function) {
  std::fflush(nullptr);
  const pid_t id = fork();
  require(id >= 0);
  if (id > 0) return id;
  function();
  std::fflush(nullptr);
  _exit(0);
}

inline int status_of(pid_t child, int options = 0) {
  int status = -1;
  require(waitpid(child, &status, options) == child);
  return status;
}

}  // namespace logquake::guest
