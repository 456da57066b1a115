// Shrinks a run to the faults that one harm needs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "commands/advise/advice.h"
#include "commands/advise/experiments.h"

namespace logquake::scenario::advice {

/// Adds the scenario to `files` under `name`. `failing` is not empty.
std::optional<Example> example_of(Experiments& experiments, const Symptom& symptom,
                                  const Sample& failing, const std::string& name, bool shrinks,
                                  std::vector<NamedFile>& files);

}  // namespace logquake::scenario::advice
