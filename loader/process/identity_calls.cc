// What the program learns about its process and machine: one user, one processor, 2 GiB of memory.
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>

#include "loader/base/calls.h"
#include "loader/base/machine.h"
#include "loader/io/descriptors.h"
#include "loader/process/memory.h"

namespace logquake::loader {
namespace {

long sys_getrlimit(int resource, rlimit* limit) {
  rlim_t value = RLIM_INFINITY;
  if (resource == RLIMIT_STACK) value = stack_bytes;
  if (resource == RLIMIT_NOFILE) value = max_descriptors;
  if (resource == RLIMIT_CORE) value = 0;
  if (limit) *limit = {value, value};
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
  info->procs = 1;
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

long sys_prctl(int option, char* name) {
  if (option == PR_GET_NAME) *name = '\0';
  return option == PR_GET_NAME || option == PR_SET_NAME || option == PR_SET_PDEATHSIG ||
                 option == PR_SET_DUMPABLE
             ? 0
             : -EINVAL;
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
  *processors = 1;
  return sizeof *processors;
}

}  // namespace

void install_identity_calls() {
  handle(SYS_getrandom, [](char* to, std::size_t size) {
    return machine.entropy.fill({to, size});
  });
  handle(SYS_getrlimit, sys_getrlimit);
  handle(SYS_prlimit64, [](int, int resource, const rlimit*, rlimit* old) {
    return sys_getrlimit(resource, old);
  });
  handle(SYS_uname, sys_uname);
  handle(SYS_sysinfo, sys_sysinfo);
  handle(SYS_getrusage, sys_getrusage);
  handle(SYS_times, sys_times);
  handle(SYS_prctl, sys_prctl);
  handle(SYS_getcpu, sys_getcpu);
  handle(SYS_sched_getaffinity, sys_sched_getaffinity);
  handle(SYS_sched_getparam, [](int, int* priority) { return *priority = 0; });
  handle(SYS_getpriority, [] { return 20; });  // the kernel's encoding of nice 0
  handle(SYS_getppid, [] { return 1; });
  for (const int call : {SYS_getpid, SYS_getpgrp, SYS_getpgid, SYS_getsid, SYS_setsid})
    handle(call, [] { return process_id; });
  for (const int call : {SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid})
    handle(call, [] { return user_id; });
  for (const int call : {SYS_getresuid, SYS_getresgid}) handle(call, sys_getresuid);
  for (const int call : {SYS_setuid, SYS_setgid})
    handle(call, [](int id) { return id == user_id ? 0 : -EPERM; });
  for (const int call :
       {SYS_getgroups, SYS_setpgid, SYS_setrlimit, SYS_setpriority, SYS_set_robust_list,
        SYS_sched_setaffinity, SYS_sched_setparam, SYS_sched_getscheduler, SYS_sched_setscheduler,
        SYS_sched_get_priority_min, SYS_sched_get_priority_max})
    handle(call, [] { return 0; });
}

}  // namespace logquake::loader
