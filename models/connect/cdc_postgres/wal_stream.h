// Makes records of a logical replication stream. Source: PG-DBZ-8 to 12, 17 to 20.
#pragma once

#include <map>

#include "models/connect/cdc_postgres/resume_search.h"
#include "models/connect/cdc_postgres/slot_reader.h"
#include "models/connect/cdc_postgres/wal_signals.h"

namespace logquake::connect {

class WalStream {
 public:
  /// It starts at the offset of the capture's events. `capture` is lent for its life.
  explicit WalStream(WalCapture& capture);

  /// Blocks.
  Status begin();
  /// Waits at most `timeout` for messages; their records are among the capture's events.
  Status read(Duration timeout);
  /// Not before the second pass has received a message (PG-DBZ-9).
  bool may_confirm() const { return has_received_; }
  void confirm(postgres::Lsn lsn) { reader_.confirm(lsn); }
  bool lacks_publication() const { return reader_.lacks_publication(); }

 private:
  using Message = postgres::StreamMessage;

  Status connect();
  Status take(Message& message);
  Status search(const Message& message);
  Status dispatch(Message& message);
  /// Moves the offset to the message. Only the last event of an LSN moves lsn_proc.
  void advance(const Message& message, const char* type, bool completes_lsn = true);
  Status commit_at(postgres::Lsn lsn);
  Status take_relation(const postgres::Relation& relation);
  Status take_change(Message& message, const char* type);
  void fill_unchanged(const Message& message, const database::TableSchema& table,
                      database::LoggedRow& row);
  Status take_truncate(const Message& message);

  WalCapture& capture_;
  WalEvents& events_;
  ResumeSearch search_;
  SlotReader reader_{capture_};
  WalSignals signals_{capture_};
  std::map<std::uint32_t, const database::TableSchema*> relations_;  // by oid; null: not captured
  std::int64_t skipped_ = 0;                                         // in this transaction
  bool has_received_ = false;
};

}  // namespace logquake::connect
