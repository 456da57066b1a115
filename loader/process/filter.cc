#include "loader/process/filter.h"

#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <array>
#include <cstddef>
#include <vector>

#include "loader/base/host.h"

namespace logquake::loader {

extern "C" const char after_host_system_call[];

namespace {

constexpr std::array loader_calls{
    SYS_rt_sigreturn, SYS_read,     SYS_write,  SYS_arch_prctl, SYS_pread64,   SYS_lstat,
    SYS_mmap,         SYS_mprotect, SYS_munmap, SYS_close,      SYS_madvise,   SYS_pwrite64,
    SYS_mremap,       SYS_msync,    SYS_lseek,  SYS_getdents64, SYS_readlink,  SYS_fallocate,
    SYS_exit_group,   SYS_futex,    SYS_fstat,  SYS_getppid,    SYS_setitimer, SYS_recvmsg,
    SYS_dup2,         SYS_getpid};

// Calls that are allowed with one value of one argument.
struct RestrictedCall {
  unsigned number;
  unsigned argument;
  long value;
  long optional_bits = 0;
};
constexpr auto restricted_calls =
    std::to_array<RestrictedCall>({{SYS_open, 1, O_RDONLY},
                                   {SYS_clone, 0, host_copy_flags, CLONE_FILES},
                                   {SYS_setpgid, 0, 0},
                                   {SYS_prctl, 0, PR_SET_PDEATHSIG}});

}  // namespace

Support install_filter() {
  std::vector<sock_filter> rules;
  const auto load = [&](unsigned offset) {
    rules.push_back({BPF_LD | BPF_W | BPF_ABS, 0, 0, offset});
  };
  const auto decide = [&](unsigned action) { rules.push_back({BPF_RET, 0, 0, action}); };
  const auto require = [&](unsigned offset, long value, unsigned otherwise) {
    load(offset);
    rules.push_back({BPF_JMP | BPF_JEQ, 1, 0, static_cast<unsigned>(value)});
    decide(otherwise);
  };

  const auto own_call = word_cast<long>(&after_host_system_call);
  require(offsetof(seccomp_data, arch), AUDIT_ARCH_X86_64, SECCOMP_RET_KILL_PROCESS);
  require(offsetof(seccomp_data, instruction_pointer), own_call, SECCOMP_RET_TRAP);
  require(offsetof(seccomp_data, instruction_pointer) + 4, own_call >> 32, SECCOMP_RET_TRAP);
  load(offsetof(seccomp_data, nr));
  for (const unsigned call : loader_calls) {
    rules.push_back({BPF_JMP | BPF_JEQ, 0, 1, call});
    decide(SECCOMP_RET_ALLOW);
  }
  for (const auto& [number, argument, value, optional_bits] : restricted_calls) {
    rules.push_back({BPF_JMP | BPF_JEQ, 0, 5, number});  // skips the five rules that follow
    load(offsetof(seccomp_data, args) + argument * unsigned{sizeof(long)});
    rules.push_back({BPF_ALU | BPF_AND, 0, 0, ~static_cast<unsigned>(optional_bits)});
    rules.push_back({BPF_JMP | BPF_JEQ, 1, 0, static_cast<unsigned>(value)});
    decide(SECCOMP_RET_KILL_PROCESS);
    decide(SECCOMP_RET_ALLOW);
  }
  decide(SECCOMP_RET_KILL_PROCESS);

  const sock_fprog filter{static_cast<unsigned short>(rules.size()), rules.data()};
  if (host(SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV) != 0) return Support::no_tsc_trap;
  if (host(SYS_prctl, PR_SET_NO_NEW_PRIVS, 1) != 0 ||
      host(SYS_prctl, PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) != 0)
    return Support::no_seccomp;
  return Support::complete;
}

}  // namespace logquake::loader
