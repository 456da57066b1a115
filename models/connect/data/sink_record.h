// What the framework gives a sink connector. Source: Apache Kafka 3.7.0, SinkRecord.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "models/connect/data/header.h"
#include "models/connect/data/schema.h"
#include "sim/trace/fact.h"

namespace logquake::connect {

struct SinkRecord {
  std::string topic;
  std::int32_t kafka_partition = 0;
  std::int64_t kafka_offset = 0;
  std::optional<std::int64_t> timestamp;
  SchemaRef key_schema;
  Value key;
  SchemaRef value_schema;
  Value value;
  sim::EventId delivered{};  // the fact that says that it came: the cause of what is written
  std::vector<Header> headers{};
  std::string original_topic{};  // where it was read: a transformation may give it another
};

}  // namespace logquake::connect
