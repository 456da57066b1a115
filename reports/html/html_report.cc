#include "reports/html/html_report.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/html/html_banner.h"
#include "reports/html/html_chain.h"
#include "reports/html/html_clauses.h"
#include "reports/html/html_pipeline.h"
#include "reports/html/html_style.h"
#include "reports/html/html_timeline.h"
#include "reports/html/page_files.h"
#include "reports/locales/html_phrase.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/story/story.h"
#include "reports/story/timeline.h"
#include "reports/text/flow_table.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

// Bounds that keep the page quick to open; the run directory's trace.jsonl has everything.
constexpr std::size_t story_limit = 48;
constexpr std::size_t subject_limit = 14;
constexpr std::size_t chain_limit = 24;
constexpr std::size_t violation_limit = 20;
constexpr std::size_t row_limit = 200;
constexpr std::size_t fact_limit = 600;
constexpr std::size_t fact_limit_of_whole_page = 200;  // its script shows them all

std::string e(std::string_view text) { return html_escaped(text); }

std::string table_head(const std::vector<Phrase>& numbers, const std::vector<Phrase>& texts) {
  std::string cells;
  for (const auto& each : numbers)
    cells += format(R"(<th scope="col" class="num">{}</th>)", html_phrase(each));
  for (const auto& each : texts) cells += format(R"(<th scope="col">{}</th>)", html_phrase(each));
  return format("<thead><tr>{}</tr></thead>", cells);
}

class Page {
 public:
  Page(const RunReport& report, const ClauseTexts& clauses, const PageViews& views,
       const PageOptions& options)
      : report_(report),
        clauses_(clauses),
        options_(options),
        is_whole_(options.size == PageSize::whole),
        story_(tell_after_startup(report, story_limit)),
        timeline_(lay_out(report, story_, subject_limit, views.ends_with_node)) {
    if (is_whole_) pack(views);
  }

  std::string write() && {
    head();
    if (options_.lesson) {
      out_ += lesson_section(*options_.lesson, options_.language, lesson_of_other());
      picture();
    }
    out_ += banner_section(report_, clauses_, !options_.scenario.empty(), marks());
    if (options_.other) out_ += comparison_section(report_, *options_.other);
    if (options_.other && !options_.lesson) picture();
    violations();
    flows();
    if (!options_.other && !options_.lesson) picture();
    time_line();
    anomalies();
    list("pending", Phrase("Still pending at the end"), report_.pending);
    story();
    promises();
    faults();
    out_ += scenario_section(report_, options_.scenario);
    out_ += clauses_section(clauses_);
    facts();
    foot();
    return std::move(out_);
  }

 private:
  const PageLesson* lesson_of_other() const {
    return options_.other && options_.other->lesson ? &*options_.other->lesson : nullptr;
  }

  void pack(const PageViews& views) {
    PageHead head{.language = options_.language,
                  .lesson = options_.lesson ? &*options_.lesson : nullptr};
    const auto& other = options_.other;
    if (!other) {
      data_ = page_data(report_, views, page_budget, head);
      return;
    }
    PageHead other_head{
        .language = head.language, .lesson = lesson_of_other(), .title = other->title};
    head.title = other->own_title;
    if (!other->about.empty()) other_head.settings.push_back(other->about);
    for (const auto& change : other->changes) {
      if (!change.own.empty()) head.settings.push_back(told(change.what, change.own));
      if (!change.other.empty()) other_head.settings.push_back(told(change.what, change.other));
    }
    data_ = page_data(report_, views, page_budget / 2, head);
    other_data_ = page_data(*other->report, other->views, page_budget / 2, other_head);
  }

  static std::string told(std::string_view setting, std::string_view value) {
    return format("{} = {}", readable(setting), clipped(readable(value), 60));
  }

  template <class... Args>
  void put(FormatText<Args...> text, Args&&... args) {
    out_ += logquake::format(text, std::forward<Args>(args)...);
    out_ += '\n';
  }

