#include "scenarios/user_programs/programs_subsystem.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "harness/scenario/attack.h"
#include "scenarios/common/nodes.h"
#include "scenarios/user_programs/checkers/program_checkers.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/world/programs_world.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {

namespace {

class ProgramsFamily : public Family {
 public:
  ProgramsFamily(std::vector<ProgramPlan> programs, std::function<std::vector<Door>()> doors)
      : programs_(std::move(programs)), doors_(std::move(doors)) {}

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (type == "http") requests_.push_back(read_http_workload(parameters, programs_));
    return type == "http";
  }

  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    if (name != "output" || programs_.empty()) return false;
    made = read_output_checker(parameters, programs_);
    return true;
  }

  std::vector<CheckerFactory> checkers() const override {
    if (programs_.empty()) return {};
    return {program_exits_checker(programs_)};
  }

  void add_targets(FaultTargets& targets) const override {
    add_bystanders(targets, "http", requests_.size());
    std::vector<std::string> names;
    for (const auto& program : programs_) {
      names.push_back(program.name);
      for (const auto& machine : program.machines) {
        names.push_back(machine);
        targets.nodes.push_back({machine, program.name, {"disk", "damage"}});
      }
      std::vector<TellingMoment> events;
      for (const auto& [name, pattern] : program.events)
        events.push_back({std::string(ProgramEvent::kind),
                          program.name,
                          {{"program", program.name}, {"name", name}}});
      targets.moments.insert(targets.moments.end(), events.begin(), events.end());
      if (!events.empty()) targets.attacks.push_back(kill_at(std::move(events)));
    }
    targets.actions.emplace_back("stop-program");
    targets.argument_problem = [names, others = targets.argument_problem](
                                   std::string_view action,
                                   std::string_view argument) -> std::string {
      if (action != "stop-program") return others ? others(action, argument) : "";
      if (std::ranges::find(names, argument) != names.end()) return {};
      return format("no [[program]] or copy is called \"{}\"{}", argument,
                    suggestion(argument, names));
    };
  }

  Duration further_settle() const override {
    Duration longest{};
    for (const auto& program : programs_)
      longest = std::max(longest,
                         program.stop_grace +
                             32 * program.restart_delay);  // four restarts at the longest back-off
    return longest;
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return programs_.empty() ? nullptr : programs_world(programs_, requests_, doors_(), platform);
  }

 private:
  std::vector<ProgramPlan> programs_;
  std::function<std::vector<Door>()> doors_;
  std::vector<HttpWorkload> requests_;
};

}  // namespace

std::unique_ptr<Family> programs_family(std::vector<ProgramPlan> programs,
                                        std::function<std::vector<Door>()> doors) {
  return std::make_unique<ProgramsFamily>(std::move(programs), std::move(doors));
}

}  // namespace logquake::scenario
