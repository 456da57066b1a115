#include "app/service_test/observed_file.h"

#include <map>

#include "commands/cli/commands.h"
#include "harness/document/document.h"
#include "harness/inspect/run_directory.h"
#include "importers/observed_clients.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {

void save_observed_clients(const Workbench& bench) {
  const auto& scenario = bench.scenario().asked_for;
  if (config::base_name(scenario) != "logquake-programs.toml") return;
  std::vector<config::ObservedClient> clients;
  std::map<std::string, config::ObservedClient> groups;
  for (const auto& program : bench.seen_programs) {
    for (const auto& producer : program.producers)
      clients.push_back(
          {"",
           {producer.topic},
           {{{"acks", producer.acks}, {"enable.idempotence", format("{}", producer.idempotent)}}}});
    for (const auto& consumer : program.consumers) {
      if (consumer.group.empty() || consumer.topics.empty()) continue;
      auto& group =
          groups.try_emplace(consumer.group, config::ObservedClient{consumer.group}).first->second;
      group.topics.insert(consumer.topics.begin(), consumer.topics.end());
      if (!consumer.isolation_level.empty())
        group.settings.set({"isolation.level", consumer.isolation_level});
      if (consumer.session_timeout_ms > 0)
        group.settings.set({"session.timeout.ms", std::to_string(consumer.session_timeout_ms)});
    }
  }
  for (const auto& [name, group] : groups) clients.push_back(group);

  const auto path = config::path_beside(scenario, config::observed_file_name);
  const auto text = config::observed_clients_text(clients);
  if (Problems ignored(path); clients.empty() || read_text_file(path, ignored) == text) return;
  print_error(replace_file(path, text)
                  ? format("Wrote {}: it replaces guesses in logquake.toml\n", path)
                  : format("{} cannot be written\n", path));
}

}  // namespace logquake::scenario::service_test
