#include "scenarios/connect/views/first_offsets.h"

#include <algorithm>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/facts.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

void FirstOffsets::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<connect::TaskStarted, connect::SnapshotTaken, connect::StreamingBegan,
                     connect::RecordRead, connect::RecordProduced, connect::SourceRecordSkipped,
                     connect::SourceOffsetsCommitted>();
  if (sources_.empty()) return;
  const auto update = [this](const auto* fact, const auto& change) {
    const auto found = fact == nullptr ? sources_.end() : sources_.find(fact->connector);
    if (found == sources_.end()) return;
    change(*fact, found->second);
    if (!found->second.is_idle() || found->second.stored.empty()) return;
    hurried_->erase(found->first);
    sources_.erase(found);
  };
  update(event.as<connect::TaskStarted>(),
         [](const auto&, Source& source) { source = {source.streams}; });
  update(event.as<connect::SnapshotTaken>(),
         [](const auto&, Source& source) { source.has_started = !source.streams; });
  update(event.as<connect::StreamingBegan>(),
         [](const auto&, Source& source) { source.has_started = true; });
  update(event.as<connect::RecordRead>(), [](const auto&, Source& source) { ++source.in_flight; });
  update(event.as<connect::SourceRecordSkipped>(),
         [](const auto&, Source& source) { --source.in_flight; });
  update(event.as<connect::RecordProduced>(), [](const auto& fact, Source& source) {
    --source.in_flight;
    source.produced = fact.source_offset;
  });
  // Partitions acknowledge in any order, so the last record need not have the last offset.
  update(event.as<connect::SourceOffsetsCommitted>(), [](const auto& fact, Source& source) {
    source.stored = fact.in_flight == 0 ? source.produced : fact.source_offset;
  });
}

void FirstOffsets::hurry() {
  for (const auto& [name, source] : sources_) hurried_->insert(name);
}

std::vector<Pending> FirstOffsets::pending() const {
  std::vector<Pending> all;
  for (const auto& [name, source] : sources_) {
    if (source.is_idle()) continue;
    all.push_back({.line = source.has_started ? Phrase("{} has not stored its first offset", name)
                                              : Phrase("{} has not finished its snapshot", name),
                   .subject = name});
  }
  return all;
}

bool FirstOffsets::needs_write() const {
  return std::ranges::any_of(
      sources_, [](const auto& each) { return each.second.streams && each.second.is_idle(); });
}

}  // namespace logquake::scenario
