#include "conformance/kafka/share_steps.h"

#include <algorithm>
#include <utility>

#include "models/protocol/alter_configs.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/produce.h"
#include "models/protocol/share_group_messages.h"
#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka::conformance {

void ShareSteps::begin() {
  for (const auto& topic : session_.look(session_.controller(), MetadataRequest{}).topics)
    topic_ids_[topic.name] = topic.topic_id;
  session_.call(session_.controller(),
                IncrementalAlterConfigsRequest{
                    {{ConfigResourceType::group,
                      "s1",
                      {{"share.delivery.count.limit", ConfigOperation::set, "3"},
                       {"share.partition.max.record.locks", ConfigOperation::set, "100"}}}}});
  session_.come_to_rest();
  int lane = 0;
  for (const std::string group : {"s0", "s1"}) {
    const AlterShareGroupOffsetsRequest start{group, {{"a", {{0, 0}, {1, 0}}}}};
    session_.until("a share group has its start offsets", [&] {
      const auto response = session_.look(session_.coordinator(offsets_topic, group), start);
      return response.error_code == ErrorCode::none &&
             std::ranges::all_of(response.responses.at(0).partitions, [](const auto& each) {
               return each.error_code == ErrorCode::none;
             });
    });
    for (const std::int32_t index : {0, 1}) {
      keepers_.push_back({group, format("K{}", index), {"a", index}, ++lane});
      for (const auto* name : {"A", "B"})
        members_.push_back({group, format("{}{}", name, index), {"a", index}, ++lane});
    }
  }
  await_leaders();
}

