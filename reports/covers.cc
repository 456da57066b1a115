#include "reports/covers.h"

#include <algorithm>
#include <string_view>

#include "reports/plain_text.h"
#include "reports/unrun_code.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

Phrase line_of_items(const Phrase& label, const std::vector<std::string>& items,
                     std::string_view separator, std::size_t columns) {
  auto line = Phrase("{}: ", label);
  for (std::size_t at = 0; at < items.size(); ++at) {
    const auto rest = at + 1 < items.size() ? format(" …and {} more", items.size() - at - 1) : "";
    const auto item = readable(items[at]);
    const auto used = length_of(line) + length_of(rest) + separator.size();
    const auto room = columns - std::min(columns, used);
    if (at == 0) {
      line += clipped(item, std::max<std::size_t>(room, 20));
    } else if (length_of(item) <= room) {
      line += std::string(separator) + item;
    } else {
      return line + Phrase(" …and {} more", items.size() - at);
    }
  }
  return line;
}

constexpr std::string_view unrun_code = "Your application's code did not run";

/// The sentence in full, and a line for each list of places.
std::vector<Phrase> unrun_code_lines(std::string gap, std::size_t columns) {
  std::vector<Phrase> lines;
  for (const std::string_view label : {"Sends", "Handlers"}) {
    const auto start = gap.find(format(" {}: ", label));
    if (start == std::string::npos) continue;
    auto places = list_value(gap.substr(start + label.size() + 3));
    if (gap.size() - start > columns) {
      for (auto& place : places) place.erase(0, place.rfind('/') + 1);
    }
    lines.insert(lines.begin(), line_of_items(Phrase::translatable(label), places, ", ", columns));
    gap.resize(start);
  }
  lines.insert(lines.begin(), readable(gap));
  return lines;
}

}  // namespace

std::string unrun_code_gap(const std::vector<std::string>& handlers,
                           const std::vector<std::string>& sends) {
  return format("{}: `logquake test --allow-programs` checks it.{}{}", unrun_code,
                handlers.empty() ? "" : " Handlers: " + joined(handlers),
                sends.empty() ? "" : " Sends: " + joined(sends));
}

bool is_unrun_code_gap(const std::string& gap) { return gap.starts_with(unrun_code); }

bool has_unrun_code(const Covers& covers) {
  return std::ranges::any_of(covers.left_out, is_unrun_code_gap);
}

void add_covers(Covers& all, const Covers& more) {
  for (const auto part : {&Covers::files, &Covers::guessed, &Covers::left_out, &Covers::notices}) {
    for (const auto& item : more.*part) {
      if (!contains(all.*part, item)) (all.*part).push_back(item);
    }
  }
}

std::vector<Phrase> covers_lines(const Covers& covers, std::size_t columns) {
  if (covers.files.empty()) return {};
  std::vector<Phrase> lines;
  auto left_out = covers.left_out;
  if (const auto gap = std::ranges::find_if(left_out, is_unrun_code_gap); gap != left_out.end()) {
    lines = unrun_code_lines(*gap, columns);
    left_out.erase(gap);
  }
  if (covers.files.front() != no_other_file)
    lines.push_back(line_of_items(Phrase("Covers"), covers.files, ", ", columns));
  if (!covers.guessed.empty())
    lines.push_back(line_of_items(Phrase("Guessed"), covers.guessed, "; ", columns));
  if (!left_out.empty())
    lines.push_back(line_of_items(Phrase("Left out"), left_out, "; ", columns));
  if (!covers.notices.empty())
    lines.push_back(line_of_items(Phrase("Notice"), covers.notices, "; ", columns));
  return lines;
}

std::string covers_list(const Covers& covers) {
  std::string text;
  const auto add = [&text](std::string_view label, const std::vector<std::string>& items) {
    if (!items.empty()) text += format("{}:\n", label);
    for (const auto& item : items) text += format("  - {}\n", readable(item));
  };
  add("Covers", covers.files);
  add("Guessed", covers.guessed);
  add("Left out", covers.left_out);
  add("Notices", covers.notices);
  return text;
}

}  // namespace logquake::report
