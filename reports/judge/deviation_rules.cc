// What the deviations of a service's effects mean for the verdict.
#include <set>

#include "reports/deviation_text.h"
#include "reports/judge/rules.h"
#include "sim/base/phrase.h"

namespace logquake::report {

void judge_deviations(const RunReport& observed, Judgement& result) {
  constexpr std::size_t most = 16;  // as for any checker
  if (!observed.deviations) return;
  std::set<std::string> reported;
  for (const auto& each : observed.deviations->all) {
    const auto text =
        Phrase("{} {}: {}{}", each.input, name_of(each.kind), state_text(each),
               each.lost_by.empty() ? "" : Phrase("; a server lost it ({})", each.lost_by));
    if (reported.size() == most || !reported.insert(text).second) continue;
    if (each.is_failure())
      result.violations.push_back({std::string(effects_checker),
                                   "",
                                   text,
                                   Instant(observed.simulated),
                                   {},
                                   each.marker.empty() ? "" : "its marker is " + each.marker});
    if (each.kind == Deviation::Kind::undecided)
      result.doubts.push_back({DoubtKind::not_checked, Phrase("{}: {}", effects_checker, text)});
  }
}

}  // namespace logquake::report
