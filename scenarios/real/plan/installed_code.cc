#include "scenarios/real/plan/installed_code.h"

#include <cstdlib>
#include <fstream>
#include <sstream>

#include "sim/base/format.h"
#include "sim/base/properties_text.h"

namespace logquake::scenario::real {

InstalledCode InstalledCode::find() {
  const auto absolute = [](const char* name) {
    const char* value = std::getenv(name);
    return std::filesystem::path(value != nullptr && *value == '/' ? value : "");
  };
  auto cache = absolute("XDG_CACHE_HOME");
  if (cache.empty()) cache = (absolute("HOME").empty() ? "/" : absolute("HOME")) / ".cache";
  const auto folder = cache / "logquake" / "real-kafka";
  std::ostringstream text;
  text << std::ifstream(folder / versions_file).rdbuf();
  auto versions = read_properties(text.view()).values();
  return {folder, versions["kafka"], versions["connectors"]};
}

std::string InstalledCode::problem() const {
  std::error_code ignored;
  if (kafka.empty())
    return "the real Kafka is not installed: run `logquake setup`, which needs Java 17 or later";
  if (!std::filesystem::exists(folder / java_link, ignored))
    return format("the Java that `logquake setup` found, {}, is gone: run it again",
                  std::filesystem::read_symlink(folder / java_link, ignored).string());
  return {};
}

}  // namespace logquake::scenario::real
