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
    return overtaken_across_partitions(older.records->created, newer.records->created,
                                       {newer.record().fact, older.record().fact});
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

report::FlowCause overtaken_across_partitions(Instant older_created, Instant newer_created,
                                              std::vector<sim::EventId> facts) {
  return flow_cause(
      report::Harm::reordering,
      newer_created > older_created + 1s ? causes::added_partitions : causes::split_key,
      "later records of their keys went to another partition, and were processed first",
      std::move(facts));
}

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
  for_each_overtaken(processed, &ProcessedRecord::record,
                     [&](const auto& older, const auto& newer) {
                       add_cause(flow, why_overtaken(reader, older, newer));
                     });
}

}  // namespace logquake::scenario::ledger
