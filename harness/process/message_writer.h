// What signal handlers write with when their process dies: plain writes into a mapped page, no
// allocation. Internal to the engine.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "sim/base/time.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// Writes on the page that this process shares with its parent, or on stderr where there is none.
class MessageWriter {
 public:
  /// From now on all write on this page, which has CrashMessage::bytes.
  static void write_to(char* page);
  /// Whether there is a page and nothing on it.
  static bool has_blank_page() { return page_ != nullptr && page_[0] == '\0'; }

  MessageWriter& say(const char* text);
  MessageWriter& say(std::int64_t number);
  MessageWriter& say(Duration duration);
  MessageWriter& say(const sim::Simulation::NamedTask& task);
  /// The functions that led here, innermost first, from the one that the signal interrupted.
  void say_where(const void* interrupted_at);

 private:
  // A signal handler has no other way to its data.
  static inline char* page_ = nullptr;
  static inline int scratch_file_ = -1;  // what names of functions are written to

  std::size_t at_ = 0;
};

/// Of the simulation that is watched.
std::optional<sim::Simulation::NamedTask> running_task();

/// The stack that ran over cannot carry its own handler.
void provide_stack_for_handlers();

}  // namespace logquake::scenario
