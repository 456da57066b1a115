// Settings of a [[program]] that make a test faster, unless the user has chosen others.
#pragma once

#include <string>

#include "harness/document/value.h"
#include "sim/base/time.h"

namespace logquake::scenario::service_test {

/// Most of a test's time would go into repeated start-ups and idle timers.
void add_speed_defaults(Value& program);

/// A JVM spends nearly all its time on starting, so its runs are made to begin alike, and to restart
/// alike: one seed, a constant latency, and one time for restarts. They then share their start-ups.
bool starts_jvm(const Value& scenario);
/// `restart_slot` is zero for a run without faults.
void align_start_ups(Value& scenario, Duration restart_slot);

/// A shell that waits for its last command keeps that from being copied, so "a && b" becomes
/// "a && exec b", as bash and BusyBox run it. Only a chain of plain commands is changed.
/// Invariant: a second call changes nothing.
std::string with_final_exec(const std::string& script);

}  // namespace logquake::scenario::service_test
