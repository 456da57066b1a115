// The top of a run's page: the verdict, each harm with its cause, and the run's figures.
#pragma once

#include <string>

#include "reports/html/html_chain.h"
#include "reports/html/html_clauses.h"
#include "reports/run_report.h"

namespace logquake::report {

/// `has_scenario` adds a link to the page's section with the scenario.
std::string banner_section(const RunReport& report, const ClauseTexts& clauses, bool has_scenario,
                           const RowMarks& mark_of);

/// Returns the paragraph under a list that was cut off, or nothing for a whole list.
std::string more_in_result(std::size_t all, std::size_t shown);

}  // namespace logquake::report
