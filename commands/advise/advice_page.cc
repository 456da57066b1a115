// advice.html.
#include "commands/advise/advice_outline.h"
#include "harness/hunt/page_parts.h"
#include "reports/html/html_pipeline.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario::advice {
namespace {

using report::html_escaped;

constexpr std::string_view advice_style = R"(
.card + .card { margin-top:1rem; } .card h3 { margin-top:0; overflow-wrap:anywhere; }
.rows { display:grid; grid-template-columns:4.5rem minmax(0,1fr); gap:.35rem .6rem; margin:0; }
.matrix { overflow-x:auto; } .matrix b { color:var(--tone); } .matrix a { font-size:.75rem; color:var(--soft); }
.rows dt { color:var(--soft); } .rows dd { margin:0; overflow-wrap:anywhere; }
)";

std::string harms_html(const Advice& advice) {
  std::string rows;
  for (const auto& row : table_of(advice)) {
    const auto* tag = rows.empty() ? "th" : "td";
    rows += "<tr>";
    for (const auto& cell : row)
      rows += format("<{0}{1}>{2}</{0}>", tag, &cell == row.data() ? "" : " class=\"num\"",
                     html_escaped(cell));
    rows += "</tr>";
  }
  return rows.empty() ? rows : "<div class=\"card\"><table>" + rows + "</table></div>\n";
}

std::string matrix_html(const Advice& advice) {
  if (advice.matrix.empty()) return {};
  auto rows = format("<tr><th>{}</th>", html_escaped(matrix_title(advice)));
  for (const auto* fault : matrix_faults) rows += format("<th>{}</th>", fault);
  for (const auto& [component, cells] : matrix_rows(advice)) {
    rows += format("</tr><tr><td>{}</td>", html_escaped(component));
    for (const auto* cell : cells) {
      rows +=
          cell == nullptr
              ? "<td>-</td>"
              : format(
                    R"(<td class="tone-{0}" title="{1}"><b>{2}</b><br><a href="{3}">{3}</a></td>)",
                    cell->is_harmless()                     ? "good"
                    : cell->after == report::HarmKind::none ? "warn"
                                                            : "bad",
                    html_escaped(cell->why), html_escaped(cell_text(cell)), cell->file);
    }
  }
  return format(
      R"(<h2>What the pipeline survives</h2><div class="card matrix"><table>{}</tr></table>)"
      R"(<p class="soft">The worst outcome among a component's nodes, on one seed. Waiting during the fault counts as ok. )"
      "To repeat a cell without the changes: <code>logquake run FILE --seed {}</code></p></div>\n",
      rows, advice.matrix.front().seed);
}

}  // namespace

std::string html_of(const Advice& advice) {
  auto page = page_opening("Advice for " + advice.scenario, advice_style);
  page +=
      format("<header class=\"card banner tone-{1}\"><h1>Advice for {0}</h1><p>{2}</p>\n",
             html_escaped(advice.scenario),
             advice.fixes.empty() && advice.remaining.empty() && advice.complete ? "good" : "warn",
             html_escaped(headline_of(advice)));
  for (const auto& line : report::covers_lines(advice.covers))
    page += format("<p class=\"soft\">{}</p>\n", html_escaped(line));
  for (const auto& line : report::question_lines(advice.questions))
    page += format("<p>{}</p>\n", html_escaped(line));
  page += "</header>\n" + harms_html(advice) + matrix_html(advice);
  if (!advice.pipeline.parts.empty())
    page += format("<h2>The pipeline before the changes</h2><div class=\"card\">{}</div>\n",
                   report::pipeline_html(advice.pipeline, advice.flows));

  const auto entries = entries_of(advice);
  if (!entries.empty()) page += "<h2>Findings</h2>\n";
  for (const auto& entry : entries) {
    page += format(R"(<div class="card"><h3>{}</h3><dl class="rows">)", html_escaped(entry.title));
    for (const auto& [label, text, shown] : entry.rows)
      page += format("<dt>{}</dt><dd>{}</dd>", name_of(label), html_escaped(text));
    page += "</dl></div>\n";
  }
  if (!advice.patch.empty())
    page += format(
        R"(<h2>Patch</h2><div class="card">Apply <a href="advice.patch">advice.patch</a> with <code>git apply</code>. {}<code class="again">{}</code></div>)",
        html_escaped(verification_text(advice.patch_check)), html_escaped(advice.patch));
  return page +
         format("<footer>{}</footer></main></body></html>\n", html_escaped(effort_of(advice)));
}

}  // namespace logquake::scenario::advice
