// The one task of a log-based connector: a snapshot where its offset calls for one, then the stream.
// Source: C-DBZ-5, 30, 37, 53 to 55; Debezium 2.7.0, BaseSourceTask, MariaDbConnectorTask.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "models/connect/cdc/binlog_stream.h"
#include "models/connect/cdc/snapshot.h"

namespace logquake::connect {

class CdcTask : public SourceTask {
 public:
  explicit CdcTask(SourceTaskContext& context) : context_(context) {}

  Status start(const Properties& properties) override;
  Result<std::vector<SourceRecord>> poll() override;
  void stop() override;

 private:
  /// Connects, and finds out from the stored offset what is to be done.
  Status open();
  Status check_server();
  /// `stored` is null where there is no offset.
  Status plan(const Json& stored);
  Result<bool> has_position(const CdcOffset& offset);
  Status go_on();

  SourceTaskContext& context_;
  CdcSettings settings_;
  std::optional<SchemaHistory> history_;
  std::unique_ptr<Capture> capture_;    // null while it waits to begin anew
  std::optional<SnapshotOf> snapshot_;  // that is yet to be taken
  std::optional<BinlogStream> stream_;
  Duration delay_{};          // before the next snapshot or stream
  std::int64_t retries_ = 0;  // since the last records
};

}  // namespace logquake::connect
