#include "loader/files/file.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/text.h"
#include "loader/files/disk.h"
#include "loader/files/inotify.h"
#include "loader/files/page_cache.h"
#include "loader/process/instructions.h"
#include "loader/process/memory.h"
#include "loader/process/processes.h"

namespace logquake::loader {

namespace {

std::vector<std::string> reset_files;

// Users who deploy without containers expect their files to stay.
void notice_reset_file(const Location& file) {
  constexpr std::size_t most = 3;
  const auto& project = find_process(main_process_id)->working_directory;
  const bool is_indirect = (is_within(file.path, "/tmp") || is_within(file.path, "/run")) &&
                           (project == "/tmp" || !is_within(file.path, project));
  if (file.storage != Storage::container || is_indirect || reset_files.size() == most ||
      std::ranges::count(reset_files, file.path) > 0)
    return;
  emit(FrameKind::outside_volumes, 0, 0, reset_files.emplace_back(file.path));
}

}  // namespace

File::File(Location location) : location_(std::move(location)), reference_(inode()) {
  const auto mode = location_.status.st_mode;
  if (inode() || location_.is_generated || S_ISDIR(mode) || S_ISLNK(mode)) return;
  host_fd_ =
      S_ISREG(mode)
          ? host(SYS_open, location_.host_path.c_str(), O_RDONLY)
          : refuse("open of " + path() + " (a device, pipe or socket of this computer)", EACCES);
  open_error_ = std::min(host_fd_, 0L);
}

File::~File() {
  if (host_fd_ >= 0) host(SYS_close, host_fd_);
  if (is_open_for_writing()) report_file_event(location_, IN_CLOSE_WRITE);
}

long File::read(std::span<char> to, int /*flags*/) {
  const long count = read_at(to, position_);
  if (count > 0) position_ += count;
  return count;
}

long File::write(std::string_view bytes, int /*flags*/) {
  if (open_flags & O_APPEND) position_ = status().st_size;
  const long count = write_at(bytes, position_);
  if (count > 0) position_ += count;
  return finish_write(count);
}

long File::seek(long offset, int whence) {
  if (whence == SEEK_CUR) offset += position_;
  if (whence == SEEK_END) offset += status().st_size;
  if (whence == SEEK_DATA || whence == SEEK_HOLE) {  // as on a file system that hides its holes
    if (offset >= status().st_size) return -ENXIO;
    if (whence == SEEK_HOLE) offset = status().st_size;
  }
  if (offset < 0 || whence > SEEK_HOLE) return -EINVAL;
  return position_ = offset;
}

long File::read_at(std::span<char> to, long offset) const {
  call_cost = Cost::free;
  if (location_.is_directory()) return -EISDIR;
  if (offset < 0) return -EINVAL;
  if (location_.is_generated)
    return offset < std::ssize(location_.text) ? location_.text.copy(to.data(), to.size(), offset)
                                               : 0;
  return inode() ? inode()->read(to, offset)
                 : host(SYS_pread64, host_fd_, to.data(), to.size(), offset);
}

long File::write_at(std::string_view bytes, long offset) const {
  if (!is_open_for_writing()) return -EBADF;
  if (offset < 0) return -EINVAL;
  if (const long error = begin_disk_write(inode()->storage, path())) return error;
  if (!std::exchange(has_written_, true)) notice_reset_file(location_);
  before_write(*inode(), offset, std::ssize(bytes));
  report_file_event(location_, IN_MODIFY);
  return inode()->write(bytes, offset);
}

long File::resize(long size) const {
  begin_file_change(inode()->storage);
  before_resize(*inode(), size);
  report_file_event(location_, IN_MODIFY);
  return inode()->resize(size);
}

long File::finish_write(long count) const {
  return count > 0 && (open_flags & O_DSYNC) ? sync_to_disk(*inode(), path(), count) : count;
}

// The directory may have been copied up since it was opened.
void File::load_listing() {
  const auto now = inode() ? location_ : locate(AT_FDCWD, path());
  listing_ = list_directory(now.error == 0 ? now : Location{});
  listing_.insert(listing_.begin(), {{".", DT_DIR, status().st_ino}, {"..", DT_DIR, 1}});
}

long File::list(std::span<char> to) {
  if (!location_.is_directory()) return -ENOTDIR;
  if (position_ == 0) load_listing();
  std::size_t filled = 0;
  for (; position_ < std::ssize(listing_); ++position_) {
    const auto& [name, type, identity] = listing_[position_];
    const auto size =
        static_cast<unsigned short>((offsetof(dirent64, d_name) + name.size() + 8) / 8 * 8);
    if (filled + size > to.size()) return filled > 0 ? static_cast<long>(filled) : -EINVAL;
    dirent64 entry{identity, position_ + 1, size, type, {}};
    name.copy(entry.d_name, sizeof entry.d_name - 1);
    filled += bytes_of(entry).copy(&to[filled], size);
  }
  return filled;
}

long File::map(long address, long size, int protection, int flags, long offset) const {
  if (!inode()) {
    const long mapped = map_memory(address, size, protection, flags, host_fd_, offset);
    if (mapped >= 0 && (protection & PROT_EXEC) && base_name(path()).starts_with("libstdc++.so"))
      trap_hardware_random(mapped, std::min(size, status().st_size - offset), protection);
    return mapped;
  }
  if (flags & MAP_SHARED) {
    if ((protection & PROT_WRITE) && !is_open_for_writing()) return -EACCES;
    if (is_open_for_writing() && inode()->storage == Storage::volume) {
      settle_every_frame();
      watch_contents(*inode());
    }
  }
  return map_inode(address, size, protection, flags, *inode(), offset);
}

}  // namespace logquake::loader
