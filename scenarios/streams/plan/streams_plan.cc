#include "scenarios/streams/plan/streams_plan.h"

#include "sim/base/format.h"

namespace logquake::scenario {

std::vector<std::string> StreamsApplication::nodes() const {
  std::vector<std::string> names;
  for (std::int64_t number = 1; number <= instances; ++number)
    names.push_back(format("{}-{}", id(), number));
  return names;
}

}  // namespace logquake::scenario
