#include "harness/scenario/fact_kinds.h"

#include <algorithm>

#include "harness/endpoint/facts.h"
#include "harness/scenario/run_facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

std::vector<std::string> common_fact_kinds() {
  auto kinds = sim::kinds_of<sim::KernelFacts>();
  kinds.emplace_back(PhaseBegan::kind);
  kinds.emplace_back(VisitorCame::kind);
  kinds.emplace_back(VisitorTurnedAway::kind);
  std::sort(kinds.begin(), kinds.end());
  return kinds;
}

std::vector<std::string> fact_kinds_of(const Kit& kit) {
  auto kinds = kit.fact_kinds();
  if (kinds.empty()) return kinds;
  const auto common = common_fact_kinds();
  kinds.insert(kinds.end(), common.begin(), common.end());
  std::sort(kinds.begin(), kinds.end());
  kinds.erase(std::unique(kinds.begin(), kinds.end()), kinds.end());
  return kinds;
}

}  // namespace logquake::scenario
