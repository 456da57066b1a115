#include "scenarios/user_programs/stubs/system.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "harness/scenario/attack.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/user_programs/stubs/stub_world.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "sim/base/contains.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {

namespace {

Attack failing_calls(const std::string& stub) {
  const auto write = [stub](AttackScript& script) {
    constexpr std::array effects{"status=500", "status=503 count=3", "status=503 for=3s",
                                 "drop=connection", "drop=response"};
    script.at(0s, sim::Invoke{std::string(fail_http_action),
                              format("{} {}", stub, script.random.pick(effects))});
    return Duration::zero();
  };
  return {write, 12};
}

class StubsPart : public Part {
 public:
  StubsPart(TableReader& root, SharedSetup& setup) : plan_(setup.plan) {
    for (auto& table : root.tables("stub")) {
      const auto& stub = stubs_.emplace_back(read_stub(table));
      if (!root.has("program")) table.fail("name", "expected a [[program]] to call it, found none");
      for (const auto& door : setup.doors()) {
        if (door.protocol == stub.name && door.inside.host != stub.node())
          table.fail("name", format("\"{}\" is a host name of {}", stub.name, door.inside.host));
        if (stub.port != 0 && door.usual_port == stub.port)
          table.fail("port", format("localhost:{} is {} already", stub.port, door.inside.host));
      }
      if (stub.name == "database") table.fail("name", "\"database\" is reserved for [[database]]");
      setup.doors = [others = setup.doors, stub] {
        auto doors = others();
        doors.push_back(stub_door(stub));
        return doors;
      };
      services_.push_back(stub.name);
    }
    const auto* programs = root.table_value().find("program");
    for (const auto& program : programs == nullptr ? std::vector<Value>() : programs->elements()) {
      if (const auto* name = program.find("name")) services_.push_back(name->text());
    }
  }

  bool add_workload(const std::string& /*type*/, TableReader& /*parameters*/) override {
    return false;
  }
  bool add_checker(const std::string& /*name*/, TableReader& /*parameters*/,
                   std::optional<CheckerFactory>& /*made*/) override {
    return false;
  }
  std::vector<CheckerFactory> checkers() const override { return {}; }
  Duration further_settle() const override { return {}; }

  void finish(Problems& problems) override {
    for (const auto& leads : plan_.leads_to) {
      for (const auto& target : leads.to) {
        if (target.is_http && !contains(services_, target.name))
          problems.add(leads.place_of_to,
                       format("to: no [[stub]] or [[program]] is called \"{}\"{}", target.name,
                              suggestion(target.name, services_)));
      }
    }
  }

  void rehearse(const Value& document, Problems& problems) const override {
    const auto* faults = document.find("fault");
    for (const auto& fault : faults == nullptr ? std::vector<Value>() : faults->elements()) {
      const auto* invoke = fault.find("invoke");
      const auto* action = invoke == nullptr ? nullptr : invoke->find("action");
      if (action == nullptr || action->text() != fail_http_action) continue;
      const auto* argument = invoke->find("argument");
      const auto rule = parse_stub_fault(argument == nullptr ? "" : argument->text(), stubs_);
      if (!rule)
        problems.add(invoke->place, format("{}: {}", fail_http_action, rule.error().message));
    }
  }

  void add_targets(FaultTargets& targets) const override {
    for (const auto& stub : stubs_) {
      add_bystanders(targets, stub.name, 1);
      targets.errors.push_back(failing_calls(stub.name));
    }
    targets.actions.emplace_back(fail_http_action);
    targets.argument_problem = [stubs = stubs_, others = targets.argument_problem](
                                   std::string_view action,
                                   std::string_view argument) -> std::string {
      if (action != fail_http_action) return others ? others(action, argument) : "";
      const auto rule = parse_stub_fault(argument, stubs);
      return rule ? "" : rule.error().message;
    };
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return stubs_.empty() ? nullptr : stub_world(stubs_, platform.simulation);
  }

 private:
  const KafkaPlan& plan_;
  std::vector<StubPlan> stubs_;
  std::vector<std::string> services_;  // the names of stubs and programs
};

}  // namespace

System stubs_system() {
  return {.read = [](TableReader& root,
                     SharedSetup& setup) { return std::make_unique<StubsPart>(root, setup); },
          .named_table = "stub",
          .keys = {stub_keys()},
          .actions = {{std::string(fail_http_action),
                       "argument: \"payments status=503 count=3\"; a [[stub]] answers requests "
                       "with an error, late or not at all"}},
          .facts = sim::shapes_of<CallFacts>};
}

}  // namespace logquake::scenario
