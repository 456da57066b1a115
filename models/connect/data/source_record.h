// What a source connector gives the framework. Source: Apache Kafka 3.7.0, SourceRecord.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/connect/data/header.h"
#include "models/connect/data/json.h"
#include "models/connect/data/schema.h"
#include "sim/trace/fact.h"

namespace logquake::connect {

struct PolledRow;

/// Partition and offset are opaque maps of the connector's own (C-REF-4), in the order of members
/// that goes into the offset topic's bytes (C-OFF-1).
struct SourceRecord {
  Json source_partition;  // an object
  Json source_offset;     // an object, or null for none (bulk mode)
  std::string topic;
  std::optional<std::int32_t> kafka_partition;
  SchemaRef key_schema;
  Value key;
  SchemaRef value_schema;
  Value value;
  std::optional<std::int64_t> timestamp;  // milliseconds since the epoch
  sim::EventId read{};                    // the fact that says that the framework has it
  std::vector<Header> headers{};
  std::string table{};        // "shop.users", and
  std::string row_key{};      // the row that it tells of, as the database's facts name it
  bool is_continued = false;  // the next poll begins with the same offset (C-DBZ-93)
  std::shared_ptr<const PolledRow> row{};
};

}  // namespace logquake::connect
