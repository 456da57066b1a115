#include "loader/files/generated_files.h"

#include <sys/resource.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "loader/base/machine.h"
#include "loader/base/text.h"
#include "loader/files/file.h"
#include "loader/process/memory.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

using std::to_string;

/// A file has a fixed text, or a function that makes it.
template <class... Subject>
struct FileRule {
  std::string_view path;
  std::string_view text;
  std::string (*make)(const Subject&...) = nullptr;
  unsigned type = S_IFREG;
};

constexpr long clock_tick = 10 * millisecond;
constexpr std::string_view mount_table =
    "overlay / overlay rw 0 0\ndata /data ext4 rw 0 0\nshm /dev/shm tmpfs rw 0 0\n";

std::string for_each_processor(std::string_view before, std::string_view after) {
  std::string text;
  for (int each = 0; each < machine.processors; ++each)
    text.append(before).append(to_string(each)).append(after);
  return text;
}

std::string processor_range() {
  return machine.processors == 1 ? "0\n" : "0-" + to_string(machine.processors - 1) + "\n";
}

std::string random_uuid() {
  std::string text = "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx\n";
  for (char& digit : text) {
    if (digit == 'x') digit = "0123456789abcdef"[machine.entropy.next() % 16];
  }
  return text;
}

constexpr auto machine_files = std::to_array<FileRule<>>({
    {"proc/cpuinfo",
     {},
     [] {
       return for_each_processor("processor\t: ",
                                 "\nmodel name\t: simulated\ncpu MHz\t\t: 1000.000\n\n");
     }},
    {"proc/filesystems", "\text4\nnodev\ttmpfs\nnodev\toverlay\n"},
    {"proc/loadavg", "0.00 0.00 0.00 1/1 2\n"},
    {"proc/meminfo",
     "MemTotal: 2097152 kB\nMemFree: 1048576 kB\nMemAvailable: 1048576 kB\nBuffers: 0 kB\n"
     "Cached: 0 kB\nActive: 1048576 kB\nInactive: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\n"
     "Shmem: 0 kB\nSlab: 0 kB\nSReclaimable: 0 kB\n"},
    {"proc/mounts", mount_table},
    {"proc/net/dev",
     "Inter-|Receive|Transmit\n face |bytes packets|bytes packets\n"
     "  eth0: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n"},
    {"proc/net/netstat", "IpExt: InOctets OutOctets\nIpExt: 0 0\n"},
    {"proc/self", {}, [] { return to_string(own_process().id); }, S_IFLNK},
    {"proc/stat",
     {},
     [] {
       return "cpu  0 0 0 0 0 0 0 0 0 0\n" + for_each_processor("cpu", " 0 0 0 0 0 0 0 0 0 0\n") +
              "btime " + to_string(machine.wall_offset / second) + "\n";
     }},
    {"proc/sys/kernel/random/boot_id", "01234567-89ab-4def-8123-456789abcdef\n"},
    {"proc/sys/kernel/random/uuid", {}, random_uuid},
    {"proc/sys/net/core/somaxconn", "4096\n"},
    {"proc/sys/vm/overcommit_memory", "1\n"},
    {"proc/thread-self",
     {},
     [] { return to_string(own_process().id) + "/task/" + to_string(current->id); },
     S_IFLNK},
    {"proc/uptime", {}, [] { return to_string(machine.now / second) + ".00 0.00\n"; }},
    {"proc/version", "Linux version 5.15.0 #1\n"},
    {"sys/devices/system/cpu/online", {}, processor_range},
    {"sys/devices/system/cpu/possible", {}, processor_range},
});

std::string name_of(const Process& process) {
  const auto first = std::ranges::find(threads, &process, &Thread::process);
  return first == threads.end() ? std::string(base_name(process.executable))
                                : (*first)->name.data();
}

std::string state_of(const Process& process) {
  if (process.is_zombie()) return "Z";
  if (process.is_stopped) return "T";
  return &process == &own_process() ? "R" : "S";
}

std::string thread_count_of(const Process& process) {
  return to_string(std::ranges::count(threads, &process, &Thread::process));
}

std::string stat_line(const Process& process) {
  return to_string(process.id) + " (" + name_of(process) + ") " + state_of(process) + " " +
         to_string(process.parent) + " " + to_string(process.group) + " " +
         to_string(process.session) + " 0 -1 0 0 0 0 0 0 0 0 0 20 0 " + thread_count_of(process) +
         " 0 " + to_string(process.started / clock_tick) +
         " 268435456 16384 0 0 0 0 0 0 0 0 0 0 0 0 0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n";
}

