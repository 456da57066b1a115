// A replication connection, and the thread that keeps it alive. Source: PG-DBZ-9, 13.
#pragma once

#include <memory>
#include <optional>

#include "models/connect/cdc_postgres/wal_capture.h"

namespace logquake::connect {

class SlotReader {
 public:
  /// `capture` is lent for its life.
  explicit SlotReader(WalCapture& capture) : capture_(capture) {}
  SlotReader(const SlotReader&) = delete;
  SlotReader& operator=(const SlotReader&) = delete;
  ~SlotReader() { close(); }

  /// Connects, and tries slot.max.retries more times. Unless `seek` is 0, the slot is
  /// first advanced to it. Blocks. Errors: retriable; connect, if the slot is past `seek`.
  Status open(postgres::Lsn from, postgres::Lsn seek);
  /// Blocks; nothing after `timeout`. Errors: retriable.
  Result<std::optional<postgres::StreamMessage>> next(Duration timeout);
  /// Another task may call it, and the reader may be gone when it returns.
  void confirm(postgres::Lsn lsn);
  void close();
  /// Whether next() has failed because the publication does not exist.
  bool lacks_publication() const { return lacks_publication_; }

 private:
  struct Link;
  Status try_open(postgres::Lsn from, postgres::Lsn seek);

  WalCapture& capture_;
  std::shared_ptr<Link> link_;  // shared with the keep-alive thread
  bool lacks_publication_ = false;
};

}  // namespace logquake::connect
