#include "harness/programs/image/image_config.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <optional>
#include <utility>

#include "harness/programs/image/image_json.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::optional<int> stop_signal_named(std::string name) {
  constexpr auto signals = std::to_array<std::pair<std::string_view, int>>({{"", SIGTERM},
                                                                            {"ABRT", SIGABRT},
                                                                            {"ALRM", SIGALRM},
                                                                            {"HUP", SIGHUP},
                                                                            {"INT", SIGINT},
                                                                            {"KILL", SIGKILL},
                                                                            {"PWR", SIGPWR},
                                                                            {"QUIT", SIGQUIT},
                                                                            {"RTMIN+3", 37},
                                                                            {"TERM", SIGTERM},
                                                                            {"USR1", SIGUSR1},
                                                                            {"USR2", SIGUSR2},
                                                                            {"WINCH", SIGWINCH}});
  for (char& letter : name)
    letter = static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
  if (name.starts_with("SIG")) name.erase(0, 3);
  for (const auto& [known, number] : signals) {
    if (name == known) return number;
  }
  const auto number = parse_number<int>(name);
  return number && *number > 0 && *number < NSIG ? number : std::nullopt;
}

std::string absolute_in_image(const std::string& path) {
  return (std::filesystem::path("/") / path / "").lexically_normal().parent_path();
}

Result<ImageConfig> image_config_of(const nlohmann::json& json) {
  using Texts = std::vector<std::string>;
  const auto& run = image_field(json, "config");
  ImageConfig config;
  config.platform = format("{}/{}", image_value(json, "os"), image_value(json, "architecture"));
  config.diff_ids = image_value<Texts>(image_field(json, "rootfs"), "diff_ids");
  config.entrypoint = image_value<Texts>(run, "Entrypoint");
  config.command = image_value<Texts>(run, "Cmd");
  for (const auto& setting : image_value<Texts>(run, "Env")) {
    if (const auto sign = setting.find('='); sign != std::string::npos)
      config.environment[setting.substr(0, sign)] = setting.substr(sign + 1);
  }
  config.workdir = absolute_in_image(image_value(run, "WorkingDir"));
  for (const auto& volume : image_field(run, "Volumes").items()) {
    const auto path = absolute_in_image(volume.key());
    // The loader gets paths as lines, so a further line would mount one of this computer's folders.
    if (path == "/" || std::ranges::any_of(path, [](char c) { return c == '\n' || c == '\0'; }))
      return Error{ErrorCode::corrupt, "a VOLUME is no path of a folder below /"};
    const auto is_above = [&path](const char* root) { return (path + "/").starts_with(root); };
    if (std::ranges::none_of(std::array{"/dev/", "/proc/", "/sys/"}, is_above))
      config.volumes.push_back(path);
  }
  const auto user = image_value(run, "User");
  config.user = user.empty() ? "0" : user.substr(0, user.find(':'));
  const auto signal_name = image_value(run, "StopSignal");
  const auto signal = stop_signal_named(signal_name);
  if (!signal)
    return Error{ErrorCode::invalid_argument,
                 format("STOPSIGNAL {} is not supported: build the image with the signal's number",
                        signal_name)};
  config.stop_signal = *signal;
  return config;
}

}  // namespace

Result<ImageConfig> parse_image_config(std::string_view text) {
  try {
    return image_config_of(parsed_json<nlohmann::json>(text));
  } catch (const nlohmann::json::exception&) {
    // The library's message could quote a password.
    return Error{ErrorCode::corrupt, "its configuration is not the JSON of an image"};
  }
}

}  // namespace logquake::scenario
