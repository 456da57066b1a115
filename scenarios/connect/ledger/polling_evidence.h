// Why the copy of a polled table has a row twice or in an old version.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/connect/ledger/table_comparison.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/connect/views/repeat_causes.h"
#include "scenarios/connect/views/rereads.h"
#include "scenarios/connect/views/row_tracker.h"
#include "scenarios/kafka/views/redeliveries.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::ledger {

struct ExplainedRows {
  const Excuse* excuse = nullptr;  // null if nothing allows them
  Phrase why{};
  std::int64_t count = 0;
  std::vector<sim::EventId> facts{};  // of the first row that has any
};

class PollingEvidence {
 public:
  void on_fact(const sim::TraceEvent& event);

  const Obstacles& obstacles() const { return *obstacles_; }
  /// The extra copies of all keys, by reason.
  std::vector<ExplainedRows> duplicates(const RowTracker& rows,
                                        const std::vector<ComparedKey>& keys) const;

 private:
  bool is_repeated_below_stored_offset(const RowTracker& rows,
                                       const RowTracker::SourceRow& row) const;

  sim::SharedView<Obstacles> obstacles_;
  sim::SharedView<Rereads> rereads_;
  sim::SharedView<Redeliveries> redeliveries_;
  sim::SharedView<RepeatCauses> repeat_causes_;
};

/// The keys whose copy is not exactly the source's row, once. They point into `rows` and `copies`,
/// which this fills.
std::vector<ComparedKey> differences_of(const RowTracker& rows, CopiesByKey& copies);

/// For a row whose last version can never replace the one in the target.
ExplainedRows why_outdated(const RowTracker& rows, const RowTracker::SourceRow& row);

}  // namespace logquake::scenario::ledger
