// The real client libraries that `logquake setup` installs, each with its driver.
#pragma once

#include <filesystem>
#include <string>

#include "scenarios/real_kafka/plan/installed_code.h"
#include "sim/base/result.h"

namespace logquake::scenario::real {

struct InstalledLibrary {
  std::filesystem::path folder{};
  std::string title{};    // "sarama 1.62.0"
  std::string problem{};  // why it cannot run; empty if it can
  /// The real Kafka's own client runs, with the defaults of the library that was asked for.
  bool is_kafka_clients = false;

  /// `library` is a workload's key of that name, and empty for the Java client.
  static InstalledLibrary find(const std::string& library, const InstalledCode& kafka);
  /// Its name changes with the drivers, so that those of another release count as missing.
  static std::string start_script();
};

/// Adds the driver to the jars in `libs` of Kafka's folder. It needs a JDK.
Status install_java_driver(const std::filesystem::path& folder);
/// Downloads a library into an empty folder, and returns its title. Errors: not_found.
Result<std::string> install_library(const std::filesystem::path& folder,
                                    const std::string& library);
/// Errors: not_found for a library without a driver.
Result<std::filesystem::path> library_folder(const std::string& library);

}  // namespace logquake::scenario::real
