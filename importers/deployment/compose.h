// The services of a compose file as `docker compose up` would start them.
// Source: the Compose Specification.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "importers/deployment/compose_command.h"
#include "importers/settings.h"
#include "importers/yaml.h"

namespace logquake::scenario::config {

/// A file or folder that a volume, a config or a Dockerfile's COPY puts into a container.
struct Mount {
  std::string source;
  std::string target;
  Location at;
  std::optional<std::string> content;  // of a config that is written in the compose file
};

/// What it takes to start a service as a [[program]].
struct ComposeLaunch {
  std::optional<std::vector<std::string>> entrypoint;  // without a value, the image's counts
  std::optional<std::vector<std::string>> command;
  std::string image;    // as the file names it
  std::string context;  // empty: it is not built
  std::string dockerfile = "Dockerfile";
  std::string target;
  Settings build_arguments;
  std::string working_dir;
  std::string restart;
  std::map<std::string, std::string> depends_on;  // with the condition, if any
  std::vector<std::string> expose;
  std::vector<Mount> binds;          // also secrets
  std::vector<std::string> volumes;  // the paths of named ones
  std::vector<std::string> anonymous_volumes;
  std::optional<PlacedText> dockerfile_inline;
  std::string stop_signal;
  std::string stop_grace_period;
};

struct ComposeService {
  std::string name;
  Location at;
  std::string image;  // with its tag; of a service that is built, the base image
  Settings environment;
  Setting entrypoint;  // as a command line
  Setting command;
  std::vector<Mount> mounts;
  std::vector<std::string> hosts;  // the names by which other containers reach it
  std::vector<std::string> ports;  // "3307:3306"
  int replicas = 1;
  bool lacks_volume = false;  // a pod whose data ends with it
  bool is_active = true;      // false: it needs a profile that is not enabled
  /// Reported only if the service is simulated: an application's missing env_file does not matter.
  Problems deferred{""};
  std::string folder = "?";  // of its Dockerfile; "?" is the start of no path
  ComposeLaunch launch{};
  Settings unset{};  // the variables that it uses, and that have no value

  /// The words of entrypoint and command, with those of a `sh -c` script in its place.
  std::vector<std::string> words() const;
  /// Adds a notice for each of `unset`, whose cause is a `missing_setting` with that subject.
  void report_unset(Problems& problems) const;
  /// The mounted files whose path in the container matches, ordered by that path.
  std::vector<PlacedText> mounted(std::string_view pattern, Problems& problems) const;
};

bool is_compose(const YamlNode& root);

/// Later roots override earlier ones, as with several -f. Follows .env, `include`, `extends`, `env_file`
/// and `build`; for a single root also COMPOSE_FILE or the override file. `command` counts if it
/// starts with the first root's file, and its variables then win over `variables`.
std::vector<ComposeService> read_compose(const std::vector<YamlNode>& roots,
                                         const Settings& variables, const ComposeCommand& command,
                                         Problems& problems);

}  // namespace logquake::scenario::config
