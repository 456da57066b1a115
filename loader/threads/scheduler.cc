#include "loader/threads/scheduler.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <ctime>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/process/processes.h"
#include "loader/process/traps.h"
#include "loader/threads/signals.h"
#include "loader/threads/timer.h"

namespace logquake::loader {
namespace {

// Chosen: a thread that makes this many calls without blocking is polling. Its calls then take longer, so that what it waits for happens after a bearable number of them.
constexpr long polling_calls = 20'000;
constexpr long polling_call_time = 100 * microsecond;
constexpr long calls_per_time_slice = 256;

RandomStream schedule_random;
std::uint64_t calls_per_switch = 1;
long free_calls_in_a_row = 0;
std::vector<Thread*> runnable;

long limited_call_time = 0;
long busy_until = 0;  // when a machine at the limited rate would have made all calls so far

// Retries without a back-off block between their calls, so they do not count as polling.
void keep_to_call_rate() {
  constexpr long burst = second;
  busy_until = std::max(busy_until, machine.now) + limited_call_time;
  machine.now = std::max(machine.now, busy_until - burst);
}

// Fills `runnable`, and returns the earliest deadline that is not over.
long collect_runnable() {
  long next_deadline = Timer::expire_due();
  runnable.clear();
  for (const auto& thread : threads) {
    if (thread->process->is_killed()) {
      thread->state = ThreadState::ready;
    } else if (thread->process->is_stopped) {
      continue;
    } else if (thread->state >= ThreadState::on_io) {
      if (thread->call.deadline > machine.now) {
        next_deadline = std::min(next_deadline, thread->call.deadline);
        continue;
      }
      if (thread->state == ThreadState::on_io) {
        thread->state = ThreadState::retrying;
      } else {
        complete_call(*thread, thread->state == ThreadState::on_futex ? -ETIMEDOUT : 0);
      }
    }
    runnable.push_back(thread.get());
  }
  return next_deadline;
}

void choose_thread() {
  for (long deadline = collect_runnable(); runnable.empty(); deadline = collect_runnable())
    wait_while_idle(deadline);
  current = runnable[schedule_random.next() % runnable.size()];
}

void load_vector_registers() {
  auto* previous = std::exchange(own_space().loaded, current);
  if (previous == current) return;
  if (previous)
    previous->vector_registers.assign(live_vector_registers.begin(), live_vector_registers.end());
  std::ranges::copy(current->vector_registers, live_vector_registers.begin());
}

// When the baton comes back, another process has made a thread of this one `current`.
void switch_to_chosen_thread() {
  for (;; choose_thread()) {
    if (own_process().space != &own_space()) pass_baton(*own_process().space);
    if (current->state == ThreadState::retrying) attempt_call();
    if (current->state == ThreadState::ready) break;
  }
  limit_turn();
  load_vector_registers();
}

}  // namespace

void seed_machine(std::uint64_t seed) {
  RandomStream seeds{seed};
  machine.entropy.state = seeds.next();
  schedule_random.state = seeds.next();
  constexpr std::array rates{4, 16, 64, 256};
  calls_per_switch = rates[schedule_random.next() % rates.size()];
}

void limit_call_rate(long calls_per_second) {
  limited_call_time = calls_per_second > 0 ? second / calls_per_second : 0;
}

void attempt_call() {
  const auto& in = current->registers;
  const long result = dispatch(
      in[REG_RAX], {in[REG_RDI], in[REG_RSI], in[REG_RDX], in[REG_R10], in[REG_R8], in[REG_R9]});
  if (result != call_blocked && result != registers_replaced) complete_call(*current, result);
}

void schedule() {
  const bool can_continue = current->state == ThreadState::ready && !own_process().is_stopped;
  free_calls_in_a_row = call_cost == Cost::free && can_continue ? free_calls_in_a_row + 1 : 0;
  if (free_calls_in_a_row > 0 && free_calls_in_a_row < polling_calls) return limit_turn();

  machine.cpu_time += microsecond;
  machine.now += ++current->calls_without_rest < polling_calls ? microsecond : polling_call_time;
  keep_to_call_rate();
  limit_turn();
  if (can_continue && current->calls_without_rest % calls_per_time_slice != 0 &&
      schedule_random.next() % calls_per_switch != 0)
    return;
  choose_thread();
  switch_to_chosen_thread();
}

void continue_with_next_thread() {
  forget_running_call();
  machine.now += microsecond;
  choose_thread();
  continue_with_current_thread();
}

void continue_with_current_thread() {
  forget_running_call();
  switch_to_chosen_thread();
  resume_current_thread();
}

Thread* find_thread(int id) {
  const auto found = std::ranges::find(threads, id, &Thread::id);
  return found == threads.end() ? nullptr : found->get();
}

void remove_current_thread() {
  own_space().loaded = nullptr;
  std::erase_if(threads, [](const auto& thread) { return thread.get() == current; });
  current = nullptr;
}

void remove_threads(const Process& process, const Thread* kept) {
  // Closing what they hold notifies all threads, so it must not happen while the list changes.
  for (const auto& thread : threads) {
    if (thread->process == &process) thread->call = {};
  }
  std::erase_if(threads, [&](const auto& thread) {
    if (thread->process != &process || thread.get() == kept) return false;
    if (thread.get() == own_space().loaded) own_space().loaded = nullptr;
    if (thread.get() == current) current = nullptr;
    return true;
  });
}

long block(ThreadState state, long deadline) {
  if (!std::exchange(current->call.is_active, true)) current->call.deadline = deadline;
  if (deadline > machine.now + 10 * microsecond) current->calls_without_rest = 0;
  current->state = state;
  if (state != ThreadState::uninterruptible) interrupt_if_signalled();
  return call_blocked;
}

long block_on_io(long deadline, long on_timeout) {
  if (current->call.is_active) deadline = current->call.deadline;
  return deadline <= machine.now ? on_timeout : block(ThreadState::on_io, deadline);
}

void notify_io() {
  for (const auto& thread : threads) {
    if (thread->state == ThreadState::on_io) thread->state = ThreadState::retrying;
  }
}

void complete_call(Thread& thread, long result) {
  thread.registers[REG_RAX] = result;
  thread.state = ThreadState::ready;
  thread.call = {};
  // After EINTR the temporary mask stays until the signal's handler has been entered.
  if (thread.mask_after_call && result != -EINTR)
    thread.blocked_signals = *std::exchange(thread.mask_after_call, std::nullopt);
}

long deadline_at(const timespec* time, bool on_wall_clock) {
  if (!time) return never;
  current->call.follows_wall_clock = on_wall_clock;
  return nanoseconds(*time) - (on_wall_clock ? machine.wall_offset : 0);
}

void follow_wall_clock_step(long step) {
  if (step == 0) return;
  for (const auto& thread : threads) {
    if (thread->call.follows_wall_clock) thread->call.deadline -= step;
  }
}

}  // namespace logquake::loader
