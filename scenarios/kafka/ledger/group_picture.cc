#include "scenarios/kafka/ledger/group_picture.h"

#include <algorithm>

#include "models/broker/consumer_group_facts.h"
#include "models/broker/group_facts.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

/// Marks what the reader's flow counts as duplicated, and as lost although the topic has it.
void mark_reads(const TopicReader& reader, const RecordFates& fates, bool has_settled,
                picture::Reading& reading) {
  using picture::Mark;
  const auto& records = fates.records();
  std::map<std::int64_t, Mark> marks;  // by offset
  for (auto number = records.begin(); number < fates.end(); ++number) {
    if (!records[number].is_acknowledged) continue;
    const auto outcome = reader.outcome(fates, number, has_settled);
    if (outcome.column == Column::lost && !outcome.is_upstream) {
      ++reading.skipped;
      marks[records[number].offset] = Mark::skipped;
    } else if (outcome.column == Column::duplicated && fates.why_invisible(number)) {
      marks[records[number].offset] = Mark::read_aborted;
    } else if (outcome.column == Column::duplicated && !reader.is_idempotent) {
      ++reading.repeated;
      marks[records[number].offset] = Mark::repeated;
      for (const auto retry : fates.retries_of(number)) {
        if (reader.seen_of(records, retry).times > 0) marks[records[retry].offset] = Mark::repeated;
      }
    }
  }
  for (const auto& [offset, mark] : marks) add_span(reading.marks, {offset, offset, 0, mark});
  picture::shorten(reading.marks);
}

}  // namespace

void GroupPicture::on_event(const sim::TraceEvent& event) {
  committed_.on_fact(event, cluster_);
  if (const auto* read = event.as<kafka::client::RecordDelivered>()) {
    groups_[read->group].positions[read->partition] = read->offset.value() + 1;
  } else if (const auto* moved = event.as<kafka::client::PositionSet>()) {
    auto& group = groups_[moved->group];
    const auto offset = group.positions[moved->partition] = moved->offset.value();
    auto& lowest = group.lowest_positions.try_emplace(moved->partition, offset).first->second;
    lowest = std::min(lowest, offset);
  } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
    groups_[assigned->group].nodes[assigned->member] = event.node_name;
  } else if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    groups_[commit->group];
  } else {
    on_coordinator_event(event);
  }
}

void GroupPicture::on_coordinator_event(const sim::TraceEvent& event) {
  if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
    auto& group = groups_[changed->group];
    group.is_rebalancing = changed->to != "Stable" && !changed->members.empty();
    std::erase_if(group.shares,
                  [changed](const auto& each) { return !contains(changed->members, each.first); });
    if (changed->to == "Dead") groups_.erase(changed->group);
  } else if (const auto* assigned = event.as<kafka::GroupAssigned>()) {
    auto& group = groups_[assigned->group];
    group.generation = assigned->generation.value();
    group.shares.clear();
    for (const auto& share : assigned->shares) {
      group.shares[share.member] = share.partitions;
      group.nodes.try_emplace(share.member, share.client_id);
    }
  } else if (const auto* updated = event.as<kafka::ConsumerGroupUpdated>()) {
    auto& group = groups_[updated->group];
    group.generation = updated->epoch;
    group.is_rebalancing = std::ranges::any_of(updated->members, [updated](const auto& member) {
      return member.epoch != updated->epoch || member.assigned.size() != member.target.size();
    });
    group.shares.clear();
    for (const auto& member : updated->members) group.shares[member.member] = member.assigned;
  } else if (const auto* joined = event.as<kafka::GroupMemberJoined>()) {
    groups_[joined->group].nodes.try_emplace(joined->member, joined->client_id);
  } else if (const auto* removed = event.as<kafka::GroupMemberRemoved>()) {
    groups_[removed->group].shares.erase(removed->member);
  }
}

picture::Group GroupPicture::group_of(const std::string& name,
                                      const picture::Picture& picture) const {
  const auto& group = groups_.at(name);
  picture::Group shown{group.is_rebalancing, group.generation};
  const auto is_drawn = [&picture](const kafka::TopicPartition& partition) {
    return picture.partitions.contains(to_string(partition));
  };
  for (const auto& [id, partitions] : group.shares) {
    auto& member = shown.members[id] = {group.nodes.contains(id) ? group.nodes.at(id) : id};
    for (const auto& partition : partitions) {
      if (!is_drawn(partition)) continue;
      member.partitions.push_back(to_string(partition));
      shown.partitions[to_string(partition)];
    }
  }
  for (const auto& [partition, position] : group.positions) {
    if (is_drawn(partition)) shown.partitions[to_string(partition)].position = position;
  }
  for (const auto& [partition, position] : group.lowest_positions) {
    if (is_drawn(partition)) shown.partitions[to_string(partition)].first = position;
  }
  if (const auto offsets = committed_.by_group().find(name);
      offsets != committed_.by_group().end()) {
    for (const auto& [partition, offset] : offsets->second) {
      if (is_drawn(partition)) shown.partitions[to_string(partition)].committed = offset;
    }
  }
  if (const auto leader = cluster_.leader_of(offsets_partition_of(name, cluster_.partitions())))
    shown.coordinator = broker_node(*leader);
  return shown;
}

void GroupPicture::draw(picture::Picture& picture, const std::vector<RecordFates>& fates,
                        const std::deque<TopicReader>& readers) const {
  std::set<std::string> coordinators;
  for (const auto& [name, group] : groups_) {
    auto shown = name.empty() ? picture::Group() : group_of(name, picture);
    if (shown.partitions.empty()) continue;  // such as the group of Connect's workers
    for (const auto& reader : readers) {
      // A sink's repeats are judged in its table.
      const auto& options = reader.options();
      if (options.group != name || options.kind == report::PipelineStage::sink || reader.is_hidden)
        continue;
      for (const auto& each : fates) {
        const auto reading = shown.partitions.find(to_string(each.records().name));
        if (each.records().topic != options.topic || each.records().is_deleted ||
            reading == shown.partitions.end())
          continue;
        mark_reads(reader, each, picture.has_settled, reading->second);
        picture.work += each.end() - each.records().begin();
      }
    }
    coordinators.insert(shown.coordinator);
    picture.outline +=
        format("{} {} {}", shown.is_rebalancing, shown.generation, shown.members.size());
    for (const auto& [partition, reading] : shown.partitions)
      picture.outline += format(" {} {}", reading.repeated > 0, reading.skipped > 0);
    picture.groups[name] = std::move(shown);
  }
  for (const auto& node : coordinators) picture::add_role(picture, node, Phrase("coordinator"));
}

}  // namespace logquake::scenario::ledger
