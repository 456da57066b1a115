// Debezium's ExtractNewRecordState: a change event's row in the place of its envelope. Source: C-SMT-4,
// 7, 8.
#pragma once

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

inline constexpr std::string_view new_record_state_class =
    "io.debezium.transforms.ExtractNewRecordState";

TransformationClass new_record_state();

/// What it makes of a deletion.
struct DeleteHandling {
  enum class Event : std::uint8_t { drop, make_null, rewrite, make_tombstone };
  Event event = Event::drop;
  bool keeps_tombstone = false;

  static DeleteHandling of(const ParsedConfig& config);
};

}  // namespace logquake::connect
