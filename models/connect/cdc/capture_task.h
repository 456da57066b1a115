// The loop of a Debezium source task: a snapshot if its offset calls for one, then the stream, and a
// restart after a retriable error. Source: C-DBZ-5, 55; Debezium 2.7.0, BaseSourceTask.
#pragma once

#include "models/connect/api/connector.h"
#include "models/connect/cdc/change_events.h"

namespace logquake::connect {

class CaptureTask : public SourceTask {
 public:
  explicit CaptureTask(SourceTaskContext& context) : context_(context) {}

  Status start(const Properties& properties) override;
  Result<std::vector<SourceRecord>> poll() override;

 protected:
  /// Connects, and decides from the stored offset whether to take a snapshot. stop() undoes it.
  virtual Status open() = 0;
  /// Null while it is not open.
  virtual ChangeEvents* events() = 0;
  virtual bool needs_snapshot() const = 0;
  virtual Status snapshot() = 0;
  /// Starts the stream, or reads it for at most poll.interval.ms.
  virtual Status stream() = 0;
  /// Whether stream() has failed because the server does not know the publication.
  virtual bool lacks_publication() const { return false; }

  Status configure(const Properties& properties);
  Status reopen();
  /// Closes it. A later poll opens it again.
  void interrupt(const Error& reason);

  SourceTaskContext& context_;
  CdcSettings settings_;

 private:
  Status go_on();

  Duration delay_{};          // before the next snapshot or stream
  std::int64_t retries_ = 0;  // since the last records
};

}  // namespace logquake::connect
