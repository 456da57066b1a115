// Tells the batches of aborted transactions in a fetch with read_committed. Source: K-API-1g.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "models/protocol/fetch.h"
#include "models/protocol/wire/transaction_marker.h"

namespace logquake::kafka {

/// Ask it about every batch of the fetch, in order.
class AbortedFilter {
 public:
  explicit AbortedFilter(std::vector<AbortedTransaction> aborted) : aborted_(std::move(aborted)) {}
  explicit AbortedFilter(const FetchPartitionResult& fetched)
      : aborted_(fetched.aborted_transactions.value_or(std::vector<AbortedTransaction>())) {}

  /// Whether the application must not see the batch.
  bool hides(const wire::RecordBatch& batch) {
    return is_aborted(batch.header, batch) || batch.header.is_control;
  }

  /// `batch` is decoded or in bytes. A marker itself does not count as aborted.
  template <class Batch>
  bool is_aborted(const wire::BatchHeader& header, const Batch& batch) {
    if (!header.is_transactional) return false;
    const auto covers = [&header](const AbortedTransaction& each) {
      return each.producer_id == header.producer_id && each.first_offset <= header.last_offset();
    };
    if (!header.is_control) return std::ranges::any_of(aborted_, covers);
    if (const auto marker = wire::marker_in(batch); marker && !marker->commits)
      std::erase_if(aborted_, covers);
    return false;
  }

 private:
  std::vector<AbortedTransaction> aborted_;
};

}  // namespace logquake::kafka
