// Three plain sentences for each harm of a run. The terminal, the pages and the JSON all show these.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "reports/account.h"
#include "reports/clause_text.h"
#include "reports/run_report.h"
#include "sim/base/fields.h"
#include "sim/base/phrase.h"

namespace logquake::report {

struct HarmExplanation {
  HarmKind harm = HarmKind::none;
  Phrase title{};  // "Data loss"
  Phrase what{};   // happened, and to how much
  Phrase why{};
  Phrase action{};  // empty unless RunReport::actions has one

  bool operator==(const HarmExplanation&) const = default;
  LOGQUAKE_FIELDS(harm, title, what, why, action);
};

/// The events that led to the harm. They are left out if the run has faults that it does not need.
std::span<const CitedEvent> shown_chain(const RunReport& report, HarmKind harm);

/// In the order of main_harms(). Invariant: a sentence about a flow has the number of its column.
std::vector<HarmExplanation> explanations_of(const RunReport& report,
                                             const ClauseTexts& clauses = {});

/// The verdict of a run with its reason: {"DATA LOSS", "PASSED, because this configuration allows it; ..."}.
struct VerdictLine {
  std::string word;
  Phrase reason;  // empty for a plain pass
};
VerdictLine verdict_line(const RunReport& report);

/// With a capital and a full stop. A name such as "broker-1" or "acks=1" keeps its spelling.
Phrase as_sentence(const Phrase& text);

}  // namespace logquake::report
