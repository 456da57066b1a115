#include "app/service_test/learning/known_inputs.h"

#include <algorithm>
#include <tuple>

#include "sim/base/format.h"

namespace logquake::scenario::service_test {

using effects::Input;

bool has_same_sample(const Input& left, const Input& right) {
  const auto message_of = [](const Input& each) {
    const auto& sample = each.sample;
    return std::tuple(each.is_setup, sample.title(), sample.path, sample.key, sample.body,
                      sample.command);
  };
  return message_of(left) == message_of(right);
}

std::vector<Input> joined_inputs(std::vector<Input> known, std::vector<Input> given, bool relearns,
                                 std::vector<std::string>& remarks) {
  const bool has_new_setup = std::ranges::any_of(given, &Input::is_setup);
  const auto same_in = [](std::vector<Input>& inputs, const Input& input) {
    return std::ranges::find_if(
        inputs, [&input](const Input& each) { return has_same_sample(each, input); });
  };
  std::vector<Input> all;
  for (auto& input : known) {
    if (const auto again = same_in(given, input); again != given.end()) {
      input.sample = again->sample;
      if (!again->preparation.empty()) input.preparation = again->preparation;
    } else if (input.is_setup ? has_new_setup || relearns : !input.is_checked()) {
      continue;
    } else if (relearns) {
      remarks.push_back(format(
          "--learn removed the input {} and its effects, because it was not given", input.title()));
      continue;
    }
    all.push_back(std::move(input));
  }
  for (auto& input : given) {
    if (same_in(all, input) == all.end()) all.push_back(std::move(input));
  }
  std::stable_partition(all.begin(), all.end(), [](const Input& each) { return each.is_setup; });
  return all;
}

void restore_effects(const std::vector<Input>& known, std::vector<Input>& inputs) {
  for (auto& input : inputs) {
    for (const auto& old : known) {
      if (old.is_checked() && has_same_sample(old, input) && old.update == input.update)
        input.effects = old.effects;
    }
  }
}

}  // namespace logquake::scenario::service_test
