#include "scenarios/kafka/ledger/replication_picture.h"

#include <algorithm>
#include <ranges>

#include "models/kraft/facts.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

using picture::Mark;

std::vector<std::string> node_names(const std::vector<kafka::BrokerId>& brokers) {
  std::vector<std::string> names;
  for (const auto broker : brokers) names.push_back(broker_node(broker));
  std::ranges::sort(names);
  return names;
}

/// Moves the records from `end` on to those that the replica has truncated.
void cut_replica(picture::Replica& replica, std::int64_t end, Instant now) {
  if (replica.log.empty() || replica.log.back().last < end) return;
  replica.truncated.clear();
  replica.truncated_at = now;
  for (auto& span : replica.log) {
    if (span.last < end) continue;
    replica.truncated.push_back({std::max(span.first, end), span.last, span.epoch});
    span.last = end - 1;
  }
  std::erase_if(replica.log, [](const picture::Span& span) { return span.last < span.first; });
}

void draw_fates(const RecordFates& fates, Instant now, picture::Partition& shown) {
  const auto& records = fates.records();
  std::set<RecordNumber> copies;  // that a producer's retries have left
  for (auto number = records.begin(); number < fates.end(); ++number) {
    if (!records[number].is_acknowledged || fates.retries_of(number).empty() ||
        fates.outcome(number).column != Column::duplicated)
      continue;
    for (const auto retry : fates.retries_of(number)) {
      if (fates[retry] == Fate::in_log) copies.insert(retry);
    }
  }
  for (auto number = records.begin(); number < fates.end(); ++number) {
    const auto& record = records[number];
    const auto span = [&record](Mark mark) {
      return picture::Span{record.offset, record.offset, record.epoch, mark};
    };
    if (const auto invisible = fates.why_invisible(number);
        invisible && fates[number] != Fate::lost)
      add_span(shown.transactions,
               span(invisible->column == Column::pending ? Mark::open : Mark::aborted));
    if (copies.contains(number)) add_span(shown.fates, span(Mark::duplicate));
    if (!record.is_acknowledged) continue;
    const auto column = fates.outcome(number).column;
    shown.lost += column == Column::lost ? 1 : 0;
    shown.duplicated += column == Column::duplicated ? 1 : 0;
    add_span(shown.fates, span(column == Column::lost         ? Mark::lost
                               : column == Column::duplicated ? Mark::duplicate
                                                              : Mark::acknowledged));
  }
  for (const auto& [content, send] : records.unstored)
    shown.never_stored += fates.outcome(send, now).column == Column::lost ? 1 : 0;
  shown.lost += shown.never_stored;
  picture::shorten(shown.fates);
  picture::shorten(shown.transactions);
}

}  // namespace

void ReplicationPicture::on_event(const sim::TraceEvent& event) {
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    auto& replica = known_[appended->partition].replicas[appended->broker];
    add_span(replica.log, {appended->base_offset.value(), appended->last_offset.value(),
                           appended->epoch.value()});
    replica.appended_at = event.at;
  } else if (const auto* truncated = event.as<kafka::LogTruncated>()) {
    cut_replica(known_[truncated->partition].replicas[truncated->broker], truncated->to.value(),
                event.at);
  } else if (const auto* loaded = event.as<kafka::LogLoaded>()) {
    auto& replica = known_[loaded->partition].replicas[loaded->broker];
    cut_replica(replica, loaded->log_end.value(), event.at);
    replica.is_loaded = true;
  } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
    known_[leads->partition].replicas[leads->leader].leads_in = leads->epoch.value();
  } else if (const auto* follows = event.as<kafka::BecameFollower>()) {
    known_[follows->partition].replicas[follows->broker].leads_in = -1;
  } else if (const auto* deleted = event.as<kafka::ReplicaDeleted>()) {
    known_[deleted->partition].replicas.erase(deleted->broker);
  } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
    if (!elected->replicas.empty()) known_[elected->partition].assigned = elected->replicas;
  } else if (const auto* assigned = event.as<kafka::ReplicasAssigned>()) {
    known_[assigned->partition].assigned = assigned->replicas;
  } else if (const auto* eligible = event.as<kafka::kraft::ElrChanged>()) {
    known_[eligible->partition].elr = eligible->elr;
  } else if (const auto lost = broker_of_node(machine_lost(event))) {
    for (auto& [name, partition] : known_) {
      if (!partition.replicas.contains(*lost)) continue;
      partition.replicas[*lost].leads_in = -1;
      partition.replicas[*lost].is_loaded = false;
    }
  }
}

