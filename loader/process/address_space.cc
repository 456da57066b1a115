#include "loader/process/address_space.h"

#include <linux/futex.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <atomic>
#include <csignal>
#include <memory>

#include "loader/base/channel.h"
#include "loader/base/runtime.h"
#include "loader/process/filter.h"
#include "loader/process/watchdog.h"

namespace logquake::loader {
namespace {

void await_baton(AddressSpace& space) {
  while (std::atomic_ref(space.baton).exchange(0) == 0)
    host(SYS_futex, &space.baton, FUTEX_WAIT, 0, 0);
}

}  // namespace

long fork_real_process(long flags) {
  const long simulator = host(SYS_getppid);
  if (const long id = host(SYS_clone, flags, 0)) return id;
  host(SYS_prctl, PR_SET_PDEATHSIG, SIGKILL);
  if (host(SYS_getppid) != simulator) exit_loader(1);
  start_watchdog_timer();
  return 0;
}

AddressSpace* fork_address_space() {
  end_start_up();
  constexpr auto refusal =
      "this computer refuses another process: check its memory and `ulimit -u`";
  if (!share_loader_state()) fail(refusal);
  auto copy = std::make_unique<AddressSpace>(own_space());
  copy->users = 0;
  copy->loaded = nullptr;
  const long id = fork_real_process(host_fork_flags);
  if (id < 0) fail(refusal);
  if (id == 0) {
    // Until the baton arrives, the other process runs: nothing shared may be touched.
    host_state().space = copy.get();
    await_baton(*copy);
  }
  return copy.release();
}

void pass_baton(AddressSpace& to) {
  auto* own = &own_space();
  const bool is_unused = own->users == 0;
  if (is_unused) delete own;
  std::atomic_ref(to.baton).store(1);
  host(SYS_futex, &to.baton, FUTEX_WAKE, 1);
  if (is_unused) exit_loader(0);
  await_baton(*own);
}

}  // namespace logquake::loader
