// kafka-metadata-quorum describe, as Kafka 4.3.1 prints it. Source: K-KR-55.
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/client/cluster_client.h"
#include "models/protocol/api_versions.h"
#include "models/protocol/describe_quorum.h"
#include "models/protocol/uuid_text.h"
#include "models/tools/complaints.h"
#include "models/tools/tool.h"
#include "sim/base/format.h"

namespace logquake::kafka::tools {

namespace {

constexpr auto quorum_options =
    std::to_array<ToolOption>({{"bootstrap-controller", ToolOption::Takes::value, false},
                               {"bootstrap-server"},
                               {"command-config", ToolOption::Takes::value, false},
                               {"human-readable", ToolOption::Takes::nothing, false},
                               {"replication", ToolOption::Takes::nothing},
                               {"status", ToolOption::Takes::nothing}});

std::optional<ToolAnswer> quorum_refusal(const ToolArguments& arguments) {
  if (!arguments.has("bootstrap-server"))
    return ToolAnswer{"One of --bootstrap-server or --bootstrap-controller is required\n", 1};
  if (arguments.has("status") != arguments.has("replication")) return std::nullopt;
  return ToolAnswer{
      "Exactly one of --status or --replication should be specified with describe sub-command\n",
      1};
}

/// The leader is the first of the voters.
void print_status(ToolRun& run, const std::string& cluster_id,
                  const DescribeQuorumResponse& response, const QuorumPartition& quorum) {
  const auto& leader = quorum.current_voters.front();
  const auto last = std::ranges::min(quorum.current_voters, {}, &QuorumReplica::log_end_offset);
  const auto list = [&response](std::vector<QuorumReplica> replicas) {
    std::ranges::stable_sort(replicas, {}, &QuorumReplica::replica_id);
    std::string text;
    for (const auto& each : replicas) {
      text += format(R"({}{{"id": {})", text.empty() ? "" : ", ", each.replica_id);
      if (!each.replica_directory_id.is_none())
        text += format(R"(, "directoryId": "{}")", base64_of(each.replica_directory_id));
      const auto node =
          std::ranges::find(response.nodes, each.replica_id, &QuorumEndpoints::node_id);
      if (node != response.nodes.end())
        text += format(R"(, "endpoints": ["CONTROLLER://{}:{}"])", node->listeners[0].host,
                       node->listeners[0].port);
      text += '}';
    }
    return "[" + text + "]";
  };
  const auto line = [&run](std::string_view name, const auto& value) {
    run.print(format("{:<24}{}", name, value));
  };
  line("ClusterId:", cluster_id);
  line("LeaderId:", quorum.leader_id);
  line("LeaderEpoch:", quorum.leader_epoch);
  line("HighWatermark:", quorum.high_watermark);
  line("MaxFollowerLag:", leader.log_end_offset - last.log_end_offset);
  line("MaxFollowerLagTimeMs:",
       last.last_caught_up_timestamp < 0
           ? -1
           : leader.last_caught_up_timestamp - last.last_caught_up_timestamp);
  line("CurrentVoters:", list(quorum.current_voters));
  line("CurrentObservers:", list(quorum.observers));
}

void print_replication(ToolRun& run, const QuorumPartition& quorum) {
  constexpr auto row = "{:<6}\t{:<22}\t{:<12}\t{:<3}\t{:<18}\t{:<21}\t{:<8}\t";
  run.print(format(row, "NodeId", "DirectoryId", "LogEndOffset", "Lag", "LastFetchTimestamp",
                   "LastCaughtUpTimestamp", "Status"));
  const auto print = [&](const QuorumReplica& each, std::string_view status) {
    run.print(format(row, each.replica_id.value(), base64_of(each.replica_directory_id),
                     each.log_end_offset,
                     quorum.current_voters.front().log_end_offset - each.log_end_offset,
                     each.last_fetch_timestamp, each.last_caught_up_timestamp, status));
  };
  for (const auto& each : quorum.current_voters)
    print(each, each.replica_id == quorum.leader_id ? "Leader" : "Follower");
  for (const auto& each : quorum.observers) print(each, "Observer");
}

Outcome<> describe_quorum(ToolRun& run) {
  const auto config = parse_admin_config(run.client("adminclient-1"));
  if (!config) return config.error();
  ClusterClient cluster(run.terminal.node, *config);
  const auto versions = cluster.call_any(ApiVersionsRequest{});
  if (versions && std::ranges::count(versions->api_keys, ApiKey::describe_quorum,
                                     &ApiVersionRange::api_key) == 0)
    return Error{ErrorCode::unsupported_version, "The broker does not support DESCRIBE_QUORUM"};
  const auto metadata = cluster.call_any(MetadataRequest{std::vector<MetadataRequestTopic>{}});
  if (!metadata) return metadata.error();
  const auto response = cluster.call_any(DescribeQuorumRequest{{{"__cluster_metadata", {{0}}}}});
  if (!response) return response.error();
  if (response->error_code != ErrorCode::none)
    return Error{response->error_code, "describeMetadataQuorum"};
  auto quorum = response->topics.front().partitions.front();
  std::stable_partition(
      quorum.current_voters.begin(), quorum.current_voters.end(),
      [&quorum](const auto& each) { return each.replica_id == quorum.leader_id; });
  if (run.arguments.has("status")) {
    print_status(run, metadata->cluster_id.value_or(""), *response, quorum);
  } else {
    print_replication(run, quorum);
  }
  return {};
}

}  // namespace

Tool metadata_quorum_tool() {
  return {"kafka-metadata-quorum", quorum_options, complaint_with_exception, quorum_refusal,
          [](ToolRun& run) {
            if (const auto done = describe_quorum(run); !done)
              run.answer = {
                  format("{}: {}\n", exception_of(done.error().code), done.error().message), 1};
          }};
}

}  // namespace logquake::kafka::tools
