#include "scenarios/services/plan/apps_plan.h"

#include <algorithm>

namespace logquake::scenario {

const services::Service* AppsPlan::service(std::string_view name) const {
  const auto found = std::ranges::find(services, name, &services::Service::name);
  return found == services.end() ? nullptr : &*found;
}

}  // namespace logquake::scenario
