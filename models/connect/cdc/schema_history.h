// The definitions that a connector has met, each with its place in the binary log, in a topic or a
// file: a restart needs the structures as they were at its offset. Source: C-DBZ-4, 57.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/connect/api/connector.h"
#include "models/connect/cdc/cdc_offset.h"
#include "models/connect/cdc/cdc_settings.h"
#include "models/connect/cdc/table_structures.h"
#include "models/connect/stores/topic_log.h"
#include "sim/disk/disk.h"

namespace logquake::connect {

/// All calls block. Errors: retriable.
class SchemaHistory {
 public:
  /// Both are lent for its life.
  SchemaHistory(SourceTaskContext& context, const CdcSettings& settings)
      : context_(context), settings_(settings) {}

  /// Makes the topic where there is none, and reads what is there.
  Status open();
  bool is_empty() const { return lines_.empty(); }
  Status add(const CdcOffset& offset, const std::string& database, const std::string& ddl);
  /// Also stores the tables that the statement leaves: objects of databaseName, table and ddl.
  Status add_with_tables(const CdcOffset& offset, const std::string& database,
                         const std::string& ddl, const Json::Array& tables);
  /// Gives it all that was in force where a reader from `offset` begins.
  void replay(const CdcOffset& offset, TableStructures& structures) const;

 private:
  Status open_topic(const std::string& topic);

  SourceTaskContext& context_;
  const CdcSettings& settings_;
  std::optional<TopicLog> topic_;
  std::optional<sim::File> file_;
  std::vector<std::string> lines_;  // as they were when it was opened
};

}  // namespace logquake::connect