  void head() {
    put(R"(<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:">
<link rel="icon" href="data:,">
<title>{}: {}, seed {}</title>
<style>{}{}</style>
</head>
<body>
<main>)",
        name_of(report_.verdict), e(report_.scenario), report_.seed, page_style,
        is_whole_ ? page_style_file() : std::string_view());
  }

  /// For the script: which row of its data the element tells of.
  std::string row_mark(sim::EventId fact) const {
    const auto& rows = data_.facts;
    const auto at = std::lower_bound(rows.begin(), rows.end(), fact);
    if (at == rows.end() || *at != fact) return {};
    return format(R"( data-fact="{}")", at - rows.begin());
  }

  RowMarks marks() const {
    return [this](sim::EventId fact) { return row_mark(fact); };
  }

  void section(std::string_view id, const Phrase& title) {
    put(R"(<h2 id="{}">{}</h2>)", id, html_phrase(title));
  }

  void picture() {
    if (is_whole_) out_ += "<div id=\"picture\"></div>\n";
  }

  void time_line() {
    put("<section id=\"timeline\">\n<h2>{}</h2>\n<div class=\"card wide\">",
        html_phrase(Phrase("Nodes over time")));
    out_ += timeline_svg(timeline_);
    out_ += R"(<ul class="legend" aria-hidden="true">)";
    for (const auto& [style, label] : {std::pair("k-up", Phrase("up")),
                                       {"k-paused", Phrase("paused")},
                                       {"k-down", Phrase("down")},
                                       {"k-act", Phrase("activity")},
                                       {"k-dot k-event", Phrase("key event")},
                                       {"k-dot k-fault", Phrase("fault")},
                                       {"k-dot k-proof", Phrase("evidence of a violation")}})
      put(R"(<li><i class="{}"></i>{}</li>)", style, html_phrase(label));
    out_ += "</ul>\n</div>\n</section>\n";
  }

  void story() {
    section("story", Phrase("Timeline"));
    out_ += "<ol class=\"card story\">\n";
    for (const auto& mark : timeline_.marks) moment(mark);
    out_ += "</ol>\n";
  }

  void moment(const Mark& mark) {
    constexpr std::array<std::string_view, 4> roles{"event", "fault", "proof", "error"};
    const auto& moment = mark.moment;
    put(R"(<li id="moment-{0}" class="{1}"{6}><span class="no">{0}</span><span class="when">{2}</span><span class="who">{3}</span><span class="said">{4}{5}</span></li>)",
        mark.number, roles[static_cast<std::size_t>(moment.role)], seconds_text(moment.at),
        e(moment.node), html_phrase(moment.sentence), more_by(moment.folded, moment.folded_until),
        row_mark(moment.fact));
  }

  void violations() {
    if (report_.violations.empty()) return;
    section("broken", Phrase("Violations"));
    // Of equal ones the first is told: it stands for all.
    std::vector<std::pair<std::size_t, std::int64_t>> kinds;
    for (std::size_t index = 0; index < report_.violations.size(); ++index) {
      const auto& one = report_.violations[index];
      const auto known = std::find_if(kinds.begin(), kinds.end(), [&](const auto& kind) {
        const auto& other = report_.violations[kind.first];
        return one.checker == other.checker && one.clause == other.clause &&
               one.message == other.message && one.detail == other.detail;
      });
      if (known == kinds.end()) {
        kinds.emplace_back(index, 1);
      } else {
        ++known->second;
      }
    }
    const auto shown = std::min(kinds.size(), violation_limit);
    for (std::size_t kind = 0; kind < shown; ++kind)
      violation(kinds[kind].first, kinds[kind].second);
    out_ += more_in_result(kinds.size(), shown);
  }

  void violation(std::size_t index, std::int64_t times) {
    const auto& violation = report_.violations[index];
    put(R"(<article class="card violation" data-finding="{}">)", index);
    put("<h3>{}{}</h3>", e(violation.checker), clause_mark(clauses_, violation.clause));
    put("<p>{}{}</p>", html_phrase(violation.message),
        times == 1 ? std::string()
                   : html_remark(Phrase("({} times; this is the first)", grouped(times))));
    if (!violation.detail.empty()) {
      put("<pre class=\"drawing\">{}</pre>", html_escaped_lines(violation.detail));
    }
    out_ += chain_section(report_, violation, marks());
    out_ += "</article>\n";
  }

  void item(std::string_view sign_class, std::string_view sign, const std::string& text) {
    put(R"(<li><span class="sign {}">{}</span>{}</li>)", sign_class, sign, text);
  }

  bool is_broken(const Promise& promise) const {
    return std::any_of(report_.violations.begin(), report_.violations.end(),
                       [&promise](const Violation& violation) {
                         return violation.checker == promise.checker &&
                                (promise.clause.empty() || promise.clause == violation.clause);
                       });
  }

  void flows() {
    if (!report_.pipeline.parts.empty()) {
      section("pipeline", Phrase("Pipeline"));
      put(R"(<div class="card">{}</div>)", pipeline_html(report_.pipeline, report_.flows));
    }
    const auto table = flow_table_html(report_.flows);
    if (!table.empty()) section("flows", Phrase("Data flows"));
    out_ += table;
    list("not-checked", Phrase("Not checked"), not_checked_of(report_));
    list("refusals", Phrase("Rejected client requests"), report_.refusals);
    list("seen", Phrase("Seen on the wire"), verbatim(seen_lines(report_.programs)), false);
  }

  void list(std::string_view id, const Phrase& title, const std::vector<Phrase>& lines,
            bool is_odd = true) {
    if (lines.empty()) return;
    section(id, title);
    out_ += "<ul class=\"card plain\">\n";
    const auto shown = std::min(lines.size(), row_limit);
    for (std::size_t index = 0; index < shown; ++index)
      item(is_odd ? "odd" : "soft", is_odd ? "?" : "·", html_phrase(lines[index]));
    out_ += "</ul>\n";
    out_ += more_in_result(lines.size(), shown);
  }

  void promises() {
    if (report_.promises.empty()) return;
    section("promises", Phrase("Invariants"));
    out_ += "<ul class=\"card plain\">\n";
    for (const auto& promise : report_.promises) {
      const bool broken = is_broken(promise);
      item(broken ? "no" : "ok", broken ? "✗" : "✓",
           format("<b>{}</b>{} {}", e(promise.checker), clause_mark(clauses_, promise.clause),
                  html_phrase(promise.summary)));
    }
    out_ += "</ul>\n";
  }

  void anomalies() {
    if (report_.anomalies.empty()) return;
    section("anomalies", Phrase("Allowed by this configuration"));
    out_ += "<ul class=\"card plain\">\n";
    const auto shown = std::min(report_.anomalies.size(), row_limit);
    for (std::size_t index = 0; index < shown; ++index) {
      const auto& anomaly = report_.anomalies[index];
      const auto times =
          anomaly.count > 1 ? html_remark(Phrase("({} times)", grouped(anomaly.count))) : "";
      item("odd", "~",
           format("<b>{}</b>{} {}{}", e(anomaly.checker), clause_mark(clauses_, anomaly.clause),
                  html_phrase(anomaly.message), times));
    }
    out_ += "</ul>\n";
    out_ += more_in_result(report_.anomalies.size(), shown);
  }

  void faults() {
    if (report_.faults.empty()) return;
    section("faults", Phrase("Injected faults"));
    put(R"(<div class="card wide"><table>{}<tbody>)",
        table_head({Phrase("time")}, {Phrase("node"), Phrase("fault"), Phrase("trigger")}));
    const auto shown = std::min(report_.faults.size(), row_limit);
    for (std::size_t index = 0; index < shown; ++index) {
      const auto& fault = report_.faults[index];
      put(R"(<tr{}><td class="num">{}</td><td class="name">{}</td><td>{}</td><td>{}</td></tr>)",
          row_mark(fault.fact), seconds_text(fault.at), e(fault.node), html_phrase(fault.sentence),
          html_phrase(fault.when));
    }
    out_ += "</tbody></table></div>\n";
    out_ += more_in_result(report_.faults.size(), shown);
  }

  // The ends of the run and all that the story and the causes speak of.
  std::set<sim::EventId> chosen_facts() const {
    const auto most = is_whole_ ? fact_limit_of_whole_page : fact_limit;
    std::set<sim::EventId> chosen;
    for (const auto& moment : story_) chosen.insert(moment.fact);
    for (const auto& violation : report_.violations) {
      if (chosen.size() > most / 2) break;
      for (const auto id : violation.facts) {
        for (const auto& link : causes_of(report_, id, chain_limit)) chosen.insert(link.fact->id);
      }
    }
    std::vector<sim::EventId> followed;
    for (const auto& fact : report_.facts) {
      if (fact.level >= sim::Level::info) followed.push_back(fact.id);
    }
    for (std::size_t index = 0; index < followed.size() && chosen.size() < most; ++index) {
      chosen.insert(followed[index]);
      if (chosen.size() < most) chosen.insert(followed[followed.size() - 1 - index]);
    }
    return chosen;
  }

  void facts() {
    const auto chosen = chosen_facts();
    section("all-facts", Phrase("Trace events"));
    put(R"(<details class="card facts"><summary>{}</summary>)",
        html_phrase(Phrase("{} of {} trace events: those cited above, and the first and last of "
                           "level info or higher",
                           grouped(std::ssize(chosen)), grouped(report_.facts_stated))));
    put(R"(<label><input id="filter" type="search" placeholder="filter: broker-2 leader" aria-label="filter the trace events" hidden></label>
<div class="wide"><table id="facts"><caption>{}</caption>
{}<tbody>)",
        html_phrase(Phrase("The full trace is in trace.jsonl, next to this file.")),
        table_head({Phrase("id"), Phrase("cause"), Phrase("time")},
                   {Phrase("node"), Phrase("kind"), Phrase("what")}));
    for (const auto id : chosen) {
      if (const auto* fact = find_fact(report_, id)) row(*fact);
    }
    out_ += "</tbody></table></div></details>\n";
  }

  void row(const sim::RecordedFact& fact) {
    put(R"(<tr class="level-{}"><td class="num">{}</td><td class="num">{}</td><td class="num">{}</td><td class="name">{}</td><td><code>{}</code></td><td>{}<br><code class="soft">{}</code></td></tr>)",
        sim::name_of(fact.level), fact.id,
        fact.cause == sim::EventId() ? std::string() : format("{}", fact.cause), to_text(fact.at),
        e(fact.node), e(fact.kind), e(fact.sentence), e(clipped(readable(fact.fields_line), 240)));
  }

  void foot() {
    put(R"(<footer>logquake {} · run {} · scenario {}</footer>
</main>
<script>{}</script>)",
        e(report_.version), e(report_.name), e(report_.content_hash), page_script);
    if (is_whole_) {
      put(R"(<script type="application/octet-stream" id="run">{}</script>)", data_.block);
      if (options_.other)
        put(R"(<script type="application/octet-stream" id="other-run">{}</script>)",
            other_data_.block);
      put("<script>{}</script>", page_script_file());
    }
    out_ += "</body>\n</html>\n";
  }

  const RunReport& report_;
  const ClauseTexts& clauses_;
  const PageOptions& options_;
  bool is_whole_;
  PageData data_;
  PageData other_data_;
  std::vector<Moment> story_;
  Timeline timeline_;
  std::string out_;
};

}  // namespace

std::string html_report(const RunReport& report) { return html_page(report, {}); }

std::string html_page(const RunReport& report, const ClauseTexts& clauses) {
  return html_page(report, clauses, {}, PageSize::small);
}

std::string html_page(const RunReport& report, const ClauseTexts& clauses, const PageViews& views,
                      PageSize size) {
  return html_page(report, clauses, views, PageOptions{.size = size});
}

std::string html_page(const RunReport& report, const ClauseTexts& clauses, const PageViews& views,
                      const PageOptions& options) {
  return Page(report, clauses, views, options).write();
}

}  // namespace logquake::report
