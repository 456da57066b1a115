// Where one record, row or message ends up in a flow, and why.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "reports/flow.h"
#include "scenarios/common/cause.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

enum class Column : std::uint8_t { delivered, duplicated, lost, stale, pending, removed };

struct Outcome {
  Column column = Column::delivered;
  AllowedBy allowed_by{};  // empty: the ledger knows of no setting or fault that explains it
  Phrase why{};
  sim::EventId fact{};
  bool is_upstream = false;           // see report::FlowCause
  const std::string* link = nullptr;  // likewise

  bool has_arrived() const { return column == Column::delivered || column == Column::duplicated; }
  /// The same cause, as a later flow counts it.
  Outcome upstream() const { return {column, allowed_by, why, fact, true, link}; }
};

inline Outcome pending(Phrase why, const std::string* link = nullptr) {
  return {Column::pending, causes::run_ended, std::move(why), {}, false, link};
}

/// Counts `count` items in the outcome's column, and under its cause.
void count(report::Flow& flow, const Outcome& outcome, std::int64_t count = 1);
/// Of one item.
report::FlowCause flow_cause(report::Harm harm, AllowedBy allowed_by, Phrase why,
                             std::vector<sim::EventId> facts, bool is_upstream = false);
/// For a harm that has no column of its own. Equal causes are added up.
void add_cause(report::Flow& flow, report::FlowCause cause);
/// Whether the run was waiting for items of that flow when it ended.
bool has_pending(const std::vector<report::Flow>& flows, const std::string& from,
                 const std::string& to);

}  // namespace logquake::scenario::ledger
