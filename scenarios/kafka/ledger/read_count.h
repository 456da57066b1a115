// Did the reader get the record? One answer for simulated consumers, programs and real clients.
#pragma once

#include "scenarios/kafka/ledger/record_fates.h"

namespace logquake::scenario::ledger {

/// What was observed of one reader.
class ReaderView {
 public:
  struct Seen {
    int times = 0;                   // that it processed this copy of a record
    const Outcome* cause = nullptr;  // of a repeat, or why it went on without the record
  };
  virtual ~ReaderView() = default;

  /// False where only fetches or commits are visible. Clients prefetch and filter, so a second fetch
  /// or the fetch of an aborted record is then no duplicate.
  virtual bool sees_processing() const { return false; }
  virtual bool is_read_committed() const { return false; }
  virtual Seen seen_of(const PartitionRecords& records, RecordNumber number) const = 0;
  /// Of a record that the topic has not lost.
  virtual Outcome why_unprocessed(const RecordFates& fates, RecordNumber number,
                                  bool has_settled) const = 0;

  /// Of an acknowledged record and its producer's retries together.
  Outcome outcome(const RecordFates& fates, RecordNumber number, bool has_settled) const;
  /// Adds the partition's acknowledged records to the flow.
  void count_reads(report::Flow& flow, const RecordFates& fates) const;
};

}  // namespace logquake::scenario::ledger
