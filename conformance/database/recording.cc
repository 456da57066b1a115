#include "conformance/database/recording.h"

#include <fstream>
#include <stdexcept>

#include "conformance/database/sessions.h"
#include "sim/base/format.h"

namespace logquake::database::conformance {
namespace {

struct Step {
  int session = 0;
  std::string statement;
  std::string lines;  // as recorded
};

struct Script {
  std::string title;
  std::vector<Step> steps;
};

std::vector<Script> scripts_in(const std::filesystem::path& file) {
  std::ifstream in(file);
  if (!in) throw std::runtime_error(format("{} cannot be read", file.string()));
  std::vector<Script> scripts;
  for (std::string line; std::getline(in, line);) {
    if (line.starts_with("== ")) {
      scripts.push_back({line, {}});
      continue;
    }
    const auto arrow = line.rfind(" => ");
    if (scripts.empty() || arrow == std::string::npos || arrow < 3)
      throw std::runtime_error(
          format("{}: expected 'SESSION STATEMENT => ANSWER', found '{}'", file.string(), line));
    auto& steps = scripts.back().steps;
    const std::string statement = line.substr(2, arrow - 2);
    if (statement != "..." || steps.empty()) steps.push_back({line.front() - '0', statement, {}});
    steps.back().lines += line + "\n";
  }
  return scripts;
}

void compare_script(const Script& script, Comparison& comparison) {
  ++comparison.scripts;
  Sessions sessions;
  std::string so_far = script.title + "\n";
  for (const Step& step : script.steps) {
    const std::string played = sessions.play(step.session, step.statement);
    if (played != step.lines) {
      comparison.differences.push_back(
          format("{}-- the real server:\n{}-- the model:\n{}", so_far, step.lines, played));
      return;
    }
    so_far += played;
    ++comparison.statements;
  }
}

}  // namespace

Comparison compare_recording(const std::filesystem::path& file) {
  Comparison comparison;
  for (const Script& script : scripts_in(file)) compare_script(script, comparison);
  return comparison;
}

}  // namespace logquake::database::conformance
