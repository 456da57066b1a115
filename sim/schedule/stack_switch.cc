// Making stacks, and leaving them by a call.
#include "sim/schedule/stack_switch.h"

#include <cstdlib>

#include "sim/schedule/stack_jump.h"

namespace logquake::sim::detail {
namespace {

namespace context = boost::context::detail;

struct Start {
  void (*entry)(void*);
  void* argument;
};

// Runs on the new stack: learns what to do, goes back to make_stack(), and does it when it is
// switched to.
void enter(context::transfer_t transfer) {
  const Start start = *static_cast<const Start*>(transfer.data);
  context::jump_fcontext(transfer.fctx, nullptr);
  start.entry(start.argument);
  std::abort();  // entries never return
}

}  // namespace

void* make_stack(std::byte* top, std::size_t size, void (*entry)(void*), void* argument) {
  Start start{entry, argument};
  return context::jump_fcontext(context::make_fcontext(top, size, &enter), &start).fctx;
}

void switch_stack(void** from, void* to) { jump_stack(from, to); }

}  // namespace logquake::sim::detail
