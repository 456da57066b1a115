// For tests of runs: scenarios of the trial kit.
#pragma once

#include <gtest/gtest.h>

#include <string_view>
#include <utility>

#include "harness/document/document.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/trial_kit.h"

namespace logquake::scenario {

/// What a file x.toml with this text says.
inline Scenario trial(std::string_view text, const Overrides& overrides = {}) {
  static const Catalog catalog = trial_catalog();
  Problems problems("x.toml");
  auto document = parse_document(text, problems);
  EXPECT_TRUE(document.has_value()) << problems.to_text();
  auto scenario = read_scenario(std::move(*document), "x.toml", catalog, overrides, problems);
  EXPECT_TRUE(scenario.has_value()) << problems.to_text();
  return std::move(*scenario);
}

}  // namespace logquake::scenario
