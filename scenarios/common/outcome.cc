#include "scenarios/common/outcome.h"

#include <algorithm>

#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

void count(report::Flow& flow, const Outcome& outcome, std::int64_t count) {
  using report::Harm;
  if (count == 0) return;
  const auto add = [&](std::int64_t& column, Harm harm) {
    column += count;
    auto cause = flow_cause(harm, outcome.allowed_by, outcome.why, {}, outcome.is_upstream);
    cause.count = count;
    if (outcome.link != nullptr) cause.link = *outcome.link;
    if (outcome.fact != sim::EventId()) cause.facts.push_back(outcome.fact);
    add_cause(flow, std::move(cause));
  };
  switch (outcome.column) {
    case Column::delivered:
      flow.delivered += count;
      return;
    case Column::duplicated:
      return add(flow.duplicated, Harm::duplicates);
    case Column::lost:
      return add(flow.lost, Harm::loss);
    case Column::stale:
      return add(flow.stale, Harm::divergence);
    case Column::pending:
      return add(flow.pending, Harm::outage);
    case Column::removed:
      return add(flow.removed, Harm::filtering);
  }
}

report::FlowCause flow_cause(report::Harm harm, AllowedBy allowed_by, Phrase why,
                             std::vector<sim::EventId> facts, bool is_upstream) {
  return {harm,
          1,
          std::move(allowed_by.text),
          std::move(why),
          is_upstream,
          std::move(facts),
          std::string(allowed_by.entry)};
}

void add_cause(report::Flow& flow, report::FlowCause cause) {
  const auto same = std::ranges::find_if(flow.causes, [&cause](const report::FlowCause& known) {
    return known.harm == cause.harm && known.is_upstream == cause.is_upstream &&
           known.allowed_by == cause.allowed_by && known.why == cause.why &&
           known.link == cause.link;
  });
  if (same == flow.causes.end()) {
    flow.causes.push_back(std::move(cause));
  } else {
    same->count += cause.count;
  }
}

bool has_pending(const std::vector<report::Flow>& flows, const std::string& from,
                 const std::string& to) {
  return std::ranges::any_of(flows, [&](const report::Flow& flow) {
    return flow.pending > 0 && flow.from == from && flow.to == to;
  });
}

}  // namespace logquake::scenario::ledger
