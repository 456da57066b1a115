// The commands of --input, --prepare and --seed-data, and the advice that asks for one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/service_test/workbench.h"

namespace logquake::scenario::service_test {

/// What the command line says about the inputs. An empty command is not given.
struct GivenInputs {
  std::vector<Sample> samples{};
  std::string input{};
  std::string prepare{};
  std::string seed_data{};

  bool replaces_inputs() const { return !samples.empty() || !input.empty(); }
};

inline constexpr std::string_view one_for_each_marker =
    "All inputs are prepared before the first is sent, so each needs things of its own, with "
    "$MARKER in them.";

bool is_seed(const Input& input);

/// It waits for the ports that the programs have opened in `start`.
Sample command_sample(const std::string& flag, const std::string& command,
                      const Observation& start);

/// Whether the inputs lack the given --prepare or --seed-data.
bool lacks_commands(const std::vector<Input>& inputs, const GivenInputs& given);
/// Gives them those. Their effects are then unknown again.
void put_commands(const GivenInputs& given, const Observation& start, std::vector<Input>& inputs);

/// Sentences, and one indented line to add to the command. `table` may be empty.
std::string advice_to_prepare(const Input& input, const std::string& table, const Value& scenario);
std::string advice_to_seed(const std::vector<Input>& inputs, const Value& scenario);

}  // namespace logquake::scenario::service_test
