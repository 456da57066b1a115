// The loader as a child process, and the descriptors that it is given.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <utility>

#include "harness/programs/invocation.h"
#include "loader/protocol.h"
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

/// Whether a next start could differ from one with an empty volume.
bool has_lasting_files(const LoaderFd& volume);

/// The loader and the processes that it forks, which are all children of this one, in one process group. They are killed when this is destroyed, and when their parent dies.
class LoaderChild {
 public:
  static Result<LoaderChild> start(const LoaderInvocation& invocation, const LoaderFd& volume);

  LoaderChild(LoaderChild&& other) noexcept;
  ~LoaderChild();

  /// For a loader with `snapshot_argument`: hands over the first turn, and blocks until the start-up has ended.
  Status run_to_snapshot(const loader::FrameHeader& go);
  /// After that: a copy of the process, in a group of its own. It goes on with the first turn.
  Result<LoaderChild> fork_copy(const LoaderFd& volume, std::uint64_t seed) const;

  pid_t group() const { return id_; }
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