void ReplicationPicture::draw(picture::Picture& picture,
                              const std::vector<RecordFates>& fates) const {
  constexpr std::size_t most_partitions = 100;  // Chosen: nobody looks through more.
  std::map<kafka::TopicPartition, const RecordFates*> fates_of;
  for (const auto& each : fates) {
    if (!each.records().is_deleted) fates_of[each.records().name] = &each;
    picture.work += each.end() - each.records().begin();
  }
  for (const auto& [name, state] : cluster_.partitions()) {
    if (name.topic.starts_with("__") || topics_.internal().contains(name.topic)) continue;
    if (picture.partitions.size() == most_partitions) break;
    const auto leader = cluster_.leader_of(name);
    picture::Partition shown{.leader = leader ? broker_node(*leader) : "",
                             .epoch = state.epoch.value(),
                             .isr = node_names(state.isr),
                             .high_watermark = state.readable.value()};
    draw_replicas(name, shown);
    if (const auto own = fates_of.find(name); own != fates_of.end()) {
      draw_fates(*own->second, topics_.now(), shown);
      draw_markers(own->second->records(), shown);
    }
    if (picture.partitions.empty() && picture.nodes.contains(shown.leader))
      picture.nodes[shown.leader].precedence += 2;
    picture.outline += format("{} {} {} {} {}", shown.leader, shown.epoch, joined(shown.isr),
                              shown.lost > 0, shown.duplicated > 0);
    for (const auto& [node, replica] : shown.replicas)
      picture.outline +=
          format(" {} {}", replica.leads_in, replica.truncated_at.time_since_epoch().count());
    picture.partitions[to_string(name)] = std::move(shown);
    picture.work += 10;
  }
}

void ReplicationPicture::draw_replicas(const kafka::TopicPartition& name,
                                       picture::Partition& shown) const {
  const auto known = known_.find(name);
  if (known == known_.end()) return;
  shown.elr = node_names(known->second.elr);
  for (const auto broker : known->second.assigned) shown.replicas[broker_node(broker)];
  for (const auto& [broker, replica] : known->second.replicas) {
    auto& copy = shown.replicas[broker_node(broker)] = replica;
    picture::shorten(copy.log);
    if (const auto* log = topics_.history().logs().find(name, broker)) {
      copy.start = log->start.value();
      copy.end = log->end.value();
    }
  }
}

void ReplicationPicture::draw_markers(const PartitionRecords& records,
                                      picture::Partition& shown) const {
  constexpr std::size_t most_batches = 60;  // Chosen: a wide screen has fewer cells.
  const auto& transactions = topics_.history().transactions();
  const auto* log = topics_.history().logs().find(records.name, records.leader);
  if (!transactions.is_used() || log == nullptr) return;
  for (const auto& [base, logged] :
       log->batches | std::views::reverse | std::views::take(most_batches)) {
    const auto* batch = transactions.batch_at(records.name, base);
    if (batch != nullptr && batch->visibility == TransactionLog::Visibility::marker)
      shown.transactions.push_back({base.value(), base.value(), logged.epoch.value(),
                                    batch->commits ? Mark::commit_marker : Mark::abort_marker});
  }
}

}  // namespace logquake::scenario::ledger
