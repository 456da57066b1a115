// What a task does with a record that fails on its way: it fails, too, or goes on without the
// record. Source: C-ERR-1 to 4, C-SRC-7.
#pragma once

#include <cstdint>
#include <string>

#include "models/connect/data/config_definition.h"

namespace logquake::connect {

/// A connector's errors.* settings.
struct ErrorSettings {
  bool tolerates = false;
  bool has_log = false;
  std::string dead_letter_topic{};  // empty: none
  std::int16_t dead_letter_replicas = 3;
  bool adds_context = false;

  /// The settings have been validated.
  static ErrorSettings of(const Properties& connector);
  /// Whether a sink may report single records (C-ERR-2).
  bool has_reporter() const { return has_log || !dead_letter_topic.empty(); }
};

}  // namespace logquake::connect
