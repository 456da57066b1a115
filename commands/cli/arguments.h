// The values of a command line in their types: each text of Settings is read once, here.
#pragma once

#include <cstdint>
#include <optional>

#include "commands/cli/settings.h"
#include "sim/base/time.h"
#include "sim/simulation.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// What was not said is nothing; each command has its own default for it.
struct Arguments {
  std::optional<std::uint64_t> seed;
  std::optional<SeedRange> seeds;
  std::optional<std::int64_t> most_seeds;  // of an exam's campaign
  std::optional<std::int64_t> campaigns;
  std::optional<std::int64_t> runs;
  std::optional<int> jobs;
  std::optional<sim::Strategy> strategy;
  std::optional<Duration> time;
  std::optional<Duration> cpu;
  std::optional<Duration> patience;
  std::optional<std::int64_t> memory;
  std::optional<sim::Level> keep;
  std::optional<sim::Level> log;
  std::optional<sim::EventId> around;
  std::optional<sim::EventId> break_at;

  /// `jobs`, else one for each processor.
  int jobs_or_all() const;
};

/// Reads the texts; nothing after printing what is wrong with one.
std::optional<Arguments> read_arguments(const Settings& settings);

}  // namespace logquake::scenario
