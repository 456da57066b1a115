#include "models/security/principal_rules.h"

#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

std::string with_groups(std::string_view replacement, const std::vector<std::string>& groups) {
  std::string text;
  for (std::size_t at = 0; at < replacement.size(); ++at) {
    const bool has_next = at + 1 < replacement.size();
    const auto group =
        has_next ? static_cast<std::size_t>(replacement[at + 1] - '0') : groups.size();
    if (replacement[at] == '$' && group < groups.size()) {
      text += groups[group];
      ++at;
    } else {
      text += replacement[replacement[at] == '\\' && has_next ? ++at : at];
    }
  }
  return text;
}

}  // namespace

std::optional<PrincipalRules> PrincipalRules::parse(std::string_view text) {
  const auto form =
      Regex::parse(
          R"(^\s*(?:(DEFAULT)|RULE:((?:\\.|[^\\/])*)/((?:\\.|[^\\/])*)/([LU]?))\s*(?:,|$))")
          .value();
  PrincipalRules parsed;
  while (!text.empty()) {
    const auto found = form.find_in(text);
    if (!found) return std::nullopt;
    text.remove_prefix(found->end);
    auto& rule = parsed.rules_.emplace_back();
    if (!found->groups[1].empty()) continue;
    const auto pattern = Regex::parse(format("^(?:{})$", found->groups[2]));
    if (!pattern) return std::nullopt;
    rule = {*pattern, found->groups[3], found->groups[4]};
  }
  return parsed;
}

std::optional<std::string> PrincipalRules::user_of(const std::string& subject) const {
  for (const auto& [pattern, replacement, letters] : rules_) {
    if (!pattern) return subject;
    const auto found = pattern->find_in(subject);
    if (!found) continue;
    const auto user = with_groups(replacement, found->groups);
    return letters == "L" ? lower_case(user) : letters == "U" ? upper_case(user) : user;
  }
  return rules_.empty() ? std::optional(subject) : std::nullopt;
}

}  // namespace logquake::kafka
