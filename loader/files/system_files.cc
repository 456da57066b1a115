#include "loader/files/system_files.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/base/text.h"
#include "loader/files/file.h"
#include "loader/files/overlay.h"
#include "loader/files/paths.h"

namespace logquake::loader {
namespace {

struct SystemFile {
  std::string_view path;
  std::string_view text;
  bool extends_image = false;  // its scripts and servers look up their own accounts
};

constexpr auto fixed_files = std::to_array<SystemFile>({
    {"/etc/gai.conf", ""},
    {"/etc/group", "user:x:1000:\n", true},
    {"/etc/host.conf", ""},
    {"/etc/ld.so.preload", ""},
    {"/etc/machine-id", "0123456789abcdef0123456789abcdef\n"},
    {"/etc/nsswitch.conf", "hosts: files dns\npasswd: files\ngroup: files\n"},
    {"/etc/passwd", "user:x:1000:1000::/data:/bin/sh\n", true},
    {"/etc/resolv.conf", "nameserver 127.0.0.53\n"},
    {"/etc/timezone", "Etc/UTC\n"},
});

constexpr auto fixed_links = std::to_array<SystemFile>({
    {"/dev/fd", "/proc/self/fd"},
    {"/dev/random", "urandom"},
    {"/dev/stdin", "/proc/self/fd/0"},
    {"/dev/stdout", "/proc/self/fd/1"},
    {"/dev/stderr", "/proc/self/fd/2"},
    {"/etc/localtime", "/usr/share/zoneinfo/Etc/UTC"},
});

Inode& required_inode(unsigned mode, Storage storage) {
  auto* inode = new_inode(mode, storage);
  if (!inode) fail("the program's volumes hold too many files");
  return *inode;
}

Location ensure_directory(std::string_view path);

// Not journalled: each start does it again.
Inode& attach(std::string_view path, Inode& inode) {
  const auto parent = ensure_directory(parent_path(path));
  if (path == "/" || parent.inode->set_entry(base_name(path), &inode) != 0)
    fail("cannot mount anything at " + std::string(path));
  return inode;
}

// As `mkdir -p`. The location has an inode.
Location ensure_directory(std::string_view path) {
  auto location = locate(AT_FDCWD, path);
  if (location.error == -ENOENT) {
    attach(path, required_inode(S_IFDIR | 0755, location.storage));
    location = locate(AT_FDCWD, path);
  }
  if (copy_up(location) != 0 || !location.is_directory())
    fail(std::string(path) + " is not a directory");
  return location;
}

std::string lines_in_image(std::string_view path) {
  if (image_root.empty()) return {};
  const auto location = locate(AT_FDCWD, path);
  if (location.error != 0 || !S_ISREG(location.status.st_mode)) return {};
  std::string text(std::min(location.status.st_size, 1L << 20), '\0');
  File(location).read_at(text, 0);
  return text.empty() || text.ends_with('\n') ? text : text + "\n";
}

bool is_folder_of_image(std::string_view path) {
  if (image_root.empty()) return false;
  const auto location = locate(AT_FDCWD, path);
  return location.error == 0 && location.is_directory();
}

void add_system_file(SystemFile file, unsigned mode = S_IFREG | 0644) {
  auto text = file.extends_image ? lines_in_image(file.path) : std::string();
  attach(file.path, required_inode(mode, Storage::memory)).write(text.append(file.text), 0);
}

std::string hosts_file() {
  std::string text;
  for (const auto& [name, address] : machine.hosts) {
    for (const int shift : {24, 16, 8, 0})
      text.append(std::to_string(address >> shift & 0xff)).append(shift > 0 ? "." : " ");
    text.append(name).append("\n");
  }
  return text;
}

Inode* stand_in_for(const std::string& host_path) {
  struct stat status {};
  if (host_status(host_path, status) != 0) return nullptr;
  auto& inode = required_inode(status.st_mode, Storage::container);
  inode.host_path = stored_text(host_path);
  inode.identity = status.st_ino;
  inode.modified = nanoseconds(status.st_mtim);
  return &inode;
}

// As a named volume of Docker, it starts with the files that are at its path.
void mount_named_volume(std::string_view path, const std::string& number) {
  const auto location = locate(AT_FDCWD, path);
  if (location.error == 0 && !location.is_directory())
    fail("the volume " + std::string(path) + " is a file: name its folder in `volumes`");
  if (location.storage == Storage::volume) {
    ensure_directory(path);
    return;
  }
  auto* root = volume_roots().find(number);
  if (!root) {
    root = &required_inode(S_IFDIR | 0755, Storage::volume);
    if (location.error == 0) root->host_path = stored_text(location.host_path);
    volume_roots().set_entry(number, root);
  }
  attach(location.error == 0 ? location.path : path, *root);
}

}  // namespace

std::string create_system_files(std::string_view mounts, std::string_view working_directory) {
  if (mounts.starts_with("/\n")) {
    take_until(mounts, '\n');
    image_root = take_until(mounts, '\n');
  }
  root_directory = stand_in_for(image_root.empty() ? "/" : std::string(image_root));
  if (!root_directory) fail("the unpacked image was deleted from the cache");
  root_directory->open_count = 1;
  for (const auto* path : {"/dev", "/dev/shm"})
    attach(path, required_inode(S_IFDIR | 01777, Storage::memory));
  for (const auto* path : {"/data", "/run", "/tmp"}) {
    if (!is_folder_of_image(path))
      attach(path, required_inode(S_IFDIR | 01777, Storage::container));
  }
  for (const auto& file : fixed_files) add_system_file(file);
  for (const auto& link : fixed_links) add_system_file(link, S_IFLNK | 0777);
  add_system_file({"/etc/hosts", hosts_file()});
  add_system_file({"/etc/hostname", std::string(machine.name) + "\n"});
  const auto add_device = [](std::string_view path, Device device) {
    attach(path, required_inode(S_IFCHR | 0666, Storage::memory)).device = device;
  };
  add_device("/dev/null", Device::null);
  add_device("/dev/urandom", Device::random);
  add_device("/dev/zero", Device::zero);

  for (int volumes = 0; !mounts.empty();) {
    const auto path = take_until(mounts, '\n');
    const std::string source(take_until(mounts, '\n'));
    if (source.empty()) {
      mount_named_volume(path, std::to_string(volumes++));
    } else if (auto* inode = stand_in_for(source)) {
      attach(path, *inode);
    } else {
      fail("cannot mount " + source + ": it does not exist");
    }
  }
  return ensure_directory(working_directory).path;
}

void add_memory_file(std::string_view path, std::string_view text) {
  add_system_file({path, text});
}

Inode* expose_host_file(Inode& directory, const std::string& path) {
  auto* inode = stand_in_for(path);
  return inode && directory.set_entry(base_name(path), inode) == 0 ? inode : nullptr;
}

}  // namespace logquake::loader
