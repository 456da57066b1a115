#include "scenarios/kafka/checkers/processed_once.h"

#include <algorithm>
#include <array>

#include "models/broker/group_facts.h"
#include "models/broker/request_faults.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

void ProcessedOnce::on_fact(const sim::TraceEvent& event, const TransactionLog& log) {
  if (const auto* began = event.as<kafka::client::TransactionBegan>()) {
    sessions_[event.node] = began->session;
  } else if (const auto* processed = event.as<RecordProcessed>()) {
    const auto transaction = log.current(sessions_[event.node]);
    if (!transaction) return;
    auto& ranges = ranges_[{processed->group, processed->partition}];
    if (ranges.empty() || ranges.back().transaction != transaction ||
        ranges.back().last + 1 != processed->offset)
      ranges.push_back({transaction, processed->offset, processed->offset, event.id});
    ranges.back().last = processed->offset;
  } else if (!ranges_.empty()) {
    note_rewinds(event);
  }
}

// After these the group is meant to read again, or the offsets are those of other records.
void ProcessedOnce::note_rewinds(const sim::TraceEvent& event) {
  const auto note = [&](const std::string& scope) { rewinds_[scope].insert(event.id); };
  if (const auto* admitted = event.as<kafka::OffsetCommitAdmitted>()) {
    if (admitted->generation < kafka::Generation{0}) note(report::group_scope(admitted->group));
  } else if (const auto* expired = event.as<kafka::OffsetExpired>()) {
    note(report::group_scope(expired->group));
  } else if (const auto* deleted = event.as<kafka::OffsetDeleted>()) {
    note(report::group_scope(deleted->group));
  } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
    if (changed->to == "Dead") note(report::group_scope(changed->group));
  } else if (const auto* injected = event.as<kafka::RequestFailed>()) {
    if (injected->error != kafka::ErrorCode::offset_out_of_range) return;
    for (const auto& partition : injected->partitions) note(report::topic_scope(partition.topic));
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    note(report::topic_scope(ended->name()));
  }
}

bool ProcessedOnce::was_rewound(const Input& input, const Range& earlier,
                                const Range& later) const {
  const std::array scopes{report::group_scope(input.first),
                          report::topic_scope(input.second.topic)};
  return std::ranges::any_of(scopes, [&](const std::string& scope) {
    const auto found = rewinds_.find(scope);
    return found != rewinds_.end() && found->second.lower_bound(earlier.transaction->began) !=
                                          found->second.lower_bound(later.event);
  });
}

// Any transaction of the group between the two may have received older offsets, or lost its own.
Grant ProcessedOnce::why_repeated(const CleanHistory& history, const Input& input,
                                  const Range& earlier, const Range& later) const {
  if (const auto* lost = history.excuse_from(input.second, later.first)) return lost->grant();
  for (const auto& [other, ranges] : ranges_) {
    if (other.first != input.first) continue;
    for (const auto& each : ranges) {
      if (each.event < earlier.event || each.event > later.event) continue;
      if (auto grant = history.grant_for(*each.transaction)) return grant;
    }
  }
  return {};
}

void ProcessedOnce::judge(const CleanHistory& history, Findings& findings) const {
  for (const auto& [input, ranges] : ranges_) {
    std::map<kafka::Offset, const Range*> latest;
    for (const auto& range : ranges) {
      const auto& transaction = *range.transaction;
      if (!transaction.was_told_committed &&
          !(transaction.asked_to_commit && transaction.has_committed_batch))
        continue;
      for (auto offset = range.first; offset <= range.last; ++offset) {
        const auto* earlier = std::exchange(latest[offset], &range);
        if (earlier == nullptr || was_rewound(input, *earlier, range)) continue;
        const auto grant = why_repeated(history, input, *earlier, range);
        findings.breach(
            {"K-INV-56",
             report::Harm::duplicates,
             Phrase("{}: two committed transactions of group {} processed the same record",
                    input.second, input.first),
             {report::topic_scope(input.second.topic), report::group_scope(input.first)},
             1,
             {earlier->event, range.event}},
            grant);
        if (!grant) return;
      }
    }
  }
}

}  // namespace logquake::scenario
