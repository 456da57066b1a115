#include "commands/cli/item_list.h"

#include <algorithm>

#include "commands/cli/commands.h"
#include "reports/plain_text.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::string as_json(const std::vector<Item>& items) {
  std::string text = "[";
  for (const auto& item : items) {
    auto kind =
        item.kind.empty() ? std::string() : format(", \"kind\": {}", json_quoted(item.kind));
    if (!item.type.empty())
      kind = format(", \"type\": {}, \"default\": {}", json_quoted(item.type),
                    json_quoted(item.otherwise));
    if (!item.system.empty()) kind = format(", \"system\": {}", json_quoted(item.system));
    text += format("{}\n  {{\"name\": {}, \"about\": {}, \"source\": {}{}}}",
                   text.size() > 1 ? "," : "", json_quoted(item.name), json_quoted(item.about),
                   json_quoted(item.source), kind);
  }
  return text + (items.empty() ? "]\n" : "\n]\n");
}

/// What stands behind the sentence about an item.
std::string remarks_on(const Item& item) {
  if (!item.type.empty()) {
    const auto otherwise = item.otherwise.empty()         ? std::string()
                           : item.otherwise == "required" ? "; required"
                                                          : "; default: " + item.otherwise;
    return format(" ({}{})", item.type, otherwise);
  }
  return (item.kind.empty() ? std::string() : format(" ({})", item.kind)) +
         (item.source.empty() || item.source == "logquake" ? std::string()
                                                           : format("  [{}]", item.source));
}

std::string as_text(const std::vector<Item>& items) {
  constexpr std::size_t columns = 110;  // chosen: as reports
  constexpr std::size_t least = 40;
  std::size_t width = 0;
  for (const auto& item : items) width = std::max(width, item.name.size() + 2);
  const auto rest = std::max(columns - std::min(columns, width), least);
  std::string text;
  std::string_view heading;
  for (const auto& item : items) {
    if (item.system != heading) {
      heading = item.system;
      text +=
          format("{}{}\n{}\n", text.empty() ? "" : "\n", heading, std::string(heading.size(), '-'));
    }
    text += report::padded(item.name, width) +
            report::wrapped(item.about + remarks_on(item), rest, std::string(width, ' ')) + "\n";
  }
  return text;
}

}  // namespace

void print_items(const std::vector<Item>& items, const std::string& format) {
  print(format == "json" ? as_json(items) : as_text(items));
}

}  // namespace logquake::scenario