std::string status_lines(const Process& process) {
  return "Name:\t" + name_of(process) + "\nState:\t" + state_of(process) + "\nTgid:\t" +
         to_string(process.id) + "\nPid:\t" + to_string(process.id) + "\nPPid:\t" +
         to_string(process.parent) +
         "\nUid:\t1000\t1000\t1000\t1000\nGid:\t1000\t1000\t1000\t1000\nVmSize:\t262144 kB\n"
         "VmRSS:\t65536 kB\nVmData:\t65536 kB\nThreads:\t" +
         thread_count_of(process) +
         "\nvoluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n";
}

std::string limit_lines(const Process& process) {
  const auto& files = process.limits[RLIMIT_NOFILE];
  return "Max open files            " + to_string(files.rlim_cur) + "                 " +
         to_string(files.rlim_max) + "                 files\n";
}

static_assert(stack_top == 0x4fffc0000000 && stack_bytes == 8 << 20, "as /proc/self/maps says");
constexpr std::string_view stack_mapping =
    "4fffbf800000-4fffc0000000 rw-p 00000000 00:00 0 [stack]\n";

constexpr auto process_files = std::to_array<FileRule<Process>>({
    {"cgroup", "0::/\n"},
    {"cmdline", {}, [](const Process& process) { return process.command_line; }},
    {"comm", {}, [](const Process& process) { return name_of(process) + "\n"; }},
    {"cwd", {}, [](const Process& process) { return process.working_directory; }, S_IFLNK},
    {"environ", {}, [](const Process& process) { return process.environment; }},
    {"exe", {}, [](const Process& process) { return process.executable; }, S_IFLNK},
    {"io", "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\n"},
    {"limits", {}, limit_lines},
    {"maps", stack_mapping},
    {"mountinfo", "1 0 0:1 / / rw - overlay overlay rw\n"},
    {"mounts", mount_table},
    {"smaps", stack_mapping},
    {"stat", {}, stat_line},
    {"statm", "65536 16384 0 0 0 0 0\n"},
    {"status", {}, status_lines},
});

// A directory exists if a rule is below it. The rules are sorted, so equal entries are neighbours.
GeneratedFile apply_rules(const auto& rules, std::string_view path, const auto&... subject) {
  GeneratedFile directory;
  std::string_view last_entry;
  for (const auto& rule : rules) {
    if (rule.path == path)
      return {rule.type | 0444U, rule.make ? rule.make(subject...) : std::string(rule.text)};
    if (!path.empty() && !is_within(rule.path, path)) continue;
    auto below = rule.path.substr(path.empty() ? 0 : path.size() + 1);
    const auto entry = take_until(below, '/');
    directory.mode = S_IFDIR | 0555;
    if (std::exchange(last_entry, entry) != entry) directory.text.append(entry).push_back('\n');
  }
  return directory;
}

GeneratedFile descriptor_file(const Process& process, std::string_view name) {
  const auto& descriptors = process.descriptors;
  if (name.empty()) {
    GeneratedFile directory{S_IFDIR | 0500};
    for (std::size_t fd = 0; fd < descriptors.size(); ++fd) {
      if (descriptors[fd].description.get()) directory.text += to_string(fd) + "\n";
    }
    return directory;
  }
  const auto fd = parse_number(name);
  auto* description = fd < descriptors.size() ? descriptors[fd].description.get() : nullptr;
  if (!description || name != to_string(fd)) return {};
  std::string target = description->kind() == DescriptionKind::socket ? "socket:[1]" : "pipe:[1]";
  if (description->kind() == DescriptionKind::file)
    target = static_cast<File*>(description)->path();
  return {S_IFLNK | 0700, target, description};
}

GeneratedFile process_file(const Process& process, std::string_view path) {
  auto rest = path;
  const auto first = take_until(rest, '/');
  if (first == "fd") return descriptor_file(process, rest);
  if (first != "task") {
    auto file = apply_rules(process_files, path, process);
    if (path.empty()) file.text += "fd\ntask\n";
    return file;
  }
  if (!rest.empty()) {
    const auto* thread = find_thread(static_cast<int>(parse_number(take_until(rest, '/'))));
    return thread && thread->process == &process ? process_file(process, rest) : GeneratedFile{};
  }
  GeneratedFile directory{S_IFDIR | 0555};
  for (const auto& thread : threads) {
    if (thread->process == &process) directory.text += to_string(thread->id) + "\n";
  }
  return directory;
}

}  // namespace

GeneratedFile generated_file(std::string_view path) {
  path.remove_prefix(1);
  auto rest = path;
  if (take_until(rest, '/') == "proc") {
    if (const auto id = static_cast<int>(parse_number(take_until(rest, '/'))); id != 0) {
      // Programs write to /proc/1/fd/1 to reach the container's log.
      const auto* process = find_process(id == init_process_id ? main_process_id : id);
      return process ? process_file(*process, rest) : GeneratedFile{};
    }
  }
  auto file = apply_rules(machine_files, path);
  if (path == "proc") {
    for (const auto& process : processes) file.text += to_string(process->id) + "\n";
  }
  return file;
}

}  // namespace logquake::loader
