// What a sink connector's settings imply for delivery. docs/clients-and-sinks.md cites the source of each rule.
#pragma once

#include <cstdint>
#include <string>

#include "models/connect/data/config_definition.h"

namespace logquake::connect {

struct SinkDelivery {
  /// What identifies a record in the target. A second write with the same identity replaces the first.
  enum class Identity : std::uint8_t { none, offset, key };
  enum class Tombstones : std::uint8_t { written, ignored, fail };

  std::string system;  // "Elasticsearch"
  Identity identity = Identity::none;
  Tombstones tombstones = Tombstones::written;  // as a delete, or as a record
  std::string delete_setting{};                 // that decides about tombstones
  std::string delete_value{};                   // with which they are written
  Properties deduplicating{};                   // the settings that would give records an identity
  bool needs_primitive_key = false;
  std::string remark{};

  /// One line on what is assumed.
  std::string text() const;
};

/// `topic` is the record's after its transformations. Without one, the answer is for the sink as a whole.
SinkDelivery delivery_of(const Properties& config, const std::string& topic = {});

}  // namespace logquake::connect
