#include "reports/html/page_choice.h"

#include <algorithm>

namespace logquake::report {
namespace {

using Span = std::pair<Instant, Instant>;

// What struck, and what was broken, each with what is around it; spans that meet are one.
std::vector<Span> spans_of_interest(const RunReport& report, Duration around) {
  std::vector<Span> spans;
  const auto add = [&](Instant at) { spans.emplace_back(at - around, at + around); };
  for (const auto& fault : report.faults) add(fault.at);
  for (const auto& violation : report.violations) add(violation.at);
  std::sort(spans.begin(), spans.end());
  std::vector<Span> joined;
  for (const auto& span : spans) {
    if (!joined.empty() && span.first <= joined.back().second) {
      joined.back().second = std::max(joined.back().second, span.second);
    } else {
      joined.push_back(span);
    }
  }
  return joined;
}

bool is_within(const std::vector<Span>& spans, Instant at) {
  return std::any_of(spans.begin(), spans.end(),
                     [at](const Span& span) { return span.first <= at && at <= span.second; });
}

std::set<sim::EventId> proofs_of(const RunReport& report) {
  std::set<sim::EventId> proofs;
  for (const auto& violation : report.violations)
    proofs.insert(violation.facts.begin(), violation.facts.end());
  for (const auto& anomaly : report.anomalies)
    proofs.insert(anomaly.facts.begin(), anomaly.facts.end());
  return proofs;
}

}  // namespace

PageChoice whole_run(const RunReport& report) {
  PageChoice choice;
  for (const auto& fact : report.facts) choice.facts.push_back(&fact);
  for (const auto& message : report.messages) choice.messages.push_back(&message);
  if (report.whole_since > Instant()) {
    choice.is_thinned = true;
    choice.whole = {{report.whole_since, Instant(report.simulated)}};
  }
  return choice;
}

PageChoice thinned_run(const RunReport& report, const std::set<std::string>& needed,
                       Duration around, std::size_t stride) {
  PageChoice choice;
  choice.is_thinned = true;
  choice.whole = spans_of_interest(report, around);
  for (auto& span : choice.whole) span.first = std::max(span.first, report.whole_since);
  std::erase_if(choice.whole, [](const Span& span) { return span.first >= span.second; });
  const auto proofs = proofs_of(report);
  std::size_t passed = 0;
  for (const auto& fact : report.facts) {
    const bool is_kept = needed.count(fact.kind) > 0 || proofs.count(fact.id) > 0 ||
                         is_within(choice.whole, fact.at);
    if (is_kept || passed++ % stride == 0) choice.facts.push_back(&fact);
  }
  // Requests and answers mostly take turns: two neighbours stay or go together.
  passed = 0;
  for (const auto& message : report.messages) {
    if (is_within(choice.whole, message.at) || passed++ / 2 % stride == 0)
      choice.messages.push_back(&message);
  }
  return choice;
}

}  // namespace logquake::report
