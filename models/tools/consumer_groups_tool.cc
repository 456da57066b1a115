// kafka-consumer-groups. Source: kafka.admin.ConsumerGroupCommand of Kafka 3.7.0.
#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "models/protocol/consumer_protocol.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/list_offsets.h"
#include "models/tools/complaints.h"
#include "models/tools/offset_reset.h"
#include "models/tools/printed_tables.h"
#include "models/tools/tool.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

using Takes = ToolOption::Takes;
using Rows = std::vector<std::vector<std::string>>;

constexpr auto groups_options = std::to_array<ToolOption>({
    {"all-groups", Takes::nothing},
    {"all-topics", Takes::nothing},
    {"bootstrap-server"},
    {"by-duration"},
    {"command-config", Takes::value, false},
    {"delete", Takes::nothing},
    {"delete-offsets", Takes::nothing},
    {"describe", Takes::nothing},
    {"dry-run", Takes::nothing},
    {"execute", Takes::nothing},
    {"export", Takes::nothing, false},
    {"from-file", Takes::value, false},
    {"group"},
    {"help", Takes::nothing},
    {"list", Takes::nothing},
    {"members", Takes::nothing},
    {"offsets", Takes::nothing},
    {"reset-offsets", Takes::nothing},
    {"shift-by"},
    {"state", Takes::perhaps_value},
    {"timeout"},
    {"to-current", Takes::nothing},
    {"to-datetime"},
    {"to-earliest", Takes::nothing},
    {"to-latest", Takes::nothing},
    {"to-offset"},
    {"topic"},
    {"verbose", Takes::nothing},
    {"version", Takes::nothing},
});
constexpr std::array<std::string_view, 5> groups_actions{"list", "describe", "delete",
                                                         "reset-offsets", "delete-offsets"};

std::optional<ToolAnswer> reset_refusal(const ToolArguments& arguments) {
  if (arguments.has("execute") && arguments.has("dry-run"))
    return with_help("Option [reset-offsets] only accepts one of [execute] and [dry-run]");
  const auto ways = reset_options();
  for (const auto way : ways) {
    for (const auto other : ways) {
      if (way == other) continue;
      if (auto refusal = clash(arguments, way, {other})) return refusal;
    }
  }
  if (!arguments.has("topic") && !arguments.has("all-topics"))
    return with_help("One of the reset scopes should be defined: --all-topics, --topic.");
  if (arguments.count(ways) > 0) return std::nullopt;
  return with_help(
      "Option '[reset-offsets]' requires one of the following scenarios: HashSet([by-duration], "
      "[to-offset], [from-file], [to-datetime], [to-earliest], [to-current], [shift-by], "
      "[to-latest])");
}

std::optional<ToolAnswer> groups_refusal(const ToolArguments& arguments) {
  if (arguments.has("help"))
    return with_help(
        "This tool helps to list all consumer groups, describe a consumer group, "
        "delete consumer group info, or reset consumer group offsets.");
  if (arguments.has("version")) return ToolAnswer{"3.7.0\n", 0};
  if (auto missing = missing_option(arguments, {"bootstrap-server"})) return missing;
  const bool has_group = arguments.has("group") || arguments.has("all-groups");
  for (const std::string_view action : {"describe", "delete", "reset-offsets"}) {
    if (arguments.has(action) && !has_group) {
      return with_help(
          format("Option [{}] takes one of these options: [group], [all-groups]", action));
    }
  }
  if (arguments.has("delete-offsets") && !(arguments.has("group") && arguments.has("topic")))
    return with_help("Option [delete-offsets] takes the following options: [topic], [group]");
  if (auto refusal = clash(arguments, "group", {"list"})) return refusal;
  if (arguments.count(groups_actions) != 1) {
    return with_help(
        "Command must include exactly one action: --list, --describe, --delete, --reset-offsets, "
        "--delete-offsets");
  }
  return arguments.has("reset-offsets") ? reset_refusal(arguments) : std::nullopt;
}

/// As `%-15s` at the end of a line.
std::string wide(std::string text, std::size_t width) {
  text.resize(std::max(text.size(), width), ' ');
  return text;
}

class ConsumerGroupsTool {
 public:
  explicit ConsumerGroupsTool(ToolRun& run)
      : run_(run), arguments_(run.arguments), admin_(run.admin()) {}

  void work() {
    if (arguments_.has("list")) return list();
    if (arguments_.has("delete")) return remove();
    if (arguments_.has("delete-offsets")) return remove_offsets();
    const bool resets = arguments_.has("reset-offsets");
    if (resets && !arguments_.has("execute") && !arguments_.has("dry-run")) {
      run_.print(
          "WARN: No action will be performed as the --execute option is missing.In a future major "
          "release, the default behavior of this command will be to prompt the user before "
          "executing the reset rather than doing a dry run. You should add the --dry-run option "
          "explicitly if you are scripting this command and want to keep the current default "
          "behavior without prompting.");
    }
    const auto groups = wanted_groups();
    if (!groups) return fail(groups.error(), "listConsumerGroups");
    if (resets) return reset(*groups);
    for (const auto& group : *groups) {
      if (!describe(group)) return;
    }
  }

