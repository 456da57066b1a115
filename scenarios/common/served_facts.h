// What real clients are told, as far as a promise hangs on it.
#pragma once

#include <cstdint>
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
  kafka::TopicPartition partition;
  kafka::Offset offset;  // of its first record
  LOGQUAKE_FIELDS(client, partition, offset);
  std::string sentence() const {
    return format("{} receives the acknowledgement of its batch in {} at base offset {}", client,
                  partition, offset);
  }
};

/// An INSERT, UPDATE or DELETE that is a transaction of its own was answered.
struct ChangeAnsweredOutside {
  static constexpr std::string_view kind = "outside.change-answered";
  static constexpr sim::Level level = sim::Level::debug;
  std::string server;
  std::uint32_t connection = 0;  // as the server numbers them
  std::int64_t rows = 0;
  LOGQUAKE_FIELDS(server, connection, rows);
  std::string sentence() const {
    return format("connection {} gets the response that {} changed {} rows", connection, server,
                  rows);
  }
};

}  // namespace logquake::scenario
