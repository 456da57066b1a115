// Whether the cause of each finding was traced, tested, or is unknown.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reports/judge/findings.h"

namespace logquake::report {

/// An error message or "the link is slow" describes a harm, but names no setting or fault.
bool is_traced(const Finding& finding);
/// Whether an outage of that catalogue entry is a stall or a lag, in which nothing has failed.
bool is_mere_delay(std::string_view entry);
/// The harms for which only experiments can find the cause.
std::vector<HarmKind> untraced_harms(const RunReport& report);
/// All findings, with the results of the report's experiments.
std::vector<Diagnosis> diagnoses_of(const RunReport& report);

/// "Cause of the outage, tested in 12 runs: ...".
std::string diagnosis_text(const Diagnosis& diagnosis);

}  // namespace logquake::report
