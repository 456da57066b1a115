#include "reports/html/compared_run.h"

#include <algorithm>

#include "reports/html/html_clauses.h"
#include "reports/locales/html_phrase.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

constexpr std::size_t most_changes = 40;  // chosen: more are another scenario

std::string compared_row(const std::string& head, const std::string& own,
                         const std::string& other) {
  return format("<tr><th scope=\"row\">{}</th><td>{}</td><td>{}</td></tr>\n", head, own, other);
}

std::string ending_of(const RunReport& report) {
  auto text = format("<b>{}</b>", html_phrase(Phrase::translatable(name_of(report.verdict))));
  if (!report.violations.empty()) {
    const auto& first = report.violations.front();
    text += format("{} <span>{}</span>", clause_mark({}, first.clause), html_phrase(first.message));
  }
  return text;
}

std::string setting(const std::string& value) {
  return value.empty() ? "–"
                       : format("<code>{}</code>", html_escaped(clipped(readable(value), 200)));
}

}  // namespace

std::string comparison_section(const RunReport& report, const ComparedRun& other) {
  auto text = format(R"(<h2 id="compared">{}</h2>
<div class="card wide compared"><table><thead><tr><td></td><th scope="col">{}</th><th scope="col">{}</th></tr></thead><tbody>
)",
                     html_phrase(Phrase("Two runs side by side")), html_phrase(other.own_title),
                     html_phrase(other.title));
  text += compared_row(html_phrase(Phrase("ended")), ending_of(report), ending_of(*other.report));
  for (std::size_t at = 0; at < std::min(other.changes.size(), most_changes); ++at) {
    const auto& change = other.changes[at];
    text += compared_row(format("<code>{}</code>", html_escaped(change.what)), setting(change.own),
                         setting(change.other));
  }
  text += "</tbody></table>\n";
  if (!other.about.empty()) text += format("<p>{}</p>\n", html_escaped(other.about));
  if (other.changes.size() > most_changes)
    text += format("<p class=\"soft\">{}</p>\n",
                   html_phrase(Phrase("…and {} more", other.changes.size() - most_changes)));
  if (!other.parting.empty())
    text += format("<pre class=\"drawing\">{}</pre>\n", html_escaped_lines(other.parting));
  return text + "</div>\n";
}

}  // namespace logquake::report
