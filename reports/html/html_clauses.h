// What the clauses say that a page cites: readers of one file have no rule book at hand.
#pragma once

#include <string>
#include <string_view>

#include "reports/clause_text.h"

namespace logquake::report {

/// What stands between backticks as code; everything is escaped.
std::string marked_up(std::string_view text);

/// The name behind a blank, as a link to the clause's text where there is one. Empty for none.
std::string clause_mark(const ClauseTexts& clauses, std::string_view name);

/// The page's section with the text of each clause, folded; empty where none is known.
std::string clauses_section(const ClauseTexts& clauses);

}  // namespace logquake::report
