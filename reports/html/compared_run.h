// Another run beside a page's own: the same one before a change, or the nearest that passes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reports/html/page_data.h"
#include "reports/html/page_lesson.h"
#include "reports/run_report.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// What differed before the runs began, "cluster.brokers"; empty on the side that has no such
/// thing.
struct PageChange {
  std::string what;
  std::string own;
  std::string other;
};

struct ComparedRun {
  const RunReport* report = nullptr;  // must outlive the page's making
  PageViews views{};
  Phrase title{};       // "as it was"
  Phrase own_title{};   // what the page's own run is called beside it: "yours"
  std::string about{};  // a sentence: how it differs
  std::vector<PageChange> changes{};
  std::string parting{};  // lines: until when both are alike, and what only one of them tells
  std::optional<PageLesson> lesson{};  // with the stations as this run has them
};

/// The two side by side, for whoever reads without script.
std::string comparison_section(const RunReport& report, const ComparedRun& other);

}  // namespace logquake::report
