// What real clients are told, as far as a promise hangs on it.
#pragma once

#include <string>
#include <string_view>

#include "models/protocol/ids.h"
#include "sim/base/fields.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// The answer to a Produce has passed the door: what `client.record-acknowledged` is to simulated
/// producers.
struct BatchAcknowledgedOutside {
  static constexpr std::string_view kind = "outside.batch-acknowledged";
  static constexpr sim::Level level = sim::Level::debug;
  std::string client;
  std::string partition;
  kafka::Offset offset;  // of its first record
  LOGQUAKE_FIELDS(client, partition, offset);
  std::string sentence() const {
    return format("{} hears that its batch is stored in {} from offset {} on", client, partition,
                  offset);
  }
};

}  // namespace logquake::scenario
