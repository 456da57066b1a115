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

/// How many steps are answered alike; `difference` is what the first of the others is answered.
std::size_t play(const Script& script, Sessions& sessions, std::string& difference) {
  for (std::size_t alike = 0; alike < script.steps.size(); ++alike) {
    const Step& step = script.steps[alike];
    difference = sessions.play(step.session, step.statement);
    if (difference != step.lines) return alike;
  }
  return script.steps.size();
}

/// Sessions that are let go at once race in the real server: one of their orders must fit.
void compare_script(const Script& script, Comparison& comparison) {
  std::size_t most_alike = 0;
  std::string played;
  for (std::optional<std::vector<std::size_t>> turns{std::in_place};
       turns && most_alike < script.steps.size();) {
    Sessions sessions(*turns);
    std::string difference;
    if (const std::size_t alike = play(script, sessions, difference); alike >= most_alike) {
      most_alike = alike;
      played = difference;
    }
    turns = sessions.other_turns();
  }
  ++comparison.scripts;
  comparison.statements += static_cast<std::int64_t>(most_alike);
  if (most_alike == script.steps.size()) return;
  std::string so_far = script.title + "\n";
  for (std::size_t i = 0; i < most_alike; ++i) so_far += script.steps[i].lines;
  comparison.differences.push_back(format("{}-- the real server:\n{}-- the model:\n{}", so_far,
                                          script.steps[most_alike].lines, played));
}

}  // namespace

Comparison compare_recording(const std::filesystem::path& file) {
  Comparison comparison;
  for (const Script& script : scripts_in(file)) compare_script(script, comparison);
  return comparison;
}

}  // namespace logquake::database::conformance
