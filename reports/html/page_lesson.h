// A lesson as the page of its run shows it: the question, the learner's answer, and the stations of
// the tour.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/time.h"
#include "sim/trace/trace.h"

namespace logquake::report {

/// A text in the languages of the page. Settings and commands stand in backticks.
struct PageText {
  std::string english{};
  std::string korean{};

  bool empty() const { return english.empty(); }
  /// "en" or "ko".
  const std::string& in(std::string_view language) const {
    return language == "ko" && !korean.empty() ? korean : english;
  }
};

struct PageLesson {
  struct Answer {
    PageText text;
    bool is_right = false;
  };
  struct Station {
    PageText say;
    std::optional<Instant> at;  // nothing: the run has no such fact
    std::string node{};         // whoever stated it
    sim::EventId fact{};
  };

  std::int64_t number = 0;
  std::uint64_t seed = 1;  // of the run that the stations speak of
  PageText question;
  std::vector<Answer> answers;
  std::optional<std::size_t> given;  // the learner's own answer
  PageText why;
  PageText task;
  std::vector<Station> stations;  // in the order of the lesson
};

/// For the page's script: `row_of` finds a fact in its data, or says -1.
std::string json_of(const PageLesson& lesson,
                    const std::function<std::int64_t(sim::EventId)>& row_of);

/// The same for whoever reads without script, in one language. A learner's own run comes with the
/// lesson as its start found it: that is what the stations speak of.
std::string lesson_section(const PageLesson& lesson, std::string_view language,
                           const PageLesson* start = nullptr);

}  // namespace logquake::report
