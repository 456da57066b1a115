// Kafka client libraries, and where they differ from the Java client 3.7.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "sim/base/result.h"

namespace logquake::scenario::config {

struct ClientLibrary {
  /// What enable.auto.commit=true commits.
  enum class AutoCommit : std::uint8_t {
    earlier_polls,  // at an interval, what the application has finished
    each_batch,     // the same, after every batch
    received,       // also the record that the application is still processing
    /// As `received` where the setting is written as true. Otherwise the library commits what
    /// the application has finished, at the same interval.
    unless_asked
  };

  std::string name;
  /// Under the Java client's names.
  std::map<std::string, std::string> producer_defaults{};
  std::map<std::string, std::string> consumer_defaults{};
  AutoCommit auto_commit = AutoCommit::earlier_polls;
  bool has_idempotence = true;
  bool is_java = false;
  /// The library calls the handler, and delivers a record again if the handler has thrown.
  bool retries_failed_handler = false;
  std::string version{};  // its numbers as they were written; empty: the newest

  /// Whether it has an option for this setting of the Java client, under any name.
  bool has_setting(const std::string& setting) const;
};

/// "sarama" or "kafka-python 2.0.2". Without a version, the newest. Errors: what was expected.
Result<ClientLibrary> client_library(std::string_view text);

}  // namespace logquake::scenario::config
