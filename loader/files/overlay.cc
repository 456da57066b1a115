#include "loader/files/overlay.h"

#include <fcntl.h>
#include <sys/inotify.h>
#include <sys/stat.h>

#include <cerrno>
#include <string>
#include <utility>
#include <vector>

#include "loader/base/text.h"
#include "loader/files/disk.h"
#include "loader/files/file.h"
#include "loader/files/inotify.h"
#include "loader/files/journal.h"
#include "loader/files/page_cache.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

Location own_parent_of(const Location& location) {
  auto parent = locate(AT_FDCWD, parent_path(location.path));
  parent.error = copy_up(parent);
  return parent;
}

long copy_contents(const Location& from, Inode& to) {
  if (S_ISLNK(to.mode)) return to.write(from.link_target(), 0);
  const File file(from);
  if (const long error = file.open_error()) return error;
  std::vector<char> buffer(1 << 16);
  for (;;) {
    long count = file.read_at(buffer, to.size);
    before_write(to, to.size, count > 0 ? count : 0);
    if (count > 0) count = to.write({buffer.data(), static_cast<std::size_t>(count)}, to.size);
    if (count <= 0) return count;
  }
}

// Linux would refuse the rename between file systems, and the caller would copy.
void move_to_storage(Inode& inode, Storage storage) {
  if (&inode == &whiteout() || std::exchange(inode.storage, storage) == storage) return;
  if (storage == Storage::volume && S_ISREG(inode.mode)) watch_contents(inode);
  for (const auto* entry = inode.entries; entry; entry = entry->next)
    move_to_storage(*entry->inode, storage);
}

}  // namespace

long copy_up(Location& location, bool with_contents) {
  if (location.error != 0 || location.inode) return location.error;
  if (location.is_generated || location.path.empty()) return -EROFS;
  const auto parent = own_parent_of(location);
  if (parent.error != 0) return parent.error;
  const InodeReference copy(new_inode(location.status.st_mode, location.storage));
  if (!copy.get()) return volume_full();
  copy->identity = location.status.st_ino;
  if (location.is_directory()) {
    copy->host_path = stored_text(location.host_path);
  } else if (const long error = with_contents ? copy_contents(location, *copy.get()) : 0;
             error < 0) {
    return error;
  }
  flush_pages(*copy.get());
  // No power loss undoes this, and the program sees no change.
  const long parent_modified = parent.inode->modified;
  if (const long error = parent.inode->set_entry(base_name(location.path), copy.get()))
    return error;
  parent.inode->modified = parent_modified;
  copy->modified = nanoseconds(location.status.st_mtim);
  location.inode = copy.get();
  location.host_path = copy->host_path;
  return 0;
}

long create_at(Location& location, unsigned mode) {
  if (!location.is_vacant) return location.error != 0 ? location.error : -EEXIST;
  // The JVM manages without its counters for jstat.
  if (location.path == "/tmp/hsperfdata_user") return -EACCES;
  if (const long error = begin_disk_write(location.storage, location.path)) return error;
  const InodeReference inode(new_inode(mode & ~own_process().creation_mask, location.storage));
  if (!inode.get()) return volume_full();
  if (const long error = link_at(location, *inode.get())) return error;
  location = {.path = std::move(location.path),
              .inode = inode.get(),
              .storage = inode->storage,
              .status = inode->status()};
  report_file_event(location, IN_CREATE);
  return 0;
}

long link_at(const Location& location, Inode& inode) {
  const auto parent = own_parent_of(location);
  if (parent.error != 0) return parent.error;
  // A hard link does not take a file out of its volume.
  if (parent.inode->storage == Storage::volume || S_ISDIR(inode.mode))
    move_to_storage(inode, parent.inode->storage);
  return change_entry(*parent.inode, base_name(location.path), &inode);
}

long unlink_at(const Location& location, bool joins_previous) {
  const auto parent = own_parent_of(location);
  if (parent.error != 0) return parent.error;
  const auto name = base_name(location.path);
  struct stat below {};
  const bool covers_host_file =
      !parent.host_path.empty() && host_status(child_path(parent.host_path, name), below) == 0;
  return change_entry(*parent.inode, name, covers_host_file ? &whiteout() : nullptr,
                      joins_previous);
}

void follow_rename(const std::string& from, const std::string& to) {
  const auto update = [&](std::string& path) {
    if (is_within(path, from)) path.replace(0, from.size(), to);
  };
  for (const auto& process : processes) {
    update(process->working_directory);
    for (const auto& descriptor : process->descriptors) {
      auto* description = descriptor.description.get();
      if (description && description->kind() == DescriptionKind::file)
        update(static_cast<File*>(description)->path());
    }
  }
}

}  // namespace logquake::loader
