// The program's file descriptors. None of them is a descriptor of the real process.
#pragma once

#include <poll.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstddef>
#include <memory>
#include <span>
#include <string_view>
#include <utility>

#include "loader/base/machine.h"

namespace logquake::loader {

inline constexpr int max_descriptors = 65536;  // the hard limit
inline constexpr std::size_t max_transfer_bytes = 64
                                                  << 20;  // of one call; the rest is a short count

enum class DescriptionKind { other, file, socket, epoll, timer, signals, inotify };

/// An open file description: what a descriptor and its duplicates refer to.
class Description {
 public:
  Description() = default;
  Description(const Description&) = delete;
  Description& operator=(const Description&) = delete;
  virtual ~Description() = default;

  virtual DescriptionKind kind() const { return DescriptionKind::other; }

  /// These two never block: they return -EAGAIN. The flags are those of recv() and send().
  virtual long read(std::span<char> /*to*/, int /*flags*/) { return -EINVAL; }
  virtual long write(std::string_view /*bytes*/, int /*flags*/) { return -EINVAL; }

  /// As poll() reports it.
  virtual unsigned readiness() const { return POLLIN | POLLOUT; }
  virtual long readable_bytes() const { return 0; }
  virtual long seek(long /*offset*/, int /*whence*/) { return -ESPIPE; }
  virtual struct stat status() const { return status_with_mode(0600); }

  /// Call it when the readiness may have changed.
  void notify();

  int open_flags = 0;
  int reference_count = 0;
  long change_count = 1;     // for edge-triggered epoll
  long receive_timeout = 0;  // zero: none
  long send_timeout = 0;

 protected:
  static struct stat status_with_mode(unsigned mode);
};

/// Descriptors, and messages that carry descriptors, own a description together.
class DescriptionReference {
 public:
  DescriptionReference() = default;
  explicit DescriptionReference(Description* description) : description_(description) {
    if (description_) ++description_->reference_count;
  }
  DescriptionReference(const DescriptionReference& other) : DescriptionReference(other.get()) {}
  DescriptionReference& operator=(DescriptionReference other) {
    std::swap(description_, other.description_);
    return *this;
  }
  ~DescriptionReference();

  Description* get() const { return description_; }

 private:
  Description* description_ = nullptr;
};

struct Descriptor {
  DescriptionReference description;
  bool closes_on_exec = false;
};

/// Returns the lowest free descriptor. The flags are those of open().
long add_descriptor(std::unique_ptr<Description> description, int flags);
/// Another descriptor for a description that has one already.
long share_description(Description& description, int flags, int lowest = 0);
long close_descriptor(int fd);
void close_descriptors(unsigned first, unsigned last);
void close_descriptors_on_exec();

/// Null if the descriptor is not open.
Description* description_at(int fd);

/// Null also if it is of another kind.
template <class T>
T* description_as(int fd) {
  auto* description = description_at(fd);
  return description && description->kind() == T::own_kind ? static_cast<T*>(description) : nullptr;
}

}  // namespace logquake::loader
