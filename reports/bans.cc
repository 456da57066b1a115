#include "reports/bans.h"

#include <algorithm>

namespace logquake::report {

bool Ban::matches(const std::vector<std::string>& scopes) const {
  return scope.empty() || std::ranges::any_of(scopes, [this](const std::string& each) {
           return each == scope || each.substr(each.find('=') + 1) == scope;
         });
}

std::string Ban::text() const {
  return std::string(name_of(harm)) + (scope.empty() ? "" : ":" + scope);
}

bool Allowance::covers(Harm harm, std::string_view entry,
                       const std::vector<std::string>& scopes) const {
  const auto named = harm_named(cause);
  // Flows count stale rows as divergence, and checkers as staleness.
  const bool has_cause =
      named ? *named == harm || (is_wrong_data(*named) && is_wrong_data(harm)) : cause == entry;
  return has_cause && Ban{harm, scope}.matches(scopes);
}

bool Bans::fails_by_default(Harm harm, std::string_view entry,
                            const std::vector<std::string>& scopes) const {
  return protects_data && (harm == Harm::loss || is_wrong_data(harm)) && !is_internal(scopes) &&
         std::ranges::none_of(allowances,
                              [&](const auto& each) { return each.covers(harm, entry, scopes); });
}

bool Bans::is_internal(const std::vector<std::string>& scopes) const {
  return !scopes.empty() &&
         std::ranges::all_of(scopes, [this](const auto& each) { return internal.contains(each); });
}

bool Bans::forbid(Harm harm, const std::vector<std::string>& scopes) const {
  return std::ranges::any_of(harms, [&](const Ban& ban) {
    return ban.harm == harm && ban.matches(scopes) && !(ban.scope.empty() && is_internal(scopes));
  });
}

}  // namespace logquake::report
