// Waiting for children, and process groups and sessions.
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <csignal>

#include "loader/base/calls.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

struct ChildChange {
  long result;  // the child's id, zero, -errno or call_blocked
  int status = 0;
};

bool is_wanted(int status, int options) {
  if (WIFCONTINUED(status)) return (options & WCONTINUED) != 0;
  return (options & (WIFSTOPPED(status) ? WSTOPPED : WEXITED)) != 0;
}

ChildChange wait_for_child(int type, int id, int options, rusage* usage) {
  if (usage) *usage = {};
  if (type == P_PGID && id == 0) id = own_process().group;
  bool has_child = false;
  for (const auto& child : processes) {
    if (child->parent != own_process().id ||
        (type != P_ALL && id != (type == P_PID ? child->id : child->group)))
      continue;
    has_child = true;
    if (!child->wait_status || !is_wanted(*child->wait_status, options)) continue;
    const ChildChange change{child->id, *child->wait_status};
    if (options & WNOWAIT) return change;
    child->wait_status.reset();
    if (child->is_zombie()) reap(*child);
    return change;
  }
  if (!has_child) return {-ECHILD};
  return {options & WNOHANG ? 0 : block(ThreadState::on_child, never)};
}

long sys_wait4(int id, int* status, int options, rusage* usage) {
  int type = id > 0 ? P_PID : P_PGID;
  if (id == -1) type = P_ALL;
  const auto change = wait_for_child(type, id < 0 ? -id : id, options | WEXITED, usage);
  if (change.result > 0 && status) *status = change.status;
  return change.result;
}

SignalOrigin origin_of(const ChildChange& change) {
  const int id = static_cast<int>(change.result);
  const int status = change.status;
  if (WIFCONTINUED(status)) return {CLD_CONTINUED, id, SIGCONT};
  if (WIFSTOPPED(status)) return {CLD_STOPPED, id, WSTOPSIG(status)};
  if (WIFSIGNALED(status)) return {CLD_KILLED, id, WTERMSIG(status)};
  return {CLD_EXITED, id, WEXITSTATUS(status)};
}

long sys_waitid(int type, int id, siginfo_t* info, int options, rusage* usage) {
  if (type != P_ALL && type != P_PID && type != P_PGID) return -EINVAL;
  const auto change = wait_for_child(type, id, options, usage);
  if (change.result < 0) return change.result;
  if (info) *info = change.result > 0 ? signal_info(SIGCHLD, origin_of(change)) : siginfo_t{};
  return 0;
}

long sys_setpgid(int id, int group) {
  auto* process = find_process(id);
  if (!process || (process != &own_process() && process->parent != own_process().id)) return -ESRCH;
  if (group < 0) return -EINVAL;
  if (group == 0) group = process->id;
  const bool exists = std::ranges::any_of(processes, [&](const auto& member) {
    return member->group == group && member->session == process->session;
  });
  if (group != process->id && !exists) return -EPERM;
  process->group = group;
  return 0;
}

long sys_setsid() {
  auto& process = own_process();
  return process.session = process.group = process.id;
}

template <auto field>
long field_of_process(int id) {
  const auto* process = find_process(id);
  return process ? process->*field : -ESRCH;
}

}  // namespace

void install_child_calls() {
  handle(SYS_wait4, sys_wait4);
  handle(SYS_waitid, sys_waitid);
  handle(SYS_getpid, [] { return own_process().id; });
  handle(SYS_getppid, [] { return own_process().parent; });
  handle(SYS_getpgrp, [] { return own_process().group; });
  handle(SYS_getpgid, field_of_process<&Process::group>);
  handle(SYS_getsid, field_of_process<&Process::session>);
  handle(SYS_setpgid, sys_setpgid);
  handle(SYS_setsid, sys_setsid);
}

}  // namespace logquake::loader
