#include "reports/html/html_banner.h"

#include <ranges>
#include <utility>

#include "reports/account_text.h"
#include "reports/judge/harm_explanation.h"
#include "reports/locales/html_phrase.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/story/story.h"
#include "sim/base/format.h"

namespace logquake::report {
namespace {

class Banner {
 public:
  Banner(const RunReport& report, const RowMarks& mark_of) : report_(report), mark_of_(mark_of) {}

  std::string write(const ClauseTexts& clauses, bool has_scenario) && {
    put(R"(<header class="card banner {}">)", tone());
    put(R"(<div class="verdict">{}</div><h1>{}</h1>)", html_phrase(verdict()),
        html_escaped(report_.scenario));
    if (const auto [word, reason] = verdict_line(report_); !reason.empty())
      put(R"(<p id="finding"><b>{}</b></p>)", html_phrase(as_sentence(reason)));
    if (report_.changed_from)
      put(R"(<p id="changed"><b>{}</b></p>)", html_phrase(change_text(report_)));
    for (const auto& each : explanations_of(report_, clauses)) explanation(each);
    health();
    for (const auto& line : covers_lines(report_.covers))
      put(R"(<p class="covers">{}</p>)", html_phrase(line));
    if (!report_.about.empty()) put("<p>{}</p>", html_phrase(Phrase::translatable(report_.about)));
    out_ += "<dl class=\"figures\">\n";
    figure(Phrase("seed"), format("{}", report_.seed));
    figure(Phrase("simulated time"), rounded_text(report_.simulated));
    figure(Phrase("real time"), rounded_text(report_.wall));
    figure(Phrase("events"), grouped(report_.events));
    if (!was_cut_off(report_)) {
      figure(Phrase("nodes"), format("{}", report_.nodes.size()));
      figure(Phrase("faults"), format("{}", report_.faults.size()));
    }
    figure(Phrase("strategy"), report_.strategy);
    for (const auto& defect : report_.defects) figure(Phrase("injected bug"), defect);
    for (const auto& setting : report_.settings) figure(Phrase("randomized setting"), setting);
    for (const auto& [what, count] : report_.counts)
      figure(Phrase::translatable(what), grouped(count));
    put(R"(<div><dt>{}</dt><dd class="mono">{}</dd></div>)", html_phrase(Phrase("fingerprint")),
        hex(report_.fingerprint));
    out_ += "</dl>\n";
    put(R"(<code class="again" title="reproduces this run">{}</code>)",
        html_escaped(report_.replay_command));
    if (has_scenario)
      put(R"(<p class="soft"><a href="#scenario">{}</a></p>)",
          html_phrase(Phrase("Scenario and settings")));
    out_ += "</header>\n";
    return std::move(out_);
  }

 private:
  template <class... Args>
  void put(FormatText<Args...> text, Args&&... args) {
    out_ += logquake::format(text, std::forward<Args>(args)...) + '\n';
  }

  Phrase verdict() const {
    if (!has_passed_with_harm(report_)) return Phrase::translatable(name_of(report_.verdict));
    return Phrase("passed, with {}", title_of(outcome_of(report_).front().harm));
  }

  std::string_view tone() const {
    if (has_passed_with_harm(report_)) return "tone-warn";
    if (report_.verdict == Verdict::passed)
      return health_warning(report_).empty() ? "tone-good" : "tone-warn";
    return report_.verdict == Verdict::unknown ? "tone-warn" : "tone-bad";
  }

  void figure(const Phrase& name, const Phrase& value) {
    put("<div><dt>{}</dt><dd>{}</dd></div>", html_phrase(name), html_phrase(value));
  }

  void cited(const CitedEvent& event, const std::string& when, const std::string& remark = {}) {
    put(R"(<li{}><span class="when">{}</span> <span class="who">{}</span> <span class="said">{}{}</span></li>)",
        mark_of_(sim::EventId(event.id)), when, html_escaped(event.node),
        html_escaped(root_cause_line(event.sentence)), remark);
  }

  void health() {
    constexpr std::size_t most_troubles = 5;
    const auto& account = account_of(report_);
    if (account.is_healthy()) {
      if (report_.account && report_.verdict == Verdict::passed)
        put("<p>{}</p>", html_phrase(exercised_line(report_)));
      return;
    }
    out_ += "<dl class=\"explanation\" id=\"health\">";
    if (!account.at_end.empty()) {
      put("<dt>{}</dt><dd>", html_phrase(Phrase("At the end")));
      for (const auto& line : end_state_lines(account.at_end))
        put("<div>{}</div>", html_phrase(as_sentence(line)));
      out_ += "</dd>";
    }
    if (!account.troubles.empty()) {
      put(R"(<dt>{}</dt><dd><ul class="cited">)", html_phrase(Phrase("Repeated trouble")));
      for (const auto& trouble : account.troubles | std::views::take(most_troubles))
        cited(trouble.first, html_phrase(trouble_amount(trouble)));
      out_ += "</ul>";
      out_ += more_in_result(account.troubles.size(), most_troubles);
      out_ += "</dd>";
    }
    out_ += "</dl>\n";
  }

  void explanation(const HarmExplanation& told) {
    put(R"(<dl class="explanation"><dt class="{}">{}</dt><dd>{}</dd><dt>{}</dt><dd>{})",
        told.harm == HarmKind::loss ? "is-lost" : "is-harmed", html_phrase(told.title),
        html_phrase(told.what), html_phrase(Phrase("Why")), html_phrase(told.why));
    if (const auto chain = shown_chain(report_, told.harm); !chain.empty()) {
      out_ += "<ol class=\"cited\">\n";
      for (const auto& event : chain)
        cited(
            event, seconds_text(Instant(Duration(event.at_ns))),
            event.count > 1 ? html_remark(Phrase("(and {} more)", grouped(event.count - 1))) : "");
      out_ += "</ol>";
    }
    out_ += "</dd>";
    if (!told.action.empty())
      put("<dt>{}</dt><dd>{}</dd>", html_phrase(Phrase("What to do")), html_phrase(told.action));
    out_ += "</dl>\n";
  }

  const RunReport& report_;
  const RowMarks& mark_of_;
  std::string out_;
};

}  // namespace

std::string banner_section(const RunReport& report, const ClauseTexts& clauses, bool has_scenario,
                           const RowMarks& mark_of) {
  return Banner(report, mark_of).write(clauses, has_scenario);
}

std::string more_in_result(std::size_t all, std::size_t shown) {
  if (all <= shown) return {};
  return format("<p class=\"soft\">{}</p>\n",
                html_phrase(Phrase("…and {} more in result.json", all - shown)));
}

}  // namespace logquake::report
