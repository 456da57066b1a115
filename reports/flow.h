// One row of the ledger: what happened to the data on one way through the platform.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/harm.h"
#include "reports/harm_kind.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::report {

/// FlowCause::allowed_by where the user's code is the cause.
inline constexpr const char* by_application = "the application";

/// Why some items of a flow were not delivered exactly once.
struct FlowCause {
  /// loss, duplicates, divergence, outage and filtering explain the columns lost, duplicated,
  /// stale, pending and removed. Reordering has no column: such records are delivered, too.
  Harm harm = Harm::loss;
  std::int64_t count = 0;
  /// The setting or fault, in a few words: "acks=1". Empty where the ledger knows of none.
  Phrase allowed_by{};
  Phrase why{};  // one sentence
  /// An earlier flow counts the same items: a group never reads what the topic has lost. Also
  /// set for the lag of a group that the run does not wait for. Headlines leave such causes out.
  bool is_upstream = false;
  std::vector<sim::EventId> facts{};  // of one example
  std::string entry{};  // the name of `allowed_by` in the catalogue of causes: "kafka.acks-1"
  /// The link that pending items wait at, if that is not Flow::to. Not stored.
  std::string link{};

  /// Whether the user's program is at fault, and not a setting.
  bool is_program_bug() const { return entry.starts_with("program."); }
};

/// Each item that went in is in exactly one of the six columns.
struct Flow {
  PipelineStage kind = PipelineStage::none;
  Phrase from;                        // "topic orders"
  Phrase to;                          // "group billing"
  std::string unit;                   // singular: "acknowledged record", "row", "confirmed message"
  std::vector<std::string> scopes{};  // see topic_scope()

  std::int64_t total = 0;      // counted at the source, not as the sum of the columns
  std::int64_t delivered = 0;  // exactly once
  std::int64_t duplicated = 0;
  std::int64_t lost = 0;
  std::int64_t stale = 0;    // the target has an old or a wrong value
  std::int64_t pending = 0;  // still on its way when the run ended
  std::int64_t removed = 0;  // on purpose: a filter, a stored dead letter, compaction

  std::vector<FlowCause> causes{};
  /// Why the ledger cannot follow this flow. Its counts are then zero and mean nothing.
  Phrase not_checked{};
  /// The columns of a copy whose values are not compared.
  std::vector<std::string> not_compared{};

  bool adds_up() const {
    return total == delivered + duplicated + lost + stale + pending + removed;
  }
};

}  // namespace logquake::report
