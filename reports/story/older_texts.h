// Runs that were written, or reports that were made by hand, before facts and faults carried values
// have texts alone. Their values are found here and nowhere else; nothing reads what is written
// today.
#pragma once

#include "reports/run_report.h"

namespace logquake::report {

/// Whose state the fact tells, also where only its text does: "node broker-1".
sim::Subject subject_of(const sim::RecordedFact& fact);

/// The fault with its trigger, also where only its text tells: "on the 3rd broker.isr-shrank of
/// partition=orders-0". `report` knows the machines that it may name.
StruckFault with_values(const RunReport& report, StruckFault fault);

}  // namespace logquake::report
