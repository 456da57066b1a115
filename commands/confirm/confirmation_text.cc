// A confirmation for the terminal, as a page and as JSON.
#include <algorithm>
#include <optional>
#include <utility>

#include "commands/confirm/confirmation.h"
#include "harness/document/json_fields.h"
#include "harness/hunt/page_parts.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/text.h"

namespace logquake::scenario::confirm {
namespace {

using Rows = std::vector<std::vector<std::string>>;

std::string result_text(RealVerdict result, const std::string& reason, const std::string& runtime) {
  return format("{}{}{}{}", name_of(result),
                result == RealVerdict::unconfirmable ? "" : " on " + runtime,
                reason.empty() ? "" : ": ", reason);
}

std::string counts_text(const RunOutcome& run, const std::string& where) {
  const auto flow = std::ranges::find(run.flows, where, &FlowCounts::where);
  if (flow == run.flows.end()) return "-";
  std::vector<std::string> parts;
  for (const auto& [count, state] : {std::pair(flow->lost, "lost"),
                                     {flow->duplicated, "duplicated"},
                                     {flow->stale, "stale"},
                                     {flow->pending, "pending"}}) {
    if (count > 0) parts.push_back(format("{} {}", count, state));
  }
  return parts.empty() ? format("all {} once", flow->total)
                       : format("{} of {}", joined(parts), flow->total);
}

/// The first row is the heading.
Rows side_by_side(const Confirmation& confirmation) {
  Rows rows{{"", "model"}};
  std::vector<const RunOutcome*> runs{&confirmation.model};
  for (const auto& run : confirmation.runs) {
    rows.front().push_back(format("real, seed {}", run.seed));
    runs.push_back(&run);
  }
  const auto add = [&](const std::string& label, const auto& cell) {
    rows.push_back({label});
    for (const auto* run : runs) rows.back().push_back(cell(*run));
  };
  for (const auto* each : runs) {
    for (const auto& flow : each->flows) {
      if (std::ranges::none_of(rows,
                               [&flow](const auto& row) { return row.front() == flow.where; }))
        add(flow.where, [&flow](const RunOutcome& run) { return counts_text(run, flow.where); });
    }
  }
  add("workloads' failed writes",
      [](const RunOutcome& run) { return std::to_string(run.failed_writes); });
  for (const auto& writes : confirmation.model.unavailable) {
    const auto seconds = [&writes](const RunOutcome& run) -> std::optional<std::int64_t> {
      const auto own = std::ranges::find(run.unavailable, writes.where, &WriteOutage::where);
      if (own == run.unavailable.end()) return std::nullopt;
      return (own->ms + 500) / 1000;
    };
    if (std::ranges::any_of(runs, [&](const auto* run) { return seconds(*run).value_or(0) != 0; }))
      add(writes.where.substr(writes.where.find("-> ") + 3) + " unwritable",
          [&seconds](const RunOutcome& run) -> std::string {
            return seconds(run) ? format("{} s", *seconds(run)) : "not measured";
          });
  }
  return rows;
}

/// Label and text.
Rows scope_rows(const Confirmation& confirmation) {
  Rows rows;
  for (const auto& [label, parts] : {std::pair("Real", &confirmation.real),
                                     {"Modelled", &confirmation.modelled},
                                     {"Changed", &confirmation.changes},
                                     {"Left out", &confirmation.dropped_faults}}) {
    if (!parts->empty()) rows.push_back({label, joined(*parts, "; ")});
  }
  for (const auto& run : confirmation.runs) {
    if (!run.doubt.empty())
      rows.push_back({"Unjudged", format("seed {}: {}", run.seed, run.doubt)});
  }
  return rows;
}

std::string finding_text(const Finding& finding, const std::string& runtime) {
  std::vector<std::string> counts;
  for (const auto count : finding.counts) counts.push_back(std::to_string(count));
  const auto sides = format("model {}, real {}", finding.harm.count, joined(counts, " and "));
  const auto result = finding.harm.count == 0
                          ? format("{}: {}; {}", finding.reason, sides, finding.harm.why)
                          : result_text(finding.result, finding.reason, runtime) +
                                (finding.result == RealVerdict::unconfirmable ? "" : "; " + sides);
  return format("{} [{}; {}{}]", result, finding.component, name_of(finding.evidence),
                finding.decides ? "" : "; not what failed the run");
}

}  // namespace

std::string finding_title(const Symptom& harm) {
  const auto known = harm_of(harm.kind);
  return format("{} ({}){}{}", known ? report::title_of(*known) : name_of(harm.kind),
                harm.cause.empty() ? "cause unknown" : harm.cause, harm.where.empty() ? "" : ", ",
                harm.where);
}

std::string headline_of(const Confirmation& confirmation) {
  return result_text(confirmation.result, confirmation.reason, confirmation.runtime);
}

std::string text_of(const Confirmation& confirmation, std::size_t columns) {
  const auto paragraph = [columns](const std::string& text, std::size_t indent) {
    return report::wrapped(report::readable(text), std::max<std::size_t>(columns, 40) - indent,
                           std::string(indent, ' ')) +
           "\n";
  };
  auto text = paragraph(format("{} seed {}: {}", confirmation.scenario, confirmation.model.seed,
                               headline_of(confirmation)),
                        0);
  if (!confirmation.runs.empty()) {
    const auto rows = side_by_side(confirmation);
    std::vector<std::size_t> widths(rows.front().size());
    for (const auto& row : rows) {
      for (std::size_t at = 0; at < row.size(); ++at)
        widths[at] = std::max(widths[at], row[at].size());
    }
    for (const auto& row : rows) {
      text += format("\n  {:<{}}", report::readable(row.front()), widths.front());
      for (std::size_t at = 1; at < row.size(); ++at)
        text += format("  {:>{}}", row[at], widths[at]);
    }
    text += "\n";
  }
  if (!confirmation.findings.empty()) text += "\n";
  for (const auto& finding : confirmation.findings)
    text += "  " + paragraph(finding_title(finding.harm), 4) + "    " +
            paragraph(finding_text(finding, confirmation.runtime), 4);
  if (!confirmation.real.empty()) text += "\n";
  for (const auto& row : scope_rows(confirmation))
    text += format("  {:<10}{}", row.front(), paragraph(row.back(), 12));
  return text;
}

std::string html_of(const Confirmation& confirmation) {
  using report::html_escaped;
  constexpr std::string_view style = R"(
.card + .card { margin-top:1rem; } .wide { overflow-x:auto; } .card h3 { margin-top:0; overflow-wrap:anywhere; }
.rows { display:grid; grid-template-columns:5.5rem minmax(0,1fr); gap:.35rem .6rem; margin:0; }
.rows dt { color:var(--soft); } .rows dd { margin:0; overflow-wrap:anywhere; }
)";
  const auto title =
      format("{} seed {} on the real code", confirmation.scenario, confirmation.model.seed);
  auto page = page_opening(title, style);
  // Green would read as "safe", so only the confirmed absence of harm gets it.
  page += format("<header class=\"card banner tone-{}\"><h1>{}</h1><p>{}</p></header>\n",
                 confirmation.result == RealVerdict::confirmed && confirmation.findings.empty()
                     ? "good"
                     : "warn",
                 html_escaped(title), html_escaped(headline_of(confirmation)));
  if (!confirmation.runs.empty()) {
    page += R"(<div class="card wide"><table>)";
    const auto rows = side_by_side(confirmation);
    for (const auto& row : rows) {
      page += "<tr>";
      for (const auto& cell : row)
        page += format("<{0}{1}>{2}</{0}>", &row == rows.data() ? "th" : "td",
                       &cell == row.data() ? "" : " class=\"num\"", html_escaped(cell));
      page += "</tr>";
    }
    page += "</table></div>\n";
  }
  if (!confirmation.findings.empty()) page += "<h2>Findings</h2>\n";
  for (const auto& finding : confirmation.findings)
    page += format("<div class=\"card\"><h3>{}</h3><p>{}</p></div>\n",
                   html_escaped(finding_title(finding.harm)),
                   html_escaped(finding_text(finding, confirmation.runtime)));
  if (const auto rows = scope_rows(confirmation); !rows.empty()) {
    page += R"(<h2>What ran</h2><div class="card"><dl class="rows">)";
    for (const auto& row : rows)
      page += format("<dt>{}</dt><dd>{}</dd>", row.front(), html_escaped(row.back()));
    page += "</dl></div>\n";
  }
  return page + "</main></body></html>\n";
}

