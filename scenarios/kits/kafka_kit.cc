#include "scenarios/platform/kafka_kit.h"

#include "scenarios/kits/kafka_systems.h"
#include "scenarios/platform/platform_kit.h"

namespace logquake::scenario {

std::unique_ptr<Kit> kafka_kit() { return kafka_kit_of(kafka_systems()); }

const Catalog& catalog_with_kafka() {
  static const Catalog catalog = [] {
    Catalog made;
    made.add(kafka_kit());
    return made;
  }();
  return catalog;
}

}  // namespace logquake::scenario
