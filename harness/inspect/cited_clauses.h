// The texts of the clauses that a report cites.
#pragma once

#include <string>
#include <string_view>

#include "reports/clause_text.h"
#include "reports/run_report.h"

namespace logquake::scenario {

class Catalog;

/// What checkers of the catalog's kits say of a clause that they watch; empty where none does.
std::string watched_promise(std::string_view clause, const Catalog& catalog);

/// What violations, anomalies and promises of the report cite, sorted by name; those that neither
/// the rule book nor a checker explains are left out, and without a catalog all.
report::ClauseTexts cited_clauses(const report::RunReport& report, const Catalog* catalog);

}  // namespace logquake::scenario
