#include "scenarios/real_kafka/plan/installed_code.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <fstream>
#include <utility>

#include "scenarios/connect/plan/workers_debezium.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {
namespace {

/// The value of the first line "NAME=VALUE" or "NAME : VALUE", without quotes; empty if there is none.
std::string value_in(const std::filesystem::path& file, std::string_view name) {
  std::ifstream lines(file);
  for (std::string line; std::getline(lines, line);) {
    const auto value = line.find_first_not_of("=: \t\"", name.size());
    if (line.starts_with(name) && value != std::string::npos && value > name.size())
      return line.substr(value, line.find('"', value) - value);
  }
  return {};
}

// `setup` may have been killed between its two renames.
std::filesystem::path complete_folder(std::string_view product, const std::string& name) {
  const auto folder = release_folder(product, name);
  const std::filesystem::path previous = folder.string() + ".previous";
  std::error_code ignored;
  return !exists(folder / versions_file, ignored) && exists(previous / versions_file, ignored)
             ? previous
             : folder;
}

/// "3.3.2" for "3.3", if `setup` has added it; otherwise empty.
std::string added_debezium(const std::string& version) {
  std::string newest;
  std::error_code error;
  for (std::filesystem::directory_iterator each(release_folder({}, {}).parent_path(), error), end;
       !error && each != end; each.increment(error)) {
    const auto name = each->path().filename().string();
    if ((name + ".").starts_with(format("debezium-{}.", version)) &&
        std::isdigit(static_cast<unsigned char>(name.back())) != 0)
      newest = std::max(newest, name.substr(name.find('-') + 1));
  }
  return newest;
}

}  // namespace

Releases Releases::of(const Value& document) {
  const auto text_at = [&document](const char* table, const char* key) {
    const auto* value = document.find(table) == nullptr ? nullptr : document.find(table)->find(key);
    return value == nullptr ? std::string() : value->text();
  };
  auto debezium = text_at("connect", "debezium_release");
  if (debezium.empty() && !text_at("connect", "debezium").empty()) {
    const auto own = workers_debezium(document);
    debezium = added_debezium(own.substr(0, own.find(".Final")));
  }
  return {text_at("cluster", "release"), debezium.substr(0, debezium.find(".Final"))};
}

bool Releases::is_name(std::string_view name) {
  return !name.ends_with(".previous") && std::ranges::all_of(name, [](unsigned char each) {
    return std::isalnum(each) != 0 || each == '.' || each == '-';
  });
}

std::filesystem::path release_folder(std::string_view product, const std::string& name) {
  const auto absolute = [](const char* variable) {
    const char* value = std::getenv(variable);
    return std::filesystem::path(value != nullptr && *value == '/' ? value : "");
  };
  auto cache = absolute("XDG_CACHE_HOME");
  if (cache.empty()) cache = (absolute("HOME").empty() ? "/" : absolute("HOME")) / ".cache";
  return cache / "logquake" / (name.empty() ? "real-kafka" : format("{}-{}", product, name));
}

InstalledCode InstalledCode::find(const Releases& releases) {
  const auto usual = complete_folder({}, {});
  // The default installation also answers to its versions.
  const auto choose = [&usual](const char* product, const std::string& name, const char* key,
                               const char* title) {
    auto own = complete_folder(product, name);
    if (value_in(own / versions_file, key).empty() &&
        (value_in(usual / versions_file, key) + " ").starts_with(title + name + " "))
      own = usual;
    return std::pair(own, value_in(own / versions_file, key));
  };
  const auto brokers = choose("kafka", releases.kafka, "kafka", "");
  const auto plugins = choose("debezium", releases.debezium, "connectors", "Debezium ");
  return {brokers.first, brokers.second, plugins.second, plugins.first, releases};
}

std::string InstalledCode::problem() const {
  if (kafka.empty() && !asked_for.kafka.empty())
    return format("Kafka {0} is not installed: run `logquake setup --kafka-version {0}`",
                  asked_for.kafka);
  if (connectors.empty() && !asked_for.debezium.empty())
    return format("Debezium {0} is not installed: run `logquake setup --debezium-version {0}`",
                  asked_for.debezium);
  std::error_code ignored;
  if (kafka.empty())
    return "the real Kafka is not installed: run `logquake setup`, which needs Java 17 or later";
  if (!std::filesystem::exists(folder / java_link, ignored))
    return format("the Java that `logquake setup` found, {}, is gone: run it again",
                  std::filesystem::read_symlink(folder / java_link, ignored).string());
  return {};
}

std::map<std::string, std::string> InstalledCode::environment() const {
  std::error_code ignored;
  const auto release =
      canonical(folder / java_link, ignored).parent_path().parent_path() / "release";
  const auto java = value_in(release, "JAVA_RUNTIME_VERSION");
  const auto of_cpu = [](const char* name) { return value_in("/proc/cpuinfo", name); };
  return {{"kafka", kafka},
          {"connectors", connectors},
          {"java", java.empty() ? value_in(release, "JAVA_VERSION") : java},
          {"processor", format("{} (family {}, model {})", of_cpu("model name"),
                               of_cpu("cpu family"), of_cpu("model"))},
          {"start", exists(folder / warm_start_file, ignored) ? "warm" : "cold"}};
}

}  // namespace logquake::scenario::real
