#include "reports/text/pipeline_text.h"

#include <algorithm>
#include <span>

#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::report {

std::string_view state_of(const PipelinePart& part) {
  return part.is_skipped ? "not simulated" : part.is_guessed ? "guessed" : "";
}

std::string origin_text(const ShownSetting& setting) {
  return setting.is_guessed ? "guessed: " + setting.origin : setting.origin;
}

std::string pipeline_text(const PipelineView& pipeline) {
  constexpr std::size_t most_parts = 60;  // chosen: three screens
  const auto shown = std::min(pipeline.parts.size(), most_parts);
  std::string text = shown == 0 ? "" : "  Pipeline:\n";
  for (const auto& part : std::span(pipeline.parts).first(shown)) {
    std::vector<std::string> sources;
    std::vector<std::string> targets;
    for (const auto& arrow : pipeline.arrows) {
      if (arrow.to == part.name) sources.push_back(arrow.from);
      if (arrow.from == part.name) targets.push_back(arrow.to);
    }
    auto line = part.name + (state_of(part).empty() ? "" : format(" ({})", state_of(part)));
    if (!part.is_store && !sources.empty()) line = joined(sources) + " -> " + line;
    if (!part.is_store && !targets.empty()) line += " -> " + joined(targets);
    text += format("    {}\n", wrapped(readable(line), 104, "      "));
    for (const auto& each : part.settings)
      text += format("        {} {}\n", padded(readable(each.name + "=" + each.value), 38),
                     readable(origin_text(each)));
  }
  if (pipeline.parts.size() > shown)
    text += format("    …and {} more with --format json\n", pipeline.parts.size() - shown);
  return text;
}

}  // namespace logquake::report
