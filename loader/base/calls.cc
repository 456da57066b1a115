#include "loader/base/calls.h"

#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <string_view>

#include "loader/base/channel.h"
#include "loader/base/text.h"

namespace logquake::loader {
namespace {

// Calls that kernels may lack, so that runtimes probe for them and fall back. The same holds for all calls that are newer than the table of names.
constexpr std::array optional_calls{SYS_rseq,
                                    SYS_statx,
                                    SYS_pkey_alloc,
                                    SYS_capget,
                                    SYS_get_mempolicy,
                                    SYS_set_mempolicy,
                                    SYS_mbind,
                                    SYS_copy_file_range,
                                    SYS_preadv2,
                                    SYS_pwritev2,
                                    SYS_sched_getattr,
                                    SYS_perf_event_open,
                                    SYS_io_setup,
                                    SYS_process_vm_readv,
                                    SYS_kcmp,
                                    SYS_name_to_handle_at,
                                    SYS_get_robust_list,
                                    SYS_ioprio_get,
                                    SYS_keyctl,
                                    SYS_adjtimex,
                                    SYS_clock_adjtime};

// In the order of their numbers on x86-64.
constexpr std::string_view call_names =
    "read write open close stat fstat lstat poll lseek mmap mprotect munmap brk rt_sigaction "
    "rt_sigprocmask rt_sigreturn ioctl pread64 pwrite64 readv writev access pipe select "
    "sched_yield mremap msync mincore madvise shmget shmat shmctl dup dup2 pause nanosleep "
    "getitimer alarm setitimer getpid sendfile socket connect accept sendto recvfrom sendmsg "
    "recvmsg shutdown bind listen getsockname getpeername socketpair setsockopt getsockopt clone "
    "fork vfork execve exit wait4 kill uname semget semop semctl shmdt msgget msgsnd msgrcv msgctl "
    "fcntl flock fsync fdatasync truncate ftruncate getdents getcwd chdir fchdir rename mkdir "
    "rmdir creat link unlink symlink readlink chmod fchmod chown fchown lchown umask gettimeofday "
    "getrlimit getrusage sysinfo times ptrace getuid syslog getgid setuid setgid geteuid getegid "
    "setpgid getppid getpgrp setsid setreuid setregid getgroups setgroups setresuid getresuid "
    "setresgid getresgid getpgid setfsuid setfsgid getsid capget capset rt_sigpending "
    "rt_sigtimedwait rt_sigqueueinfo rt_sigsuspend sigaltstack utime mknod uselib personality "
    "ustat statfs fstatfs sysfs getpriority setpriority sched_setparam sched_getparam "
    "sched_setscheduler sched_getscheduler sched_get_priority_max sched_get_priority_min "
    "sched_rr_get_interval mlock munlock mlockall munlockall vhangup modify_ldt pivot_root _sysctl "
    "prctl arch_prctl adjtimex setrlimit chroot sync acct settimeofday mount umount2 swapon "
    "swapoff reboot sethostname setdomainname iopl ioperm create_module init_module delete_module "
    "get_kernel_syms query_module quotactl nfsservctl getpmsg putpmsg afs_syscall tuxcall security "
    "gettid readahead setxattr lsetxattr fsetxattr getxattr lgetxattr fgetxattr listxattr "
    "llistxattr flistxattr removexattr lremovexattr fremovexattr tkill time futex "
    "sched_setaffinity sched_getaffinity set_thread_area io_setup io_destroy io_getevents "
    "io_submit io_cancel get_thread_area lookup_dcookie epoll_create epoll_ctl_old epoll_wait_old "
    "remap_file_pages getdents64 set_tid_address restart_syscall semtimedop fadvise64 timer_create "
    "timer_settime timer_gettime timer_getoverrun timer_delete clock_settime clock_gettime "
    "clock_getres clock_nanosleep exit_group epoll_wait epoll_ctl tgkill utimes vserver mbind "
    "set_mempolicy get_mempolicy mq_open mq_unlink mq_timedsend mq_timedreceive mq_notify "
    "mq_getsetattr kexec_load waitid add_key request_key keyctl ioprio_set ioprio_get inotify_init "
    "inotify_add_watch inotify_rm_watch migrate_pages openat mkdirat mknodat fchownat futimesat "
    "newfstatat unlinkat renameat linkat symlinkat readlinkat fchmodat faccessat pselect6 ppoll "
    "unshare set_robust_list get_robust_list splice tee sync_file_range vmsplice move_pages "
    "utimensat epoll_pwait signalfd timerfd_create eventfd fallocate timerfd_settime "
    "timerfd_gettime accept4 signalfd4 eventfd2 epoll_create1 dup3 pipe2 inotify_init1 preadv "
    "pwritev rt_tgsigqueueinfo perf_event_open recvmmsg fanotify_init fanotify_mark prlimit64 "
    "name_to_handle_at open_by_handle_at clock_adjtime syncfs sendmmsg setns getcpu "
    "process_vm_readv process_vm_writev kcmp finit_module sched_setattr sched_getattr renameat2 "
    "seccomp getrandom memfd_create kexec_file_load bpf execveat userfaultfd membarrier mlock2 "
    "copy_file_range preadv2 pwritev2 pkey_mprotect pkey_alloc pkey_free statx io_pgetevents rseq ";

std::array<void*, 5> fault_recovery;  // the size that __builtin_setjmp requires
volatile bool is_in_handler = false;

long refuse_call(unsigned long number) {
  if (number > SYS_rseq || std::ranges::count(optional_calls, static_cast<int>(number)) > 0)
    return -ENOSYS;
  auto names = call_names;
  for (; number > 0; --number) take_until(names, ' ');
  return refuse(take_until(names, ' '), ENOSYS);
}

}  // namespace

long dispatch(unsigned long number, const CallArguments& arguments) {
  if (number >= call_handlers.size() || !call_handlers[number].invoke) return refuse_call(number);
  if (__builtin_setjmp(fault_recovery.data()) != 0) return -EFAULT;
  const auto& handler = call_handlers[number];
  call_cost = handler.cost;
  is_in_handler = true;
  const long result = handler.invoke(handler.function, arguments);
  is_in_handler = false;
  return result;
}

void forget_running_call() { is_in_handler = false; }

[[gnu::noinline]] void abandon_faulting_call() {
  if (!is_in_handler) return;
  is_in_handler = false;
  __builtin_longjmp(fault_recovery.data(), 1);
}

}  // namespace logquake::loader
