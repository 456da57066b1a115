// A playground's run as the end of a link: `#run=` and the deflated JSON, in URL-safe base64.
// A link is untrusted input. See docs/playground.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/input_error.h"
#include "harness/scenario/scenario.h"
#include "sim/base/result.h"

namespace logquake::scenario {

inline constexpr std::size_t longest_link = 32 << 10;  // chosen: browsers and chats take it
inline constexpr std::size_t largest_link_json = 256 << 10;
inline constexpr std::size_t most_link_steps = 2000;
inline constexpr Duration longest_played_run = 1h;

struct SharedRun {
  std::string version;  // of logquake, which made the link
  std::string toml;
  std::vector<std::string> sets{};
  std::uint64_t seed = 1;
  std::vector<std::string> steps{};
  std::uint64_t shown_ns = 0;  // the instant at which the page opens; zero for the end
  bool is_finished = false;    // by "Heal and check"
  bool operator==(const SharedRun&) const = default;
};

bool is_run_link(std::string_view text);
/// "#run=...". Invariant: parse_run_link() of it is the same run. A run beyond the limits is refused.
Checked<std::string> run_link(const SharedRun& run);
/// Takes a whole address, or its end.
Checked<SharedRun> parse_run_link(std::string_view link);

/// A document from a page or a link, with the assignments. It reads no file, and refuses programs and
/// real servers.
Checked<Scenario> untrusted_scenario(const std::string& toml, const std::vector<std::string>& sets,
                                     const Catalog& catalog);
/// The same with the run's steps: running it with the run's seed gives the page's fingerprint.
Checked<Scenario> scenario_of(const SharedRun& run, const Catalog& catalog);

}  // namespace logquake::scenario
