// The folder in which `logquake setup` keeps the real code. Real servers run with it as their working directory.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

namespace logquake::scenario::real {

// Its entries, besides `libs` and `plugins`.
inline constexpr std::string_view java_link = "java";
inline constexpr std::string_view java_options_file = "kafka.options";
inline constexpr std::string_view versions_file = "versions.properties";  // written last

struct InstalledCode {
  std::filesystem::path folder;
  std::string kafka;       // "4.3.1"; empty if nothing is installed
  std::string connectors;  // "Debezium 3.6.1"; empty with a user's own Kafka

  static InstalledCode find();
  /// Why real servers cannot start; empty if they can.
  std::string problem() const;
};

}  // namespace logquake::scenario::real
