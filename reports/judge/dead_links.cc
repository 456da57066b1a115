// The one rule that says whether a link has stopped for good.
#include <algorithm>

#include "reports/judge/findings.h"
#include "reports/judge/rules.h"
#include "reports/outcome.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

/// Adds what the flows and the anomalies show.
void add_backlog(LinkStatus& link, const RunReport& observed) {
  for (const auto& flow : observed.flows) {
    for (const auto& cause : flow.causes) {
      if (cause.harm != Harm::outage || flow.kind == PipelineStage::outside ||
          (cause.link.empty() ? flow.to.text() : cause.link) != link.link)
        continue;
      link.has_backlog = true;
      if (link.state == LinkState::working) {
        link.state = LinkState::waiting;
        link.error = cause.why;
      }
      // If the run has converged, liveness has only reported a slow recovery.
      const auto* dead_end = observed.pending.empty() || cause.is_upstream
                                 ? nullptr
                                 : dead_end_of(flow, observed.anomalies);
      if (dead_end == nullptr) continue;
      link.allowed_by = dead_end->allowed_by;
      link.waits_forever = true;
      if (link.state == LinkState::waiting) link.error = dead_end->message;
    }
  }
  for (const auto& anomaly : observed.anomalies) {
    if (link.allowed_by.empty() && link.state > LinkState::waiting &&
        anomaly.allowed_by != link.error && std::ranges::count(anomaly.facts, link.fact) > 0)
      link.allowed_by = anomaly.allowed_by;
  }
}

// A link without work recovers without a sign. If faults heal at 100 s and the run ends at 160 s,
// only an error after 130 s counts.
bool still_fails(const LinkStatus& link, const RunEnd& end, Instant now) {
  return link.last_error - end.healed > now - link.last_error;
}

Duration retries_after_healing(const LinkStatus& link, const RunEnd& end) {
  if (link.state != LinkState::retrying || link.needs_backlog || end.has_gone_nodes) return {};
  return link.last_error - std::max(link.since, end.healed);
}

bool is_dead(const LinkStatus& link, const RunEnd& end) {
  constexpr Duration lasting = 45s;  // chosen: most of the default `settle`
  if (link.state == LinkState::failed) return link.has_backlog || !link.needs_backlog;
  // It may be waiting for a node that the scenario keeps down, which the liveness rules judge.
  if (end.has_gone_nodes) return false;
  if (link.state != LinkState::retrying) return link.waits_forever;
  return link.has_backlog || retries_after_healing(link, end) >= lasting;
}

}  // namespace

void judge_links(const RunReport& observed, const Bans& bans, const RunEnd& end,
                 Judgement& result) {
  const Instant now(observed.simulated);
  const bool are_allowed = bans.allows_dead_links && !bans.forbid(Harm::outage, {});
  result.links = observed.links;
  for (auto& link : result.links) {
    if (link.state == LinkState::retrying && !still_fails(link, end, now)) link = {link.link};
    add_backlog(link, observed);
    if (link.waits_forever && !link.has_backlog) link = {link.link};  // silent for lack of work
    link.is_dead = is_dead(link, end);
    if (are_allowed) continue;
    if (!link.is_dead && retries_after_healing(link, end) >= 5s)
      result.doubts.push_back(
          {DoubtKind::not_checked,
           Phrase("the run ended too soon to tell whether this lasts; raise `settle`: {}",
                  dead_link_text(link))});
    if (!link.is_dead) continue;
    result.violations.push_back(
        {std::string(dead_link_checker), "", dead_link_text(link), now, {}, ""});
    if (link.fact != sim::EventId()) result.violations.back().facts.push_back(link.fact);
  }
  if (!end.unsettled.empty() && !are_allowed && result.violations.empty())
    result.violations.push_back(
        {.checker = std::string(settling_checker),
         .message =
             Phrase("without any fault, the platform did not settle before the workload: {}; "
                    "with first-start = true the workload does not wait for that",
                    end.unsettled),
         .at = now});
}

}  // namespace logquake::report
