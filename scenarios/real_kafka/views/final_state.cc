#include "scenarios/real_kafka/views/final_state.h"

#include <utility>

#include "models/client/facts.h"
#include "models/protocol/wire/record_batch.h"
#include "models/protocol/wire/transaction_marker.h"

namespace logquake::scenario::real {

bool FinalLog::add(ByteView batches) {
  const auto split = kafka::wire::split(batches);
  if (!split) return false;
  for (const auto& view : split->batches) {
    auto batch = kafka::wire::decode(view.bytes);
    if (!batch) return false;
    const auto& header = batch->header;
    const auto first = std::exchange(end, header.last_offset().value() + 1);
    if (const auto marker = kafka::wire::marker_in(*batch)) {
      for (auto& entry : entries) {
        if (entry.visibility == Visibility::open && entry.producer == header.producer_id.value())
          entry.visibility = marker->commits ? Visibility::visible : Visibility::aborted;
      }
    }
    if (header.is_control) continue;
    for (auto& [delta, record] : batch->records) {
      const auto offset = header.base_offset.value() + delta;
      if (offset < first) continue;
      const auto key = kafka::client::digest_of(record.key);
      const auto value = kafka::client::digest_of(record.value);
      entries.push_back({offset, std::move(record), key, value, header.producer_id.value(),
                         header.producer_epoch,
                         header.is_transactional ? Visibility::open : Visibility::visible});
    }
  }
  return true;
}

std::int64_t FinalLog::visible_end() const {
  for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
    if (entry->visibility == Visibility::visible) return entry->offset + 1;
  }
  return 0;
}

}  // namespace logquake::scenario::real
