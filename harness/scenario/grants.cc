#include "harness/scenario/grants.h"

#include <utility>

#include "sim/base/contains.h"

namespace logquake::scenario {
namespace {

std::string_view meaning_of_harm(Harm harm) {
  switch (harm) {
    case Harm::loss:
      return "what was acknowledged or committed is gone, or never arrives";
    case Harm::duplicates:
      return "a record or a row is there twice, or is processed again";
    case Harm::reordering:
      return "a record overtakes an earlier one of its key";
    case Harm::divergence:
      return "replicas differ, or one stops following";
    case Harm::outage:
      return "something stands still until an operator comes, or a request fails";
    case Harm::staleness:
      return "a copy keeps what was updated or deleted at its source";
    case Harm::imprecision:
      return "a value arrives with less than it had: digits, microseconds, a zone";
    case Harm::filtering:
      return "a transformation drops records";
    case Harm::double_runs:
      return "a job runs twice at once or twice in a period";
    case Harm::stale_reads:
      return "a read or a sync misses what was acknowledged before it";
    case Harm::lost_locks:
      return "a client works on after it has lost its lock";
  }
  return {};
}

}  // namespace

Harm main_harm_of(const Excuse& excuse) {
  for (const auto harm : every(Harm{})) {
    if (excuse.harms.contains(harm)) return harm;
  }
  return Harm::loss;
}

Harm harm_of_waiting(const Pending& pending, const Excuse& excuse) {
  if (pending.kind == pending_replicas && excuse.harms.contains(Harm::divergence))
    return Harm::divergence;
  return excuse.harms.contains(Harm::outage) ? Harm::outage : main_harm_of(excuse);
}

Hopeless dead_end(const Pending& pending, const Excuse& excuse, std::string why,
                  std::vector<std::string> scopes) {
  return {.pending = pending.line,
          .clause = std::string(excuse.clause),
          .why = std::move(why),
          .excuse = &excuse,
          .scopes = std::move(scopes)};
}

std::vector<Bar> bars_of(const std::vector<const Excuse*>& excuses) {
  std::vector<Bar> bars;
  for (const auto harm : every(Harm{})) {
    Bar bar{std::string(name_of(harm)), std::string(meaning_of_harm(harm)), {}};
    for (const Excuse* excuse : excuses) {
      std::string clause(excuse->clause.substr(0, excuse->clause.find(' ')));
      if (excuse->harms.contains(harm) && !contains(bar.clauses, clause))
        bar.clauses.push_back(std::move(clause));
    }
    if (!bar.clauses.empty()) bars.push_back(std::move(bar));
  }
  return bars;
}

}  // namespace logquake::scenario
