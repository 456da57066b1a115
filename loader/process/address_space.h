// Each address space is a real process. They share the loader's state and pass a baton, so that only one of them runs.
#pragma once

#include <vector>

#include "loader/base/host.h"
#include "loader/files/volume.h"

namespace logquake::loader {

struct Thread;

/// A mapped range of one of the machine's own files. Shared anonymous memory is a file without a name.
struct Mapping {
  long start;
  long end;
  long offset;
  InodeReference inode;
  bool is_shared;
};

struct AddressSpace {
  int baton = 0;  // a futex: 1 tells the real process to run
  int users = 0;  // more than one process uses it between vfork and execve
  long arena_end = 0;
  long program_break = 0;
  std::vector<Mapping> mappings{};
  Thread* loaded = nullptr;  // the thread whose vector registers are in the trap frame
};

/// What a real process does not share with the others.
struct HostState {
  AddressSpace* space;
  long thread_pointer;  // as installed in the processor
};

inline HostState& host_state() { return *word_cast<HostState*>(host_state_base); }
inline AddressSpace& own_space() { return *host_state().space; }

/// Null if the address is not in a mapping of the machine's own files.
inline const Mapping* mapping_at(long address) {
  for (const auto& mapping : own_space().mappings) {
    if (address >= mapping.start && address < mapping.end) return &mapping;
  }
  return nullptr;
}

/// As fork(), with one of the flags in filter.h. The new process dies with the simulator.
long fork_real_process(long flags);

/// Copies the own address space, and returns the copy in both real processes: in the new one when it first gets the baton. Both have the caller's stack, so one of them must abandon it.
AddressSpace* fork_address_space();

/// Returns when the baton comes back. A real process whose address space has no users ends instead.
void pass_baton(AddressSpace& to);

}  // namespace logquake::loader
