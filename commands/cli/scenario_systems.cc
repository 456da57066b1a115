#include "commands/cli/scenario_systems.h"

#include <array>

#include "harness/document/document.h"
#include "sim/base/contains.h"

namespace logquake::scenario {
namespace {

struct KnownSystem {
  std::string_view name;
  std::string_view kit;
  std::string_view table;
  int layer;  // a scenario with several systems belongs to the one that runs on top of the others
};

constexpr auto known_systems = std::to_array<KnownSystem>({
    {"Kafka", "kafka", "cluster", 2},
    {"Kafka Connect", "kafka", "connect", 3},
    {"Kafka Streams", "services", "streams", 4},
    {"MariaDB", "kafka", "database", 1},
    {"ZooKeeper", "zookeeper", "zookeeper", 1},
    {"RabbitMQ", "services", "queue", 4},
    {"Services", "services", "service", 5},
    {"Gossip", "gossip", "gossip", 1},
});

}  // namespace

std::string system_of(const LibraryScenario& scenario, const Catalog& catalog) {
  Problems ignored(scenario.path);
  const auto document = read_document(scenario.path, ignored).value_or(Value());
  const KnownSystem* top = nullptr;
  for (const auto& known : known_systems) {
    if (catalog.find_kit(known.kit) == nullptr || document.find(known.table) == nullptr) continue;
    if (top == nullptr || known.layer > top->layer) top = &known;
  }
  if (top != nullptr) return std::string(top->name);
  for (const auto& kit : catalog.kits()) {
    for (const auto& key : kit->keys()) {
      if (document.find(key.name) == nullptr) continue;
      for (const auto& known : known_systems) {
        if (known.kit == kit->name()) return std::string(known.name);
      }
      return std::string(kit->name());
    }
  }
  return std::string(other_system);
}

std::vector<std::string> system_names(const Catalog& catalog) {
  std::vector<std::string> names;
  for (const auto& known : known_systems) names.emplace_back(known.name);
  for (const auto& kit : catalog.kits()) {
    if (const std::string name(kit->name()); !contains(names, name)) names.push_back(name);
  }
  names.emplace_back(other_system);
  return names;
}

}  // namespace logquake::scenario
