// Why an input of a leads-to check has no output, or several.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/platform/ledger/input_progress.h"
#include "scenarios/platform/ledger/leads_to_items.h"
#include "scenarios/platform/ledger/next_hop.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

/// Adds the cause's facts to `proof`, and returns its text.
Phrase cite(const ProgramRecords::Cause& cause, std::vector<sim::EventId>& proof);

class LeadsToCauses {
 public:
  using Item = LeadsToItems::Item;

  /// All must outlive this.
  LeadsToCauses(const LeadsTo& leads, const LeadsToSources& sources, const LeadsToItems& inputs,
                const LeadsToItems& outputs)
      : leads_(leads), sources_(sources), inputs_(inputs), outputs_(outputs) {}

  /// Both add the facts that show the cause to `proof`.
  Outcome why_missing(const std::string& text, const Item& input,
                      std::vector<sim::EventId>& proof) const;
  Outcome why_repeated(const Item& input, const std::vector<const Item*>& outputs,
                       std::vector<sim::EventId>& proof) const;

  /// Whether the input is in its topic, and whoever consumes it has not committed it. Real clients of
  /// `serve` stop when their test does, so nothing delivers it then.
  bool is_still_deliverable(const Item& input) const;
  std::optional<Outcome> before_first_assignment(const Item& input) const;
  /// The result refers to `item`.
  std::function<bool(const traffic::Process&, Instant)> in_progress_test(const Item& item) const;
  std::string target_topic() const;

 private:
  /// The first outcome of that column which a simulated reader of the input has for it.
  std::optional<Outcome> at_readers(const Item& input, Column column) const;

  const LeadsTo& leads_;
  const LeadsToSources& sources_;
  const LeadsToItems& inputs_;
  const LeadsToItems& outputs_;
  // Made for the first missing output.
  mutable std::optional<InputProgress> progress_;
  mutable std::optional<NextHop> next_hop_;
};

}  // namespace logquake::scenario::ledger
