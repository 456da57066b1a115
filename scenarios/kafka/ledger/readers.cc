#include "scenarios/kafka/ledger/readers.h"

#include "models/broker/consumer_group_facts.h"
#include "models/broker/group_facts.h"
#include "models/broker/request_faults.h"
#include "models/client/member_facts.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::ledger {

TopicReader& Readers::add(const TopicReader::Options& options) {
  for (auto* each : by_group_[options.group]) {
    const auto& known = each->options();
    if (known.topic == options.topic && known.to == options.to) return *each;
  }
  auto& reader = readers_.emplace_back(options, topics_);
  by_group_[options.group].push_back(&reader);
  return reader;
}

Readers::Checkpoint::Checkpoint(Readers& readers) : readers_(readers) {
  for (const auto& each : readers.readers_)
    flags_.push_back({each.is_hidden, each.is_idempotent, each.deduplicates_offsets});
}

Readers::Checkpoint::~Checkpoint() {
  auto& all = readers_.readers_;
  for (; all.size() > flags_.size(); all.pop_back()) {
    const auto group = all.back().options().group;
    std::erase(readers_.by_group_[group], &all.back());
    if (readers_.by_group_[group].empty()) readers_.by_group_.erase(group);
  }
  for (std::size_t at = 0; at < all.size(); ++at) {
    all[at].is_hidden = flags_[at].is_hidden;
    all[at].is_idempotent = flags_[at].is_idempotent;
    all[at].deduplicates_offsets = flags_[at].deduplicates_offsets;
  }
}

void Readers::on_fact(const sim::TraceEvent& event) {
  if (!topics_.history().transactions().just_decided().empty()) note_commits();

  kinds_.pass(event, [&] { read_fact(event); });
  share_kinds_.pass(event, [&] { shares_.on_fact(event); });
}

[[gnu::noinline]] void Readers::note_commits() {
  // A late marker can tear a transaction after its producer was told of the commit.
  for (const auto& each : topics_.history().transactions().just_decided()) {
    if (each->was_told_committed || each->has_committed_batch) end_transaction(*each, true);
  }
}

void Readers::end_transaction(const TransactionLog::Transaction& transaction, bool is_committed) {
  for (const auto& each : transaction.offsets)
    visit(each.group, each.partition, [&](TopicReader& reader, const PartitionRecords& records) {
      is_committed ? reader.commit_transaction(records, transaction)
                   : reader.abort_transaction(records, transaction.began);
    });
}

inline void Readers::read_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::client::RecordDelivered, RecordProcessed, kafka::client::PositionSet,
                     kafka::OffsetCommitted, kafka::client::TransactionOffsetSent,
                     kafka::OffsetCommitAdmitted, kafka::client::OffsetCommitted,
                     kafka::client::OffsetCommitFailed, kafka::client::PartitionsAssigned,
                     kafka::client::PartitionsRevoked, kafka::client::PollIntervalExceeded,
                     kafka::OffsetExpired, kafka::OffsetDeleted, kafka::RequestFailed,
                     sim::NodeResumed, kafka::GroupMemberRemoved, kafka::GroupMemberReplaced,
                     kafka::ConsumerGroupUpdated, kafka::GroupsLoaded, kafka::GroupStateChanged>();
  using Records = const PartitionRecords&;
  if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
    if (delivered->group.empty()) return;
    visit(delivered->group, delivered->partition, [&](TopicReader& reader, Records records) {
      reader.fetch(records, *delivered);
      if (instant_.contains(event.node_name)) reader.process(records, delivered->offset.value());
    });
  } else if (const auto* processed = event.as<RecordProcessed>()) {
    visit(processed->group, processed->partition, [&](TopicReader& reader, Records records) {
      reader.process(records, processed->offset.value());
    });
  } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
    visit(set->group, set->partition, [&](TopicReader& reader, Records records) {
      reader.set_position(records, *set, event.id);
    });
  } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
    visit(committed->group, committed->partition, [&](TopicReader& reader, Records records) {
      reader.commit(records, committed->offset.value());
    });
    if (by_group_.contains(committed->group)) return;
    if (const auto* records = topics_.partition(committed->partition))
      other_commits_[committed->group][records->id] = committed->offset.value();
  } else if (const auto* sent = event.as<kafka::client::TransactionOffsetSent>()) {
    visit(sent->group, sent->partition, [&](TopicReader& reader, Records records) {
      reader.add_to_transaction(records, sent->offset.value(),
                                topics_.brokers().transaction_of(sent->session)->began);
    });
  } else if (const auto* admitted = event.as<kafka::OffsetCommitAdmitted>()) {
    const bool is_of_member = admitted->generation >= kafka::Generation{0};
    if (is_of_member && admitted->generation == admitted->group_generation) return;
    if (!by_group_.contains(admitted->group)) return;
    for (auto* each : by_group_.at(admitted->group))
      is_of_member ? each->note_stale_commit() : each->note_reset();
  } else {
    read_member_fact(event);
  }
}

