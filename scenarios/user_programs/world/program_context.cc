#include "scenarios/user_programs/world/program_context.h"

#include <utility>

#include "harness/run/run_programs.h"

namespace logquake::scenario {

ProgramContext::ProgramContext(sim::Simulation& simulation,
                               const std::vector<ProgramPlan>& programs, std::vector<Door> doors,
                               Duration patience)
    : host(program_host_of(simulation)),
      addresses(std::move(doors), programs, !replays_journal_up_to(*host, 1)),
      network(simulation),
      start_order(programs),
      start_patience(patience) {}

bool ProgramContext::shares_start_up(const ProgramPlan& program) const {
  return program.uses_snapshot && !replays_journal_up_to(*host, 1);
}

void ProgramContext::fail(sim::Node& node, const ProgramFailed& failed) {
  if (!failure.empty()) return;
  failure = failed.line_for(node.name());
  node.record(failed);
  if (!has_obstacles()) return;
  obstacles_.add_line(failure);
  report_obstacles(*host, texts_of(obstacles_.lines()));
}

void ProgramContext::add_obstacle(sim::Node& node, const ProgramPlan& program,
                                  const ProgramObstacle& obstacle) {
  // Chosen: a consumer has joined its group and handled its first records by then.
  constexpr Duration collecting = 15s;
  if (replays_journal_up_to(*host, 1))
    return fail(
        node,
        ProgramFailed{
            format("unsupported: {}; if the program works without it, add tolerate = [\"{}\"]",
                   obstacle.text(), obstacle.name()),
            ProgramFailed::Cause::obstacle});
  if (!failure.empty()) return;
  if (!has_obstacles()) {
    node.simulation().after(collecting, [this] {
      if (failure.empty()) failure = texts_of(obstacles_.lines()).front();
    });
  }
  if (!obstacles_.add(program.name, node.name(), obstacle)) return;
  node.record(ProgramFailed{"unsupported: " + obstacle.text(), ProgramFailed::Cause::obstacle});
  report_obstacles(*host, texts_of(obstacles_.lines()));
}

}  // namespace logquake::scenario
