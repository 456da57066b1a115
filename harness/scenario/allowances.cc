#include "harness/scenario/allowances.h"

#include <vector>

#include "harness/scenario/catalog.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

std::vector<std::string> causes_of(const Kit& kit) {
  auto names = kit.causes();
  for (const auto* excuse : kit.excuses()) names.emplace_back(excuse->name);
  return names;
}

bool can_be_allowed(const std::string& cause) {
  const auto harm = report::harm_named(cause);
  if (!harm)
    return cause.find('.') != std::string::npos && cause.find_first_of("= ") == std::string::npos;
  return *harm == report::Harm::loss || *harm == report::Harm::outage ||
         report::is_wrong_data(*harm);
}

}  // namespace

bool is_scope(const std::string& text) {
  const auto equals = text.find('=');
  const std::vector<std::string> kinds{"topic", "table", "group", "queue"};
  return !text.empty() && !text.ends_with('=') &&
         (equals == std::string::npos || contains(kinds, text.substr(0, equals)));
}

void read_allowances(TableReader& table, Scenario& scenario) {
  for (const auto& text : table.texts("allow")) {
    const auto colon = text.find(':');
    const auto cause = text.substr(0, colon);
    const auto scope = colon == std::string::npos ? "" : text.substr(colon + 1);
    if (!can_be_allowed(cause) || (colon != std::string::npos && !is_scope(scope))) {
      table.fail("allow", Phrase("\"{}\": expected loss, divergence, outage or the cause that a "
                                 "result prints, as in \"kafka.acks-1:topic=orders\"",
                                 text));
      continue;
    }
    scenario.bans.allowances.push_back({cause, scope});
    if (const auto known = causes_of(*scenario.kit);
        !report::harm_named(cause) && !contains(known, cause))
      table.problems().notice(table.place_of("allow"), format("allow: unknown cause \"{}\"{}",
                                                              cause, suggestion(cause, known)));
  }
}

void check_allowed_scopes(const Scenario& scenario, Problems& problems) {
  for (const auto& allowance : scenario.bans.allowances) {
    // The kind is empty for a bare name, which may be of any kind.
    const auto kind = allowance.scope.substr(0, allowance.scope.find('=') + 1);
    const auto name = allowance.scope.substr(kind.size());
    if (name.empty()) continue;
    std::vector<std::string> known;
    for (const auto& scope : scenario.setup->scopes()) {
      if (scope.starts_with(kind)) known.push_back(scope.substr(scope.find('=') + 1));
    }
    if (!contains(known, name) && nearest(name, known))
      problems.notice({}, format("allow: the scenario has no \"{}\"{}", allowance.scope,
                                 suggestion(name, known)));
  }
}

}  // namespace logquake::scenario
