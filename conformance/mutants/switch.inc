// Included only by the mutated copies of sources, never by the shipped program.
#pragma once

#include <cstdio>
#include <cstdlib>

/// Whether this mutant is the one in $LOGQUAKE_MUTANT. The first call of a process also appends the
/// number to the file $LOGQUAKE_EXECUTED, so one unmutated hunt shows which mutants it can reach.
template <int Number>
bool is_mutated() {
  static const bool active = [] {
    const char* path = std::getenv("LOGQUAKE_EXECUTED");
    if (std::FILE* file = path == nullptr ? nullptr : std::fopen(path, "a")) {
      std::fprintf(file, "%d\n", Number);
      std::fclose(file);
    }
    const char* chosen = std::getenv("LOGQUAKE_MUTANT");
    return chosen != nullptr && std::strtol(chosen, nullptr, 10) == Number;
  }();
  return active;
}
