#include "reports/html/html_clauses.h"

#include "reports/locales/html_phrase.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

std::string paragraphs_of(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const auto end = text.find('\n');
    out += format("<p>{}</p>\n", marked_up(text.substr(0, end)));
    text.remove_prefix(end == text.npos ? text.size() : end + 1);
  }
  return out;
}

// Whoever follows a link to a folded text wants to read it.
constexpr std::string_view unfold_script = R"(<script>
const unfold = () => { const text = document.getElementById(location.hash.slice(1)); if (text && text.tagName === 'DETAILS') text.open = true; };
addEventListener('hashchange', unfold); unfold();
</script>
)";

}  // namespace

std::string marked_up(std::string_view text) {
  std::string out;
  for (bool is_code = false; !text.empty(); is_code = !is_code) {
    const auto tick = text.find('`');
    const auto part = html_escaped(text.substr(0, tick));
    out += is_code ? format("<code>{}</code>", part) : part;
    text.remove_prefix(tick == text.npos ? text.size() : tick + 1);
  }
  return out;
}

std::string clause_mark(const ClauseTexts& clauses, std::string_view name) {
  if (name.empty()) return {};
  const auto* clause = find_clause(clauses, name);
  if (clause == nullptr) return format(R"( <span class="clause">{}</span>)", html_escaped(name));
  return format(R"( <a class="clause" href="#{0}" title="{1}">{0}</a>)", html_escaped(name),
                html_escaped(clause->sentence));
}

std::string clauses_section(const ClauseTexts& clauses) {
  if (clauses.empty()) return {};
  std::string out = format("<h2 id=\"clauses\">{}</h2>\n<div class=\"card\">\n",
                           html_phrase(Phrase("Rules cited")));
  for (const auto& clause : clauses) {
    out += format(R"(<details id="{0}"><summary><span class="clause">{0}</span> {1}</summary>
)",
                  html_escaped(clause.name), html_phrase(Phrase::translatable(clause.sentence)));
    out += paragraphs_of(clause.text);
    out += format(R"(<p class="soft">{}{}<code>{}</code></p></details>
)",
                  html_escaped(clause.source), clause.source.empty() ? "" : " · ",
                  html_escaped(clause.command));
  }
  return out + "</div>\n" + std::string(unfold_script);
}

}  // namespace logquake::report
