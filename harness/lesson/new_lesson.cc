#include "harness/lesson/new_lesson.h"

namespace logquake::scenario {
namespace {

// "..." stands where something is still to be written: `logquake lesson test` names each of them.
constexpr std::string_view blank = R"(
# Learners get what stands above this line. The scenario must fail as it is, and pass with `solution`.
[lesson]
number     = 100
seed       = 1                          # of the run that is shown
track      = { en = "...", ko = "..." }  # lessons of one track have the same
question   = { en = "...", ko = "..." }
answers    = [
  { en = "...", ko = "..." },
  { en = "...", ko = "...", right = true },
]
why        = { en = "...", ko = "..." }  # at most six sentences; settings and commands in `backticks`
task       = { en = "...", ko = "..." }  # what to reach, by changing what
hint       = { en = "...", ko = "..." }
clauses    = []                         # what it rests on, as `logquake explain` names them
may-change = []                         # "workload.0.properties/acks"
solution   = []                         # "workload.0.properties/acks=all"
wrong      = []                         # plausible repairs that fail

# What the learner is shown of the run, in its order: a fact, and one sentence about it.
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