std::string json_of(const Confirmation& confirmation) {
  auto json = parsed_json<OrderedJson>(json_line(confirmation));
  json["environment"] = confirmation.environment;
  return printed_json(json, 2) + "\n";
}

std::string_view json_schema() {
  return R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:confirm:1",
  "title": "confirm.json: a run of the models, and the same faults on the real code",
  "type": "object",
  "required": ["schema_version", "logquake", "scenario", "runtime", "result", "reason", "real", "modelled", "changes",
               "dropped_faults", "model", "runs", "findings"],
  "properties": {
    "schema_version": {"const": 1}, "logquake": {"type": "string"}, "scenario": {"type": "string"},
    "runtime": {"type": "string"}, "result": {"$ref": "#/$defs/result"}, "reason": {"type": "string"},
    "real": {"$ref": "#/$defs/texts"}, "modelled": {"$ref": "#/$defs/texts"},
    "environment": {"type": "object", "description": "as in result.json"},
    "changes": {"$ref": "#/$defs/texts", "description": "how the real scenario differs"},
    "dropped_faults": {"$ref": "#/$defs/texts", "description": "that only a model can get"},
    "model": {"$ref": "#/$defs/outcome"}, "runs": {"type": "array", "items": {"$ref": "#/$defs/outcome"}},
    "findings": {"type": "array", "items": {
      "type": "object", "required": ["harm", "counts", "result", "reason"],
      "properties": {"harm": {"type": "object", "description": "a symptom as in advice.json; count is 0 if only the real code has it"},
                     "counts": {"type": "array", "items": {"type": "integer"}, "description": "one for each real run"},
                     "component": {"type": "string", "description": "that causes it"},
                     "evidence": {"enum": ["seen", "absent", "not looked for"]},
                     "decides": {"type": "boolean", "description": "false beside the findings that failed the models' run"},
                     "result": {"$ref": "#/$defs/result"}, "reason": {"type": "string"}}}}
  },
  "$defs": {
    "texts": {"type": "array", "items": {"type": "string"}},
    "result": {"enum": ["confirmed", "not reproduced", "cannot be confirmed", "real-only harm"]},
    "outcome": {
      "type": "object",
      "required": ["seed", "verdict", "doubt", "fingerprint", "flows", "harms", "failed_writes", "unavailable"],
      "properties": {"doubt": {"type": "string", "description": "why the run has no verdict; else empty"},
                     "flows": {"type": "array", "items": {
                       "type": "object", "required": ["kind", "where", "total", "duplicated", "lost", "stale", "pending"]}}}}
  }
}
)json";
}

}  // namespace logquake::scenario::confirm
