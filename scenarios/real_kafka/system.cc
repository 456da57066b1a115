#include "scenarios/database/system.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "harness/scenario/default_platform.h"
#include "harness/scenario/real_servers.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/platform/world/server_runtime.h"
#include "scenarios/postgres/system.h"
#include "scenarios/program_traffic/system.h"
#include "scenarios/queue/system.h"
#include "scenarios/real_database/databases_world.h"
#include "scenarios/real_kafka/clients/installed_library.h"
#include "scenarios/real_kafka/clients/real_clients.h"
#include "scenarios/real_kafka/harm_origins.h"
#include "scenarios/real_kafka/install.h"
#include "scenarios/real_kafka/ledger/outside_ledger.h"
#include "scenarios/real_kafka/plan/installed_code.h"
#include "scenarios/real_kafka/plan/release_changes.h"
#include "scenarios/real_kafka/system.h"
#include "scenarios/real_kafka/translation.h"
#include "scenarios/real_kafka/world/broker_messages.h"
#include "scenarios/real_kafka/world/placed_servers.h"
#include "scenarios/real_kafka/world/real_world.h"
#include "scenarios/real_kafka/world/recovery_watch.h"
#include "scenarios/user_programs/system.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

class RealServersPart : public Part, public ServerRuntime {
 public:
  RealServersPart(TableReader& root, SharedSetup& setup)
      : real_(real::read_real_plan(root, setup.plan)), setup_(setup) {
    setup.server_runtime = this;
  }

  bool add_workload(const std::string& /*type*/, TableReader& /*parameters*/) override {
    return false;
  }
  bool add_checker(const std::string& /*name*/, TableReader& /*parameters*/,
                   std::optional<CheckerFactory>& /*made*/) override {
    return false;
  }
  std::vector<CheckerFactory> checkers() const override {
    if (!is_active()) return {};
    return {real::read_back_checker(), real::recovery_checker()};
  }
  void add_targets(FaultTargets& targets) const override {
    if (!real_.has_real_brokers) return;
    for (const auto action :
         {real::unregister_broker_action, real::change_release_action, real::raise_features_action})
      targets.actions.emplace_back(action);
  }
  // A consumer's session timeout, and the silence after which a missing row counts as lost.
  Duration further_settle() const override {
    return is_active() && !setup_.plan.operations.connectors.empty() ? 180s : 0s;
  }

  void rehearse(const Value& document, Problems& problems) const override {
    if (real_.has_real_brokers) real::check_release_changes(document, setup_.plan, problems);
    for (const auto& folder : real_.has_real_workers ? real_.plugins : std::vector<std::string>()) {
      if (std::error_code ignored; !std::filesystem::is_directory(folder, ignored))
        problems.add(document.find("connect")->find("plugins")->place,
                     format("connect.plugins: expected a folder with connector plugins, but there "
                            "is no folder {}",
                            folder));
    }
  }

  bool is_active() const override {
    return real_.has_real_brokers || real_.has_real_workers || real_.has_real_clients ||
           real_.is_observed;
  }

  bool admit_checker(const std::string& name) override {
    if (name == real::read_back_name || name == real::recovery_name ||
        name == real_database::recovery_checker_name)
      return true;
    if (name == ledger::leads_to_name) return false;  // read-back judges these
    for (const auto& system : {database_system(), postgres_system(), queue_system(),
                               programs_system(), program_traffic_system()}) {
      if (std::ranges::count(system.checkers, name, &Choice::name) > 0) return true;
    }
    skipped_checkers_.insert(name);
    return false;
  }

  std::unique_ptr<ServersWorld> build_servers(sim::Simulation& simulation) const override {
    auto client_failure = real_.has_real_clients
                              ? real::provide_real_clients(simulation, setup_, real_.releases)
                              : nullptr;
    return real::real_world(simulation, real_, setup_, programs_in(setup_), skipped_checkers_,
                            std::move(client_failure));
  }

