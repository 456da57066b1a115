#include "scenarios/connect/views/skipped_records.h"

#include <algorithm>

#include "sim/base/phrase.h"

namespace logquake::scenario {

void SkippedRecords::deliver(const kafka::client::RecordDelivered& fact,
                             const CleanHistory& history) {
  if (!fact.group.starts_with("connect-")) return;
  const auto name = fact.partition;
  go_on_at(name, fact.offset, history);
  reached_[name] = fact.offset + 1;
  auto& runs = delivered_[name];
  if (runs.empty() || runs.back().epoch != fact.leader_epoch || runs.back().to != fact.offset)
    runs.push_back({fact.offset, fact.offset, fact.leader_epoch});
  runs.back().to = fact.offset + 1;
  if (const auto* lost = history.excuse(name, fact.offset, fact.leader_epoch)) {
    partitions_[name].stale.insert_or_assign(fact.offset, *lost);
  } else if (const auto partition = partitions_.find(name); partition != partitions_.end()) {
    partition->second.stale.erase(fact.offset);
    partition->second.fresh = fact.offset;
  }
}

void SkippedRecords::place(const kafka::client::PositionSet& fact, const CleanHistory& history) {
  if (!fact.group.starts_with("connect-")) return;
  const auto name = fact.partition;
  if (fact.why == "committed") return resume_at(name, fact.offset, history);
  if (fact.why != "truncation") return;
  go_on_at(name, fact.offset, history);
  partitions_[name].fresh = fact.offset - 1;
}

// C-SNK-10: a committed offset has no leader epoch, so it counts in a new log as in the lost one.
void SkippedRecords::resume_at(const kafka::TopicPartition& name, kafka::Offset position,
                               const CleanHistory& history) {
  if (history.excuse(name) == nullptr) return;
  std::map<kafka::Offset, const CleanHistory::Excuse*> lost;  // by the last record read there
  for (const auto& [from, to, epoch] : delivered_[name]) {
    for (auto offset = from; offset < std::min(to, position); ++offset)
      lost[offset] = history.excuse(name, offset, epoch);
  }
  auto& partition = partitions_[name];
  kafka::Offset from{};  // with the transaction markers before a lost record
  for (const auto& [offset, excuse] : lost) {
    for (; excuse != nullptr && from <= offset; ++from)
      partition.stale.insert_or_assign(from, *excuse);
    from = offset + 1;
  }
  // In a shorter log its next fetch fails, and it reads them after all.
  const auto& replicas = history.logs().partitions().at(name).replicas;
  const bool is_in_log = std::ranges::any_of(
      replicas, [position](const auto& each) { return each.second.end >= position; });
  partition.fresh = is_in_log ? position - 1 : kafka::Offset(-1);
}

// No new epoch tells the consumer of a tear: if the log has grown to its position, it goes on.
void SkippedRecords::go_on_at(const kafka::TopicPartition& name, kafka::Offset position,
                              const CleanHistory& history) {
  const auto tear = history.tear(name);
  if (!tear.excuse || partitions_[name].torn == tear.excuse) return;
  auto& partition = partitions_[name];
  partition.torn = tear.excuse;
  for (auto offset = tear.from; offset < std::min(position, reached_[name]); ++offset)
    partition.stale.insert_or_assign(offset, *tear.excuse);
}

std::optional<CleanHistory::Excuse> SkippedRecords::excuse(const kafka::TopicPartition& partition,
                                                           kafka::Offset offset) const {
  const auto found = partitions_.find(partition);
  if (found == partitions_.end() || found->second.fresh < offset) return std::nullopt;
  const auto lost = found->second.stale.find(offset);
  if (lost == found->second.stale.end()) return std::nullopt;
  return CleanHistory::Excuse{
      Phrase("the sink had already fetched other records at their offsets when {}",
             lost->second.why),
      lost->second.clause, lost->second.entry};
}

}  // namespace logquake::scenario
