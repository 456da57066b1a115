#include "harness/inspect/short_words.h"

#include <array>
#include <cctype>
#include <string_view>
#include <utility>

#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 12> known{
    {{"HW", "high watermark"},
     {"LEO", "log end offset"},
     {"LSO", "last stable offset"},
     {"LSTART", "log start offset"},
     {"F1", "network faults"},
     {"F2", "a process crashes"},
     {"F3", "power loss"},
     {"F4", "a disk is lost, full or damaged"},
     {"F5", "process pauses and clock skew"},
     {"F6", "ZooKeeper sessions expire"},
     {"F7", "topics and settings change"},
     {"F8", "a client crashes"}}};

}  // namespace

std::string short_words_in(const RuleBookEntry& rule) {
  if (!rule.page.starts_with("kafka")) return {};
  const std::string_view text = rule.text;
  const auto is_letter = [text](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  std::string words;
  for (const auto& [word, meaning] : known) {
    for (auto at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
      const auto end = at + word.size();
      const bool is_whole =
          (at == 0 || !is_letter(at - 1)) && !is_letter(text.substr(end, 1) == "s" ? end + 1 : end);
      if (!is_whole) continue;
      words += format("{}{}: {}", words.empty() ? "" : ", ", word, meaning);
      break;
    }
  }
  return words;
}

}  // namespace logquake::scenario
