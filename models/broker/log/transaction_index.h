// The open and the ended transactions of one log: the last stable offset, and what read_committed
// consumers must skip. Pure, and rebuilt from the batches at each start. Source: K-LOG-31, 45, 46, 51.
#pragma once

#include <map>
#include <vector>

#include "models/protocol/fetch.h"
#include "models/protocol/wire/transaction_marker.h"

namespace logquake::kafka {

class TransactionIndex {
 public:
  /// Takes every batch of the log, in order.
  void apply(const wire::BatchHeader& header, ByteView batch);
  /// A transaction whose marker is truncated is open again.
  void truncate(Offset end);
  /// Compaction or retention has removed the markers in this range.
  void forget_markers(Offset first, Offset last);

  /// The first offset of the producer's open transaction, or -1.
  Offset open_since(ProducerId producer) const;
  bool is_open(ProducerId producer) const { return open_.contains(producer); }
  /// Changes with every marker of the producer: the verification guard of K-API-P4.
  Offset last_marker(ProducerId producer) const;
  std::int32_t coordinator_epoch(ProducerId producer) const;

  Offset last_stable(Offset high_watermark) const;
  /// Those with records or a marker in [from, to).
  std::vector<AbortedTransaction> aborted_between(Offset from, Offset to) const;
  bool is_aborted(const wire::BatchHeader& data) const;

 private:
  struct Ended {
    ProducerId producer;
    Offset first;  // -1: the marker closed nothing
    Offset marker;
    wire::TransactionMarker outcome;
  };
  std::vector<Ended>::const_iterator ended_from(Offset offset) const;

  std::map<ProducerId, Offset> open_;
  std::vector<Ended> ended_;  // by the offsets of their markers
  std::map<ProducerId, Ended> latest_;
};

}  // namespace logquake::kafka
