// The tables of a running system that a kit's reports show at any instant.
#pragma once

#include <string>
#include <string_view>

#include "reports/html/page_data.h"
#include "sim/base/result.h"

namespace logquake::scenario {

class Catalog;
class Kit;

/// Reads what docs/writing-a-model.md describes, and says it as the page's script takes it. Errors:
/// invalid_argument, with what is wrong where.
Result<report::PageViews> read_views(std::string_view toml);

/// Those of the kit; none where they cannot be read.
report::PageViews views_of(const Kit& kit);
/// Those of the kit that a stored scenario is of.
report::PageViews views_for(const std::string& scenario_toml, const Catalog& catalog);

}  // namespace logquake::scenario
