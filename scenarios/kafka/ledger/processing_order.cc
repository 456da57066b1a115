#include "scenarios/kafka/ledger/processing_order.h"

#include <algorithm>
#include <utility>

#include "scenarios/kafka/excuses.h"

namespace logquake::scenario::ledger {
namespace {

struct ProcessedRecord {
  std::uint32_t turn = 0;
  const PartitionRecords* records = nullptr;
  RecordNumber number = no_record;

  const StoredRecord& record() const { return (*records)[number]; }
};

report::FlowCause why_overtaken(const TopicReader& reader, const ProcessedRecord& older,
                                const ProcessedRecord& newer) {
  const auto because = [&](AllowedBy allowed_by, std::string why, bool is_upstream = false) {
    return flow_cause(report::Harm::reordering, std::move(allowed_by), std::move(why),
                      {newer.record().fact, older.record().fact}, is_upstream);
  };
  if (older.records != newer.records)
    return because(
        newer.records->created > older.records->created + 1s ? causes::added_partitions
                                                             : causes::split_key,
        "later records of their keys went to another partition, and were processed first");
  if (older.number > newer.number)
    return because(causes::late_retry,
                   "the producer's retry was stored after a later record with the same key", true);
  if (!reader.has_rewound(*older.records))
    return because(causes::none,
                   "they were processed after later records of their partition, although the group "
                   "never rewound");
  return because(
      reader.options().commits_early.empty() ? causes::rewind : reader.options().commits_early,
      "later records of their keys were processed first, by another member or before "
      "the group went back");
}

}  // namespace

void count_overtaken(report::Flow& flow, const TopicReader& reader,
                     const std::vector<RecordFates>& fates) {
  std::vector<ProcessedRecord> processed;
  for (const auto& each : fates) {
    const auto& records = each.records();
    if (records.topic != reader.options().topic) continue;
    for (auto number = records.begin(); number < each.end(); ++number) {
      const auto& record = records[number];
      // The first copy of a record that is stored twice may have been in order.
      if (record.session == 0 || record.key == 0 || !each.retries_of(number).empty()) continue;
      if (const auto turn = reader.turn_of(records, number); turn > 0)
        processed.push_back({turn, &records, number});
    }
  }
  std::ranges::sort(processed, {}, &ProcessedRecord::turn);
  std::map<std::pair<std::int64_t, std::int64_t>, const ProcessedRecord*>
      newest;  // by session and key
  for (const auto& each : processed) {
    auto& known = newest[{each.record().session, each.record().key}];
    if (known == nullptr || known->record().send < each.record().send) {
      known = &each;
    } else {
      add_cause(flow, why_overtaken(reader, each, *known));
    }
  }
}

}  // namespace logquake::scenario::ledger
