// Everything that the programs of a run asked for and that is not simulated, with advice.
#pragma once

#include <string>
#include <vector>

#include "scenarios/user_programs/plan/program_obstacle.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

class ProgramObstacles {
 public:
  /// False if another copy of the program has met it, or many are known.
  bool add(const std::string& program, const std::string& machine, const ProgramObstacle& obstacle);
  /// What else went wrong meanwhile, as a whole line.
  void add_line(const Phrase& line);
  bool empty() const { return met_.empty(); }
  /// One for each program and remedy, so that its `hosts` or `tolerate` can be pasted.
  std::vector<Phrase> lines() const;

 private:
  struct Met {
    std::string program;
    std::string machine;
    std::vector<ProgramObstacle> obstacles;
  };

  std::vector<Met> met_;
  std::vector<Phrase> further_lines_;
};

}  // namespace logquake::scenario
