// The one rule that says whether a link has stopped for good.
#include <algorithm>

#include "reports/judge/findings.h"
#include "reports/judge/rules.h"
#include "reports/outcome.h"

namespace logquake::report {
namespace {

/// Adds what the flows and the anomalies show. True if a dead end explains its backlog.
bool add_backlog(LinkStatus& link, const RunReport& observed) {
  const Anomaly* dead_end = nullptr;
  for (const auto& flow : observed.flows) {
    for (const auto& cause : flow.causes) {
      if (cause.harm != Harm::outage || flow.kind == "outside" ||
          (cause.link.empty() ? flow.to : cause.link) != link.link)
        continue;
      link.has_backlog = true;
      if (link.state == LinkState::working) {
        link.state = LinkState::waiting;
        link.error = cause.why;
      }
      if (dead_end == nullptr) dead_end = dead_end_of(flow, observed.anomalies);
    }
  }
  if (dead_end != nullptr) link.allowed_by = dead_end->allowed_by;
  for (const auto& anomaly : observed.anomalies) {
    if (link.allowed_by.empty() && link.state == LinkState::failed &&
        std::ranges::count(anomaly.facts, link.fact) > 0)
      link.allowed_by = anomaly.allowed_by;
  }
  return dead_end != nullptr;
}

// A link without work recovers without a sign. If faults heal at 100 s and the run ends at 160 s,
// only an error after 130 s counts.
bool still_fails(const LinkStatus& link, const RunEnd& end, Instant now) {
  return link.last_error - end.healed > now - link.last_error;
}

bool is_dead(const LinkStatus& link, bool has_dead_end, const RunEnd& end) {
  constexpr Duration lasting = 60s;  // chosen: as for a stall
  if (link.needs_backlog && !link.has_backlog) return false;
  if (link.state == LinkState::failed) return true;
  // It may be waiting for a node that the scenario keeps down, which the liveness rules judge.
  if (end.has_gone_nodes) return false;
  if (link.state != LinkState::retrying) return link.waits_forever && !has_dead_end;
  return link.has_backlog || link.last_error - std::max(link.since, end.healed) >= lasting;
}

}  // namespace

void judge_links(const RunReport& observed, const Bans& bans, const RunEnd& end,
                 Judgement& result) {
  const Instant now(observed.simulated);
  result.links = observed.links;
  for (auto& link : result.links) {
    if (link.state == LinkState::retrying && !still_fails(link, end, now)) link = {link.link};
    const bool has_dead_end = add_backlog(link, observed);
    if (link.waits_forever && !link.has_backlog) link = {link.link};  // silent for lack of work
    link.is_dead = is_dead(link, has_dead_end, end);
    if (!link.is_dead || (bans.allows_dead_links && !bans.forbid(Harm::outage, {}))) continue;
    result.violations.push_back(
        {std::string(dead_link_checker), "", dead_link_text(link), now, {}, ""});
    if (link.fact != sim::EventId()) result.violations.back().facts.push_back(link.fact);
  }
}

}  // namespace logquake::report
