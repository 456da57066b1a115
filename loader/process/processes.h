// The machine's processes: what their threads share, and how they end.
#pragma once

#include <sys/resource.h>

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "loader/io/descriptors.h"
#include "loader/process/address_space.h"
#include "loader/threads/scheduler.h"
#include "loader/threads/signal_timer.h"
#include "loader/threads/signals.h"

namespace logquake::loader {

/// What a child takes over from its parent.
struct Heritage {
  int group = main_process_id;
  int session = main_process_id;
  std::vector<Descriptor> descriptors;
  std::string working_directory;
  unsigned creation_mask = 022;
  std::string executable;
  std::string command_line;  // both as in /proc: each word ends with a null byte
  std::string environment;
  std::array<SignalAction, last_signal + 1> signal_actions{};
  std::array<rlimit, RLIM_NLIMITS> limits{};
};

struct Process : Heritage {
  int id = 0;
  int parent = init_process_id;
  AddressSpace* space = nullptr;  // null for a zombie
  long started = 0;
  SignalSet pending_signals = 0;
  std::array<SignalOrigin, last_signal + 1> signal_origins{};
  std::vector<std::unique_ptr<SignalTimer>> timers{};
  int parent_death_signal = 0;
  int vfork_waiter = 0;  // the thread that waits until this process calls execve or ends
  bool is_stopped = false;
  std::optional<int> wait_status{};  // a change that the parent has not yet waited for

  bool is_zombie() const { return space == nullptr; }
  bool is_killed() const { return (pending_signals & only(SIGKILL)) != 0; }
};

inline constinit std::vector<std::unique_ptr<Process>> processes;

inline Process& own_process() { return *current->process; }

/// Null if there is none. Zero means the own process.
Process* find_process(int id);

/// Creates the main process with its thread, which becomes `current`.
void start_main_process();

/// Threads and processes take their ids from one counter.
int next_task_id();

/// Tells the parent that the child has ended, stopped or continued. `code` is CLD_EXITED and so on.
void report_to_parent(Process& child, int wait_status, int code, int value);

void release_vfork_waiter(Process& child);

/// Removes a zombie.
void reap(const Process& child);

/// Ends the own process. As in a container, the end of the main process is the end of all.
[[noreturn]] void exit_process(int code);
[[noreturn]] void die_of_signal(int number);

}  // namespace logquake::loader
