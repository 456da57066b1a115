#include "scenarios/connect/plan/command_reader.h"

#include <map>
#include <optional>
#include <string_view>

#include "models/tools/tool.h"
#include "scenarios/connect/plan/curl_reader.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/kafka/plan/admin_orders.h"
#include "scenarios/kafka/plan/bootstrap_servers.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using kafka::tools::TypedCommand;

bool names_servers(std::string_view option) {
  return option == "--bootstrap-server" || option == "--broker-list";
}

bool is_own_machine(std::string_view host) { return host == "localhost" || host == "127.0.0.1"; }

/// The same as an action of `invoke`, as far as it makes a cluster less safe.
std::optional<std::pair<std::string, AdminOrder>> order_of(const TypedCommand& command) {
  AdminOrder order{.subject = command.tool, .words = {}};
  const auto add = [&order](const std::string& setting) {
    const auto equals = std::min(setting.find('='), setting.size());
    order.words[setting.substr(0, equals)] = setting.substr(std::min(equals + 1, setting.size()));
  };
  if (command.tool == "kafka-topics") {
    for (const auto& setting : values_of(command, "--config")) add(setting);
    for (const auto& count : values_of(command, "--replication-factor"))
      order.words["replicas"] = count;
    return std::pair{std::string(create_topic_action), order};
  }
  if (command.tool == "kafka-configs") {
    for (const auto& settings : values_of(command, "--add-config")) {
      for (const auto& setting : list_value(settings)) add(setting);
    }
    return std::pair{std::string(set_topic_action), order};
  }
  if (command.tool == "kafka-leader-election") {
    for (const auto& type : values_of(command, "--election-type")) add(lower_case(type));
    return std::pair{std::string("elect-leader"), order};
  }
  return std::nullopt;
}

/// What it posts is no part of the plan, and what it steers is the typist's affair from then on.
void prepare_for_curl(const TypedCommand& command, KafkaPlan& plan) {
  constexpr std::string_view connectors = "/connectors/";
  const auto call = read_curl(command);
  if (call.problem) return;
  const auto& [method, path, body] = call.request;
  plan.cluster.has_schema_registry |= call.is_for_registry || names_avro(body);
  if (method == "GET" || !path.starts_with("/connectors")) return;
  const auto rest = path.substr(std::min(connectors.size(), path.size()));
  const auto name = rest.substr(0, rest.find_first_of("/?"));
  if (name.empty() || rest.ends_with("/config"))
    plan.typed_connectors.push_back(read_connector({.text = body, .place = {}}, name, {}).body);
  if (rest.ends_with("/pause") || rest.ends_with("/stop")) plan.halted.insert(name);
  if (rest.ends_with("/resume")) plan.halted.erase(name);
  if (method == "DELETE" || method == "PATCH" || rest.ends_with("/config"))
    plan.operations.steered.insert(name);
}

}  // namespace

std::vector<std::string> values_of(const TypedCommand& command, std::string_view option) {
  std::vector<std::string> values;
  for (std::size_t at = 0; at + 1 < command.words.size(); ++at) {
    if (command.words[at].text == option) values.push_back(command.words[at + 1].text);
  }
  return values;
}

std::vector<TypedCommand> read_commands(const PlacedText& text, const std::string& path,
                                        const ClusterSettings& cluster, Problems& problems) {
  auto read = kafka::tools::read_commands(text.text);
  const auto told = [&path](const Phrase& message) { return Phrase("{}: {}", path, message); };
  for (const auto& problem : read.problems)
    text.add_problem(problems, problem.offset, told(problem.message));
  for (const auto& notice : read.notices)
    text.add_notice(problems, notice.offset, told(notice.message));
  for (const auto& command : read.commands) {
    if (command.tool == "curl") {
      const auto call = read_curl(command);
      if (call.problem) {
        text.add_problem(problems, call.problem->offset, told(call.problem->message));
      } else if (!call.is_for_registry && cluster.connect_workers == 0) {
        text.add_problem(problems, command.offset,
                         told(Phrase("curl needs a Connect worker: expected [connect]")));
      } else if (!call.is_for_registry && !is_own_machine(call.host) &&
                 !contains(Cluster(cluster).connect_nodes(), call.host)) {
        if (call.host.starts_with("connect-") && parse_number<int>(call.host.substr(8))) {
          text.add_problem(
              problems, command.offset,
              told(Phrase("expected one of the workers {}, found {}",
                          logquake::joined(Cluster(cluster).connect_nodes()), call.host)));
        } else {
          text.add_notice(problems, command.offset,
                          told(format("{} is mapped to connect-1", call.host)),
                          {.is_informative = true});
        }
      }
      continue;
    }
    for (const auto& remark : kafka::tools::remarks_on(command)) {
      if (remark.is_refused) {
        text.add_problem(problems, remark.offset, told(remark.message));
      } else {
        text.add_notice(problems, remark.offset, told(remark.message));
      }
    }
    for (std::size_t at = 1; at < command.words.size(); ++at) {
      const auto& [named, offset] = command.words[at];
      if (!names_servers(command.words[at - 1].text) || servers_named(cluster, named)) continue;
      text.add_notice(problems, offset,
                      told(format("{} is mapped to this scenario's brokers", named)),
                      {.is_informative = true});
    }
  }
  if (read.commands.empty() && read.problems.empty() && !text.text.empty())
    text.add_problem(problems, 0, told(Phrase("expected a command, found none")));
  return std::move(read.commands);
}

void read_invoked_commands(const Value& document, KafkaPlan& plan, Problems& problems) {
  const Value* faults = document.find("fault");
  if (faults == nullptr || !faults->is(Value::Kind::list)) return;
  for (const auto& fault : faults->elements()) {
    const Value* invoke = fault.find("invoke");
    const Value* action = invoke == nullptr ? nullptr : invoke->find("action");
    const Value* argument = invoke == nullptr ? nullptr : invoke->find("argument");
    if (action == nullptr || argument == nullptr || !action->is(Value::Kind::text) ||
        !argument->is(Value::Kind::text) || action->text() != run_command_action)
      continue;
    const auto text = placed(*argument);
    const auto commands = read_commands(text, "fault.invoke.argument", plan.cluster, problems);
    if (commands.size() > 1) {
      text.add_problem(problems, commands[1].offset,
                       Phrase("fault.invoke.argument: expected one command, found more"));
    }
    prepare_for(commands, plan);
  }
}

void prepare_for(const std::vector<TypedCommand>& commands, KafkaPlan& plan) {
  std::multimap<std::string, AdminOrder> orders;
  for (const auto& command : commands) {
    if (command.tool == "curl") prepare_for_curl(command, plan);
    if (auto order = order_of(command)) orders.insert(std::move(*order));
  }
  const bool followed = plan.cluster.follows_settings;
  prepare_for(orders, plan);
  plan.cluster.follows_settings = plan.cluster.follows_settings || followed;
}

}  // namespace logquake::scenario
