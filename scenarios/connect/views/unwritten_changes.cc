#include "scenarios/connect/views/unwritten_changes.h"

#include <algorithm>

#include "models/client/facts.h"
#include "models/connect/cdc/cdc_offset.h"
#include "models/connect/facts.h"
#include "sim/base/hot.h"

namespace logquake::scenario {

LOGQUAKE_HOT void UnwrittenChanges::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::client::RecordAcknowledged, kafka::client::RecordDelivered,
                     connect::RecordProduced, connect::SinkPutCompleted>();
  const auto note = [](std::map<Place, Record>& records, const auto& fact) {
    const Place place(fact.partition, fact.offset.value());
    records.insert_or_assign(records.end(), place,
                             Record(place, fact.key_digest, fact.value_digest));
  };
  if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
    if (acknowledged->partition.topic == topic_) note(acknowledged_, *acknowledged);
  } else if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
    if (delivered->partition.topic == topic_) note(fetched_[event.node], *delivered);
  } else if (const auto* produced = event.as<connect::RecordProduced>()) {
    const auto record = acknowledged_.find({produced->partition, produced->offset});
    if (produced->connector != source_ || record == acknowledged_.end()) return;
    // A snapshot's offsets have no row, and need no parsing.
    const auto& text = produced->source_offset;
    const auto offset = text.find(R"("row":)") == std::string::npos
                            ? connect::CdcOffset{}
                            : connect::CdcOffset::of(connect::json_or_null(text));
    const bool is_streamed = offset.row > 0 && !offset.is_in_snapshot;
    if (is_streamed) produced_[offset.start].insert(record->second);
    if (!is_streamed || !offset.incremental.tables.empty()) produced_[{}].insert(record->second);
  } else if (const auto* put = event.as<connect::SinkPutCompleted>()) {
    if (put->connector != sink_) return;
    const auto& fetched = fetched_[event.node];
    const auto end = fetched.upper_bound({put->partition, put->last});
    for (auto at = fetched.lower_bound({put->partition, put->first}); at != end; ++at)
      written_.insert(written_.end(), at->second);
  }
}

bool UnwrittenChanges::has_any(const database::BinlogPosition& transaction) const {
  return !places_of(transaction).empty();
}

std::vector<UnwrittenChanges::Place> UnwrittenChanges::places_of(
    const database::BinlogPosition& transaction) const {
  std::vector<Place> places;
  const auto records = produced_.find(transaction);
  if (records == produced_.end()) return places;
  for (const Record& record : records->second) {
    if (!written_.contains(record)) places.push_back(std::get<Place>(record));
  }
  return places;
}

}  // namespace logquake::scenario
