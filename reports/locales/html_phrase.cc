#include "reports/locales/html_phrase.h"

#include "reports/locales/catalogue.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {

std::string html_phrase(const Phrase& phrase) {
  const auto translation = korean().render(phrase);
  if (translation == phrase) return html_escaped(phrase);
  return format(R"(<span data-ko="{}">{}</span>)", html_escaped(translation), html_escaped(phrase));
}

std::string html_remark(const Phrase& phrase) {
  return format(R"( <span class="soft">{}</span>)", html_phrase(phrase));
}

}  // namespace logquake::report
