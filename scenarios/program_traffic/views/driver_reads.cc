#include "scenarios/program_traffic/views/driver_reads.h"

#include <algorithm>
#include <array>

#include "models/broker/group_facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/program_traffic/facts.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {

bool DriverReads::on_report(const DriverReport& report, const CommittedLogs& logs,
                            ClientProblems& problems) {
  using enum DriverReport::Verb;
  if (report.verb == subscribed) {
    consumers_[report.machine] = {report.id};
    groups_[report.id].topics.insert(report.text);
    groups_[report.id].machines.insert(report.machine);
  }
  if (const auto own = consumers_.find(report.machine); own != consumers_.end())
    handovers_.on_report(own->second.group, report, problems);
  if (!contains(std::array{assigned, revoked, record, seek, stored}, report.verb)) return true;
  const auto consumer = consumers_.find(report.machine);
  if (consumer == consumers_.end()) return false;
  auto& position = consumer->second.positions[report.partition];
  auto& shared = groups_[consumer->second.group].partitions[report.partition];
  if (report.verb == assigned) {
    position.is_assigned = true;
    position.fact = report.fact;
    position.starts.insert({shared.committed, position.fetched_commit.value_or(shared.committed)});
  } else if (report.verb == revoked) {
    position.is_assigned = false;
  } else if (report.verb == seek) {
    position = {.is_assigned = position.is_assigned, .next = report.offset, .fact = report.fact};
  } else if (report.verb == record) {
    judge_record(report, position, logs, problems);
    position = {
        .is_assigned = position.is_assigned, .next = report.offset + 1, .fact = report.fact};
    if (shared.delivered.insert(report.offset).second)
      groups_[consumer->second.group].progressed = report.at;
    ++delivered_;
  } else if (!shared.ever_committed.contains(report.offset)) {
    problems.push_back(
        {ClientRule::commit,
         Phrase("{} was told that offset {} of {} is committed, but no coordinator stored it",
                report.machine, report.offset, report.partition)});
  }
  return true;
}

void DriverReads::judge_record(const DriverReport& report, const Position& position,
                               const CommittedLogs& logs, ClientProblems& problems) {
  const auto add = [&](ClientRule rule, const Phrase& why) {
    problems.push_back({rule, Phrase("{} got offset {} of {}{}", report.machine, report.offset,
                                     report.partition, why)});
    if (position.fact != sim::EventId{}) problems.back().facts = {position.fact};
  };
  const auto* logged = logs.find(report.partition, report.offset);
  if (logged == nullptr || logged->id != report.id)
    return add(ClientRule::read,
               Phrase(" as record {}, which the log does not have there", report.id));
  if (logged->state != LoggedRecord::State::visible)
    return add(ClientRule::read, Phrase(", whose transaction is not committed"));
  if (!position.is_assigned) return add(ClientRule::read, Phrase(", which is not assigned to it"));
  if (position.starts.contains(no_commit)) return;

  auto allowed = position.starts;
  if (position.next) allowed.insert(*position.next);
  const Phrase when =
      position.starts.empty() ? Phrase("without a rebalance") : Phrase("after a rebalance");
  if (report.offset < *allowed.begin())
    return add(ClientRule::rewind,
               Phrase(": it went back from position {} {}", *allowed.begin(), when));
  if (const auto* due = logs.next(report.partition, *allowed.rbegin());
      due != nullptr && due->offset < report.offset)
    add(ClientRule::skip, Phrase(": it skipped the records from offset {} {}", due->offset, when));
}

void DriverReads::on_fact(const sim::TraceEvent& event) {
  handovers_.on_fact(event);
  if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    auto& shared = groups_[commit->group].partitions[commit->partition];
    shared.committed = commit->offset.value();
    shared.ever_committed.insert(shared.committed);
  }
  const auto found = consumers_.find(event.node_name);
  if (found == consumers_.end()) return;
  auto& consumer = found->second;
  if (const auto* fetched = event.as<OffsetFetched>()) {
    auto& position = consumer.positions[fetched->partition];
    position.fetched_commit = fetched->offset;
    if (!position.starts.empty()) position.starts.insert(fetched->offset);
  } else if (const auto* answer = event.as<CommitAcknowledged>()) {
    groups_[answer->group].partitions[answer->partition].ever_committed.insert(answer->offset);
  } else if (const auto* started = event.as<FetchStarted>()) {
    note_reset(consumer, started->partition, started->offset);
  } else if (const auto* sent = event.as<CommitSent>()) {
    note_reset(consumer, sent->partition, sent->offset);
  }
}

// Only the traffic shows where auto.offset.reset has put a consumer that gets no record.
void DriverReads::note_reset(Consumer& consumer, const kafka::TopicPartition& partition,
                             std::int64_t offset) {
  auto& start = groups_[consumer.group].partitions[partition].start;
  if (consumer.positions[partition].starts.contains(no_commit)) start = std::max(start, offset);
}

void DriverReads::add_unfinished(Instant healed, const CommittedLogs& logs,
                                 const DriverSends& sends, ClientProblems& problems) const {
  const GroupPartition untouched;
  for (const auto& [name, group] : groups_) {
    const bool copies = std::ranges::any_of(
        group.machines, [&sends](const auto& each) { return sends.is_copier(each); });
    for (const auto& [partition, log] : logs.all()) {
      if (!group.topics.contains(std::string(partition.topic))) continue;
      const auto& shared =
          group.partitions.contains(partition) ? group.partitions.at(partition) : untouched;
      for (auto each = log.lower_bound(shared.start); each != log.end(); ++each) {
        const auto& record = each->second;
        if (record.at > healed || record.state == LoggedRecord::State::open) break;
        if (record.state == LoggedRecord::State::aborted ||
            (copies ? sends.is_copied(record) : shared.delivered.contains(record.offset)))
          continue;
        const bool is_passed = shared.committed > record.offset;
        problems.push_back(
            {is_passed ? ClientRule::skip : ClientRule::progress,
             Phrase("group {} has not {} offset {} of {}{}", name,
                    copies ? "copied" : Phrase("been given"), record.offset, partition,
                    is_passed ? Phrase(", but has committed offset {}", shared.committed) : ""),
             {record.fact}});
        if (!is_passed) problems.back().progressed = group.progressed;
        break;
      }
    }
  }
}

}  // namespace logquake::scenario::traffic
