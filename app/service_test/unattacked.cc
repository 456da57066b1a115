#include "app/service_test/unattacked.h"

#include <algorithm>

#include "harness/scenario/real_databases.h"
#include "scenarios/common/nodes.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {

using effects::tables_at;
using effects::text_at;

std::vector<std::string> unattacked_parts(const std::vector<Step>& steps, const Observation& calm,
                                          const Value& scenario) {
  std::vector<std::string> parts;
  for (const auto& step : steps) {
    if (step.kind == Step::Kind::produce && !contains(calm.replicated_topics, step.topic))
      add_once(parts,
               format("a new leader for topic {}, which has one replica: its broker only restarts",
                      step.topic));
    if (step.kind == Step::Kind::source || step.kind == Step::Kind::stream)
      add_once(parts, format("faults of {} other than a kill: `hunt` tries those", step.program));
    for (const auto& program : tables_at(scenario, "program")) {
      if (effects::is_spared(program) && without_number(step.peer) == text_at(program, "name"))
        add_once(parts, format("a crash of {}, which faults spare", without_number(step.peer)));
    }
  }
  for (const auto& service : tables_at(scenario, "service"))
    parts.push_back(
        format("faults of the scripted service {}: `hunt` tries those", text_at(service, "name")));
  return parts;
}

Peers peers_in(const Value& scenario) {
  const auto or_first = [](const std::string& server) {
    return server.empty() ? "database-1" : server;
  };
  Peers peers{.has_real_databases = has_real_databases(scenario)};
  for (const auto& stub : tables_at(scenario, "stub")) {
    if (text_at(stub, "protocol") != "smtp")
      peers.http_stubs.push_back(text_at(stub, "name") + "-1");
  }
  for (const auto& replica : tables_at(scenario, "replica")) {
    const auto primary = or_first(text_at(replica, "of"));
    const auto is_it = [&](const Value& each) {
      return text_at(each, "engine") == "postgres" && or_first(text_at(each, "server")) == primary;
    };
    if (std::ranges::any_of(tables_at(scenario, "database"), is_it))
      add_once(peers.replicated, primary);
  }
  return peers;
}

std::vector<std::string> untried_faults(const std::vector<TestedInput>& inputs) {
  std::vector<std::string> names(fault_names.begin(), fault_names.end());
  for (const auto& input : inputs) {
    for (const auto& step : input.steps) {
      for (const auto& run : step.faults) {
        if (run.outcome != AttackResult::missed) std::erase(names, run.fault);
      }
    }
  }
  return names;
}

}  // namespace logquake::scenario::service_test
