// A header of a record. Source: Apache Kafka 3.7.0, Header and SimpleHeaderConverter.
#pragma once

#include <optional>
#include <string>

namespace logquake::connect {

/// Its value is kept as the text that stands in Kafka: nothing here looks into it.
struct Header {
  std::string key;
  std::optional<std::string> value;
  bool operator==(const Header&) const = default;
};

}  // namespace logquake::connect
