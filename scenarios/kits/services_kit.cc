#include "scenarios/kits/services_kit.h"

#include "scenarios/effects/system.h"
#include "scenarios/kits/application_systems.h"
#include "scenarios/kits/kafka_systems.h"
#include "scenarios/operations/system.h"
#include "scenarios/platform/platform_kit.h"
#include "scenarios/program_traffic/system.h"
#include "scenarios/queue/system.h"
#include "scenarios/real_database/system.h"
#include "scenarios/real_kafka/system.h"
#include "scenarios/services/system.h"
#include "scenarios/streams/system.h"
#include "scenarios/user_programs/stubs/system.h"
#include "scenarios/user_programs/system.h"

namespace logquake::scenario {

// Their order decides that of nodes and fault targets, and so the fingerprints: add before the last.
std::vector<System> application_systems(const OwnCode& code) {
  return {streams_system(code.topologies),
          queue_system(),
          services_system(code.handlers),
          stubs_system(),
          real_database_system(),
          programs_system(),
          program_traffic_system(),
          effects_system(),
          callers_system(),
          real_servers_system()};
}

std::unique_ptr<Kit> services_kit(const OwnCode& code) {
  return services_kit_of(kafka_systems(), application_systems(code), &real_kafka());
}

Catalog catalog_with(const OwnCode& code) {
  Catalog catalog;
  catalog.add(services_kit(code));
  return catalog;
}

}  // namespace logquake::scenario
