// What the program learns about its process and machine: one user, 2 GiB of memory.
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "loader/base/calls.h"
#include "loader/base/machine.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

// Only the limit on open files has an effect.
long sys_prlimit(int id, unsigned resource, const rlimit* limit, rlimit* old) {
  auto* process = find_process(id);
  if (!process) return -ESRCH;
  if (resource >= process->limits.size() || (limit && limit->rlim_cur > limit->rlim_max))
    return -EINVAL;
  const auto before = process->limits[resource];
  if (limit && limit->rlim_max > before.rlim_max) return -EPERM;
  if (limit) process->limits[resource] = *limit;
  if (old) *old = before;
  return 0;
}

long sys_uname(utsname* names) {
  *names = {"Linux", "", "5.15.0", "#1", "x86_64", ""};
  machine.name.copy(names->nodename, sizeof names->nodename - 1);
  return 0;
}

long sys_sysinfo(struct sysinfo* info) {
  std::memset(info, 0, sizeof *info);
  info->uptime = machine.now / second;
  info->totalram = 2L << 30;
  info->freeram = 1L << 30;
  info->procs = static_cast<unsigned short>(processes.size());
  info->mem_unit = 1;
  return 0;
}

long sys_getrusage(int /*who*/, rusage* usage) {
  *usage = {.ru_utime = to_timeval(machine.cpu_time)};
  return 0;
}

long sys_times(tms* times) {
  constexpr long tick = 10 * millisecond;
  if (times) *times = {.tms_utime = machine.cpu_time / tick};
  return machine.now / tick;
}

long sys_prctl(int option, char* argument) {
  auto& name = current->name;
  switch (option) {
    case PR_GET_NAME:
      std::ranges::copy(name, argument);
      return 0;
    case PR_SET_NAME:
      name = {};
      std::string_view(argument).copy(name.data(), name.size() - 1);
      return 0;
    case PR_SET_PDEATHSIG:
      own_process().parent_death_signal = static_cast<int>(word_cast<long>(argument));
      return 0;
    case PR_SET_DUMPABLE:
    case PR_SET_CHILD_SUBREAPER:
    case PR_SET_NO_NEW_PRIVS:
      return 0;
    default:
      return -EINVAL;
  }
}

// -1 leaves an id as it is.
long set_ids(int real, int effective, int saved) {
  for (const int id : {real, effective, saved}) {
    if (id != -1 && id != user_id) return -EPERM;
  }
  return 0;
}

long sys_getcpu(int* processor, int* node) {
  if (processor) *processor = 0;
  if (node) *node = 0;
  return 0;
}

long sys_getresuid(int* real, int* effective, int* saved) {
  *real = *effective = *saved = user_id;
  return 0;
}

long sys_sched_getaffinity(int /*thread*/, unsigned size, std::uint64_t* processors) {
  if (size < sizeof *processors) return -EINVAL;
  *processors = (std::uint64_t{1} << machine.processors) - 1;
  return sizeof *processors;
}

}  // namespace

void install_identity_calls() {
  handle(SYS_getrandom, [](char* to, std::size_t size) {
    return machine.entropy.fill({to, size});
  });
  handle(SYS_prlimit64, sys_prlimit);
  handle(SYS_getrlimit,
         [](unsigned resource, rlimit* old) { return sys_prlimit(0, resource, nullptr, old); });
  handle(SYS_setrlimit,
         [](unsigned resource, rlimit* limit) { return sys_prlimit(0, resource, limit, nullptr); });
  handle(SYS_uname, sys_uname);
  handle(SYS_sysinfo, sys_sysinfo);
  handle(SYS_getrusage, sys_getrusage);
  handle(SYS_times, sys_times);
  handle(SYS_prctl, sys_prctl);
  handle(SYS_getcpu, sys_getcpu);
  handle(SYS_sched_getaffinity, sys_sched_getaffinity);
  handle(SYS_sched_getparam, [](int, int* priority) { return *priority = 0; });
  handle(SYS_getpriority, [] { return 20; });  // the kernel's encoding of nice 0
  for (const int call : {SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid})
    handle(call, [] { return user_id; });
  for (const int call : {SYS_getresuid, SYS_getresgid}) handle(call, sys_getresuid);
  for (const int call : {SYS_setuid, SYS_setgid})
    handle(call, [](int id) { return set_ids(id, id, id); });
  for (const int call : {SYS_setreuid, SYS_setregid})
    handle(call, [](int real, int effective) { return set_ids(real, effective, -1); });
  for (const int call : {SYS_setresuid, SYS_setresgid}) handle(call, set_ids);
  for (const int call : {SYS_setgroups, SYS_capset, SYS_unshare, SYS_chroot, SYS_mount})
    handle(call, [] { return -EPERM; });
  for (const int call :
       {SYS_getgroups, SYS_ioprio_set, SYS_personality, SYS_setpriority, SYS_set_robust_list,
        SYS_sched_setaffinity, SYS_sched_setparam, SYS_sched_getscheduler, SYS_sched_setscheduler,
        SYS_sched_get_priority_min, SYS_sched_get_priority_max})
    handle(call, [] { return 0; });
}

}  // namespace logquake::loader
