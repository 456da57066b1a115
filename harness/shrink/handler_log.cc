#include "harness/shrink/handler_log.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <ranges>
#include <set>

#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/source_line.h"

namespace logquake::scenario {
namespace {

/// Returns "billing.py:14  consumer.commit()", or only the place if the file cannot be read.
std::string quoted_source(const std::filesystem::path& file, std::int64_t line) {
  std::ifstream source(file);
  std::string text;
  for (auto left = line; left > 0; --left) {
    if (!std::getline(source, text)) return format("{}:{}", file.filename().string(), line);
  }
  return format("{}:{}  {}", file.filename().string(), line, trimmed_value(text));
}

std::string timed_line(Instant at, std::string_view text) {
  return format("{:>8}  {}", report::seconds_text(at), text);
}

}  // namespace

void HandlerLog::on_event(const sim::TraceEvent& event) {
  const auto entry = [&event](std::string text, std::int64_t line = 0) {
    return Entry{event.id, event.at, std::string(event.node_name), std::move(text), line};
  };
  if (const auto* reached = event.as<sim::SourceLineReached>()) {
    source_lines_.push_back(entry(reached->file, reached->line));
  } else if (event.kind() == "program.output") {
    output_.push_back(entry(event.sentence()));
  } else if (event.as<sim::NodeCrashed>() != nullptr || event.as<sim::NodePaused>() != nullptr ||
             event.as<sim::NodeExited>() != nullptr || event.as<sim::NodeLostPower>() != nullptr) {
    interruptions_.push_back(entry(event.sentence()));
  }
}

std::vector<std::string> HandlerLog::lines_before(sim::EventId event,
                                                  const std::string& node) const {
  // Each line stands once, so that a loop over the records does not hide a commit before it.
  constexpr std::size_t most = 7;
  std::set<std::pair<std::string_view, std::int64_t>> shown;
  std::vector<std::string> lines;
  for (const auto& each : source_lines_ | std::views::reverse) {
    if (each.id > event || each.node != node || !shown.emplace(each.text, each.line).second)
      continue;
    lines.insert(lines.begin(),
                 timed_line(each.at, format("{}: {}", node, quoted_source(each.text, each.line))));
    if (lines.size() == most) break;
  }
  return lines;
}

std::vector<std::string> HandlerLog::source_lines(const report::RunReport& report) const {
  constexpr std::size_t most = 8;
  std::vector<std::string> all;
  for (const auto& each : interruptions_ | std::views::reverse) {
    auto lines = lines_before(each.id, each.node);
    if (lines.empty()) continue;
    lines.push_back(timed_line(each.at, each.text));
    all.insert(all.begin(), lines.begin(), lines.end());
    if (all.size() >= most) break;
  }
  if (!all.empty() || source_lines_.empty()) return all;
  // No handler was interrupted: show its lines before the violation, or else before a server failed.
  const auto& violations = report.violations;
  auto last = violations.empty() || violations.front().facts.empty()
                  ? source_lines_.back().id
                  : std::ranges::max(violations.front().facts);
  if (last < source_lines_.front().id)
    last = interruptions_.empty() ? source_lines_.back().id : interruptions_.back().id;
  last = std::max(last, source_lines_.front().id);
  const auto after = std::ranges::upper_bound(source_lines_, last, {}, &Entry::id);
  return lines_before(last, (after - 1)->node);
}

std::vector<std::string> HandlerLog::output() const {
  constexpr std::size_t most = 8;
  std::vector<std::string> lines;
  for (const auto& each :
       output_ | std::views::drop(output_.size() - std::min(most, output_.size())))
    lines.push_back(timed_line(each.at, format("{} {}", each.node, each.text)));
  return lines;
}

}  // namespace logquake::scenario
