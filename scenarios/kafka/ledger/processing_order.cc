#include "scenarios/kafka/ledger/processing_order.h"

#include <algorithm>
#include <utility>

#include "scenarios/kafka/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

struct ProcessedRecord {
  std::uint32_t turn = 0;
  const PartitionRecords* records = nullptr;
  RecordNumber number = no_record;

  const StoredRecord& record() const { return (*records)[number]; }
};

/// By session and partition id: the producer's first send to that partition.
using FirstSends = std::map<std::pair<std::int64_t, std::size_t>, const StoredRecord*>;

// A producer learns of new partitions late. It knows those that it sends to, and those that existed
// before its first send.
bool has_grown_between(const ProcessedRecord& older, const ProcessedRecord& newer,
                       const std::vector<RecordFates>& fates, const FirstSends& first_sends) {
  constexpr Duration same_request = 1s;  // partitions of one request appear within this time
  auto began = older.record().sent;
  for (auto each = first_sends.lower_bound({older.record().session, 0});
       each != first_sends.end() && each->first.first == older.record().session; ++each)
    began = std::min(began, each->second->sent);
  auto known = older.records->created;
  auto existing = newer.records->created;
  for (const auto& each : fates) {
    const auto& records = each.records();
    if (records.topic != older.records->topic) continue;
    const auto first = first_sends.find({older.record().session, records.id});
    if (records.created + same_request < began ||
        (first != first_sends.end() && first->second->send <= older.record().send))
      known = std::max(known, records.created);
    if (records.created <= newer.record().at) existing = std::max(existing, records.created);
  }
  return existing > known + same_request;
}

report::FlowCause why_overtaken(const TopicReader& reader, const std::vector<RecordFates>& fates,
                                const FirstSends& first_sends, const ProcessedRecord& older,
                                const ProcessedRecord& newer) {
  const auto because = [&](AllowedBy allowed_by, Phrase why, bool is_upstream = false) {
    return flow_cause(report::Harm::reordering, std::move(allowed_by), std::move(why),
                      {newer.record().fact, older.record().fact}, is_upstream);
  };
  if (older.records != newer.records)
    return because(
        has_grown_between(older, newer, fates, first_sends) ? causes::added_partitions
                                                            : causes::split_key,
        Phrase("later records of their keys went to another partition, and were processed first"));
  if (older.number > newer.number)
    return because(
        fates[older.records->id].why_stored_late(older.number).empty() ? causes::none
                                                                       : causes::late_retry,
        Phrase("the producer's retry was stored after a later record with the same key"), true);
  if (!reader.has_jumped_between(*older.records, older.number, newer.number))
    return because(
        causes::none,
        Phrase("they were processed after later records of their partition, although the group "
               "never rewound"));
  return because(
      reader.options().commits_early.empty() ? causes::rewind : reader.options().commits_early,
      Phrase("later records of their keys were processed first, by another member or before "
             "the group went back"));
}

}  // namespace

void count_overtaken(report::Flow& flow, const TopicReader& reader,
                     const std::vector<RecordFates>& fates) {
  std::vector<ProcessedRecord> processed;
  FirstSends first_sends;
  for (const auto& each : fates) {
    const auto& records = each.records();
    if (records.topic != reader.options().topic) continue;
    for (auto number = records.begin(); number < each.end(); ++number) {
      const auto& record = records[number];
      first_sends.try_emplace({record.session, records.id}, &record);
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
      add_cause(flow, why_overtaken(reader, fates, first_sends, each, *known));
    }
  }
}

}  // namespace logquake::scenario::ledger
