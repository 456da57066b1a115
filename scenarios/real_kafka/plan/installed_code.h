// The folders in which `logquake setup` keeps the real code. Real servers run with Kafka's as their working directory.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include "harness/document/value.h"

namespace logquake::scenario::real {

// The entries of Kafka's folder, besides `libs` and `plugins`.
inline constexpr std::string_view java_link = "java";
inline constexpr std::string_view java_options_file = "kafka.options";
inline constexpr std::string_view kafka_3_file = "kafka-3";  // only it has this: its Log4j settings
inline constexpr std::string_view warm_start_file =
    "warm-start";  // missing without a Java compiler
inline constexpr std::string_view versions_file = "versions.properties";

/// `cluster.release` and `connect.debezium_release`. Empty: what a plain `setup` has installed.
struct Releases {
  std::string kafka{};
  std::string debezium{};

  static Releases of(const Value& document);
  /// Whether it can be part of a folder's name.
  static bool is_name(std::string_view name);
};

/// `product` is "kafka" or "debezium". Without a name, the folder of the default installation.
std::filesystem::path release_folder(std::string_view product, const std::string& name);

struct InstalledCode {
  std::filesystem::path folder;
  std::string kafka;       // "4.3.1"; empty if it is not installed
  std::string connectors;  // "Debezium 3.6.1 and its JDBC sink 3.5.0"; likewise
  std::filesystem::path connectors_folder{};
  Releases asked_for{};

  static InstalledCode find(const Releases& releases);
  /// Why real servers cannot start; empty if they can.
  std::string problem() const;
  /// What a run depends on besides its scenario and seed.
  std::map<std::string, std::string> environment() const;
};

}  // namespace logquake::scenario::real
