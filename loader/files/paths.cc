#include "loader/files/paths.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <string>
#include <string_view>
#include <utility>

#include "loader/base/channel.h"
#include "loader/base/host.h"
#include "loader/base/text.h"
#include "loader/files/file.h"
#include "loader/files/host_files.h"

namespace logquake::loader {
namespace {

constexpr int max_links_followed = 40;

// It and its ancestors are known to be directories of the host, which saves most calls to lstat.
std::string last_host_directory;

class PathWalk {
 public:
  PathWalk(std::string path, bool follows_last)
      : text_(std::move(path)), rest_(text_), follows_last_(follows_last) {}

  Location walk() && {
    while (!rest_.empty() && at_.error == 0) {
      const bool needs_directory = rest_.find('/') != std::string_view::npos;
      const auto name = take_until(rest_, '/');
      if (name.empty() || name == ".") continue;
      if (name == "..") {
        restart_at(directory_above() + "/");
        continue;
      }
      enter(name);
      if (at_.error != 0) break;
      if (S_ISLNK(at_.status.st_mode) && (needs_directory || follows_last_)) {
        follow_link(needs_directory);
      } else if (needs_directory && !at_.is_directory()) {
        at_.error = -ENOTDIR;
      }
    }
    if (at_.path.empty()) at_.path = "/";
    if (at_.error == 0 && at_.status.st_ino == 0) at_.error = host_status(at_.path, at_.status);
    at_.is_vacant = at_.error == -ENOENT && rest_.find_first_not_of('/') == std::string_view::npos;
    return std::move(at_);
  }

 private:
  std::string directory_above() const { return at_.path.substr(0, at_.path.rfind('/')); }

  void restart_at(std::string path) {
    text_ = std::move(path.append(rest_));
    rest_ = text_;
    at_ = {};
  }

  void follow_link(bool needs_directory) {
    if (++links_followed_ > max_links_followed) {
      at_.error = -ELOOP;
      return;
    }
    followed_host_link_ = !at_.inode;
    const auto target = at_.link_target() + (needs_directory ? "/" : "");
    restart_at(target.starts_with('/') ? target : directory_above() + "/" + target);
  }

  void enter(std::string_view name) {
    const bool may_be_mount_point = at_.path.empty() || at_.path == "/etc" || at_.path == "/var";
    at_.path.append("/").append(name);
    at_.parent = at_.inode;
    if (at_.parent) at_.inode = at_.parent->find(name);
    if (may_be_mount_point) at_.inode = mount_points().find(at_.path);
    if (name.size() > NAME_MAX) {
      at_.error = -ENAMETOOLONG;
    } else if (at_.inode) {
      at_.status = at_.inode->status();
    } else if (at_.parent && !is_exposed()) {
      at_.error = -ENOENT;
    } else {
      enter_host_file();
    }
  }

  void enter_host_file() {
    at_.parent = nullptr;
    if (is_within(last_host_directory, at_.path)) {
      at_.status = {.st_mode = S_IFDIR};
      return;
    }
    at_.error = host_status(at_.path, at_.status);
    if (at_.error == 0 && at_.is_directory()) last_host_directory = at_.path;
  }

  // A link among the program's files, such as node_modules, exposes its target.
  bool is_exposed() {
    if (std::ranges::count(exposed_paths, at_.path) > 0) return true;
    if (!followed_host_link_ || directory_above() != "/tmp" ||
        host_status(at_.path, at_.status) != 0)
      return false;
    exposed_paths.push_back(at_.path);
    return true;
  }

  std::string text_;
  std::string_view rest_;  // of text_
  bool follows_last_;
  bool followed_host_link_ = false;
  int links_followed_ = 0;
  Location at_;
};

Location locate_descriptor(int fd) {
  const auto* description = description_at(fd);
  if (!description) return {.error = -EBADF};
  const auto* file = description_as<File>(fd);
  return {.path = file ? file->path() : "",
          .inode = file ? file->inode() : nullptr,
          .status = description->status()};
}

}  // namespace

std::string Location::link_target() const {
  std::string target(PATH_MAX, '\0');
  target.resize(std::max(inode ? inode->read(target, 0)
                               : host(SYS_readlink, path.c_str(), target.data(), target.size()),
                         0L));
  return target;
}

Location locate(int directory_fd, std::string_view path, int flags) {
  if (path.size() >= PATH_MAX) return {.error = -ENAMETOOLONG};
  if (path.empty() && !(flags & AT_EMPTY_PATH)) return {.error = -ENOENT};
  std::string start;
  if (!path.starts_with('/') && directory_fd == AT_FDCWD) {
    start = working_directory;
  } else if (!path.starts_with('/')) {
    auto directory = locate_descriptor(directory_fd);
    if (path.empty() || directory.error != 0) return directory;
    if (!directory.is_directory()) return {.error = -ENOTDIR};
    start = directory.path;
  }
  return PathWalk(std::move(start.append("/").append(path)), !(flags & AT_SYMLINK_NOFOLLOW)).walk();
}

long create_at(Location& location, unsigned mode) {
  if (!location.is_vacant) return location.error != 0 ? location.error : -EEXIST;
  if (!location.can_change_entry()) return refuse_write(location);
  // The JVM manages without its counters for jstat. Their mapped file would slow every send.
  if (location.path == "/tmp/hsperfdata_user") return -EACCES;
  begin_file_change();
  location.inode = new_inode(mode & ~creation_mask);
  if (!location.inode) return volume_full();
  location.status = location.inode->status();
  return location.error = location.parent->link(base_name(location.path), *location.inode);
}

void follow_rename(const std::string& from, const std::string& to) {
  const auto update = [&](std::string& path) {
    if (is_within(path, from)) path.replace(0, from.size(), to);
  };
  update(working_directory);
  for (int fd = 0; fd < max_descriptors; ++fd) {
    if (auto* file = description_as<File>(fd)) update(file->path());
  }
}

long refuse_write(const Location& location) {
  const std::string_view path = location.path;
  const bool is_optional = path.empty() || is_within(path, "/proc") || is_within(path, "/sys") ||
                           is_within(path, "/dev") || is_within(path, "/var/lib/libuuid") ||
                           path.find("/__pycache__") != std::string_view::npos;
  if (is_optional) return -EROFS;
  return refuse("write to " + location.path +
                    " (this computer's files are read-only: write to a new path in /data or /tmp)",
                EROFS);
}

}  // namespace logquake::loader
