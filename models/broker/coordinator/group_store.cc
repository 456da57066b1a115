#include "models/broker/coordinator/group_store.h"

#include <map>
#include <memory>
#include <utility>
#include <variant>

#include "models/broker/defects.h"
#include "models/broker/group_facts.h"
#include "models/broker/probes.h"
#include "models/protocol/wire/stored_value.h"

namespace logquake::kafka {
namespace {

/// What the records of one partition say, the later ones winning.
struct LoadedRecords {
  std::map<std::string, StoredGroup> groups;
  std::map<std::string, std::map<TopicPartition, StoredOffset>> offsets;

  std::map<std::string, std::vector<TransactionalOffset>> transactional;
  std::map<std::string, ConsumerGroupValues> consumer_groups;

  Outcome<> take(const wire::RecordBatch& batch) {
    const auto& header = batch.header;
    if (const auto marker = wire::marker_in(batch)) {
      for (auto& [group, pending] : transactional)
        end_transaction(pending, offsets[group], header.producer_id, header.base_offset,
                        marker->commits);
      return {};
    }
    for (const auto& [delta, record] : batch.records) {
      if (auto taken = take(record, header.base_offset + delta, header); !taken) return taken;
    }
    return {};
  }

  Outcome<> take(const Record& record, Offset log_offset, const wire::BatchHeader& header) {
    auto entry = read_group_record(record);
    if (!entry) return entry.error();
    if (auto* offset = std::get_if<OffsetEntry>(&*entry)) {
      auto& of_group = offsets[offset->key.group];
      if (offset->value && header.is_transactional) {
        transactional[offset->key.group].push_back(
            {header.producer_id, offset->key.partition, {std::move(*offset->value), log_offset}});
      } else if (offset->value) {
        of_group[offset->key.partition] = {std::move(*offset->value), log_offset};
      } else {
        of_group.erase(offset->key.partition);
      }
    } else if (auto* group = std::get_if<GroupRecordEntry>(&*entry)) {
      if (group->value) {
        groups[group->group] = std::move(*group->value);
      } else {
        groups.erase(group->group);
      }
    } else {
      replay_consumer_record(record, consumer_groups);
    }
    return {};
  }
};

}  // namespace

GroupStore::GroupStore(sim::Node& node, const BrokerConfig& config, LogManager& logs, Append append,
                       std::function<void(GroupEntry&)> give_up)
    : node_(node),
      config_(config),
      logs_(logs),
      give_up_(std::move(give_up)),
      mistakes_{.forgets_instances = node.has(instance_forgotten),
                .loads_nothing = node.has(loads_nothing),
                .loads_as_expired = node.has(no_expiry_taken_for_one),
                .forgets_replacements = node.has(replacement_unstored)},
      partition_count_(config.offsets_topic_num_partitions),
      topic_(node, std::string(offsets_topic),
             {.append = std::move(append),
              .load = [this](const TopicPartition& partition,
                             const IsWanted& is_wanted) { return load(partition, is_wanted); },
              .on_loaded = [this](const TopicPartition& partition, LeaderEpoch epoch,
                                  GroupShard& shard) { on_loaded(partition, epoch, shard); },
              .on_unload =
                  [this](const TopicPartition& partition, LeaderEpoch epoch, GroupShard& shard) {
                    for (auto& [id, entry] : shard.groups) give_up_(*entry);
                    node_.record(GroupsUnloaded{
                        .coordinator = config_.broker_id, .partition = partition, .epoch = epoch});
                  }}),
      deadlines_changed_(node, "a group's deadline") {}

void GroupStore::start() {
  node_.spawn("group-loader", [this] { topic_.load_for_ever(); });
}

GroupRules GroupStore::rules() const {
  return {.initial_rebalance_delay = config_.group_initial_rebalance_delay,
          .max_size = config_.group_max_size,
          .knows_instances = !mistakes_.forgets_instances,
          .stores_replacements = !mistakes_.forgets_replacements};
}

// ---- finding ----

ErrorCode GroupStore::check(const std::string& group, bool may_be_empty) const {
  if (group.empty() && !may_be_empty) return ErrorCode::invalid_group_id;
  return topic_.check(partition_of(group));
}

GroupEntry* GroupStore::find(const std::string& group) const {
  const GroupShard* shard = topic_.find(partition_of(group));
  if (shard == nullptr) return nullptr;
  const auto found = shard->groups.find(group);
  return found == shard->groups.end() ? nullptr : found->second.get();
}

GroupEntry* GroupStore::find(const Place& place) const {
  return topic_.find(place.term) == nullptr ? nullptr : find(place.group);
}

GroupEntry& GroupStore::find_or_create(const std::string& group) {
  if (GroupEntry* entry = find(group)) return *entry;
  auto entry = std::make_unique<GroupEntry>(Group(group, rules()));
  return *(topic_.at(partition_of(group)).groups[group] = std::move(entry));
}

GroupStore::Place GroupStore::place_of(const std::string& group) const {
  return {.term = topic_.term_of(partition_of(group)), .group = group};
}

void GroupStore::remove(const Place& place) {
  if (topic_.find(place.term) != nullptr) topic_.at(place.term.partition).groups.erase(place.group);
  if (consumer_log(place)) save(place, group_record(place.group, std::nullopt, no_timestamp));
}

std::vector<GroupStore::Place> GroupStore::places() const {
  std::vector<Place> places;
  topic_.for_each([&](const auto& term, const GroupShard& shard) {
    for (const auto& [id, entry] : shard.groups) places.push_back({.term = term, .group = id});
  });
  return places;
}

// ---- loading ----

std::optional<GroupShard> GroupStore::load(const TopicPartition& partition,
                                           const IsWanted& is_wanted) {
  LoadedRecords loaded;
  const bool is_done =
      read_batches(node_, logs_.find(partition), is_wanted,
                   [&](const wire::RecordBatch& batch) { return loaded.take(batch); });
  if (!is_done) return std::nullopt;
  if (mistakes_.loads_nothing) loaded = {};

  GroupShard shard;
  const auto entry_of = [&](const std::string& group) -> GroupEntry& {
    auto& entry = shard.groups[group];
    if (!entry) entry = std::make_unique<GroupEntry>(Group(group, rules()));
    return *entry;
  };
  for (const auto& [group, stored] : loaded.groups) {
    if (!stored.snapshot.members.empty()) node_.probe(loaded_with_members);
    GroupEntry& entry = entry_of(group);
    entry.group = Group::load(group, rules(), stored.snapshot, node_.now());
    entry.state_timestamp = stored.state_timestamp;
  }
  for (auto& [group, values] : loaded.consumer_groups) {
    if (values.empty() || !consumer_services_.on_loaded) continue;
    GroupEntry& entry = entry_of(group);
    entry.group = Group(group, rules());
    const auto share = values.find({ConsumerGroupKey::share_group});
    if (share == values.end()) {
      entry.consumers.emplace(consumer_rules(), decode_consumer_group(values), node_.now());
    } else {
      entry.shares.emplace(
          wire::from_stored<ShareGroupData>(share->second).value_or(ShareGroupData()),
          node_.now() + share_services.session_timeout(group));
    }
    // What was loaded may be above the high watermark: the first response waits for a record behind it.
    values[{entry.shares ? ConsumerGroupKey::share_group : ConsumerGroupKey::group_epoch}].clear();
    shard.consumer_logs[group] = std::make_shared<ConsumerGroupLog>(
        ConsumerGroupLog{.written = std::move(values), .changes = 1});
  }
  for (auto& [group, offsets] : loaded.offsets) {
    if (mistakes_.loads_as_expired) {
      for (auto& [name, stored] : offsets) stored.value.expire_timestamp = 0;
    }
    if (!offsets.empty()) entry_of(group).offsets = std::move(offsets);
  }
  for (auto& [group, pending] : loaded.transactional) {
    if (!pending.empty()) entry_of(group).transactional = std::move(pending);
  }
  return shard;
}

void GroupStore::on_loaded(const TopicPartition& partition, LeaderEpoch epoch,
                           const GroupShard& shard) {
  std::size_t offsets = 0;
  std::vector<LoadedOffset> loaded;
  for (const auto& [id, entry] : shard.groups) {
    offsets += entry->offsets.size();
    for (const auto& [name, stored] : entry->offsets)
      loaded.push_back({id, name, stored.value.offset});
    for (const auto& open : entry->transactional)
      loaded.push_back({id, open.partition, open.stored.value.offset});
  }
  node_.record(GroupsLoaded{.coordinator = config_.broker_id,
                            .partition = partition,
                            .epoch = epoch,
                            .groups = static_cast<std::int32_t>(shard.groups.size()),
                            .offsets = static_cast<std::int32_t>(offsets),
                            .loaded = std::move(loaded)});
  for (const auto& [id, entry] : shard.groups) {
    if (entry->consumers) consumer_services_.on_loaded(*entry);
  }
  deadlines_changed_.notify_one();
}

}  // namespace logquake::kafka
