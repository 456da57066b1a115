#include "harness/hunt/hunt_page.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <cmath>

#include "harness/hunt/comparison.h"
#include "harness/hunt/hunt_page_style.h"
#include "harness/hunt/hunt_text.h"
#include "harness/hunt/page_parts.h"
#include "harness/hunt/run_pages.h"
#include "harness/hunt/stories.h"
#include "harness/hunt/vary.h"
#include "reports/html/html_pipeline.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using report::grouped;
using report::html_escaped;

struct ChartPart {
  std::string_view style;
  std::string_view name;
  std::int64_t size = 0;
};

constexpr std::array<ChartPart, 5> run_class_parts{{{"clean", "passed"},
                                                    {"harm", "with other anomalies"},
                                                    {"unknown", "unknown"},
                                                    {"loss", "with data loss"},
                                                    {"failed", "failed"}}};

ChartPart chart_part_of(RunClass outcome) {
  return run_class_parts.at(static_cast<std::size_t>(outcome));
}

std::vector<ChartPart> flow_columns(const FlowCounts& flow) {
  return {{"clean", "once", flow.delivered},    {"harm", "duplicated", flow.duplicated},
          {"lost", "lost", flow.lost},          {"stale", "stale", flow.stale},
          {"unknown", "pending", flow.pending}, {"removed", "removed", flow.removed}};
}

/// The style gives every part a minimum width, so that one lost record in a million shows.
std::string stacked_bar(const std::vector<ChartPart>& parts, std::int64_t whole) {
  std::string html = R"(<div class="bar" aria-hidden="true">)";
  for (const auto& part : parts) {
    if (part.size <= 0 || whole <= 0) continue;
    html += format(R"(<i class="{}" title="{}" style="width:{:.1f}%"></i>)", part.style, part.name,
                   100 * static_cast<double>(part.size) / static_cast<double>(whole));
  }
  return html + "</div>";
}

std::string chart_legend(const std::vector<ChartPart>& parts) {
  std::string html = R"(<ul class="legend">)";
  for (const auto& part : parts)
    html += format(R"(<li><i class="{}"></i>{}</li>)", part.style, part.name);
  return html + "</ul>";
}

std::string chart_line(std::string_view label, std::string_view figures) {
  return format(R"(<div class="line"><b>{}</b><span class="soft">{}</span></div>)",
                html_escaped(label), figures);
}

std::string command_block(const std::string& command) {
  return format(R"(<code class="again">{}</code>)", html_escaped(command));
}

std::string folded_list(std::string_view title, const std::vector<std::string>& items) {
  if (items.empty()) return {};
  auto html =
      format(R"(<details><summary>{} ({})</summary><ul class="names">)", title, items.size());
  for (const auto& item : items) html += format("<li>{}</li>", html_escaped(item));
  return html + "</ul></details>\n";
}

/// On a narrow screen each row becomes a block, whose cells show their heads.
class StackingTable {
 public:
  explicit StackingTable(std::vector<std::string> heads) : heads_(std::move(heads)) {}

  void add_row(std::string_view title_html) {
    body_ += format("\n<tr><th scope=\"row\">{}</th>", title_html);
    column_ = 0;
  }
  void add_cell(std::string_view cell_html, std::string_view style = {}) {
    body_ +=
        format(R"(<td data-head="{}" class="{}">{}</td>)", heads_.at(++column_), style, cell_html);
  }
  /// Empty without a row.
  std::string html() const {
    if (body_.empty()) return {};
    return format(
        R"(<table class="data"><thead><tr><th>{}</th></tr></thead><tbody>{}</tbody></table>)",
        joined(heads_, "</th><th>"), body_);
  }

 private:
  std::vector<std::string> heads_;
  std::string body_;
  std::size_t column_ = 0;
};

std::string outcome_table_html(const RunSummary& summary) {
  StackingTable table({"flow", "once", "duplicated", "lost", "stale", "pending", "removed"});
  for (const auto& flow : summary.flows) {
    const auto columns = flow_columns(flow);
    table.add_row(format(
        "{} → {}<small>{}</small>{}", html_escaped(flow.from), html_escaped(flow.to),
        html_escaped(report::counted(flow.total, flow.unit)), stacked_bar(columns, flow.total)));
    for (const auto& column : columns)
      table.add_cell(grouped(column.size), column.size > 0 ? column.style : "soft");
  }
  return table.html();
}

