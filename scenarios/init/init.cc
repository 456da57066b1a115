#include "scenarios/init/init.h"

#include "scenarios/init/clients.h"
#include "scenarios/init/cluster.h"
#include "scenarios/init/connectors.h"

namespace logquake::scenario {
extern const std::string_view init_example_toml;  // example.toml
}

namespace logquake::scenario::init {

ScenarioDraft draft_scenario(const std::string& folder, const Catalog& catalog) {
  Draft draft(folder, catalog);
  const Project project(folder, draft);
  const auto cluster = add_cluster(project, draft);
  const auto topics = add_connectors(project, cluster, draft);
  add_clients(project, cluster, topics, draft);
  draft.add({"[faults]",
             "Each seed injects different faults, aimed at replication, commits and recovery.",
             {{"mix", toml_text("aimed")}}});
  auto result = draft.result();
  if (result.found.empty()) {
    result.toml = init_example_toml;
    result.guessed = {
        "no Kafka configuration here can be simulated, so the scenario is an example: MySQL, "
        "Debezium, Kafka and a JDBC sink"};
  }
  return result;
}

}  // namespace logquake::scenario::init
