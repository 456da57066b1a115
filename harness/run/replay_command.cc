#include "harness/run/replay_command.h"

#include <algorithm>
#include <string_view>

#include "harness/run/seed_choices.h"
#include "harness/scenario/default_mix.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/stored_defaults.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario {

namespace {

/// The command is printed as one line, so control characters need the shell's $'...'.
std::string one_line_word(const std::string& word) {
  const auto is_control = [](unsigned char c) { return c < ' ' || c == 0x7f; };
  if (std::ranges::none_of(word, is_control)) return shell_quoted(word);
  std::string quoted = "$'";
  for (const char c : word) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '\n') {
      quoted += "\\n";
    } else if (is_control(byte)) {
      quoted += format("\\{:03o}", byte);
    } else {
      if (c == '\\' || c == '\'') quoted += '\\';
      quoted += c;
    }
  }
  return quoted + "'";
}

}  // namespace

RunName name_for(const Scenario& scenario, std::uint64_t seed, const sim::Strategy& strategy) {
  return {.scenario = scenario.asked_for,
          .content_hash = scenario.content_hash(),
          .seed = seed,
          .strategy = strategy,
          .defects = scenario.overridden_defects,
          .sets = scenario.sets};
}

std::string command_for(const Scenario& scenario, std::uint64_t seed,
                        const sim::Strategy& strategy) {
  const auto program = scenario.catalog == nullptr ? "logquake" : scenario.catalog->program();
  auto command =
      format("{} run {} --seed {}", shell_quoted(program), one_line_word(scenario.asked_for), seed);
  command += programs_flag(scenario.document);
  const auto usual = strategy_for(scenario, seed);
  if (sim::to_string(usual) != sim::to_string(strategy)) {
    command += format(" --strategy {}", sim::to_string(strategy));
  }
  for (const auto& defect : scenario.overridden_defects)
    command += format(" --defect {}", shell_quoted(defect));
  for (const auto& assignment : scenario.sets) {
    const auto [flag, value] = as_flag(assignment);
    command += format(" {} {}", flag, one_line_word(std::string(value)));
  }
  const auto former = format("{}={}", defaults_key, former_defaults);
  if (has_former_defaults(scenario.document) && !contains(scenario.sets, former))
    command += " --set " + former;
  if (const auto mix = former_mix_assignment(scenario); !mix.empty()) command += " --set " + mix;
  return command;
}

}  // namespace logquake::scenario
