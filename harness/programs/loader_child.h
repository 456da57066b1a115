// The loader as a child process, and the descriptors that it is given.
#pragma once

#include <sys/types.h>

#include <utility>

#include "harness/programs/invocation.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// Owns a descriptor, whose number is above those that the loader expects.
class LoaderFd {
 public:
  /// Takes over `fd`, which is negative after a failed call.
  explicit LoaderFd(int fd);
  LoaderFd(LoaderFd&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
  ~LoaderFd();

  int get() const { return fd_; }

 private:
  int fd_;
};

/// An empty volume for one machine. It is only in memory, so a killed worker leaves nothing behind.
Result<LoaderFd> create_volume();

Result<LoaderFd> copy_volume(const LoaderFd& volume);

/// The loader and the processes that it forks, which are all children of this one, in one process group. They are killed when this is destroyed, and when their parent dies.
class LoaderChild {
 public:
  static Result<LoaderChild> start(const LoaderInvocation& invocation, const LoaderFd& volume);

  LoaderChild(LoaderChild&& other) noexcept;
  ~LoaderChild();

  int channel() const { return channel_.get(); }

  /// Blocks until the first of them has ended, and returns its status as waitpid() does.
  int wait();

  /// Collects those that have ended. Returns the signal that killed one, or zero.
  int reap();

 private:
  LoaderChild(pid_t id, LoaderFd channel);

  pid_t id_;  // of the group; zero once it is empty
  pid_t parent_;
  LoaderFd channel_;
};

}  // namespace logquake::scenario
