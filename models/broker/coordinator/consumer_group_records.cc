#include "models/broker/coordinator/consumer_group_records.h"

#include <algorithm>

#include "models/protocol/wire/stored_value.h"

namespace logquake::kafka {

namespace {

struct GroupEpochValue {
  std::int32_t epoch = 0;
  std::int64_t hash = 0;
  bool operator==(const GroupEpochValue&) const = default;
  template <class Io>
  void io(Io& io) {
    io("epoch", epoch);
    versioned(io, {.tag = 0}, "hash", hash);
  }
};

struct HeldTopicValue {
  Uuid topic{};
  std::vector<std::int32_t> partitions{};
  std::vector<std::int32_t> epochs{};
  bool operator==(const HeldTopicValue&) const = default;
  template <class Io>
  void io(Io& io) {
    io("topic", topic);
    io("partitions", partitions);
    versioned(io, {.tag = 0}, "epochs", epochs);
  }
};

struct CurrentAssignmentValue {
  std::int32_t epoch = 0;
  std::int32_t previous_epoch = 0;
  std::int8_t state = 0;
  std::vector<HeldTopicValue> assigned{};
  std::vector<HeldTopicValue> revoking{};
  bool operator==(const CurrentAssignmentValue&) const = default;
  LOGQUAKE_FIELDS(epoch, previous_epoch, state, assigned, revoking);
};

struct ResolvedRegexValue {
  std::vector<std::string> topics{};
  std::int64_t version = 0;
  std::int64_t timestamp = 0;
  bool operator==(const ResolvedRegexValue&) const = default;
  LOGQUAKE_FIELDS(topics, version, timestamp);
};

std::vector<HeldTopicValue> to_held_topics(const AssignmentEpochs& partitions) {
  std::vector<HeldTopicValue> topics;
  for (const auto& [each, epoch] : partitions) {
    if (topics.empty() || topics.back().topic != each.topic) topics.push_back({each.topic});
    topics.back().partitions.push_back(each.partition);
    topics.back().epochs.push_back(epoch);
  }
  return topics;
}

AssignmentEpochs from_held_topics(const std::vector<HeldTopicValue>& topics) {
  AssignmentEpochs partitions;
  for (const auto& each : topics) {
    for (std::size_t i = 0; i < each.partitions.size(); ++i)
      partitions[{each.topic, each.partitions[i]}] = i < each.epochs.size() ? each.epochs[i] : 0;
  }
  return partitions;
}

template <class Value>
Bytes in_version_0(const Value& value) {
  wire::Writer out;
  out.int16(0);
  out.raw(wire::to_stored(value));
  return std::move(out).take();
}

template <class Value>
std::optional<Value> group_value_at(const ConsumerGroupValues& values,
                                    const ConsumerGroupKey& key) {
  const auto found = values.find(key);
  if (found == values.end() || found->second.size() < sizeof(std::int16_t)) return std::nullopt;
  return wire::from_stored<Value>(ByteView(found->second).subspan(sizeof(std::int16_t)));
}

}  // namespace

ConsumerGroupValues encode_consumer_group(const ConsumerGroupData& data) {
  using Key = ConsumerGroupKey;
  ConsumerGroupValues values;
  values[{Key::group_epoch}] = in_version_0(GroupEpochValue{data.epoch, data.topics_hash});
  values[{Key::target_epoch}] = in_version_0(GroupEpochValue{data.assignment_epoch});
  for (const auto& [id, member] : data.members) {
    values[{Key::member, id}] = in_version_0(member.metadata);
    values[{Key::target, id}] =
        in_version_0(HeartbeatAssignment{to_heartbeat_topics(member.target)});
    values[{Key::assignment, id}] = in_version_0(CurrentAssignmentValue{
        member.epoch, member.previous_epoch, static_cast<std::int8_t>(member.state),
        to_held_topics(member.assigned), to_held_topics(member.revoking)});
  }
  for (const auto& [regex, topics] : data.regex_topics)
    values[{Key::regex, regex}] = in_version_0(ResolvedRegexValue{topics});
  return values;
}

ConsumerGroupData decode_consumer_group(const ConsumerGroupValues& values) {
  using Key = ConsumerGroupKey;
  ConsumerGroupData data;
  if (const auto target = group_value_at<GroupEpochValue>(values, {Key::target_epoch}))
    data.assignment_epoch = target->epoch;
  const auto group =
      group_value_at<GroupEpochValue>(values, {Key::group_epoch}).value_or(GroupEpochValue{});
  data.epoch = std::max(group.epoch, data.assignment_epoch);
  data.topics_hash = group.hash;
  for (const auto& [key, bytes] : values) {
    if (key.type == Key::regex) {
      if (const auto resolved = group_value_at<ResolvedRegexValue>(values, key))
        data.regex_topics[key.name] = resolved->topics;
    } else if (!key.name.empty() && !data.members.contains(key.name)) {
      const auto metadata = group_value_at<ConsumerMetadata>(values, {Key::member, key.name});
      const auto target = group_value_at<HeartbeatAssignment>(values, {Key::target, key.name});
      const auto current =
          group_value_at<CurrentAssignmentValue>(values, {Key::assignment, key.name});
      if (!metadata || !target || !current) {
        data.topics_hash = 0;  // the next heartbeat computes a new target
        continue;
      }
      data.members[key.name] = {*metadata,
                                current->epoch,
                                current->previous_epoch,
                                static_cast<ConsumerGroupMember::State>(current->state),
                                from_held_topics(current->assigned),
                                from_held_topics(current->revoking),
                                from_heartbeat_topics(target->topic_partitions)};
    }
  }
  return data;
}

void replay_consumer_record(const Record& record,
                            std::map<std::string, ConsumerGroupValues>& groups) {
  using Key = ConsumerGroupKey;
  if (!record.key) return;
  wire::Reader in(*record.key);
  Key key{static_cast<Key::Type>(in.int16())};
  if (key.type != Key::regex && key.type != Key::share_group &&
      (key.type < Key::group_epoch || key.type > Key::assignment))
    return;
  const auto group = in.string();
  if (in.left() > 0) key.name = in.string();
  if (!in.ok()) return;
  if (record.value) {
    groups[group][key] = *record.value;
  } else {
    groups[group].erase(key);
  }
}

std::vector<Record> ConsumerGroupLog::begin_write(const std::string& group,
                                                  const ConsumerGroupValues& wanted,
                                                  Timestamp now) {
  std::vector<Record> records;
  if (classic) records.push_back({.timestamp = now, .key = classic->key, .value = classic->value});
  for (const auto& [key, value] : wanted) written.try_emplace(key);
  for (auto& [key, value] : written) {
    const auto found = wanted.find(key);
    if (found != wanted.end() && found->second == value) continue;
    value.clear();
    wire::Writer out;
    out.int16(key.type);
    out.string(group);
    if (!key.name.empty()) out.string(key.name);
    records.push_back({.timestamp = now, .key = std::move(out).take()});
    if (found != wanted.end()) records.back().value = found->second;
  }
  return records;
}

}  // namespace logquake::kafka
