// Makes programs print their stacks, for the one run in which source lines are collected.
//
// An agent writes "logquake-site KIND", and a tab and FILE:LINE for each frame, to stderr.
#pragma once

#include <filesystem>
#include <optional>

#include "harness/document/value.h"

namespace logquake::scenario::service_test {

struct Agents {
  std::filesystem::path folder{};
  bool has_jar = false;
};

/// In the user's cache. The JVM's agent is compiled if it is asked for, and `javac` is installed.
/// Nothing if no folder can be written.
std::optional<Agents> unpack_agents(bool needs_jar);
/// Through the variables of a [[program]], so that it may start Python, Node or Java in any way.
void add_agents(const Agents& agents, Value& program);

}  // namespace logquake::scenario::service_test
