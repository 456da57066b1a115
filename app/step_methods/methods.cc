#include "app/step_methods/methods.h"

#include <algorithm>
#include <map>
#include <type_traits>
#include <utility>
#include <variant>

#include "harness/document/patterns.h"
#include "harness/scenario/fault_words.h"
#include "reports/judge/harm_explanation.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/fault.h"

namespace logquake::scenario::step_methods {
namespace {

using Type = Parameter::Type;

/// These words of steps are keywords in one of the languages.
std::string identifier_for(const std::string& word) {
  const std::map<std::string, std::string> renamed{{"break", "break_connections"},
                                                   {"for", "duration"},
                                                   {"from", "source"},
                                                   {"to", "destination"}};
  return renamed.contains(word) ? renamed.at(word) : config::replaced(word, "-", "_");
}

void add_parameter(Method& method, Parameter parameter) {
  auto& list = parameter.is_required ? method.required : method.optional;
  if (std::ranges::count(list, parameter.name, &Parameter::name) == 0)
    list.push_back(std::move(parameter));
}

/// Visits the fields of a fault. A field is required where FieldReader in fault_reader.cc requires it.
struct FieldCollector {
  Method& method;

  template <class Name, class Value>
  void operator()(const Name& name, const Value& value) {
    namespace field = sim::field;
    const std::string key{std::string_view(name)};
    Parameter parameter{identifier_for(key), key};
    if constexpr (std::is_same_v<Value, sim::FactMatch>) {
      return;  // the words of a step cannot name a trace event
    } else if constexpr (std::is_same_v<Value, std::string>) {
      parameter.is_required = value.empty() && (std::is_base_of_v<field::Whom, Name> ||
                                                std::is_same_v<Name, field::Site>);
    } else if constexpr (std::is_same_v<Value, sim::PathPattern>) {
      parameter.is_required = false;
    } else if constexpr (std::is_same_v<Value, std::vector<sim::Target>>) {
      parameter.type = Type::nodes;
      parameter.is_required = std::is_same_v<Name, field::Side>;
    } else if constexpr (std::is_same_v<Value, Duration>) {
      parameter.type = Type::duration;
      parameter.is_required = value == Duration::zero() && !std::is_same_v<Name, field::Lasts> &&
                              std::is_base_of_v<field::Name, Name>;
    } else if constexpr (std::is_same_v<Value, Ratio>) {
      parameter.type = Type::chance;
    } else if constexpr (std::is_integral_v<Value>) {
      parameter.type = Type::number;
      parameter.is_required =
          !std::is_same_v<Name, field::Count> && !std::is_same_v<Name, field::Buffer>;
    } else {
      parameter.type = Type::choice;
      parameter.is_required = !std::is_same_v<Value, sim::PowerFate>;
      set_choices(parameter, value);
    }
    add_parameter(method, std::move(parameter));
  }

