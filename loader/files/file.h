// An open file or directory, of the machine or of the host. The host's are only ever read.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "loader/files/host_files.h"
#include "loader/files/paths.h"
#include "loader/io/descriptors.h"

namespace logquake::loader {

class File final : public Description {
 public:
  static constexpr auto own_kind = DescriptionKind::file;

  /// The location must exist. Ask open_error() afterwards.
  explicit File(Location location);
  ~File() override;

  long open_error() const { return open_error_; }
  const Location& location() const { return location_; }
  const std::string& path() const { return location_.path; }
  std::string& path() { return location_.path; }
  Inode* inode() const { return location_.inode; }
  bool is_open_for_writing() const { return (open_flags & O_ACCMODE) != O_RDONLY; }

  DescriptionKind kind() const override { return own_kind; }
  struct stat status() const override {
    return inode() ? inode()->status() : location_.status;
  }
  long readable_bytes() const override { return std::max(status().st_size - position_, 0L); }
  long read(std::span<char> to, int flags) override;
  long write(std::string_view bytes, int flags) override;
  long seek(long offset, int whence) override;

  long read_at(std::span<char> to, long offset) const;
  long write_at(std::string_view bytes, long offset) const;
  long resize(long size) const;

  /// Call it with the result of a write: with O_SYNC or O_DSYNC, the call blocks until that is durable.
  long finish_write(long count) const;

  /// As getdents64, sorted by name.
  long list(std::span<char> to);

  /// As mmap.
  long map(long address, long size, int protection, int flags, long offset) const;

 private:
  void load_listing();

  Location location_;
  InodeReference reference_;
  long open_error_ = 0;
  long host_fd_ = -1;  // only for a regular file of the host
  long position_ = 0;  // in a directory, an index into listing_
  mutable bool has_written_ = false;
  std::vector<ListedFile> listing_;
};

}  // namespace logquake::loader
