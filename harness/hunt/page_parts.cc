#include "harness/hunt/page_parts.h"

#include "reports/html/html_style.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::string page_opening(std::string_view title, std::string_view own_style) {
  return format(R"(<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
<link rel="icon" href="data:,">
<title>{}</title>
<style>{}{}</style>
</head>
<body><main>
)",
                report::html_escaped(title), report::page_style, own_style);
}

std::vector<report::Flow> summed_flows(const RunSummary& summary) {
  std::vector<report::Flow> flows;
  for (const auto& each : summary.flows) {
    flows.push_back({each.kind,
                     each.from,
                     each.to,
                     each.unit,
                     {},
                     each.total,
                     each.delivered,
                     each.duplicated,
                     each.lost,
                     each.stale,
                     each.pending,
                     each.removed});
    for (const auto& [name, count] : each.upstream) {
      // A summary has the counts of columns only, and reordering has none.
      if (const auto harm = report::harm_named(name); harm && harm != report::Harm::reordering)
        flows.back().causes.push_back({.harm = *harm, .count = count, .is_upstream = true});
    }
  }
  return flows;
}

}  // namespace logquake::scenario
