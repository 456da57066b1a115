#include "reports/question.h"

#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::report {

std::vector<std::string> question_lines(const std::vector<Question>& questions, std::size_t most) {
  std::vector<std::string> lines;
  std::int64_t more = 0;
  std::int64_t untried = 0;
  for (const auto& each : questions) {
    if (each.harm.empty() || lines.size() == most) {
      ++(each.harm.empty() ? untried : more);
      continue;
    }
    // "workload.0.properties/acks=1" and "workload.0.library=java 2.8" end with what the user knows.
    const auto& set = each.sets.front();
    const auto key = set.substr(0, set.find('='));
    const auto start = key.find('/') != std::string::npos ? key.find('/') : key.rfind('.');
    lines.push_back(readable(format("Question: {}. Is that right? With {}, seed {} has {}.",
                                    each.guess, set.substr(start + 1), each.seed, each.harm)));
  }
  if (more > 0)
    lines.push_back(format("The page and JSON have {}.", counted(more, "more question")));
  if (untried > 0)
    lines.push_back(format("The alternatives of {} were not run; JSON lists them.",
                           counted(untried, "guessed value")));
  return lines;
}

}  // namespace logquake::report
