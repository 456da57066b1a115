#include "loader/files/file.h"

#include <dirent.h>
#include <fcntl.h>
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

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/text.h"
#include "loader/launch.h"
#include "loader/process/instructions.h"
#include "loader/process/memory.h"

namespace logquake::loader {

File::File(Location location) : location_(std::move(location)) {
  if (inode()) {
    ++inode()->open_count;
  } else if (location_.is_directory() || S_ISREG(location_.status.st_mode)) {
    host_fd_ = host(SYS_open, path().c_str(), O_RDONLY);
  } else {
    host_fd_ = refuse("open of " + path() + " (a device, pipe or socket of this computer)", EACCES);
  }
}

File::~File() {
  if (inode()) {
    --inode()->open_count;
    inode()->free_if_unused();
  } else if (host_fd_ >= 0) {
    host(SYS_close, host_fd_);
  }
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
  return count;
}

long File::seek(long offset, int whence) {
  if (whence == SEEK_CUR) offset += position_;
  if (whence == SEEK_END) offset += status().st_size;
  if (offset < 0 || whence > SEEK_END) return -EINVAL;
  return position_ = offset;
}

long File::read_at(std::span<char> to, long offset) const {
  call_cost = Cost::free;
  if (location_.is_directory()) return -EISDIR;
  if (offset < 0) return -EINVAL;
  return inode() ? inode()->read(to, offset)
                 : host(SYS_pread64, host_fd_, to.data(), to.size(), offset);
}

long File::write_at(std::string_view bytes, long offset) const {
  if (!is_open_for_writing()) return -EBADF;
  if (offset < 0) return -EINVAL;
  begin_file_change();
  return inode()->write(bytes, offset);
}

void File::load_listing() {
  listing_.clear();
  if (inode()) {
    for (const auto* entry = inode()->entries; entry; entry = entry->next)
      listing_.push_back(
          {entry->name.data(), static_cast<unsigned char>(IFTODT(entry->inode->mode))});
    for (const auto& exposed : exposed_paths) {
      if (is_within(exposed, path()))
        listing_.push_back({std::string(base_name(exposed)), DT_UNKNOWN});
    }
  } else {
    listing_ = list_host_directory(host_fd_, path());
  }
  for (const char* name : {".", ".."}) listing_.push_back({name, DT_DIR});
  std::ranges::sort(listing_, {}, &ListedFile::name);
}

long File::list(std::span<char> to) {
  if (!location_.is_directory()) return -ENOTDIR;
  if (position_ == 0) load_listing();
  std::size_t filled = 0;
  for (; position_ < std::ssize(listing_); ++position_) {
    const auto& [name, type] = listing_[position_];
    const auto size =
        static_cast<unsigned short>((offsetof(dirent64, d_name) + name.size() + 8) / 8 * 8);
    if (filled + size > to.size()) return filled > 0 ? static_cast<long>(filled) : -EINVAL;
    dirent64 entry{static_cast<ino_t>(position_ + 1), position_ + 1, size, type, {}};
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
  if (offset < 0) return -EINVAL;
  if (flags & MAP_SHARED) {
    if ((protection & PROT_WRITE) && !is_open_for_writing()) return -EACCES;
    if (is_open_for_writing()) settle_every_frame();
  }
  ++inode()->open_count;
  return map_memory(address, size, protection, flags, volume_fd, inode()->extent() + offset);
}

}  // namespace logquake::loader
