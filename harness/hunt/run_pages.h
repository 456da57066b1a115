// The report pages of a hunt's notable runs, which hunt.html links to.
#pragma once

#include <functional>
#include <span>
#include <string>

#include "harness/hunt/hunt_report.h"

namespace logquake::scenario {

/// Chosen: each costs a recorded run. The others have their commands.
inline constexpr std::size_t most_run_pages = 8;

/// "stories/run-seed-17-3fa2c1d0.html".
std::string run_page_file(const ExampleRun& run);

/// Fills `report.run_pages` by repeating the runs in `jobs` child processes. Ends early when `go_on`
/// returns false.
void make_run_pages(HuntReport& report, std::span<const Scenario> scenarios, int jobs,
                    const std::function<bool()>& go_on);
/// Adds those that a stored hunt or shard has.
void find_run_pages(HuntReport& report, const std::string& directory);

}  // namespace logquake::scenario
