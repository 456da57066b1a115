#include "scenarios/effects/views/call_site_log.h"

#include <algorithm>
#include <array>
#include <utility>

#include "harness/document/patterns.h"
#include "scenarios/user_programs/facts.h"

namespace logquake::scenario::effects {

void note_call_site(const sim::TraceEvent& event, Duration at, bool is_starting,
                    std::vector<CallSite>& sites) {
  constexpr std::size_t most = 200'000;  // chosen: far above three inputs
  if (sites.size() >= most) return;
  if (const auto* output = event.as<ProgramOutput>()) {
    const auto known = sites.size();
    note_printed_stack(output->line, {.node = std::string(event.node_name), .at = at}, sites);
    if (is_starting && sites.size() > known && sites.back().kind != CallSite::Kind::subscribe)
      sites.pop_back();
  } else if (!sites.empty() && !is_starting && event.as<ProgramBytesSent>() != nullptr) {
    sites.push_back({CallSite::Kind::bytes, std::string(event.node_name), at});
  }
}

void note_printed_stack(std::string_view line, CallSite site, std::vector<CallSite>& sites) {
  constexpr std::string_view tag = "logquake-site ";
  constexpr auto kinds =
      std::to_array<std::string_view>({"call", "send", "commit", "store", "subscribe"});
  // The program's own output may have begun the line.
  if (const auto start = line.find(tag); start != std::string_view::npos) {
    line.remove_prefix(start + tag.size());
    const auto* kind = std::ranges::find(kinds, line.substr(0, line.find('\t')));
    if (kind == kinds.end()) return;
    site.kind = static_cast<CallSite::Kind>(kind - kinds.begin());
    for (const auto& frame : config::all_matches(line, R"(\t([^\t]+))"))
      site.frames.push_back(frame.groups[1]);
    sites.push_back(std::move(site));
  } else if (line.starts_with("goroutine ")) {
    site.kind = CallSite::Kind::goroutine;
    sites.push_back(std::move(site));
  } else if (line.starts_with('\t') && !sites.empty() && sites.back().node == site.node &&
             sites.back().kind == CallSite::Kind::goroutine) {
    // As in "\t/src/shop/main.go:41 +0x1d".
    if (auto frame = config::captured(line, R"(^\t(.+\.go:\d+))"); !frame.empty())
      sites.back().frames.push_back(std::move(frame));
  }
}

}  // namespace logquake::scenario::effects
