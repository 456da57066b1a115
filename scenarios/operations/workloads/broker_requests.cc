// Raw requests to a partition's leader, and those that no simulated client library sends.
#include "models/protocol/alter_configs.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/describe_cluster.h"
#include "models/protocol/describe_log_dirs.h"
#include "models/protocol/describe_quorum.h"
#include "models/protocol/describe_topic_partitions.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "models/protocol/raft_voters.h"
#include "scenarios/operations/workloads/request_script.h"

namespace logquake::scenario::operations {
namespace {

using Header = kafka::wire::BatchHeader;
using Fetch = kafka::FetchRequest;

kafka::Offset append(RequestScript& script, const kafka::ProduceRequest& request) {
  const auto response = script.step(request);
  return script.is_running() ? response.responses.at(0).partition_responses.at(0).base_offset
                             : kafka::no_offset;
}

void reject_malformed_batches(RequestScript& script) {
  auto request = script.produce({});
  script.reject("K-API-P3", "with acks=2", with(request, &kafka::ProduceRequest::acks, 2));
  script.reject("K-API-P3", "of a control batch", script.produce({.is_control = true}));
  auto& records = request.topic_data[0].partition_data[0].records;
  Bytes bytes(records.view().begin(), records.view().end());
  records = records.slice(0, records.size() - 1);
  script.reject("K-API-P3", "of a truncated batch", request);
  bytes[bytes.size() - 2] = {};  // in the value
  records = kafka::RecordData(std::move(bytes));
  script.reject("K-API-P3", "with a wrong checksum", request);
}

Fetch fetch_at(const std::string& topic, kafka::LeaderEpoch epoch, kafka::Offset offset) {
  const kafka::FetchPartition partition{
      .current_leader_epoch = epoch, .fetch_offset = offset, .partition_max_bytes = 200};
  return {.topics = {{topic, {partition}}}};
}

void reject_leader_epoch(RequestScript& script, std::string_view flaw, kafka::LeaderEpoch epoch,
                         kafka::Offset offset) {
  const auto& topic = script.caller.plan.topic;
  script.reject("K-REP-11", flaw, fetch_at(topic, epoch, offset));
  script.reject(
      "K-API-2b", flaw,
      kafka::ListOffsetsRequest{.topics = {{topic, {{0, epoch, kafka::latest_timestamp}}}}});
  script.reject("K-API-23", flaw,
                kafka::OffsetForLeaderEpochRequest{.topics = {{topic, {{0, epoch, epoch}}}}});
}

}  // namespace

void produce_script(RequestScript& script) {
  script.to_leader();
  reject_malformed_batches(script);
  const auto given = script.step(kafka::InitProducerIdRequest{});
  const Header header{
      .producer_id = given.producer_id, .producer_epoch = given.producer_epoch, .base_sequence = 0};
  const auto first = script.produce(header);
  const auto offset = append(script, first);
  append(script, script.produce(with(header, &Header::base_sequence, 1)));
  const auto again = append(script, first);
  script.expect(again == offset, "K-LOG-41", "a repeated batch gets its first offset");
  script.reject("K-LOG-43", "after a gap in the sequence",
                script.produce(with(header, &Header::base_sequence, 3)));
  const auto bumped = with(header, &Header::producer_epoch, kafka::ProducerEpoch(1));
  script.reject("K-LOG-43", "of a new epoch that does not start at sequence 0",
                script.produce(with(bumped, &Header::base_sequence, 2)));
  append(script, script.produce(bumped));
  const auto sequence = script.caller.one_of({0, 1, 2});
  script.reject("K-LOG-42", "of an old producer epoch",
                script.produce(with(header, &Header::base_sequence, sequence)));
}

void fetch_script(RequestScript& script) {
  const auto& topic = script.caller.plan.topic;
  const auto epoch = script.to_leader();
  const auto time = script.caller.one_of(
      {kafka::latest_timestamp, kafka::earliest_timestamp, kafka::max_timestamp_timestamp});
  const auto listed =
      script.step(kafka::ListOffsetsRequest{.topics = {{topic, {{0, epoch, time}}}}});
  if (!script.is_running()) return;
  const auto offset = std::max(listed.topics.at(0).partitions.at(0).offset, kafka::Offset(0));
  script.step(kafka::OffsetForLeaderEpochRequest{.topics = {{topic, {{0, epoch, epoch}}}}});
  reject_leader_epoch(script, "with a future leader epoch", epoch + 1000, offset);
  if (epoch > kafka::LeaderEpoch(0))
    reject_leader_epoch(script, "with an old leader epoch", kafka::LeaderEpoch(0), offset);
  script.reject("K-API-1f", "beyond the log's end", fetch_at(topic, epoch, offset + 1'000'000'000));
  script.reject("K-API-1f", "before the log's start", fetch_at(topic, epoch, kafka::Offset(-5)));

  auto fetch = with(fetch_at(topic, epoch, offset), &Fetch::session_epoch, 0);
  fetch.session_id = script.step(fetch).session_id;
  script.reject("K-API-1b", "with a wrong session epoch", with(fetch, &Fetch::session_epoch, 5));
  script.step(with(fetch, &Fetch::session_epoch, -1));
  script.reject("K-API-1b", "in a closed session", with(fetch, &Fetch::session_epoch, 1));
}

void describe_script(RequestScript& script) {
  const auto& release = script.caller.platform.cluster.release;
  const auto& topic = script.caller.plan.topic;
  script.to_any_broker();
  script.send(kafka::ApiVersionsRequest{});
  script.send(kafka::DescribeClusterRequest{});
  script.send(kafka::DescribeLogDirsRequest{});
  script.send(kafka::ListGroupsRequest{{"Stable"}});
  // It would replace all the topic's settings.
  script.send(kafka::AlterConfigsRequest{
      .resources = {{kafka::ConfigResourceType::topic, topic, {{"segment.ms", "20000"}}}},
      .validate_only = true});
  if (release.features.kraft)
    script.send(kafka::DescribeQuorumRequest{{{"__cluster_metadata", {{0}}}}});
  if (!release.is_kafka_4()) return;
  script.send(kafka::DescribeTopicPartitionsRequest{.response_partition_limit = 2});
  const kafka::BrokerId unknown(999);
  script.send(kafka::AddRaftVoterRequest{.timeout_ms = 500, .voter_id = unknown});
  script.send(kafka::RemoveRaftVoterRequest{.voter_id = unknown});
}

}  // namespace logquake::scenario::operations
