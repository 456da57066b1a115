// A hunt as a GoogleTest assertion.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "harness/scenario/catalog.h"

namespace logquake::scenario {

struct HuntPassesOptions {
  /// Needed for a scenario with [[program]] tables, as --allow-programs is.
  bool allow_programs = false;
  std::uint64_t seeds = 20;         // runs the seeds from 1 to this, and stops at the first failure
  std::vector<std::string> sets{};  // as --set: "program.0.copies=3"
  int jobs = 0;                     // zero: one for each processor
  std::string store = "store";      // each hunt gets a new directory in this folder
};

///     EXPECT_TRUE(hunt_passes("billing.toml", catalog, {.allow_programs = true}));
///
/// Blocks while forked workers run the seeds. Succeeds where `logquake hunt` would exit with 0.
/// Otherwise the message has the failure's timeline and the commands that replay and shrink it.
::testing::AssertionResult hunt_passes(const std::string& scenario_file, const Catalog& catalog,
                                       const HuntPassesOptions& options = {});

}  // namespace logquake::scenario
