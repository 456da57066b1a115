// A phrase on a page that can switch its language.
#pragma once

#include <string>

#include "sim/base/phrase.h"

namespace logquake::report {

/// Returns the escaped English text. If it has a translation, the text is in a <span> with the
/// attribute `data-ko`, which reports/page/src/translated.ts reads.
std::string html_phrase(const Phrase& phrase);

/// Returns a blank and the phrase in the style of a side remark.
std::string html_remark(const Phrase& phrase);

}  // namespace logquake::report
