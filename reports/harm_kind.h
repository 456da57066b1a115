// The closed sets by which the judge, `advise` and `confirm` classify what a run has shown.
#pragma once

#include <cstdint>
#include <optional>

#include "reports/harm.h"
#include "sim/base/enum_names.h"

namespace logquake::report {

/// A harm to the user's data, a harm to the platform's own topics, or a run that has failed otherwise.
/// `advise` treats the values up to `unjudged`, which are ordered from the worst to the mildest.
enum class HarmKind : std::uint8_t {
  loss,
  divergence,
  internal_loss,
  duplicates,
  reordering,
  double_runs,
  imprecision,
  violation,
  outage,
  unjudged,
  staleness,
  filtering,
  stale_reads,
  lost_locks,
  internal_duplicates,
  internal_reordering,
  internal_divergence,
  internal_outage,
  internal_staleness,
  internal_imprecision,
  internal_filtering,
  internal_double_runs,
  internal_stale_reads,
  internal_lost_locks,
  dead_link,
  none
};
LOGQUAKE_ENUM_NAMES(HarmKind, none, "loss", "divergence", "internal-loss", "duplicates",
                    "reordering", "double-runs", "imprecision", "violation", "outage", "unjudged",
                    "staleness", "filtering", "stale-reads", "lost-locks", "internal-duplicates",
                    "internal-reordering", "internal-divergence", "internal-outage",
                    "internal-staleness", "internal-imprecision", "internal-filtering",
                    "internal-double-runs", "internal-stale-reads", "internal-lost-locks",
                    "dead link", "ok");

HarmKind kind_of(Harm harm, bool is_internal = false);
/// Returns nothing for a kind that is no harm to the user's data.
std::optional<Harm> harm_of(HarmKind kind);

/// The values from `produce` to `leads_to` are the kinds of flows. The others say where a harm was
/// found that no flow counts.
enum class PipelineStage : std::uint8_t {
  none,
  produce,
  consume,
  listener,
  stream,
  commit,
  capture,
  copy,
  sink,
  replicate,
  queue,
  route,
  outside,
  leads_to,
  checkers,
  ledger,
  waiting,
  availability
};
LOGQUAKE_ENUM_NAMES(PipelineStage, availability, "", "produce", "consume", "listener", "stream",
                    "commit", "capture", "copy", "sink", "replicate", "queue", "route", "outside",
                    "leads-to", "checkers", "ledger", "waiting", "availability");

/// A cause is traced if the run's events show it, and tested if experiments do.
enum class CauseEvidence : std::uint8_t { unknown, traced, tested };
LOGQUAKE_ENUM_NAMES(CauseEvidence, tested, "unknown", "traced", "tested");

/// What the real servers did with a run, or with one finding, of the models.
enum class RealVerdict : std::uint8_t { unconfirmable, confirmed, not_reproduced, real_only };
LOGQUAKE_ENUM_NAMES(RealVerdict, real_only, "cannot be confirmed", "confirmed", "not reproduced",
                    "real-only harm");

}  // namespace logquake::report