std::string timing_table_html(const RunSummary& summary) {
  StackingTable table({"timing", "median latency", "p99 latency", "max latency", "mean unavailable",
                       "max unavailable"});
  for (const auto& timing : summary.timings) {
    table.add_row(format("{} → {}<small>{}, {}</small>", html_escaped(timing.from),
                         html_escaped(timing.to), timing.is_write ? "writes" : "end to end",
                         report::counted(timing.latency.count(), "sample")));
    for (const int percent : {50, 99, 100})
      table.add_cell(measured_text(timing.latency.percentile(percent)));
    table.add_cell(measured_text(timing.unavailable.mean()));
    table.add_cell(measured_text(timing.unavailable.longest));
  }
  return table.html();
}

/// In thousandths of a logarithmic axis from 100 us to 10,000 s.
std::int64_t latency_position(Duration latency) {
  const auto decades = std::log10(std::max(static_cast<double>(latency.count()) / 1e5, 1.0));
  return std::clamp<std::int64_t>(std::llround(decades * 125), 1, 1000);
}

class HuntPage {
 public:
  explicit HuntPage(const HuntReport& report) : report_(report), summaries_(report.summaries) {}

  std::string html() const {
    auto page = page_opening(format("{}: {}", scenario_names(report_.campaign), verdict().name),
                             hunt_page_style);
    page += banner();
    // Several drawings would push the comparison off the screen.
    const auto drawn = section("Pipeline, with the sums of all runs", pipelines());
    if (summaries_.size() == 1) page += drawn;
    page += section(is_comparison(report_.campaign) ? "Comparison" : "Summary", comparison());
    page += outcome_chart();
    page += format("<div class=\"charts\">{}{}{}{}</div>\n",
                   unavailable_chart("Writes unavailable", &RunSummary::writes_unavailable),
                   unavailable_chart("Flows unavailable", &RunSummary::flows_unavailable),
                   latency_chart("Write latency", &RunSummary::write_latency),
                   latency_chart("End-to-end latency", &RunSummary::end_to_end_latency));
    page += section("Failures", failures());
    if (summaries_.size() > 1) page += drawn;
    page += section("Outcomes by flow", flows());
    page += section("Runs to look at", examples());
    page += section("Allowed anomalies", anomalies());
    page += section("Coverage", coverage());
    return page + format(
                      "<footer>logquake {}, fingerprint {}. All times are simulated: they compare "
                      "configurations, and do not predict the speed of real hardware.</footer>\n"
                      "</main></body></html>\n",
                      html_escaped(report_.campaign.version), report::hex(report_.fingerprint));
  }

 private:
  static std::string section(std::string_view title, const std::string& body) {
    return body.empty() ? body : format("<h2>{}</h2>\n{}", title, body);
  }

  static std::string card(std::string_view title, const std::string& body) {
    if (body.empty()) return {};
    return format("<div class=\"card\">{}{}</div>\n",
                  title.empty() ? "" : format("<h3>{}</h3>", html_escaped(title)), body);
  }

  std::string label(std::size_t scenario) const {
    return configuration_label(report_.campaign, scenario);
  }
  std::string label_if_several(std::size_t scenario) const {
    return summaries_.size() > 1 ? label(scenario) : "";
  }

  std::string linked(const ExampleRun& example, const std::string& text) const {
    const auto file = run_page_file(example);
    return report_.run_pages.contains(file) ? format(R"(<a href="{}">{}</a>)", file, text) : text;
  }

