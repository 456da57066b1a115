// The data block of a run's page: facts and messages of the whole run in columns, for the page's
// script. reports/page/data-format.md has the format.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "reports/html/page_lesson.h"
#include "reports/run_report.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// What a page of any length may weigh; beyond it the run is thinned where nothing struck, and the
/// page says so. Chosen: opens within two seconds.
inline constexpr std::size_t page_budget = 8'000'000;

/// The tables that show the system at any instant, as the page's script takes them.
struct PageViews {
  std::string json = "[]";
  std::set<std::string> kinds{};  // of the facts that they are folded from: none may be missing
  /// Kinds that tell the state of something that runs on their machine, and ends with it: a server
  /// that is down serves nobody.
  std::set<std::string> ends_with_node{};
};

struct PageData {
  std::string block;                  // base64 of a zlib stream
  std::vector<sim::EventId> facts{};  // by their rows in it
};

/// What the script is told besides the run.
struct PageHead {
  std::string language = "en";          // in which the page opens: "en" or "ko"
  const PageLesson* lesson = nullptr;   // that the run belongs to
  Phrase title{};                       // what the run is called beside another one
  std::vector<std::string> settings{};  // that the other one has not: "acks = 1"
};

/// At most `budget` characters, where thinning gets it so far.
PageData page_data(const RunReport& report, const PageViews& views,
                   std::size_t budget = page_budget, const PageHead& head = {});

}  // namespace logquake::report
