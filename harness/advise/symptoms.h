// The harms of a run, each with its cause.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/remedy.h"
#include "reports/run_report.h"

namespace logquake::scenario::advice {

std::vector<Symptom> symptoms_of(const report::RunReport& report);

/// Adds it to the one that it is like, if there is one.
void add_symptom(std::vector<Symptom>& all, const Symptom& symptom);

/// Every Symptom::kind, the worst first.
const std::vector<std::string>& kinds();
bool is_worse(std::string_view kind, std::string_view other);
/// "data loss".
std::string title_of(std::string_view kind);

}  // namespace logquake::scenario::advice
