#include "reports/account_text.h"

#include <algorithm>
#include <set>

#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "sim/base/built_once.h"

namespace logquake::report {

const Account& account_of(const RunReport& report) {
  return report.account ? *report.account : built_once<[] { return Account(); }>();
}

Phrase health_warning(const RunReport& report) {
  const auto& account = account_of(report);
  if (!std::ranges::all_of(account.at_end, &EndState::has_grown))
    return Phrase("the run ended worse than it began");
  if (!account.at_end.empty()) return Phrase("a backlog grew throughout the run");
  if (!account.troubles.empty()) return Phrase("the run had repeated trouble");
  // A stall that only waits for an injected fault is a note, and no harm.
  const bool has_waited = std::ranges::any_of(report.anomalies, [](const Anomaly& each) {
    return each.checker == "availability" && !each.harm;
  });
  return has_waited ? Phrase("data stopped flowing while the faults lasted") : Phrase();
}

std::vector<Phrase> end_state_lines(const std::vector<EndState>& states) {
  std::vector<Phrase> lines;
  std::set<std::string_view> metrics;
  for (const auto& state : states) {
    if (!metrics.insert(state.metric).second) continue;
    const auto others = std::ranges::count(states, state.metric, &EndState::metric) - 1;
    lines.push_back(others == 0 ? state.sentence
                                : Phrase("{} (and {} more)", state.sentence, others));
  }
  return lines;
}

Phrase event_text(const CitedEvent& event) {
  const auto sentence = root_cause_line(event.sentence);
  const auto& text = sentence.text();
  const bool names_node =
      event.node.empty() || text.starts_with(event.node) || text.contains(" on " + event.node);
  return names_node ? sentence : Phrase("{}: {}", event.node, sentence);
}

Phrase trouble_amount(const Trouble& trouble) {
  const auto times = Phrase("{} like this from {} on", grouped(trouble.first.count),
                            rounded_text(Duration(trouble.first.at_ns)));
  const Duration lost(trouble.time_lost_ns);
  return lost < 1s ? times : Phrase("{}, lasting {} in all", times, rounded_text(lost));
}

Phrase trouble_line(const Trouble& trouble) {
  return Phrase("{}: {}", trouble_amount(trouble), event_text(trouble.first));
}

Phrase exercised_line(const RunReport& report) {
  if (!report.account || !report.account->is_healthy()) return {};
  const auto& counts = report.account->exercised;
  return counts.empty() ? Phrase("The run exercised no election, rebalance, retry or restart.")
                        : Phrase("The run exercised {}.", joined(counts));
}

}  // namespace logquake::report
