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

AddressSpace* fork_address_space() {
  constexpr auto refusal =
      "this computer refuses another process: check its memory and `ulimit -u`";
  if (!share_loader_state()) fail(refusal);
  auto copy = std::make_unique<AddressSpace>(own_space());
  copy->users = 0;
  copy->loaded = nullptr;
  const long simulator = host(SYS_getppid);
  const long id = host(SYS_clone, host_fork_flags, 0);
  if (id < 0) fail(refusal);
  if (id == 0) {
    // Until the baton arrives, the other process runs: nothing shared may be touched.
    host_state().space = copy.get();
    host(SYS_prctl, PR_SET_PDEATHSIG, SIGKILL);
    if (host(SYS_getppid) != simulator) exit_loader(1);
    start_watchdog_timer();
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
