// The harms of a run, each with its cause.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/remedy.h"
#include "reports/judge/findings.h"

namespace logquake::scenario::advice {

Symptom symptom_of(const report::Finding& finding);
Symptom symptom_of(const report::Violation& violation);
/// `only_waits`: see only_waits_for_faults().
std::vector<Symptom> symptoms_of(const report::RunReport& report, bool only_waits);

/// A stall that ends with the injected outage. A known remedy is tried, but it is no finding.
bool is_waiting(const Symptom& symptom);
/// Whether the run itself shows the setting or fault behind it.
bool is_traced(const Symptom& symptom);
/// Like Symptom::is_like, but an error's connection ids and offsets may differ.
bool is_same(const Symptom& one, const Symptom& other);

/// Adds it to the one that it is like, if there is one.
void add_symptom(std::vector<Symptom>& all, const Symptom& symptom);

constexpr bool is_worse(report::HarmKind kind, report::HarmKind other) { return kind < other; }
/// "data loss".
std::string title_of(report::HarmKind kind);

}  // namespace logquake::scenario::advice