 private:
  void error(std::string_view message) { run_.print(format("\nError: {}", message)); }
  void fail(const Error& failure, std::string_view call) {
    const auto told = as_java_tells(failure, call);
    const bool is_of_options = told.code == ErrorCode::invalid_request;
    const auto message =
        is_of_options ? told.message : format("{}: {}", exception_of(told.code), message_of(told));
    error(format("Executing consumer group command failed due to {}", message));
    run_.print((is_of_options ? "joptsimple.OptionArgumentConversionException: "
                              : "java.util.concurrent.ExecutionException: ") +
               message);
  }
  static std::string message_of(const Error& error) {
    return error.code == ErrorCode::request_timed_out ? error.message
                                                      : std::string(usual_message(error.code));
  }

  Outcome<std::vector<std::string>> wanted_groups() {
    if (!arguments_.has("all-groups")) return arguments_.values("group");
    const auto listed = admin_.list_groups();
    if (!listed) return listed.error();
    std::vector<std::string> groups;
    for (const auto& group : *listed) groups.push_back(group.group_id);
    std::sort(groups.begin(), groups.end());
    return groups;
  }

  void list() {
    const auto groups = admin_.list_groups();
    if (!groups) return fail(groups.error(), "listConsumerGroups");
    const auto wanted = lower_case(arguments_.value_or("state", ""));
    Rows rows{{"GROUP", "STATE"}};
    for (const auto& group : *groups) {
      if (wanted.empty() || (wanted + ",").find(lower_case(group.group_state) + ",") != wanted.npos)
        rows.push_back({group.group_id, group.group_state});
    }
    if (arguments_.has("state")) {
      run_.answer.printed += in_columns(rows, {15, 0});
      return;
    }
    for (std::size_t row = 1; row < rows.size(); ++row) run_.print(rows[row][0]);
  }

  /// Whether the tool goes on.
  bool describe(const std::string& group) {
    const auto described = admin_.describe_group(group);
    if (!described) {
      fail(described.error(), "describeGroups(api=DESCRIBE_GROUPS)");
      return false;
    }
    const auto& state = described->group_state;
    if (state == "Dead") {
      error(format("Consumer group '{}' does not exist.", group));
      return true;
    }
    if (state == "Empty") run_.print(format("\nConsumer group '{}' has no active members.", group));
    if (state.ends_with("Rebalance") || state == "Assigning" || state == "Reconciling")
      run_.print(format("\nWarning: Consumer group '{}' is rebalancing.", group));
    if (arguments_.has("state")) {
      describe_state(*described);
    } else if (arguments_.has("members")) {
      describe_members(*described);
    } else {
      describe_offsets(*described);
    }
    return true;
  }

  void print_table(const Rows& rows, std::vector<std::size_t> widths) {
    run_.answer.printed += "\n" + in_columns(rows, std::move(widths));
  }

  void describe_state(const DescribedGroup& group) {
    const auto coordinator = admin_.coordinator_of(group.group_id);
    if (!coordinator) return fail(coordinator.error(), "findCoordinator");
    print_table({{"GROUP", "COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS"},
                 {group.group_id,
                  format("{}:{} ({})", coordinator->host, coordinator->port, coordinator->node_id),
                  group.protocol_data, group.group_state, format("{}", group.members.size())}},
                {25, 25, 20, 15, 0});
  }

  static std::vector<TopicPartition> partitions_of(const DescribedGroupMember& member) {
    const auto assignment = decode_assignment(member.member_assignment);
    return assignment ? assignment->partitions : std::vector<TopicPartition>{};
  }
  static std::string host_of(const DescribedGroupMember& member) {
    return member.client_host.starts_with('/') ? member.client_host : "/" + member.client_host;
  }

  void describe_members(const DescribedGroup& group) {
    if (group.members.empty()) return;
    const bool is_verbose = arguments_.has("verbose");
    Rows rows{{"GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS"}};
    if (is_verbose) rows[0].emplace_back("ASSIGNMENT");
    for (const auto& member : group.members) {
      const auto partitions = partitions_of(member);
      rows.push_back({group.group_id, member.member_id, host_of(member), member.client_id,
                      format("{}", partitions.size())});
      if (!is_verbose) continue;
      std::map<std::string, std::vector<std::string>> topics;
      for (const auto& [topic, partition] : partitions)
        topics[topic].push_back(format("{}", partition));
      std::vector<std::string> texts;
      for (const auto& [topic, numbers] : topics)
        texts.push_back(format("{}({})", topic, joined(numbers, ",")));
      rows.back().push_back(texts.empty() ? "-" : joined(texts));
    }
    print_table(rows, {15, 15, 15, 15, 15, 0});
  }

