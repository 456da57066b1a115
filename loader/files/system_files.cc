#include "loader/files/system_files.h"

#include <sys/stat.h>

#include <array>
#include <csignal>
#include <string>
#include <string_view>

#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/base/text.h"
#include "loader/files/volume.h"
#include "loader/process/memory.h"

namespace logquake::loader {
namespace {

struct SystemFile {
  std::string_view path;
  std::string_view text;
};

static_assert(stack_top == 0x4fffc0000000 && stack_bytes == 8 << 20, "as /proc/self/maps says");

constexpr auto fixed_files = std::to_array<SystemFile>({
    {"/etc/gai.conf", ""},
    {"/etc/group", "user:x:1000:\n"},
    {"/etc/host.conf", ""},
    {"/etc/ld.so.preload", ""},
    {"/etc/machine-id", "0123456789abcdef0123456789abcdef\n"},
    {"/etc/nsswitch.conf", "hosts: files dns\npasswd: files\ngroup: files\n"},
    {"/etc/passwd", "user:x:1000:1000::/data:/bin/sh\n"},
    {"/etc/resolv.conf", "nameserver 127.0.0.53\n"},
    {"/etc/timezone", "Etc/UTC\n"},
    {"/proc/cpuinfo", "processor\t: 0\nmodel name\t: simulated\ncpu MHz\t\t: 1000.000\n\n"},
    {"/proc/loadavg", "0.00 0.00 0.00 1/1 2\n"},
    {"/proc/meminfo", "MemTotal: 2097152 kB\nMemFree: 1048576 kB\nMemAvailable: 1048576 kB\n"},
    {"/proc/mounts", "root / ext4 ro 0 0\ndata /data ext4 rw 0 0\ntmp /tmp ext4 rw 0 0\n"},
    {"/proc/self/limits",
     "Max open files            4096                 4096                 files\n"},
    {"/proc/self/maps", "4fffbf800000-4fffc0000000 rw-p 00000000 00:00 0 [stack]\n"},
    {"/proc/self/stat",
     "2 (program) R 1 2 2 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 0 268435456 16384 0 0 0 0 0 0 0 0 0 0 0 "
     "0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n"},
    {"/proc/self/statm", "65536 16384 0 0 0 0 0\n"},
    {"/proc/self/status", "Name:\tprogram\nPid:\t2\nVmSize:\t262144 kB\nVmRSS:\t65536 kB\n"},
    {"/proc/stat", "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nbtime 0\n"},
    {"/sys/devices/system/cpu/online", "0\n"},
    {"/sys/devices/system/cpu/possible", "0\n"},
});

constexpr auto fixed_links = std::to_array<SystemFile>({
    {"/dev/fd", "/proc/self/fd"},
    {"/dev/random", "urandom"},
    {"/dev/shm", "/tmp"},
    {"/dev/stdin", "null"},
    {"/etc/localtime", "/usr/share/zoneinfo/Etc/UTC"},
    {"/proc/2", "self"},
    {"/proc/self/fd/0", "/dev/stdin"},
    {"/proc/self/fd/1", "/dev/stdout"},
    {"/proc/self/fd/2", "/dev/stderr"},
    {"/proc/self/mounts", "/proc/mounts"},
    {"/var/tmp", "/tmp"},
});

// Creates it, and the directories above it, unless they exist.
Inode& system_inode(std::string_view path, unsigned mode) {
  const auto above = path.substr(0, path.rfind('/'));
  const bool is_mount_point = above.empty() || above == "/etc" || above == "/var";
  auto& directory = is_mount_point ? mount_points() : system_inode(above, S_IFDIR | 0555);
  const auto name = is_mount_point ? path : base_name(path);
  if (auto* existing = directory.find(name)) return *existing;
  auto* inode = new_inode(mode);
  if (!inode || directory.link(name, *inode) != 0) fail("/data is full");
  inode->is_writable = false;
  return *inode;
}

void write_system_file(SystemFile file, unsigned mode = S_IFREG | 0444) {
  auto& inode = system_inode(file.path, mode);
  inode.resize(0);
  inode.write(file.text, 0);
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

}  // namespace

void create_system_files() {
  for (const auto& file : fixed_files) write_system_file(file);
  for (const auto& link : fixed_links) write_system_file(link, S_IFLNK | 0777);
  write_system_file({"/etc/hosts", hosts_file()});
  write_system_file({"/etc/hostname", std::string(machine.name) + "\n"});
  system_inode("/run", S_IFDIR | 0555);
  system_inode("/tmp", S_IFDIR | 01777).is_writable = true;
  system_inode("/dev/null", S_IFCHR | 0666).device = Device::null;
  system_inode("/dev/stdout", S_IFCHR | 0666).device = Device::standard_output;
  system_inode("/dev/stderr", S_IFCHR | 0666).device = Device::standard_error;
  system_inode("/dev/urandom", S_IFCHR | 0666).device = Device::random;
  system_inode("/dev/zero", S_IFCHR | 0666).device = Device::zero;
}

void describe_process(std::string_view executable, std::string_view command_line) {
  write_system_file({"/proc/self/exe", executable}, S_IFLNK | 0777);
  write_system_file({"/proc/self/cmdline", command_line});
}

}  // namespace logquake::loader
