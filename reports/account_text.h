// The sentences of an account, which the terminal, the pages and the live verdict share.
#pragma once

#include <vector>

#include "reports/account.h"
#include "reports/run_report.h"

namespace logquake::report {

/// Returns an empty account for a run that an earlier release stored, or whose process died.
const Account& account_of(const RunReport& report);

/// Returns "the run ended worse than it began", or nothing for a healthy run.
Phrase health_warning(const RunReport& report);

/// Returns one sentence for each metric: its first subject, and the number of others.
std::vector<Phrase> end_state_lines(const std::vector<EndState>& states);

/// Returns its sentence, after its node unless the sentence names that.
Phrase event_text(const CitedEvent& event);

/// Returns "10 like this from 12.3 s on, lasting 30 s in all". The first event's sentence follows it.
Phrase trouble_amount(const Trouble& trouble);
Phrase trouble_line(const Trouble& trouble);

/// Returns what a healthy run has tried, or nothing if the run has no account.
Phrase exercised_line(const RunReport& report);

}  // namespace logquake::report