void Readers::read_member_fact(const sim::TraceEvent& event) {
  using Records = const PartitionRecords&;
  if (const auto* answered = event.as<kafka::client::OffsetCommitted>()) {
    visit(answered->group, answered->partition, [&](TopicReader& reader, Records records) {
      reader.acknowledge_commit(records, answered->offset.value());
    });
  } else if (const auto* failed = event.as<kafka::client::OffsetCommitFailed>()) {
    visit(failed->group, failed->partition, [&](TopicReader& reader, Records records) {
      reader.fail_commit(records, failed->offset.value());
    });
  } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
    for (const auto& partition : assigned->partitions)
      visit(assigned->group, partition,
            [&](TopicReader& reader, Records records) { reader.assign(records, *assigned); });
  } else if (const auto* revoked = event.as<kafka::client::PartitionsRevoked>()) {
    for (const auto& partition : revoked->partitions)
      visit(revoked->group, partition,
            [&](TopicReader& reader, Records records) { reader.revoke(records, *revoked); });
  } else if (const auto* exceeded = event.as<kafka::client::PollIntervalExceeded>()) {
    if (!by_group_.contains(exceeded->group)) return;
    for (auto* each : by_group_.at(exceeded->group)) each->exceed_poll_interval();
  } else if (const auto* expired = event.as<kafka::OffsetExpired>()) {
    visit(expired->group, expired->partition, [&](TopicReader& reader, Records records) {
      reader.expire_offset(records, expired->group_state.ends_with("Rebalance"));
    });
  } else if (const auto* deleted = event.as<kafka::OffsetDeleted>()) {
    visit(deleted->group, deleted->partition,
          [](TopicReader& reader, Records records) { reader.drop_offset(records); });
  } else if (const auto* injected = event.as<kafka::RequestFailed>()) {
    if (injected->error != kafka::ErrorCode::offset_out_of_range) return;
    for (const auto& [group, readers] : by_group_) {
      for (auto* each : readers) each->note_out_of_range(injected->client);
    }
  } else if (event.as<sim::NodeResumed>() != nullptr) {
    for (const auto& [group, readers] : by_group_) {
      for (auto* each : readers) each->note_pause();
    }
  } else {
    read_eviction(event);
  }
}

void Readers::read_eviction(const sim::TraceEvent& event) {
  const auto evict = [this](const std::string& group, const std::string& member) {
    if (!by_group_.contains(group)) return;
    for (auto* each : by_group_.at(group)) each->evict(member);
  };
  if (const auto* removed = event.as<kafka::GroupMemberRemoved>()) {
    evict(removed->group, removed->member);
  } else if (const auto* replaced = event.as<kafka::GroupMemberReplaced>()) {
    evict(replaced->group, replaced->before);
  } else if (const auto* updated = event.as<kafka::ConsumerGroupUpdated>()) {
    if (!by_group_.contains(updated->group)) return;
    std::set<std::string> members;
    for (const auto& share : updated->members) members.insert(share.member);
    for (auto* each : by_group_.at(updated->group)) {
      for (const auto& member : members) each->note_member(member, event.id);
      each->set_members(members);
      each->note_epoch(*updated);
    }
  } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
    if (changed->to != "CompletingRebalance" || !by_group_.contains(changed->group)) return;
    for (auto* each : by_group_.at(changed->group)) {
      for (const auto& member : changed->members) each->note_member(member, event.id);
    }
  } else if (event.as<kafka::GroupsLoaded>() != nullptr) {
    for (const auto& [group, readers] : by_group_) evict(group, "");
  }
}

}  // namespace logquake::scenario::ledger