  ChartPart verdict() const {
    const int code = exit_code_of(report_);
    if (code == 1 || code == 3) return {"bad", "Failed"};
    if (code != 0) return {"warn", report_.interrupted ? "Interrupted" : "Unknown"};
    const auto has = [this](RunClass outcome) {
      return std::ranges::any_of(
          summaries_, [outcome](const RunSummary& each) { return each.classes.contains(outcome); });
    };
    if (has(RunClass::loss)) return {"warn", "Passed, with data loss"};
    if (has(RunClass::other_harm) || !report_.counts.outcome.empty())
      return {"warn", "Passed, with allowed anomalies"};
    if (!report_.not_checked.empty()) return {"warn", "Passed, with flows that were not checked"};
    return report_.counts.runs == 0 ? ChartPart{"warn", "No runs"} : ChartPart{"good", "Passed"};
  }

  std::string banner() const {
    const auto& campaign = report_.campaign;
    const auto summary = summary_of(report_);
    auto text =
        format(R"(<header class="card banner tone-{}"><div class="verdict">{}</div><h1>{}</h1>)",
               verdict().style, verdict().name, html_escaped(scenario_names(campaign)));
    if (campaign.scenarios.front().about == campaign.scenarios.back().about)
      text += format(R"(<p class="soft">{}</p>)", html_escaped(campaign.scenarios.front().about));
    for (const auto& line : summary.headline) text += format("<p>{}</p>", html_escaped(line));
    if (!report_.missing_probes.empty())
      text += format("<p>Required probes that no run reached: {}</p>",
                     html_escaped(joined(report_.missing_probes)));
    text += R"(<dl class="figures">)";
    const auto figure = [&text](std::string_view name, const std::string& value) {
      if (!value.empty())
        text += format("<div><dt>{}</dt><dd>{}</dd></div>", name, html_escaped(value));
    };
    std::int64_t faults = 0;
    for (const auto& [kind, fault] : report_.coverage.faults()) faults += fault.struck;
    figure("hunt", summary.title);
    figure("simulated time", report::rounded_text(report_.simulated));
    figure("faults injected", grouped(faults));
    figure("injected bugs", joined(campaign.defects));
    for (const auto& each : campaign.sets) {
      const auto [flag, value] = as_flag(each);
      figure(std::string(flag), report::clipped(report::readable(value), 200));
    }
    return text + "</dl></header>\n";
  }

  std::string comparison() const {
    const auto compared = comparison_of(report_);
    std::vector<std::string> heads;
    for (const auto& head : compared.heads)
      heads.push_back(head.detail.empty() ? head.text : head.text + " " + head.detail);
    StackingTable table(heads);
    for (std::size_t at = 0; at < compared.rows.size(); ++at) {
      const auto& row = compared.rows[at];
      const auto runs = notable_runs(summaries_[at]);
      const auto stacked = [](const std::string& list) {
        return boost::replace_all_copy(html_escaped(list), ", ", "<br>");
      };
      table.add_row(stacked(row.front().text));
      for (const auto& cell : std::span(row).subspan(1)) {
        auto text = format("<span class=\"amounts\">{}</span>", stacked(cell.text));
        if (&cell == &row.back() && !runs.empty()) text = linked(runs.front().run, text);
        table.add_cell(format("{}<small>{}</small>", text, html_escaped(cell.detail)),
                       chart_part_of(cell.severity).style);
      }
    }
    std::string notes;
    for (const auto& note : compared.notes) notes += format("<li>{}</li>", html_escaped(note));
    return card("", format(R"({}<ul class="notes">{}</ul>)", table.html(), notes));
  }

  std::string outcome_chart() const {
    std::string body;
    for (std::size_t at = 0; at < summaries_.size(); ++at) {
      const auto& summary = summaries_[at];
      std::vector<ChartPart> parts;
      std::vector<std::string> figures;
      for (auto each = summary.classes.rbegin(); each != summary.classes.rend(); ++each) {
        parts.emplace_back(chart_part_of(each->first)).size = each->second;
        figures.push_back(format("{} {}", grouped(each->second), parts.back().name));
      }
      body += chart_line(label(at), joined(figures)) + stacked_bar(parts, summary.runs);
      body += R"(<div class="seeds" aria-hidden="true">)";
      for (const auto& [seed, outcome] : summary.first_seeds) {
        const auto part = chart_part_of(outcome);
        body += format(R"(<i class="{}" title="seed {}: {}"></i>)", part.style, seed, part.name);
      }
      body += "</div>\n";
    }
    body += chart_legend({run_class_parts.rbegin(), run_class_parts.rend()});
    return card(
        "Runs by outcome",
        format(R"(<p class="soft">One square is one run, in the order of seeds, up to {}.</p>{})",
               RunSummary::most_seeds, body));
  }

