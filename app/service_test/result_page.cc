// test.html: the findings, and each input's steps as a sequence diagram with the outcome of every fault.
#include <algorithm>
#include <utility>

#include "app/service_test/attacks.h"
#include "app/service_test/result.h"
#include "harness/document/patterns.h"
#include "harness/hunt/page_parts.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

using report::html_escaped;

constexpr std::string_view test_style = R"css(
.finding { margin:.8rem 0; border-left:6px solid var(--bad); } .finding p { max-width:none; overflow-wrap:anywhere; }
.finding .again { margin-top:.5rem; } pre { white-space:pre-wrap; overflow-wrap:anywhere; } li { overflow-wrap:anywhere; }
.code { margin:.5rem 0; padding:.4rem 0; border:1px solid var(--line); border-radius:6px; white-space:pre; overflow-x:auto; }
.code span, .code mark { display:block; padding:0 .6rem; } .code mark { background:none; color:var(--bad); font-weight:700; }
.race { max-width:44rem; margin:.5rem 0; table-layout:fixed; } .race th, .race td { text-align:left; white-space:normal; overflow-wrap:anywhere; }
.sequence { min-width:64rem; table-layout:fixed; } .sequence th, .sequence td { padding:0 .15rem; border:0; text-align:center; vertical-align:middle; overflow-wrap:normal; }
.sequence thead th { width:4.9rem; } .sequence thead th:first-child { width:auto; }
.lanes { display:grid; grid-template-columns:repeat(calc(2 * var(--lanes)),minmax(0,1fr)); }
thead .lanes b { grid-column:span 2; margin:0 .2rem; padding:.3rem .1rem; border:2px solid var(--accent); border-radius:6px; color:var(--ink); overflow-wrap:anywhere; }
tbody .lanes { padding:.5rem 0; background:linear-gradient(90deg,transparent calc(50% - 1px),var(--line) 0 calc(50% + 1px),transparent 0) 0 0/calc(100% / var(--lanes)) 100%; }
.arrow { position:relative; padding:0 .5rem .1rem; border-bottom:2px solid var(--ink); font-size:.8rem; font-weight:400; line-height:1.2; overflow-wrap:anywhere; }
.arrow::after { content:""; position:absolute; right:-1px; bottom:-6px; border:5px solid transparent; border-left:9px solid var(--ink); border-right:0; }
.arrow.back::after { right:auto; left:-1px; transform:scaleX(-1); } .arrow.own { border:1px solid var(--ink); background:var(--paper); } .arrow.own::after { content:none; }
.outcome { display:inline-block; padding:.1rem .3rem; border:1px solid var(--tone); border-radius:5px; color:var(--tone); font-size:.72rem; line-height:1.3; text-decoration:none; }
a.outcome { background:var(--tone); color:var(--paper); }
)css";

std::string outcome_html(const FaultOutcome& run) {
  if (run.finding > 0)
    return format(R"(<a class="outcome tone-bad" href="#finding-{}" title="{}">{}</a>)",
                  run.finding, html_escaped(run.state), name_of(run.outcome));
  return format(R"(<span class="outcome tone-{}" title="{}">{}</span>)",
                run.outcome == AttackResult::ok ? "good" : "warn", html_escaped(run.state),
                name_of(run.outcome));
}

std::string list_html(std::string_view title, const std::vector<std::string>& lines) {
  std::string items;
  for (const auto& line : lines) items += format("<li>{}</li>", html_escaped(line));
  return lines.empty() ? "" : format("{}<ul>{}</ul>\n", title, items);
}

std::string diagram_html(const TestedInput& input) {
  auto steps = input.steps;
  steps.insert(steps.begin(), {"client", input.receiver, input.title});
  std::vector<std::string> lanes;
  for (const auto& step : steps) {
    add_once(lanes, step.from);
    add_once(lanes, step.to);
  }
  std::vector<std::string> faults(fault_names.begin(), fault_names.end());
  std::erase_if(faults, [&steps](const std::string& name) {
    return std::ranges::none_of(steps, [&name](const TestedStep& step) {
      return std::ranges::count(step.faults, name, &FaultOutcome::fault) > 0;
    });
  });
  auto html = format(
      R"(<div class="card wide" tabindex="0"><table class="sequence" style="--lanes:{}"><thead><tr><th><div class="lanes">)",
      lanes.size());
  for (const auto& lane : lanes) html += format("<b>{}</b>", html_escaped(lane));
  html += "</div></th>";
  for (const auto& name : faults) html += format("<th>{}</th>", name);
  html += "</tr></thead><tbody>\n";
  int number = 0;
  for (const auto& step : steps) {
    const auto line_of = [&lanes](const std::string& lane) {
      return 2 * (std::ranges::find(lanes, lane) - lanes.begin()) + 2;
    };
    const auto from = line_of(step.from);
    const auto to = line_of(step.to);
    const int width = from == to ? 1 : 0;
    html += format(
        R"(<tr><th scope="row"><div class="lanes"><div class="arrow{}" style="grid-column:{}/{}" title="{} to {}">{}{}{}</div></div></th>)",
        from == to  ? " own"
        : from > to ? " back"
                    : "",
        std::min(from, to) - width, std::max(from, to) + width, html_escaped(step.from),
        html_escaped(step.to), number > 0 ? format("{}. ", number) : "", html_escaped(step.title),
        step.source.file.empty()
            ? ""
            : format(R"(<br><span class="soft">{}:{}</span>)",
                     html_escaped(step.source.file.substr(step.source.file.rfind('/') + 1)),
                     step.source.line));
    ++number;
    for (const auto& name : faults) {
      const auto run = std::ranges::find(step.faults, name, &FaultOutcome::fault);
      html += format("<td>{}</td>", run == step.faults.end() ? "" : outcome_html(*run));
    }
    html += "</tr>\n";
  }
  return html +
         "</tbody></table></div>\n<p class=\"soft\">Each label is one run, with that fault at that "
         "step.</p>\n";
}

