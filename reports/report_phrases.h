// The one list of the phrases in a report.
#pragma once

#include <functional>

#include "reports/run_report.h"
#include "sim/base/phrase.h"

namespace logquake::report {

void change_phrases(RunReport& report, const std::function<void(Phrase&)>& visit);
void for_each_phrase(const RunReport& report, const std::function<void(const Phrase&)>& visit);

}  // namespace logquake::report