  void describe_offsets(const DescribedGroup& group) {
    const auto committed = admin_.group_offsets(group.group_id);
    if (!committed) return fail(committed.error(), "listConsumerGroupOffsets");
    std::map<TopicPartition, const DescribedGroupMember*> readers;
    for (const auto& [partition, offset] : *committed) readers[partition] = nullptr;
    for (const auto& member : group.members) {
      for (const auto& partition : partitions_of(member)) readers[partition] = &member;
    }
    if (readers.empty()) return;
    Rows rows{{"GROUP", "TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG",
               "CONSUMER-ID", "HOST", "CLIENT-ID"}};
    for (const auto& [partition, member] : readers) {
      const auto at = committed->find(partition);
      const auto end = admin_.offset_at(partition, latest_timestamp);
      const bool has_offset = at != committed->end();
      rows.push_back({group.group_id, partition.topic, format("{}", partition.partition),
                      has_offset ? format("{}", at->second) : "-", end ? format("{}", *end) : "-",
                      has_offset && end ? format("{}", end->value() - at->second.value()) : "-",
                      member != nullptr ? member->member_id : "-",
                      member != nullptr ? host_of(*member) : "-",
                      member != nullptr ? member->client_id : "-"});
    }
    print_table(rows, {15, 15, 10, 15, 15, 15, 15, 15, 0});
  }

  void reset(const std::vector<std::string>& groups) {
    Rows rows{{"GROUP", "TOPIC", "PARTITION", wide("NEW-OFFSET", 15)}};
    for (const auto& group : groups) {
      const auto described = admin_.describe_group(group);
      if (!described) return fail(described.error(), "describeGroups(api=DESCRIBE_GROUPS)");
      const auto& state = described->group_state;
      if (state != "Empty" && state != "Dead") {
        error(
            format("Assignments can only be reset if the group '{}' is inactive, but the current "
                   "state is {}.",
                   group, state));
        continue;
      }
      const auto offsets = reset_offsets(run_, admin_, group);
      if (offsets.is(ErrorCode::offset_not_available)) {
        run_.answer = with_help(offsets.error().message);
        return;
      }
      if (!offsets) return fail(offsets.error(), "listOffsets");
      if (arguments_.has("execute") && !offsets->empty()) {
        const auto altered = admin_.alter_group_offsets(group, *offsets);
        if (!altered) return fail(altered.error(), "alterConsumerGroupOffsets");
      }
      for (const auto& [partition, offset] : *offsets) {
        rows.push_back({group, partition.topic, format("{}", partition.partition),
                        wide(format("{}", offset), 15)});
      }
    }
    print_table(rows, {30, 30, 10, 0});
  }

  void remove() {
    const auto groups = wanted_groups();
    if (!groups) return fail(groups.error(), "listConsumerGroups");
    std::vector<std::string> deleted;
    std::vector<std::string> kept;
    for (const auto& group : *groups) {
      const auto done = admin_.delete_group(group);
      if (done) {
        deleted.push_back(format("'{}'", group));
        continue;
      }
      kept.push_back(
          format("* Group '{}' could not be deleted due to: "
                 "java.util.concurrent.ExecutionException: {}: {}",
                 group, exception_of(done.error().code), message_of(done.error())));
    }
    if (kept.empty()) {
      return run_.print(
          format("Deletion of requested consumer groups ({}) was successful.", joined(deleted)));
    }
    error("Deletion of some consumer groups failed:");
    for (const auto& line : kept) run_.print(line);
    if (!deleted.empty()) {
      run_.print(format("\nThese consumer groups were deleted successfully: {}", joined(deleted)));
    }
  }

  void remove_offsets() {
    const auto group = *arguments_.value("group");
    const auto topic = *arguments_.value("topic");
    const auto described = admin_.describe_topic(topic);
    if (!described) return fail(described.error(), "describeTopics");
    Rows rows{{"TOPIC", "PARTITION", wide("STATUS", 15)}};
    for (const auto& partition : described->partitions) {
      const auto done = admin_.delete_group_offset(group, {topic, partition.index});
      rows.push_back({topic, format("{}", partition.index),
                      wide(done ? "Successful" : "Error: " + message_of(done.error()), 15)});
    }
    run_.print(format("Request succeed for deleting offsets with topic {} group {}", topic, group));
    print_table(rows, {30, 15, 0});
  }

  ToolRun& run_;
  const ToolArguments& arguments_;
  Admin admin_;
};

}  // namespace

Tool consumer_groups_tool() {
  return {"kafka-consumer-groups", groups_options, complaint_of_java, groups_refusal,
          [](ToolRun& run) { ConsumerGroupsTool(run).work(); }};
}

}  // namespace logquake::kafka::tools
