#include "commands/lesson/new_lesson.h"

namespace logquake::scenario {
namespace {

// "..." stands where something is still to be written: `logquake lesson test` names each of them.
constexpr std::string_view blank = R"(
# A learner's copy ends above this line. The scenario must fail as it is, and pass with `solution`.
[lesson]
number     = 100
seed       = 1                          # the seed of the run that the learner sees
track      = { en = "...", ko = "..." }  # the heading under which the lesson is listed
question   = { en = "...", ko = "..." }
answers    = [
  { en = "...", ko = "..." },
  { en = "...", ko = "...", right = true },
]
why        = { en = "...", ko = "..." }  # at most six sentences; settings and commands in `backticks`
task       = { en = "...", ko = "..." }  # the goal, and what to change
hint       = { en = "...", ko = "..." }
clauses    = []                         # the rules it teaches; see `logquake explain`
may-change = []                         # "workload.0.properties/acks"
solution   = []                         # "workload.0.properties/acks=all"
alternatives = []                       # every other fix that `why` recommends
wrong      = []                         # plausible fixes that must fail

# One line of the timeline that the learner sees: a trace event and a sentence about it.
[[lesson.station]]
fact = { fact = "run.phase-began", where = { phase = "load" } }
say  = { en = "...", ko = "..." }
)";

}  // namespace

std::string new_lesson(std::string_view scenario) {
  std::string text(scenario);
  if (!text.empty() && !text.ends_with('\n')) text += '\n';
  return text + std::string(blank);
}

}  // namespace logquake::scenario
