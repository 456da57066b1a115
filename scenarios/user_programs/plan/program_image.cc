#include "scenarios/user_programs/plan/program_image.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <string_view>

#include "harness/run/replay_command.h"
#include "sim/base/format.h"

namespace logquake::scenario {

bool is_registry_name(const std::string& image, const std::filesystem::path& folder) {
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 ||
           std::string_view("._-/:@").find(static_cast<char>(c)) != std::string_view::npos;
  };
  const auto is_suffix = [&image](const char* suffix) { return image.ends_with(suffix); };
  std::error_code ignored;
  if (image.empty() || image.find_first_of("./-") == 0 || !std::ranges::all_of(image, is_allowed) ||
      std::ranges::any_of(std::array{".tar", ".tgz", ".gz", ".zst", ".oci", "/"}, is_suffix) ||
      std::filesystem::exists(folder / image, ignored))
    return false;
  return image.find(':') != std::string::npos ||
         !std::filesystem::exists(folder / image.substr(0, image.find('/')), ignored);
}

std::string missing_image_problem(const std::string& image) {
  std::error_code ignored;
  if (image.starts_with('/')) {
    if (std::filesystem::exists(image, ignored)) return {};
    return format("{} does not exist: correct the path, or run `docker save -o {} NAME`", image,
                  shell_quoted(image));
  }
  auto file = std::filesystem::path(image.substr(0, image.find('@'))).filename().string() + ".tar";
  std::ranges::replace(file, ':', '-');
  return format(
      "\"{0}\" is no file, and logquake downloads no images: pull or build it, run `docker "
      "save -o {1} {0}` in the scenario's folder, and write image = \"{1}\"",
      image, file);
}

}  // namespace logquake::scenario
