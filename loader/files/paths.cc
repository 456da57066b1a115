#include "loader/files/paths.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "loader/base/host.h"
#include "loader/base/text.h"
#include "loader/files/file.h"
#include "loader/files/generated_files.h"
#include "loader/files/system_files.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

constexpr int max_links_followed = 40;

Location location_of(Description& description) {
  if (description.kind() != DescriptionKind::file)
    return {.description = &description, .status = description.status()};
  auto location = static_cast<const File&>(description).location();
  location.status = description.status();
  return location;
}

class PathWalk {
 public:
  PathWalk(std::string path, bool follows_last) : follows_last_(follows_last) {
    restart_at(std::move(path));
  }

  Location walk() && {
    while (!rest_.empty() && at_.error == 0) {
      const bool needs_directory = rest_.find('/') != std::string_view::npos;
      const auto name = take_until(rest_, '/');
      if (name.empty() || name == ".") continue;
      if (name == "..") {
        restart_at(parent_path(at_.path) + "/");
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
    if (at_.error == 0 && at_.inode) at_.status = at_.inode->status();
    at_.is_vacant = at_.error == -ENOENT && rest_.find_first_not_of('/') == std::string_view::npos;
    return std::move(at_);
  }

 private:
  void restart_at(std::string path) {
    text_ = std::move(path.append(rest_));
    rest_ = text_;
    at_ = {.path = "/",
           .host_path = std::string(root_directory->host_path),
           .inode = root_directory,
           .status = {.st_mode = S_IFDIR}};
  }

  void follow_link(bool needs_directory) {
    if (++links_followed_ > max_links_followed) {
      at_.error = -ELOOP;
    } else if (at_.description && !needs_directory) {
      at_ = location_of(*at_.description);  // /proc/self/fd/N leads to files without a name, too
    } else {
      followed_host_link_ = !at_.inode && !at_.is_generated;
      const auto target = at_.link_target() + (needs_directory ? "/" : "");
      restart_at(target.starts_with('/') ? target : parent_path(at_.path) + "/" + target);
    }
  }

  void enter(std::string_view name) {
    const bool is_in_tmp = at_.path == "/tmp";
    append_name(at_.path, name);
    Inode* entry = at_.inode ? at_.inode->find(name) : nullptr;
    // A link among the program's files, such as node_modules, exposes its target.
    if (!entry && is_in_tmp && followed_host_link_ && image_root.empty())
      entry = expose_host_file(*at_.inode, at_.path);
    at_.inode = nullptr;
    if (name.size() > NAME_MAX) {
      at_.error = -ENAMETOOLONG;
    } else if (at_.is_generated || at_.path == "/proc" || at_.path == "/sys") {
      enter_generated_file();
    } else if (entry == &whiteout() || (!entry && at_.host_path.empty())) {
      at_.error = -ENOENT;
    } else if (entry) {
      enter_own_file(*entry);
    } else {
      append_name(at_.host_path, name);
      at_.error = host_status(at_.host_path, at_.status);
    }
  }

  void enter_own_file(Inode& inode) {
    at_.host_path = inode.host_path;
    at_.storage = inode.storage;
    if (S_ISDIR(inode.mode) || inode.host_path.empty()) {
      at_.inode = &inode;
      at_.status.st_mode = inode.mode;
    } else {
      at_.error = host_status(at_.host_path, at_.status);
    }
  }

  void enter_generated_file() {
    auto file = generated_file(at_.path);
    at_ = {.error = file.mode == 0 ? -ENOENT : 0,
           .path = std::move(at_.path),
           .description = file.description,
           .is_generated = true,
           .text = std::move(file.text)};
    at_.status = {.st_dev = 3,
                  .st_ino = identity_of(at_.path),
                  .st_nlink = 1,
                  .st_mode = file.mode,
                  .st_uid = user_id,
                  .st_gid = user_id,
                  .st_blksize = page_bytes};
  }

  static void append_name(std::string& path, std::string_view name) {
    if (path != "/") path.push_back('/');
    path.append(name);
  }

  std::string text_;
  std::string_view rest_;  // of text_
  bool follows_last_;
  bool followed_host_link_ = false;
  int links_followed_ = 0;
  Location at_;
};

}  // namespace

std::string Location::link_target() const {
  if (is_generated) return text;
  std::string target(PATH_MAX, '\0');
  target.resize(std::max(inode
                             ? inode->read(target, 0)
                             : host(SYS_readlink, host_path.c_str(), target.data(), target.size()),
                         0L));
  return target;
}

Location locate(int directory_fd, std::string_view path, int flags) {
  if (path.size() >= PATH_MAX) return {.error = -ENAMETOOLONG};
  if (path.empty() && !(flags & AT_EMPTY_PATH)) return {.error = -ENOENT};
  std::string start;
  if (!path.starts_with('/') && directory_fd == AT_FDCWD) {
    start = own_process().working_directory;
  } else if (!path.starts_with('/')) {
    if (!description_at(directory_fd)) return {.error = -EBADF};
    auto directory = location_of(*description_at(directory_fd));
    if (path.empty()) return directory;
    if (!directory.is_directory()) return {.error = -ENOTDIR};
    start = directory.path;
  }
  return PathWalk(std::move(start.append("/").append(path)), !(flags & AT_SYMLINK_NOFOLLOW)).walk();
}

std::vector<ListedFile> list_directory(const Location& directory) {
  std::vector<ListedFile> files;
  if (!directory.host_path.empty()) files = list_host_directory(directory.host_path);
  for (std::string_view names = directory.text; !names.empty();) {
    const auto name = take_until(names, '\n');
    files.push_back({std::string(name), DT_UNKNOWN, identity_of(child_path(directory.path, name))});
  }
  if (const auto* own = directory.inode) {
    std::erase_if(files, [own](const ListedFile& file) { return own->find(file.name); });
    for (const auto* entry = own->entries; entry; entry = entry->next) {
      if (entry->inode != &whiteout())
        files.push_back({entry->name.data(), static_cast<unsigned char>(IFTODT(entry->inode->mode)),
                         entry->inode->identity});
    }
  }
  std::ranges::sort(files, {}, &ListedFile::name);
  return files;
}

}  // namespace logquake::loader