std::string code_html(const TestFinding& finding) {
  if (finding.source.file.empty()) return {};
  std::string lines;
  for (const auto& line : finding.code) {
    const bool is_it = config::captured(line, R"(^ *(\d+))") == std::to_string(finding.source.line);
    lines += format("<{0}>{1}</{0}>", is_it ? "mark" : "span", html_escaped(line));
  }
  return format(
      R"(<p><b>At:</b> <code>{}:{}</code>, {}{}</p><pre class="code" tabindex="0">{}</pre>)",
      html_escaped(finding.source.file), finding.source.line, html_escaped(finding.source_step),
      finding.source.caller.empty()
          ? ""
          : format("; called from <code>{}</code>", html_escaped(finding.source.caller)),
      lines);
}

std::string interleaving_html(const std::vector<RaceStep>& steps) {
  std::string rows;
  for (const auto& step : steps) {
    const auto cell = format("<b>{}</b> {}", html_escaped(step.node), html_escaped(step.title));
    rows += format("<tr><td>{}</td><td>{}</td></tr>", step.is_second ? "" : cell,
                   step.is_second ? cell : "");
  }
  if (rows.empty()) return {};
  return format(
      R"(<table class="race"><thead><tr><th>First</th><th>Second</th></tr></thead><tbody>{}</tbody></table>)",
      rows);
}

std::string finding_html(const TestFinding& finding, std::size_t number) {
  const auto others =
      list_html(format("<details><summary>{} with this result</summary>",
                       report::counted(std::ssize(finding.other_faults), "other fault")),
                finding.other_faults);
  return format(
      R"(<section class="card finding" id="finding-{}"><h3>{}. {}</h3><p><b>Fault{}:</b> {}</p><p><b>State:</b> {}</p>{}{}{}<code class="again">{}</code>{}</section>)",
      number, number, html_escaped(title_of(finding)),
      finding.step > 0 ? format(" at step {}", finding.step) : "", html_escaped(finding.fault),
      html_escaped(finding.state), interleaving_html(finding.interleaving) + code_html(finding),
      finding.cure.empty() ? "" : format("<p><b>Usual fix:</b> {}</p>", html_escaped(finding.cure)),
      others.empty() ? "" : others + "</details>", html_escaped(finding.replay),
      finding.accept.empty()
          ? ""
          : format(R"(<p>If this outcome is intended:</p><code class="again">{}</code>)",
                   html_escaped(finding.accept)));
}

}  // namespace

std::string html_of(const TestResult& result) {
  using enum report::Verdict;
  auto html = page_opening("logquake test: " + result.scenario, test_style);
  html += format(
      R"(<header class="card banner tone-{}"><div class="verdict">{}</div><h1>{}</h1><p>{}</p></header>)",
      result.verdict == passed     ? "good"
      : result.verdict == violated ? "bad"
                                   : "warn",
      name_of(result.verdict), html_escaped(result.scenario), html_escaped(result.reason));
  for (const auto& doubt : result.doubts)
    html += format(R"(<pre class="card">{}</pre>)", report::html_escaped_lines(doubt));
  for (const auto& input : result.inputs) {
    html += format("<h2>{}</h2>", html_escaped(input.title));
    html += list_html(
        format("<p>Without faults, each input{}</p>",
               input.origin.empty() ? "" : format(" (sample from {})", html_escaped(input.origin))),
        input.effects);
    if (!input.steps.empty()) html += diagram_html(input);
    for (const auto& run : input.other_runs)
      html += format("<p>{} {}</p>\n", outcome_html(run), html_escaped(run.fault));
  }
  if (!result.findings.empty()) html += "<h2>Findings</h2>";
  for (std::size_t at = 0; at < result.findings.size(); ++at)
    html += finding_html(result.findings[at], at + 1);
  html += list_html("<h2>Remarks</h2>", result.remarks) +
          list_html("<h2>Not checked</h2>", result.not_checked) +
          list_html("<h2>Added for the programs</h2>", result.created);
  return html + format("<footer>logquake {}, {}.</footer></main></body></html>\n", result.logquake,
                       report::counted(result.runs, "run"));
}

}  // namespace logquake::scenario::service_test
