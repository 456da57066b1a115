// Gets the jars of a release into `libs` and `plugins` of a folder. Maven does the download, so that the user's mirror and proxy apply.
#pragma once

#include <filesystem>
#include <string>

#include "sim/base/result.h"

namespace logquake::scenario::real {

/// Runs a shell command in that folder. Returns its output; an error has the output's first lines.
/// Ctrl-C ends this process too.
Result<std::string> run_in(const std::filesystem::path& folder, const std::string& command);

/// Links the folder to the Java of JAVA_HOME or PATH. Errors: not_found.
Status link_java(const std::filesystem::path& folder);

// Errors: not_found, corrupt.
Status fetch_pinned_jars(const std::filesystem::path& folder);
Status fetch_kafka(const std::filesystem::path& folder, const std::string& version);
struct MavenArtifact {
  std::string_view group, artifact, version;
};
/// Fetches kafka-clients, and the framework unless it is empty.
Status fetch_client(const std::filesystem::path& folder, const std::string& version,
                    const MavenArtifact& framework);
/// False, and nothing is fetched, if the repository answers that it lacks this very connector.
Result<bool> fetch_debezium(const std::filesystem::path& folder, const std::string& connector,
                            const std::string& version);
Status copy_jars(const std::filesystem::path& home, const std::filesystem::path& folder);

}  // namespace logquake::scenario::real
