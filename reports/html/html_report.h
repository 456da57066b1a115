// A run as a page: one file that opens offline, without scripts too, on a screen or on paper.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "reports/clause_text.h"
#include "reports/html/carried_scenario.h"
#include "reports/html/compared_run.h"
#include "reports/html/page_data.h"
#include "reports/html/page_lesson.h"
#include "reports/run_report.h"

namespace logquake::report {

/// The complete page: verdict, time line, story, causes of each violation, promises, faults,
/// anomalies and the facts (a bounded choice; trace.jsonl has them all). It fetches nothing, and
/// whatever text the facts hold is escaped.
std::string html_report(const RunReport& report);
/// The same, with what the clauses say that it cites.
std::string html_page(const RunReport& report, const ClauseTexts& clauses);

enum class PageSize : std::uint8_t {
  small,  // what can be read without script
  whole,  // and the whole run behind it: a script draws all messages and facts, and shows the
          // system at any instant
};
std::string html_page(const RunReport& report, const ClauseTexts& clauses, const PageViews& views,
                      PageSize size);

/// What a page holds besides its run.
struct PageOptions {
  PageSize size = PageSize::whole;
  std::string language = "en";         // in which it opens: "en" or "ko"
  std::optional<PageLesson> lesson{};  // it then begins with that, and with the picture
  std::optional<ComparedRun> other{};  // shown below the run, on the same time line
  std::vector<CarriedFile> scenario{};
};
std::string html_page(const RunReport& report, const ClauseTexts& clauses, const PageViews& views,
                      const PageOptions& options);

}  // namespace logquake::report
