#include "scenarios/platform/services_setup.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/platform/kafka_setup.h"
#include "scenarios/platform/services_keys.h"
#include "scenarios/platform/world/platform_world.h"
#include "scenarios/program_traffic/system.h"
#include "scenarios/queue/queue_subsystem.h"
#include "scenarios/services/services_subsystem.h"
#include "scenarios/streams/streams_subsystem.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "scenarios/user_programs/system.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class ServicesSetup : public Setup {
 public:
  ServicesSetup(TableReader& root, const OwnCode& code) : kafka_(root) {
    families_.all.push_back(streams_family(root, kafka_.plan(), code.topologies));
    families_.all.push_back(queue_family(root));
    families_.all.push_back(apps_family(root, kafka_.plan(), code.handlers));
    const auto programs =
        read_programs(root, root.has("program") ? kafka_.doors() : std::vector<Door>());
    families_.programs = families_.all
                             .emplace_back(programs_family(
                                 programs, [this] { return observed_doors(kafka_.doors()); }))
                             .get();
    families_.program_traffic =
        families_.all.emplace_back(program_traffic_family(root, programs, kafka_.plan())).get();
    refuse_equal_names(root);
  }

  void add_workload(const std::string& type, TableReader& parameters) override {
    if (std::ranges::none_of(families_.all, [&](const auto& family) {
          return family->add_workload(type, parameters);
        }))
      kafka_.add_workload(type, parameters);
  }

  std::optional<CheckerFactory> checker(const std::string& name, TableReader& parameters) override {
    std::optional<CheckerFactory> made;
    for (const auto& family : families_.all) {
      if (family->add_checker(name, parameters, made)) return made;
      for (auto& standing : family->checkers()) {
        if (standing.name == name) return standing;
      }
    }
    const auto own = services_checkers();
    if (std::ranges::find(own, name, &Choice::name) == own.end())
      return kafka_.checker(name, parameters);
    parameters.fail("checker", format("\"{}\" has nothing to check in this scenario", name));
    return std::nullopt;
  }

  void finish(Problems& problems) override { kafka_.finish(problems); }
  void rehearse(const Value& document, Problems& problems) const override {
    kafka_.rehearse(document, problems);
    const auto* faults = document.find("fault");
    for (const auto& fault : faults == nullptr ? std::vector<Value>() : faults->elements()) {
      const auto* invoke = fault.find("invoke");
      const auto* action = invoke == nullptr ? nullptr : invoke->find("action");
      if (action == nullptr || action->text() != "stop-program") continue;
      const auto* argument = invoke->find("argument");
      const auto why =
          targets().argument_problem(action->text(), argument == nullptr ? "" : argument->text());
      if (!why.empty()) problems.add(invoke->place, "stop-program: " + why);
    }
  }

  Duration further_settle() const override {
    Duration most{};
    for (const auto& family : families_.all) most = std::max(most, family->further_settle());
    return kafka_.further_settle() + most;
  }

  std::vector<CheckerFactory> checkers() const override {
    auto all = kafka_.checkers();
    for (const auto& family : families_.all) {
      for (auto& factory : family->checkers()) all.push_back(std::move(factory));
    }
    return all;
  }

  FaultTargets targets() const override {
    auto targets = kafka_.targets();
    for (const auto& family : families_.all) family->add_targets(targets);
    return targets;
  }

  std::optional<Timeout> longest_timeout() const override { return kafka_.longest_timeout(); }
  std::set<std::string> internal_scopes() const override { return kafka_.internal_scopes(); }
  std::vector<Door> doors() const override { return kafka_.doors(); }

  std::unique_ptr<World> build(sim::Simulation& simulation) const override {
    return services_world(simulation, kafka_, families_);
  }

 private:
  /// Machines are called after services and applications.
  void refuse_equal_names(TableReader& root) const {
    std::set<std::string> taken{"auditor",   "client", "consumer", "device",
                                "discovery", "feeder", "producer", "publisher",
                                "push",      "rabbit", "receiver", "terminal"};
    for (const auto& target : kafka_.targets().nodes) taken.emplace(topic_part(target.node));
    if (root.has("program")) taken.insert({"http", "kafka", "localhost", "outside"});
    for (const auto& type : workload_types()) taken.insert(type.client);
    for (const auto* key : {"streams", "service", "program"}) {
      const auto* list = root.table_value().find(key);
      for (const auto& table : list == nullptr ? std::vector<Value>() : list->elements()) {
        const auto* name = table.find("name");
        if (name != nullptr && !taken.insert(name->text()).second)
          root.problems().add(
              name->place, format("{}.name: other nodes are already named \"{}-1\" and so on", key,
                                  name->text()));
      }
    }
  }

  KafkaSetup kafka_;
  Families families_;
};

}  // namespace

std::unique_ptr<Setup> read_services_setup(TableReader& root, const OwnCode& code) {
  return std::make_unique<ServicesSetup>(root, code);
}

}  // namespace logquake::scenario
