// The broker sends aborted records too, and a read_committed consumer drops them. Source: K-API-1g.
#pragma once

#include <algorithm>
#include <vector>

#include "models/protocol/fetch.h"
#include "models/protocol/wire/transaction_marker.h"

namespace logquake::kafka {

class AbortedFilter {
 public:
  explicit AbortedFilter(const FetchPartitionResult& fetched) {
    // A copy assignment makes GCC 12 warn of a null pointer once it is inlined.
    if (fetched.aborted_transactions) aborted_ = std::vector(*fetched.aborted_transactions);
  }

  /// Whether the application must not see the batch. Ask for every batch of the response, in order.
  bool hides(const wire::RecordBatch& batch) {
    const auto& header = batch.header;
    if (!header.is_transactional) return header.is_control;
    const auto covers = [&header](const AbortedTransaction& each) {
      return each.producer_id == header.producer_id && each.first_offset <= header.last_offset();
    };
    if (const auto marker = wire::marker_in(batch); marker && !marker->commits)
      std::erase_if(aborted_, covers);
    return header.is_control || std::ranges::any_of(aborted_, covers);
  }

 private:
  std::vector<AbortedTransaction> aborted_;
};

}  // namespace logquake::kafka