  std::string unavailable_chart(std::string_view title, Unavailability RunSummary::*which) const {
    Duration scale{};
    for (const auto& summary : summaries_) scale = std::max(scale, (summary.*which).longest);
    if (scale == Duration::zero()) return {};
    std::vector<ChartPart> parts{{"strong", "mean per run"}, {"faint", "worst run"}};
    std::string body;
    for (std::size_t at = 0; at < summaries_.size(); ++at) {
      const auto& time = summaries_[at].*which;
      parts[0].size = time.mean().value_or(Duration::zero()).count();
      parts[1].size = time.longest.count() - parts[0].size;
      body += chart_line(label(at),
                         measured_text(time.mean()) +
                             (time.runs == 0 ? "" : ", worst " + measured_text(time.longest)));
      body += stacked_bar(parts, scale.count());
    }
    body +=
        format(R"(<div class="axis"><span>0 s</span><span>{}</span></div>)", measured_text(scale));
    return card(title, body + chart_legend(parts));
  }

  std::string latency_chart(std::string_view title,
                            std::optional<Duration> (RunSummary::*latency)(int) const) const {
    std::vector<ChartPart> parts{{"strong", "median"}, {"faint", "p99"}, {"fainter", "maximum"}};
    std::string body;
    for (std::size_t at = 0; at < summaries_.size(); ++at) {
      if (!(summaries_[at].*latency)(50)) continue;
      std::vector<std::string> figures;
      std::int64_t drawn = 0;
      for (const int percent : {50, 99, 100}) {
        const auto time = (summaries_[at].*latency)(percent).value_or(Duration::zero());
        parts[figures.size()].size = latency_position(time) - drawn;
        drawn = latency_position(time);
        figures.push_back(measured_text(time));
      }
      body += chart_line(label(at), joined(figures, " / ")) + stacked_bar(parts, 1000);
    }
    if (body.empty()) return {};
    body +=
        "<div class=\"axis\"><span>0.1 ms</span><span>10 ms</span><span>1 s</span><span>100 "
        "s</span><span>10⁴ s</span></div>";
    return card(title, body + chart_legend(parts));
  }

  std::string failures() const {
    const auto all = failures_that_count(report_);
    std::string text;
    for (const auto& failure : std::span(all).first(std::min(all.size(), most_stories))) {
      const auto& shown = failure.cheapest;
      auto body = format(
          R"(<p class="soft">{}: {} in {} of {} runs, first in {}. The shortest is seed {}:</p><p>{}</p>{})",
          html_escaped(label(failure.scenario)), name_of(failure.verdict), grouped(failure.count),
          grouped(report_.scenarios[failure.scenario].runs),
          linked({failure.first.seed, failure.first.name}, format("seed {}", failure.first.seed)),
          shown.seed, html_escaped(shown.message), command_block(shown.command));
      if (!failure.story.empty()) {
        body += format(
            R"(<details><summary>Timeline of seed {}</summary><pre class="drawing" tabindex="0">{}</pre></details>)",
            shown.seed, report::html_escaped_lines(failure.story));
      }
      text += card(failure.checker, body);
    }
    if (all.size() > most_stories)
      text += format("<p>hunt.json has {} more.</p>", all.size() - most_stories);
    return text;
  }

  std::string pipelines() const {
    std::string text;
    for (std::size_t at = 0; at < summaries_.size(); ++at) {
      const auto sums = summed_flows(summaries_[at]);
      text += card(label_if_several(at),
                   report::pipeline_html(report_.campaign.scenarios[at].pipeline, sums));
    }
    return text;
  }

