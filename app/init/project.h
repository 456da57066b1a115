// The files of a project that may configure Kafka, Connect, a database or a client.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "app/init/draft.h"
#include "importers/code/symbols.h"
#include "importers/config_file.h"
#include "importers/deployment/service_roles.h"

namespace logquake::scenario::init {

/// Moves the preferred elements to the front, and keeps the order otherwise.
template <class Element, class Predicate>
void prefer(std::vector<Element>& elements, Predicate is_preferred) {
  std::stable_partition(elements.begin(), elements.end(), is_preferred);
}

struct ProjectFile {
  std::string name;  // relative to the project
  PlacedText text;
  std::string part =
      name;  // for the scenario: the name, or the text that Helm or Kustomize rendered
};

/// Files that are applied together: compose, Kubernetes, Helm values, Terraform, or saved descriptions.
struct Deployment {
  std::string name;
  config::ConfigFile file;
  std::vector<std::string> parts{name};
  std::vector<std::string> variables{};
  bool has_cluster = false;
  int brokers = 0;              // zero: not known
  bool is_development = false;  // and --environment has not selected it
  bool is_started = false;      // a Compose command names it
  std::string version{};        // of Kafka, unless only an image's tag has it
};

inline constexpr std::string_view server_properties_files = R"((^|/)server[-_.]?\d*\.properties$)";

bool is_test_file(const std::string& name);

struct Project {
  /// Follows no link out of the folder, and leaves out hidden folders, dependencies and build output.
  Project(const std::string& folder, Draft& draft);

  /// Both are regular expressions.
  std::vector<const ProjectFile*> find(std::string_view name, std::string_view content = "") const;
  /// The first deployment with such a service, or with such a resource; null if there is none.
  const Deployment* running(config::Role role, std::string_view resource = {}) const;

  std::vector<ProjectFile> files;            // those beside the main deployment first, tests last
  std::vector<Deployment> deployments;       // the chosen one first
  std::vector<std::string> unread_clusters;  // "FILE: why", of files that define brokers

  std::string server_properties;  // the file, if the user has chosen it as the cluster
  std::string profile;            // Spring's, if the user has chosen one
  config::Symbols symbols;
  config::ComposeCommand compose;    // the options that the user has given
  std::vector<std::string> command;  // of the only program, if the user has given one

 private:
  void read(const std::string& folder, const std::string& name, Draft& draft);
};

}  // namespace logquake::scenario::init
