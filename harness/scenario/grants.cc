#include "harness/scenario/grants.h"

#include <utility>

#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

std::string_view meaning_of_harm(Harm harm) {
  switch (harm) {
    case Harm::loss:
      return "data loss: acknowledged or committed data is gone, or never arrives";
    case Harm::duplicates:
      return "a record or a row is stored twice, or is processed again";
    case Harm::reordering:
      return "a record overtakes an earlier one with the same key";
    case Harm::divergence:
      return "replicas diverge, or one stops replicating";
    case Harm::outage:
      return "a component is stalled until an operator intervenes, or a request fails";
    case Harm::staleness:
      return "a target table keeps rows that were updated or deleted at the source";
    case Harm::imprecision:
      return "a value loses precision: digits, microseconds or its time zone";
    case Harm::filtering:
      return "a transformation drops records";
    case Harm::double_runs:
      return "a job runs twice concurrently, or twice in one period";
    case Harm::stale_reads:
      return "a read or a sync misses a write that was acknowledged before it";
    case Harm::lost_locks:
      return "a client keeps working after it has lost its lock";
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

DeadEnd dead_end(const Pending& pending, const Excuse& excuse, Phrase why,
                 std::vector<std::string> scopes) {
  return {.pending = pending.line,
          .clause = std::string(excuse.clause),
          .why = std::move(why),
          .excuse = &excuse,
          .scopes = std::move(scopes),
          .work = pending};
}

DeadEnd DeadEnd::about(const Pending& waiting) const {
  auto same = *this;
  same.pending = waiting.line;
  same.work = waiting;
  return same;
}

bool DeadEnd::explains(const Pending& waiting) const {
  if (!work || work->kind.empty()) return pending == waiting.line;
  return work->kind == waiting.kind && work->subject == waiting.subject &&
         work->partition == waiting.partition && work->client == waiting.client &&
         work->clause == waiting.clause;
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
