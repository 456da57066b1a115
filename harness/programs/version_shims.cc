#include "harness/programs/version_shims.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

struct VersionManager {
  std::string_view name;
  const char* variable;
  const char* local_file;
};

constexpr auto version_managers = std::to_array<VersionManager>({
    {"pyenv", "PYENV_VERSION", ".python-version"},
    {"rbenv", "RBENV_VERSION", ".ruby-version"},
    {"nodenv", "NODENV_VERSION", ".node-version"},
    {"jenv", "JENV_VERSION", ".java-version"},
});

std::vector<std::string> versions_in(std::istream&& text) {
  return {std::istream_iterator<std::string>(text), {}};
}

std::vector<std::string> selected_versions(const VersionManager& manager, const fs::path& root,
                                           fs::path directory) {
  if (const char* variable = std::getenv(manager.variable); variable && *variable) {
    std::string versions = variable;
    std::ranges::replace(versions, ':', ' ');
    return versions_in(std::istringstream(versions));
  }
  for (; directory.has_relative_path(); directory = directory.parent_path()) {
    if (auto versions = versions_in(std::ifstream(directory / manager.local_file));
        !versions.empty())
      return versions;
  }
  return versions_in(std::ifstream(root / "version"));
}

// "3.11" selects the latest 3.11.x. Empty if there is none, as for "system".
fs::path installed_version(const fs::path& versions, const std::string& wanted) {
  std::error_code ignored;
  if (fs::exists(versions / wanted, ignored)) return versions / wanted;
  fs::path latest;
  for (const auto& entry : fs::directory_iterator(versions, ignored)) {
    if (entry.path().filename().string().starts_with(wanted + ".") &&
        ::strverscmp(entry.path().c_str(), latest.c_str()) > 0)
      latest = entry;
  }
  return latest;
}

}  // namespace

bool is_shim_directory(const fs::path& directory) { return directory.filename() == "shims"; }

std::vector<fs::path> directories_behind(const fs::path& shims, const fs::path& working_directory) {
  const auto root = shims.parent_path();
  for (const auto& manager : version_managers) {
    if (!root.string().ends_with(manager.name)) continue;
    std::vector<fs::path> directories;
    for (const auto& version : selected_versions(manager, root, working_directory)) {
      if (const auto found = installed_version(root / "versions", version); !found.empty())
        directories.push_back(found / "bin");
    }
    return directories;
  }
  return {shims};
}

}  // namespace logquake::scenario
