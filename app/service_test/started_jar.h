// Finds the file behind a program's `java -jar`.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "harness/document/value.h"

namespace logquake::scenario::service_test {

struct StartedJar {
  std::string inside;  // as the program names it
  std::filesystem::path local{};
};

/// Nothing if the [[program]] has no -jar.
std::optional<StartedJar> jar_started_by(const Value& program);

}  // namespace logquake::scenario::service_test
