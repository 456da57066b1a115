// The real PostgreSQL and MariaDB in place of their models. See docs/real-databases.md.
#include "scenarios/postgres/system.h"

#include <algorithm>
#include <filesystem>

#include "harness/run/allow_programs.h"
#include "harness/scenario/real_databases.h"
#include "scenarios/database/views/observed_database.h"
#include "scenarios/platform/world/database_runtime.h"
#include "scenarios/real_database/client_proxy.h"
#include "scenarios/real_database/databases_world.h"
#include "scenarios/real_database/facts.h"
#include "scenarios/real_database/model_needs.h"
#include "scenarios/real_database/system.h"
#include "scenarios/user_programs/plan/program_image.h"

namespace logquake::scenario {
namespace {

class RealDatabasePart final : public Part, public DatabaseRuntime {
 public:
  RealDatabasePart(TableReader& root, SharedSetup& setup) : setup_(setup) {
    setup.database_runtime = this;
    if (!has_real_databases(root.table_value())) return;
    document_ = root.table_value();
    software_ = database_software(document_);
    std::ranges::replace(setup.store_worlds, postgres_system().store_world,
                         &real_database::placement_world);
    setup.doors = [modelled = setup.doors] {
      auto doors = modelled();
      for (auto& door : doors) {
        if (door.protocol == "database")
          door.interpreter = [](const Advertise&) { return real_database::proxy_interpreter(); };
      }
      return doors;
    };
  }

  Stage stage() const override { return Stage::servers; }
  bool add_workload(const std::string& /*type*/, TableReader& /*parameters*/) override {
    return false;
  }
  bool add_checker(const std::string& /*name*/, TableReader& /*parameters*/,
                   std::optional<CheckerFactory>& /*made*/) override {
    return false;
  }
  std::vector<CheckerFactory> checkers() const override {
    if (software_.empty()) return {};
    return {real_database::recovery_checker(setup_.plan.cluster)};
  }
  void add_targets(FaultTargets& targets) const override {
    if (!software_.empty())
      std::erase_if(targets.moments,
                    [](const auto& each) { return real_database::is_model_event(each.fact); });
  }
  // Longer than a recovery may take before it counts as broken.
  Duration further_settle() const override { return software_.empty() ? 0s : 150s; }

  void finish(Problems& problems) override {
    if (software_.empty()) return;
    if (const auto need = real_database::first_model_need(document_, connectors_in(setup_)))
      problems.add(need->place,
                   format("{} does not work with a real database: {}", need->what, need->remedy),
                   {ProblemCause::Kind::needs_database_model, std::string(need->what)});
    for (const auto& [node, server] : software_) {
      if (!server.image.empty() && !server.image.starts_with('/'))
        problems.add(server.place, "image: " + missing_image_problem(server.image));
    }
    const auto* faults = document_.find("fault");
    for (const auto& fault : faults == nullptr ? std::vector<Value>() : faults->elements()) {
      const auto* fact = fault.find("on") == nullptr ? nullptr : fault.find("on")->find("fact");
      if (fact != nullptr && real_database::is_model_event(fact->text()))
        problems.add(fact->place, format("a real database does not show the event {}: use "
                                         "database.transaction-committed, or a time",
                                         fact->text()));
    }
    document_ = {};
  }

  void rehearse(const Value& /*document*/, Problems& problems) const override {
    for (const auto& [node, server] : software_) {
      if (!server.image.empty()) {
        // With the permission, the check before the launch reports it.
        if (const auto problem = missing_image_problem(server.image);
            !problem.empty() && server.image.starts_with('/') && !AllowPrograms::is_active())
          problems.add(server.place, "image: " + problem);
      } else if (const auto folder = server.folder();
                 server.version != 0 && !folder.empty() &&
                 !folder.ends_with(format("{}/bin", server.version))) {
        problems.notice(server.place, format("{} runs the PostgreSQL in {}; for version {}, "
                                             "install postgresql-{} or name an `image`",
                                             node, folder, server.version, server.version));
      }
    }
  }

  std::unique_ptr<World> build_databases(sim::Simulation& simulation) const override {
    return software_.empty()
               ? nullptr
               : real_database::databases_world(simulation, setup_.plan.cluster, software_);
  }

 private:
  const SharedSetup& setup_;
  Value document_;  // until finish(), when the workloads have posted their connectors
  std::map<std::string, DatabaseSoftware> software_;  // empty where the databases are models
};

/// So that a stored copy of the scenario finds the same files.
void make_images_absolute(Value& document, Problems& problems) {
  auto* tables = document.find("database");
  if (tables == nullptr) return;
  const auto folder = (std::filesystem::current_path() / problems.file()).parent_path();
  for (auto& table : tables->elements()) {
    auto* image = table.find("image");
    if (image == nullptr || image->text().empty() || is_registry_name(image->text(), folder))
      continue;
    const auto place = image->place;
    *image = Value::of_text((folder / image->text()).lexically_normal().string());
    image->place = place;
  }
}

}  // namespace

System real_database_system() {
  return {
      .read = [](TableReader& root,
                 SharedSetup& setup) { return std::make_unique<RealDatabasePart>(root, setup); },
      .checkers = {{real_database::recovery_checker_name,
                    "a real database comes back after the faults with all its commits, unless a "
                    "setting or a damaged disk explains a loss"}},
      .facts =
          sim::shapes_of<sim::FactList<real_database::RowsDamaged, real_database::StaysBroken>>,
      .import_configuration = make_images_absolute};
}

}  // namespace logquake::scenario
