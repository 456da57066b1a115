// What one binary knows: kits, and folders of library scenarios. Joined explicitly, nothing
// registers itself.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/kit.h"

namespace logquake::scenario {

struct Scenario;
struct Settings;

/// A scenario file that can be named without its folder.
struct LibraryScenario {
  std::string name;  // the file's name without ".toml"
  std::string path;
  std::string about;
  bool operator==(const LibraryScenario&) const = default;
};

struct ListedDefect {
  sim::Defect defect;
  std::string kit;
};

/// What `logquake init` makes of a project's folder.
struct ScenarioDraft {
  std::string toml;
  std::vector<std::string> found;
  std::vector<std::string> guessed;
  std::vector<std::string> skipped;
  std::string error{};  // why no scenario can be written; `toml` is then not used
  std::vector<std::string> environments{};  // that `init --environment` can choose

  /// A second scenario, in which the project's own programs replace the simulated clients. Its
  /// lists have only the lines that the first one lacks.
  struct Programs {
    std::string toml{};  // empty: there is none
    std::vector<std::string> found{};
    std::vector<std::string> guessed{};
    std::vector<std::string> skipped{};
    std::vector<std::string> build_commands{};  // for a shell in the project's folder
  };
  Programs programs{};
  std::string failure{};           // of the user's files as they are, in a run without faults
  bool is_cluster_broken = false;  // `failure` is that an internal topic cannot be created
};

///     Catalog catalog;
///     catalog.add(std::make_unique<KafkaKit>()).add_library("/usr/share/logquake/library");
class Catalog {
 public:
  Catalog& add(std::unique_ptr<Kit> kit);
  /// A folder of *.toml files; a folder that does not exist is passed over.
  Catalog& add_library(std::string folder);
  /// A folder in which scenarios with a [lesson] are looked for; one that does not exist is passed
  /// over.
  Catalog& add_lessons(std::string folder);
  /// How the program was called, for the commands that bring runs back; "logquake" unless told.
  Catalog& call_program(std::string name);
  /// Enables `init`. The function only reads the folder.
  using Drafter = ScenarioDraft (*)(const std::string& folder, const Catalog& catalog);
  void set_drafter(Drafter drafter) { drafter_ = drafter; }
  Drafter drafter() const { return drafter_; }
  /// The same for a function that can choose among a project's environments.
  using EnvironmentDrafter = ScenarioDraft (*)(const std::string& folder, const Catalog& catalog,
                                               const std::string& environment);
  void set_environment_drafter(EnvironmentDrafter drafter) { environment_drafter_ = drafter; }
  EnvironmentDrafter environment_drafter() const { return environment_drafter_; }
  /// Returns workloads that write to each table which a connector reads. Internal.
  using WriteDrafter = std::vector<Value> (*)(const Scenario& scenario);
  void set_write_drafter(WriteDrafter drafter) { write_drafter_ = drafter; }
  WriteDrafter write_drafter() const { return write_drafter_; }
  /// Enables `test`, which needs to know the models. Returns the exit code. Internal.
  using ServiceTester = int (*)(const Settings& settings, const Catalog& catalog);
  void set_service_tester(ServiceTester tester) { service_tester_ = tester; }
  ServiceTester service_tester() const { return service_tester_; }

  const std::vector<std::unique_ptr<Kit>>& kits() const { return kits_; }
  const Kit* find_kit(std::string_view name) const;
  const std::vector<std::string>& library_folders() const { return folders_; }
  const std::string& program() const { return program_; }

  /// Sorted by name; of equal names the one of the earlier folder.
  std::vector<LibraryScenario> library() const;
  /// Likewise, those with a [lesson].
  std::vector<LibraryScenario> lessons() const;
  std::vector<ListedDefect> defects() const;
  std::vector<sim::Probe> probes() const;
  std::vector<sim::YieldSite> yield_sites() const;
  /// Those of the kernel among them.
  std::vector<sim::BuggifySite> buggify_sites() const;

 private:
  std::vector<std::unique_ptr<Kit>> kits_;
  std::vector<std::string> folders_;
  std::vector<std::string> lesson_folders_;
  std::string program_ = "logquake";
  Drafter drafter_ = nullptr;
  EnvironmentDrafter environment_drafter_ = nullptr;
  WriteDrafter write_drafter_ = nullptr;
  ServiceTester service_tester_ = nullptr;
};

}  // namespace logquake::scenario
