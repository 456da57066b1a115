#include "scenarios/user_programs/world/program_console.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "reports/plain_text.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/views/assertion_line.h"
#include "sim/base/ascii.h"
#include "sim/base/text.h"
#include "sim/trace/source_line.h"

namespace logquake::scenario {
namespace {

/// The libraries' handlers print "logquake-line FILE:LINE".
std::optional<sim::SourceLineReached> source_line_in(std::string_view line) {
  constexpr std::string_view tag = "logquake-line ";
  if (!line.starts_with(tag)) return std::nullopt;
  line.remove_prefix(tag.size());
  const auto colon = line.rfind(':');
  const auto number = parse_number<std::int64_t>(line.substr(colon + 1));
  if (!number || colon == std::string_view::npos) return std::nullopt;
  return sim::SourceLineReached{std::string(line.substr(0, colon)), *number};
}

}  // namespace

Status ProgramConsole::write(bool is_stderr, std::string_view bytes) {
  constexpr std::size_t longest = 1 << 20;  // chosen; a longer line becomes several
  auto& line = unfinished_[is_stderr];
  for (const char byte : bytes) {
    if (byte != '\n') line += byte;
    if (byte != '\n' && line.size() < longest) continue;
    if (auto status = end_line(is_stderr); !status) return status;
  }
  return {};
}

Status ProgramConsole::flush() {
  const auto status = end_line(false);
  return status ? end_line(true) : status;
}

Status ProgramConsole::end_line(bool is_stderr) {
  auto line = std::exchange(unfinished_[is_stderr], {});
  if (line.ends_with('\r')) line.pop_back();
  if (line.empty()) return {};
  if (const auto reached = source_line_in(line)) {
    node_.record(*reached);
    return {};
  }
  // No regular expression matches a text that is not UTF-8, such as a log line in EUC-KR.
  if (std::ranges::any_of(line, [](char byte) { return (byte & 0x80) != 0; }))
    line = report::readable(line);
  node_.record(ProgramOutput{program_.name, is_stderr ? "stderr" : "stdout", line});
  for (const auto& [name, pattern] : program_.events) {
    if (pattern.regex.find_in(line)) node_.record(ProgramEvent{program_.name, name});
  }

  // An exception's message is often followed by a stack trace, or by lines about the shutdown.
  if (line.front() != ' ' && line.front() != '\t') {
    const auto lower = lower_case(line);
    const bool is_error = std::ranges::any_of(
        std::array{"error", "exception", "panic:", "fatal"},
        [&lower](const char* word) { return lower.find(word) != std::string::npos; });
    if (is_error) error_printed_ = node_.now();
    if (is_error || !error_printed_ || node_.now() > *error_printed_ + 1s) last_line_ = line;
  }

  const auto assertion = parse_assertion(line);
  if (assertion.is(ErrorCode::not_found)) return {};
  if (!assertion)
    return Error{ErrorCode::invalid_argument, format("malformed assertion: expected {}, found: {}",
                                                     assertion.error().message, line)};
  const auto name = format("{}.{}", program_.name, assertion->name);
  if (assertion->must_always_hold) {
    node_.always({name, format("{} printed that it failed", node_.name()), sim::ProbeKind::always},
                 assertion->holds);
  } else {
    node_.sometimes({name, {}, sim::ProbeKind::sometimes}, assertion->holds);
  }
  return {};
}

}  // namespace logquake::scenario
