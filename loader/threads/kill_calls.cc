// The system calls that send signals. They reach only the machine's own processes.
#include <sys/syscall.h>

#include <cerrno>
#include <csignal>

#include "loader/base/calls.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

long sys_kill(int id, int number) {
  const auto& own = own_process();
  if (id == init_process_id) return 0;  // process 1 ignores signals
  const auto is_target = [&](const Process& process) {
    if (id > 0) return process.id == id;
    return id == -1 ? &process != &own : process.group == (id == 0 ? own.group : -id);
  };
  long result = -ESRCH;
  for (const auto& process : processes) {
    if (is_target(*process)) result = send_signal(*process, number, {SI_USER, own.id});
  }
  return result;
}

long sys_tkill(int id, int number) {
  auto* thread = find_thread(id);
  return thread ? send_signal(*thread->process, number, {SI_TKILL, own_process().id}, thread)
                : -ESRCH;
}

long sys_sigqueueinfo(int id, int number, const siginfo_t* info) {
  auto* process = find_process(id);
  if (!process) return -ESRCH;
  return send_signal(*process, number,
                     {info->si_code, own_process().id, word_cast<long>(info->si_ptr)});
}

}  // namespace

void install_kill_calls() {
  handle(SYS_kill, sys_kill);
  handle(SYS_tkill, sys_tkill);
  handle(SYS_tgkill, [](int, int id, int number) { return sys_tkill(id, number); });
  handle(SYS_rt_sigqueueinfo, sys_sigqueueinfo);
  handle(SYS_rt_tgsigqueueinfo, [](int, int id, int number) { return sys_tkill(id, number); });
}

}  // namespace logquake::loader