 private:
  real::RealPlan real_;
  const SharedSetup& setup_;
  std::set<std::string> skipped_checkers_;
};

real::InstalledLibrary library_of(const Value& document, const Value& workload) {
  const auto* library = workload.find("library");
  return real::InstalledLibrary::find(library == nullptr ? "" : library->text(),
                                      real::InstalledCode::find(real::Releases::of(document)));
}

class RealKafka : public RealCode {
 public:
  Result<std::string> install(const Installation& request, const Catalog& catalog) const override {
    return real::install(request, catalog);
  }
  std::string problem(const Value& document) const override {
    const auto installed = real::InstalledCode::find(real::Releases::of(document));
    const auto version = kafka_version_of(document);
    if (installed.kafka.starts_with("3.") && !version.starts_with("3."))
      return format("Kafka {} lacks the features of cluster.version {}: expected version = \"{}\"",
                    installed.kafka, version, real::minor_release_of(installed.kafka));
    for (const auto& release : real::further_releases(document)) {
      if (auto missing = real::InstalledCode::find({release}).problem(); !missing.empty())
        return missing;
    }
    return installed.problem();
  }
  std::string client_problem(const Value& document, const Value& workload) const override {
    return library_of(document, workload).problem;
  }
  std::map<std::string, std::string> environment(const Value& document) const override {
    auto all = real::InstalledCode::find(real::Releases::of(document)).environment();
    if (!runs_real_code(document, "connect")) all.erase("connectors");
    if (!has_real_servers(document)) {
      for (const auto* name : {"kafka", "java", "start"}) all.erase(name);
    }
    std::set<std::string> clients;
    for (const auto* table : real_client_tables(document))
      clients.insert(library_of(document, *table).title);
    if (!clients.empty()) all["clients"] = joined({clients.begin(), clients.end()});
    return all;
  }
  RealTranslation translate(const Scenario& scenario, std::uint64_t seed) const override {
    return real::translate(scenario, seed,
                           real::InstalledCode::find(real::Releases::of(scenario.document)));
  }
  std::string component_of(const Symptom& harm) const override { return real::component_of(harm); }
  std::string why_unobservable(const Value& document, const Symptom& harm) const override {
    return real::why_unobservable(document, harm);
  }
  bool are_same_cause(const std::string& entry, const std::string& other) const override {
    return real::are_same_cause(entry, other);
  }
  bool may_show_as(const std::string& exact, const std::string& seen) const override {
    return real::may_show_as(exact, seen);
  }
};

}  // namespace

System real_servers_system() {
  return {
      .read = [](TableReader& root,
                 SharedSetup& setup) { return std::make_unique<RealServersPart>(root, setup); },
      .checkers =
          {{std::string(real::read_back_name),
            "K-INV-1: on real servers, acknowledged records are in the final logs and reach "
            "their groups, once and in "
            "order, unless a setting or fault explains it; it also judges `leads-to` there"},
           {std::string(real::recovery_name),
            "K-INV-80, K-INV-91: after healing, real servers start, serve and replicate again, "
            "and no transaction that has ended stays open"}},
      .actions =
          {{std::string(real::unregister_broker_action),
            "argument: a real broker that is down, or `crashed`; the controller drops "
            "it at once, without waiting for its session to expire"},
           {std::string(real::change_release_action),
            "argument: \"broker-2 4.3.1\"; restarts a real broker or controller with that release. "
            "`all` restarts one after another, and waits for complete ISRs in between"},
           {std::string(real::raise_features_action),
            "argument: a release, \"4.3\"; raises the feature levels of real controllers to those "
            "of a new cluster"}},
      .title_of = real::title_of_broker_message,
      .import_configuration = real::resolve_plugin_paths};
}

const RealCode& real_kafka() {
  static const RealKafka code;
  return code;
}

}  // namespace logquake::scenario