  static void set_choices(Parameter& parameter, sim::PowerFate /*value*/) {
    parameter.enum_name = "PowerFate";
    for (const auto each : sim::power_fates) parameter.values.emplace_back(name_of(each));
  }
  template <class Enum>
  static void set_choices(Parameter& parameter, Enum value) {
    static_assert(std::is_same_v<Enum, sim::Flow> || std::is_same_v<Enum, sim::Distribution>);
    parameter.enum_name = std::is_same_v<Enum, sim::Flow> ? "Flow" : "Distribution";
    for (const auto each : every(value)) parameter.values.emplace_back(name_of(each));
  }
};

Method method_of_fault(const std::string& verb, std::string_view key, std::string about) {
  Method method{identifier_for(verb), verb, std::move(about)};
  FieldCollector collect{method};
  auto fault = sim::fault_named(key).value();
  std::visit([&collect](auto& kind) { kind.io(collect); }, fault);
  // A stored step then reads "kill broker-1", as people write it.
  if (!method.required.empty() && method.required.front().key == "node")
    method.required.front().key.clear();
  if (auto* latency = std::get_if<sim::OddLatency>(&fault)) {
    for (const auto distribution : every(sim::Distribution{})) {
      latency->latency.distribution = distribution;
      latency->io(collect);
    }
    // Each distribution has other fields, so none of those is required.
    auto& required = method.required;
    for (auto each = required.begin() + 3; each != required.end(); ++each)
      each->is_required = false;
    method.optional.insert(method.optional.begin(), required.begin() + 3, required.end());
    required.resize(3);
  }
  return method;
}

Parameter subject(const std::string& name, Type type = Type::text) { return {name, "", type}; }
Parameter named(const std::string& key, Type type = Type::text) {
  return {identifier_for(key), key, type};
}
Parameter option(const std::string& key, Type type = Type::text) {
  return {identifier_for(key), key, type, false};
}

/// Turns "argument: a topic; deletes it" into "Deletes it."
std::string effect_of(const Choice& action) {
  const auto effect =
      config::captured(action.about, R"(^argument: (?:"[^"]*"(?: or "[^"]*")?|[^";][^;]*); (.*))");
  return report::as_sentence(
      effect.empty() ? config::replaced(action.about, "argument: ", "As a step, ") : effect);
}

std::map<std::string, std::vector<Parameter>> action_parameters() {
  const auto settings = named("settings", Type::settings);
  const auto count = option("count", Type::number);
  const auto delay = option("delay", Type::duration);
  const auto length = option("for", Type::duration);
  std::map<std::string, std::vector<Parameter>> all{
      {"run-sql", {subject("server", Type::server), subject("statements")}},
      {"reconfigure-broker", {subject("broker"), settings}},
      {"create-topic",
       {subject("topic"), option("partitions", Type::number), option("replicas", Type::number),
        option("settings", Type::settings)}},
      {"grow-topic", {subject("topic"), named("partitions", Type::number)}},
      {"move-partition", {subject("partition"), {"brokers", "to", Type::numbers, false}}},
      {"elect-leader", {subject("partition"), option("unclean", Type::flag)}},
      {"delete-records", {subject("partition"), option("before", Type::number)}},
      {"rolling-restart", {}},
      {"remove-broker", {subject("broker"), option("drain", Type::flag)}},
      {"stop-producer", {subject("node"), option("flush", Type::duration)}},
      {"set-topic", {subject("topic"), settings}},
      {"set-brokers", {subject("broker"), settings}},
      {"leads-to", {named("from"), named("to"), option("match"), option("times")}},
      {"fail-requests",
       {subject("api"), option("error"), delay, option("hold", Type::duration), option("drop"),
        count, option("share", Type::chance), length, option("broker"), option("client"),
        option("topic")}},
      {"clear-request-faults", {{"api", "", Type::text, false}}},
      {"fail-http",
       {subject("stub"), option("status", Type::number), delay, option("drop"), count, length,
        option("path")}},
      {"change-release", {subject("node"), subject("release")}},
      {"fail-statement", {subject("node"), option("error")}},
      {"delay-request", {subject("node"), named("to"), named("for", Type::duration)}}};
  const std::map<std::string, std::vector<std::string>> with_only_a_subject{
      {"application", {"upgrade-streams"}},
      {"broker", {"add-broker", "stop-broker", "unregister-broker"}},
      {"command", {"run-command"}},
      {"connector", {"restart-connector"}},
      {"controller", {"add-controller", "remove-controller"}},
      {"node", {"expire-session", "impersonate", "stop-streams", "stop-worker"}},
      {"path", {"remove-znode"}},
      {"program", {"dump-threads", "stop-program"}},
      {"release", {"raise-features"}},
      {"server", {"failover", "stop-postgres"}},
      {"service", {"rewind-listeners"}},
      {"table", {"drop-table"}},
      {"topic", {"delete-topic", "reassign-topic"}}};
  for (const auto& [name, actions] : with_only_a_subject) {
    for (const auto& action : actions) all[action] = {subject(name)};
  }
  return all;
}

}  // namespace

std::vector<Method> fault_methods(const std::string& manual) {
  const auto about = [&manual](std::string_view key) {
    // The last cell of the row "| `pause` | node, for | The process freezes. |".
    return report::as_sentence(
        config::captured(manual, format(R"((?m)^\| `{}` \|.*\| (.+) \|$)", key)));
  };
  std::vector<Method> methods;
  for (const auto& [name, key] : short_fault_names) {
    methods.push_back(
        method_of_fault(std::string(name), key,
                        about(key) + (name == "cut" ? " This applies in both directions." : "")));
  }
  for (const auto key : sim::fault_keys()) {
    // Each admin operation has a method of its own.
    if (key != sim::Invoke::key)
      methods.push_back(method_of_fault(config::replaced(key, "_", "-"), key, about(key)));
  }
  return methods;
}

std::vector<Method> admin_methods(const std::vector<Choice>& actions) {
  const auto parameters = action_parameters();
  std::vector<Method> methods;
  for (const auto& action : actions) {
    auto& method =
        methods.emplace_back(Method{identifier_for(action.name), action.name, effect_of(action)});
    for (const auto& each : parameters.at(action.name)) add_parameter(method, each);
  }
  return methods;
}

std::string pascal_case(const std::string& name) {
  std::string text;
  for (const auto& word : config::all_matches(name, "([a-z])([a-z]*)"))
    text += upper_case(word.groups[1]) + word.groups[2];
  return text;
}

}  // namespace logquake::scenario::step_methods
