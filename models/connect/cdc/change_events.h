// The records of a log-based connector. Pure. Source: C-DBZ-4, 6, 10 to 17, 50, 52, 57.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>

#include "models/connect/cdc/cdc_offset.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/cdc/table_structures.h"
#include "models/connect/data/source_record.h"
#include "models/database/binlog/row_events.h"

namespace logquake::connect {

/// The primary key, or else the first unique one without NULLs.
std::vector<std::size_t> key_columns_of(const database::TableSchema& table);

/// Where the next record comes from: its `source`.
struct EventOrigin {
  std::string snapshot = "false";
  std::string gtid{};
  database::BinlogPosition position{};
  std::int64_t row = 0;
  std::string query{};
};

/// Whoever reads keeps `offset`, `origin` and `now` as they are for the next record.
class ChangeEvents {
 public:
  /// `settings` is lent for its life.
  explicit ChangeEvents(const CdcSettings& settings) : settings_(settings) {}

  CdcOffset offset;
  EventOrigin origin;
  WallTime now{};
  std::deque<SourceRecord> records;  // that are yet to be polled

  Json partition() const { return Json::Object{{"server", settings_.prefix}}; }

  void add_read(const database::TableSchema& table, const database::Row& row);
  /// With its tombstone; a change of the key is a deletion and a creation.
  void add_change(const database::TableSchema& table, const database::LoggedRow& row);
  void add_truncation(const database::TableSchema& table);
  void add_schema_change(const StructureChange& change);
  void add_heartbeat();
  void begin_transaction(const std::string& id);
  void end_transaction();

 private:
  /// The schemas of a table's records.
  struct Shape {
    std::string name;
    std::string topic;
    SchemaRef key;  // null without one
    SchemaRef value;
    SchemaRef envelope;  // null until it is needed
    std::vector<std::size_t> key_columns;
    std::vector<std::size_t> value_columns;
    std::map<std::size_t, const ColumnRule*> rules;  // by position in the value
  };

  Shape& shape_of(const database::TableSchema& table);
  Value image_of(const SchemaRef& schema, const std::vector<std::size_t>& columns,
                 const database::TableSchema& table, const database::Row* row) const;
  Value value_of(const Shape& shape, const database::TableSchema& table,
                 const database::Row* row) const;
  SchemaAndValue source_of(const std::string& database, Value table) const;
  void add_event(const database::TableSchema& table, const std::string& operation,
                 const database::Row* before, const database::Row* after,
                 std::vector<Header> headers = {});
  void add_boundary(bool is_end);
  void add(std::string topic, SchemaAndValue key, SchemaAndValue value,
           std::vector<Header> headers = {});

  const CdcSettings& settings_;
  std::map<std::string, Shape> shapes_;  // until the next change of any structure
  bool is_in_transaction_ = false;
  SchemaRef source_schema_;  // the same for all records
};

}  // namespace logquake::connect