  std::string flows() const {
    std::string text;
    for (std::size_t at = 0; at < summaries_.size(); ++at) {
      const auto& summary = summaries_[at];
      auto body = outcome_table_html(summary);
      body += summary.flows.empty() ? "<p class=\"soft\">Not measured: these runs have no data "
                                      "flow, or were recorded by an earlier release.</p>"
                                    : chart_legend(flow_columns({}));
      for (const auto& total : summary.outcome) {
        body += format("<p><b>{}:</b> {}</p>", report::title_of(total.harm),
                       html_escaped(report::amount_text(total, summary.runs)));
      }
      if (!summary.timings.empty())
        body += format("<details><summary>Latency and unavailable time</summary>{}</details>",
                       timing_table_html(summary));
      text += card(label_if_several(at), body);
    }
    return text;
  }

  std::string examples() const {
    std::string text;
    for (std::size_t at = 0; at < summaries_.size(); ++at) {
      const auto& summary = summaries_[at];
      std::string body;
      const auto add = [&](const ExampleRun& example, const std::string& why) {
        if (example.name.empty()) return;
        body += format("<p>{}: {}</p>{}", linked(example, format("Seed {}", example.seed)), why,
                       command_block(example.command));
      };
      for (const auto& notable : notable_runs(summary))
        add(notable.run, "the first with " + joined(notable.shows));
      add(summary.writes_unavailable.longest_run,
          "writes unavailable for " + measured_text(summary.writes_unavailable.longest));
      add(summary.flows_unavailable.longest_run,
          "flows unavailable for " + measured_text(summary.flows_unavailable.longest));
      text += card(label_if_several(at), body);
    }
    return text;
  }

  std::string anomalies() const {
    StackingTable table({"checker and rule", "findings", "runs", "first seed"});
    for (const auto& anomaly : report_.anomalies) {
      table.add_row(format(R"({} <span class="clause">{}</span>)", html_escaped(anomaly.checker),
                           html_escaped(anomaly.clause)));
      table.add_cell(grouped(anomaly.count));
      table.add_cell(grouped(anomaly.runs));
      table.add_cell(format("{}", anomaly.first_seed));
    }
    if (report_.anomalies.empty()) return {};
    return card("", table.html() +
                        "<ul class=\"notes\"><li>These include findings about internal topics. "
                        "<code>logquake explain RULE</code> prints a rule.</li></ul>");
  }

  std::string coverage() const {
    const auto& covered = report_.coverage;
    const auto meter = [](std::string_view name, std::int64_t count, std::int64_t of) {
      return of == 0 ? std::string()
                     : chart_line(name, format("{} of {}", count, of)) +
                           stacked_bar({{"strong", name, count}}, of);
    };
    std::vector<std::string> reached;
    for (const auto& [name, probe] : covered.probes()) {
      if (probe.hits > 0)
        reached.push_back(format("{}: {}", name, report::counted(probe.runs, "run")));
    }
    const auto unseen = covered.facts_never_stated();
    auto states = meter("probes", covered.probes_reached(), covered.probes_to_reach());
    states += meter("kinds of trace events", std::ssize(covered.facts()) - std::ssize(unseen),
                    std::ssize(covered.facts()));
    states +=
        "<p class=\"soft\">A hunt says nothing about a state that it did not reach. The totals "
        "include systems that the scenario does not use.</p>";
    states += folded_list("Runs per probe", reached);
    states += folded_list("Probes never reached", covered.probes_never_reached());
    states += folded_list("Trace events never seen", unseen);
    std::int64_t most = 0;
    for (const auto& [kind, fault] : covered.faults()) most = std::max(most, fault.struck);
    std::string faults;
    for (const auto& [kind, fault] : covered.faults()) {
      faults += format(
          "<div>{}{}</div>",
          chart_line(kind, fault.struck > 0 ? grouped(fault.struck) : "planned, never injected"),
          stacked_bar({{"strong", "injected", fault.struck}}, most));
    }
    return card("States reached", states) +
           card("Faults injected", faults.empty()
                                       ? "<p>None.</p>"
                                       : format(R"(<div class="faults">{}</div>)", faults));
  }

  const HuntReport& report_;
  const std::vector<RunSummary>& summaries_;
};

}  // namespace

std::string hunt_page(const HuntReport& report) { return HuntPage(report).html(); }

}  // namespace logquake::scenario
