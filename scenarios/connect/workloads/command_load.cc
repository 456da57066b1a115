#include <algorithm>
#include <string>
#include <utility>

#include "models/tools/tool.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/connect/plan/connect_reader.h"
#include "scenarios/connect/workloads/command_workload.h"

namespace logquake::scenario {
namespace {

std::vector<KeyChoice> command_keys() {
  const CommandWorkload usual;
  return {{"run", "a text, or a file's name", std::string(needed_key),
           "the commands as typed in a shell, such as `kafka-topics.sh --list --bootstrap-server "
           "localhost:9092`"},
          duration_key("after", usual.after,
                       "delay from the start of the workload to the first command"),
          duration_key("every", usual.every, "delay from the end of one command to the next"),
          duration_key("ctrl_c", usual.ctrl_c,
                       "how long a command that never exits runs before Ctrl-C stops it")};
}

void read_terminal(TableReader& parameters, KafkaPlan& plan, DatabaseUsers& users) {
  CommandWorkload workload{.cluster = plan.cluster};
  parameters.required_text("run");
  workload.commands = read_commands(parameters.placed_text("run"), parameters.path() + ".run",
                                    plan.cluster, parameters.problems());
  workload.after = parameters.duration("after", workload.after);
  workload.every = parameters.duration("every", workload.every);
  workload.ctrl_c = parameters.duration("ctrl_c", workload.ctrl_c, 1s);
  const auto known = plan.typed_connectors.size();
  prepare_for(workload.commands, plan);
  for (auto at = known; at < plan.typed_connectors.size(); ++at) {
    auto connector = posted_connector(plan.typed_connectors[at]);
    connector.text = parameters.placed_text("run");
    connector.path = parameters.path() + ".run";
    let_in(connector, plan, users, parameters.problems());
  }
  plan.commands.push_back(std::move(workload));
}

std::vector<LoadClient> terminals(const KafkaPlan& plan) {
  std::vector<LoadClient> clients;
  for (auto workload : plan.commands) {
    // The workers refuse requests during the rebalance that starts the last connector's tasks.
    if (!plan.operations.connectors.empty())
      workload.after = std::max<Duration>(workload.after, 100ms);
    clients.emplace_back([workload](std::shared_ptr<Progress> progress) {
      return command_client(workload, std::move(progress));
    });
  }
  return clients;
}

}  // namespace

WorkloadType command_load() {
  return {.name = "commands",
          .about = "runs Kafka's command-line tools and curl in a simulated terminal",
          .keys = command_keys(),
          .client = "terminal",
          .counts = "commands run",
          .read = read_terminal,
          .clients = terminals};
}

}  // namespace logquake::scenario
