// Warm starts: a program loads and compiles its code once, and every start on every machine is a
// fork of that process. Unlike a start-up snapshot this also serves restarts, but the program has
// to cooperate. It runs alone, prints `warm_start_line`, and sleeps for a second at a time until
// /run/relaunch-environment exists. It then has the machine's name, clocks and files, and that
// file has the launch's environment. See docs/real-kafka.md.
#pragma once

#include <string_view>

namespace logquake::scenario {

/// A launch asks for this by mounting a file here. Its words are a command that is equivalent to the launch's own.
/// With an empty file, the launch's own command warms up, with its environment.
/// Journals do not cover mounts, so a run replays whether or not a computer has the file.
inline constexpr const char* warm_start_mount = "/run/warm-start";
inline constexpr std::string_view warm_start_line = "ready to be copied";

}  // namespace logquake::scenario
