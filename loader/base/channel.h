// The loader's end of the connection to the simulator.
#pragma once

#include <string_view>

#include "loader/protocol.h"

namespace logquake::loader {

using FrameReceiver = void (*)(const FrameHeader& header, std::string_view bytes);

/// Waits for the first turn. The receiver gets all frames but `quiet`; `go` before the wall clock changes.
void open_channel(FrameReceiver receiver);

/// Until end_start_up(), the program runs without the simulator, and its frames are held back. That is at the latest when it waits after a frame that needs an answer.
void begin_start_up(void (*on_end)());

/// Call it before anything that copies of the process could not repeat: a change to a volume, shared memory, a fork.
void end_start_up();

void emit(FrameKind kind, int id, long value = 0, std::string_view bytes = {});

/// Lets simulated time pass until the deadline, or until frames arrive.
void wait_for_simulator(long deadline);

/// The same when no thread can run. A program that keeps waking up without any input or output oversleeps by at most the timer slack. KafkaJS 2.2.4 wakes every millisecond.
void wait_while_idle(long deadline);
void set_timer_slack(long slack);

/// From now on the turn ends after every frame: stores to a mapped file cannot be intercepted.
void settle_every_frame();

/// Ends a turn that has grown long, so that a busy program still receives its input.
void limit_turn();

/// Reports each text once, and returns -error.
long refuse(std::string_view what, int error);

/// Reports each text once, as something harmless that the user may want to know.
void give_notice(std::string_view what);

[[noreturn]] void exit_program(int code);
[[noreturn]] void fail(std::string_view why);

}  // namespace logquake::loader
