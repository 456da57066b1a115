#include "harness/programs/image/image_launch.h"

#include <cstddef>
#include <filesystem>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "harness/programs/image/rooted_path.h"

namespace logquake::scenario {
namespace {

// Runtimes look there for what `pip install --user` and the like have put into the image.
std::optional<std::string> home_in_image(const UnpackedImage& image) {
  enum { name, id = 2, home = 5 };  // fields of passwd(5)
  std::string text(1 << 20, '\0');
  std::ifstream file(path_in_root(image.root, "/etc/passwd").value_or(""));
  text.resize(static_cast<std::size_t>(file.read(text.data(), std::ssize(text)).gcount()));
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    std::vector<std::string> fields;
    std::istringstream rest(line);
    for (std::string field; std::getline(rest, field, ':');) fields.push_back(field);
    if (fields.size() > home &&
        (fields[name] == image.config.user || fields[id] == image.config.user))
      return fields[home];
  }
  return std::nullopt;
}

}  // namespace

Result<ProgramLaunch> launch_in_image(ProgramLaunch launch, const UnpackedImage& image) {
  namespace fs = std::filesystem;
  const auto& config = image.config;
  if (launch.command.empty() && !launch.entrypoint) launch.command = config.command;
  const auto entrypoint = launch.entrypoint.value_or(config.entrypoint);
  // For Docker, [""] means none, too.
  if (entrypoint != std::vector<std::string>(1))
    launch.command.insert(launch.command.begin(), entrypoint.begin(), entrypoint.end());
  if (launch.command.empty())
    return Error{ErrorCode::invalid_argument,
                 launch.entrypoint ? "an empty `entrypoint` needs a `command`"
                                   : "the image has no ENTRYPOINT or CMD: add `command`"};

  launch.environment.insert(config.environment.begin(), config.environment.end());
  launch.environment.emplace("PATH",
                             "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  if (const auto home = home_in_image(image)) launch.environment.emplace("HOME", *home);
  if (launch.workdir.empty()) launch.workdir = config.workdir;
  launch.directory = "/";
  launch.volumes.insert(launch.volumes.end(), config.volumes.begin(), config.volumes.end());

  // A file that is mounted at /bin/app must be found as /usr/bin/app, too.
  const auto in_image = [&image](const fs::path& path) {
    return image.root / path.relative_path();
  };
  for (const auto& [inside, source] : std::exchange(launch.mounts, {{"/", image.root}})) {
    const auto parent = without_links(fs::path(inside).parent_path(), in_image);
    const bool is_plain = parent && parent->string().find('\n') == std::string::npos;
    std::error_code ignored;
    launch.mounts.emplace(is_plain ? (*parent / fs::path(inside).filename()).string() : inside,
                          fs::weakly_canonical(source, ignored));
  }
  return launch;
}

}  // namespace logquake::scenario