void ShareSteps::await_leaders() {
  for (auto& each : members_) {
    std::erase_if(each.session_epochs,
                  [this](const auto& known) { return !session_.live().contains(known.first); });
  }
  for (auto& keeper : keepers_) {
    append(keeper.partition, 1);
    keeper.session_epochs.clear();
    fetch_as(keeper, {.max_wait_ms = 20'000, .max_records = 1, .batch_size = 1}, {});
    std::vector<AcknowledgementBatch> all;
    for (const auto offset : std::exchange(keeper.held, {}))
      all.push_back({offset, offset, {std::to_underlying(AcknowledgeType::accept)}});
    exchange(keeper, ShareAcknowledgeRequest{}, std::move(all));
  }
}

ShareSteps::Member& ShareSteps::any_member() {
  return members_.at(
      static_cast<std::size_t>(session_.random().between(0, std::ssize(members_) - 1)));
}

void ShareSteps::append(const TopicPartition& partition, std::int64_t count) {
  const std::vector<Record> records(static_cast<std::size_t>(count),
                                    {.timestamp = 1, .value = to_bytes("v")});
  session_.call(
      session_.partitions().at(partition).leader_id,
      ProduceRequest{
          .acks = -1,
          .timeout_ms = 30'000,
          .topic_data = {{partition.topic,
                          {{partition.partition,
                            RecordData(wire::encode(wire::make_batch(records)).value())}}}}});
}

void ShareSteps::produce() {
  const auto& partition = any_member().partition;
  append(partition, session_.random().between(1, session_.once_in(10) ? 40 : 6));
}

// Some cover offsets that the member does not hold.
std::vector<AcknowledgementBatch> ShareSteps::draw_acknowledgements(Member& member) {
  auto& random = session_.random();
  const std::vector<std::int8_t> types{1, 1, 1, 1, 1, 2, 2, 2, 3, 0};
  const auto draw_type = [&] { return random.pick(types); };
  std::vector<AcknowledgementBatch> batches;
  for (const auto offset : std::exchange(member.held, {})) {
    if (session_.once_in(12)) {
      member.held.insert(offset);
    } else if (batches.empty() || batches.back().last_offset + 1 != offset || session_.once_in(8)) {
      batches.push_back({offset, offset});
    } else {
      batches.back().last_offset = offset;
    }
  }
  if (!batches.empty() && session_.once_in(15)) {
    for (const auto& each : batches) {
      for (auto offset = each.first_offset; offset <= each.last_offset; ++offset)
        member.held.insert(offset);
    }
    batches.back().last_offset += random.between(1, 3);
  }
  for (auto& each : batches) {
    each.acknowledge_types.resize(
        session_.once_in(3) ? static_cast<std::size_t>(each.last_offset - each.first_offset + 1)
                            : 1);
    std::ranges::generate(each.acknowledge_types, draw_type);
  }
  return batches;
}

template <class Request>
Request::Response ShareSteps::exchange(Member& member, Request request,
                                       std::vector<AcknowledgementBatch> batches) {
  const bool is_keeper = member.id.starts_with('K');
  const auto broker = is_keeper || !session_.once_in(30)
                          ? session_.partitions().at(member.partition).leader_id
                          : session_.any_live();
  auto& epoch = member.session_epochs[broker];
  request.group_id = member.group;
  request.member_id = member.id;
  request.share_session_epoch = !is_keeper && session_.once_in(40)   ? epoch + 2
                                : !is_keeper && session_.once_in(25) ? final_share_epoch
                                                                     : epoch;
  if (request.share_session_epoch == initial_share_epoch && !session_.once_in(20)) batches.clear();
  request.topics = {
      {topic_ids_.at(member.partition.topic), {{member.partition.partition, std::move(batches)}}}};
  const auto asked = session_.send(broker, request, member.lane);
  auto response = session_.await<typename Request::Response>(asked);
  // Whether a real broker lists a partition without news depends on timing.
  for (auto& topic : response.responses) {
    std::erase_if(topic.partitions, [](const auto& each) {
      return each == std::remove_cvref_t<decltype(each)>{each.partition_index};
    });
  }
  std::erase_if(response.responses, [](const auto& topic) { return topic.partitions.empty(); });
  session_.write(asked, response);
  if (response.error_code == ErrorCode::none) epoch = request.share_session_epoch + 1;
  if (response.error_code == ErrorCode::share_session_not_found) epoch = initial_share_epoch;
  if (request.share_session_epoch == final_share_epoch) {
    session_.platform().wait(1s);  // The release of its records follows the response.
    member.held.clear();
  }
  return response;
}

void ShareSteps::fetch_as(Member& member, ShareFetchRequest request,
                          std::vector<AcknowledgementBatch> batches) {
  request.min_bytes = 1;
  for (const auto& topic : exchange(member, std::move(request), std::move(batches)).responses) {
    for (const auto& range : topic.partitions.at(0).acquired_records) {
      for (auto offset = range.first_offset; offset <= range.last_offset; ++offset)
        member.held.insert(offset);
    }
  }
}

// A fetch carries no acknowledgements here, because on a real broker it races with their write.
void ShareSteps::fetch() {
  auto& random = session_.random();
  const ShareFetchRequest request{
      .max_wait_ms = 20,
      .max_records = static_cast<std::int32_t>(random.between(1, session_.once_in(5) ? 200 : 12)),
      .batch_size = static_cast<std::int32_t>(random.between(1, 12)),
      .share_acquire_mode = static_cast<std::int8_t>(session_.once_in(3))};
  fetch_as(any_member(), request, {});
}

void ShareSteps::acknowledge() {
  auto& member = any_member();
  exchange(member, ShareAcknowledgeRequest{}, draw_acknowledgements(member));
}

// The assignments are left out, because they depend on the hashes of random topic ids.
void ShareSteps::heartbeat() {
  auto& member = any_member();
  ShareGroupHeartbeatRequest request{
      member.group, member.id,
      session_.once_in(10) ? -1 : member.epoch + (session_.once_in(10) ? 3 : 0)};
  if (member.epoch == 0 ? !session_.once_in(10) : session_.once_in(5))
    request.subscribed_topic_names = {"a"};
  const auto asked =
      session_.send(session_.once_in(25) ? session_.any_live()
                                         : session_.coordinator(offsets_topic, member.group),
                    request);
  auto response = session_.await<ShareGroupHeartbeatResponse>(asked);
  response.assignment.reset();
  session_.write(asked, response);
  if (response.error_code == ErrorCode::none || response.error_code == ErrorCode::unknown_member_id)
    member.epoch = std::max(response.member_epoch, 0);
}

void ShareSteps::describe() {
  const auto& group = any_member().group;
  const auto coordinator = session_.coordinator(offsets_topic, group);
  if (session_.once_in(6)) {
    session_.call(coordinator, ListGroupsRequest{});
  } else if (session_.once_in(6)) {
    session_.call(coordinator, DescribeGroupsRequest{{group}});
  } else {
    session_.call(coordinator, DescribeShareGroupOffsetsRequest{{{group}}});
  }
}

}  // namespace logquake::kafka::conformance
