// kafka-reassign-partitions. Source: org.apache.kafka.tools.reassign.ReassignPartitionsCommand of
// Kafka 3.7.0.
#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "models/tools/complaints.h"
#include "models/tools/partition_file.h"
#include "models/tools/tool.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

using Takes = ToolOption::Takes;

constexpr auto reassign_options = std::to_array<ToolOption>({
    {"additional", Takes::nothing, false},
    {"bootstrap-server"},
    {"broker-list", Takes::value, false},
    {"cancel", Takes::nothing},
    {"command-config", Takes::value, false},
    {"disable-rack-aware", Takes::nothing, false},
    {"execute", Takes::nothing},
    {"generate", Takes::nothing, false},
    {"help", Takes::nothing},
    {"list", Takes::nothing},
    {"preserve-throttles", Takes::nothing},
    {"reassignment-json-file"},
    {"replica-alter-log-dirs-throttle", Takes::value, false},
    {"throttle", Takes::value, false},
    {"timeout"},
    {"topics-to-move-json-file", Takes::value, false},
    {"verify", Takes::nothing},
    {"version", Takes::nothing},
});
constexpr std::array<std::string_view, 5> reassign_actions{"generate", "execute", "verify",
                                                           "cancel", "list"};

ToolAnswer reassign_complaint(const OptionError& error) {
  return {format("Error: {0}\n{1}: {0}\n\n", error.message, error.exception), 1};
}

std::optional<ToolAnswer> reassign_refusal(const ToolArguments& arguments) {
  if (arguments.has("help"))
    return with_help("This tool helps to move topic partitions between replicas.");
  if (arguments.has("version")) return ToolAnswer{"3.7.0\n", 0};
  if (arguments.count(reassign_actions) != 1) {
    return with_help(
        "Command must include exactly one action: --generate, --execute, --verify, --cancel, "
        "--list");
  }
  if (auto missing = missing_option(arguments, {"bootstrap-server"})) return missing;
  if (arguments.has("list")) return std::nullopt;
  return missing_option(arguments, {"reassignment-json-file"});
}

std::string names(const std::vector<BrokerId>& brokers) {
  std::vector<std::string> ids;
  for (const auto broker : brokers) ids.push_back(format("{}", broker));
  return joined(ids, ",");
}

class ReassignTool {
 public:
  explicit ReassignTool(ToolRun& run) : run_(run), admin_(run.admin()) {}

  void work() {
    const auto moving = admin_.list_reassignments();
    if (!moving) return fail(exception_of(moving.error().code), moving.error().message);
    moving_ = *moving;
    if (run_.arguments.has("list")) return list();
    auto wanted = partitions_in(run_.file("reassignment-json-file"));
    if (!wanted) {
      return fail("org.apache.kafka.server.common.AdminOperationException",
                  "The input string is not a valid JSON");
    }
    wanted_ = std::move(*wanted);
    if (run_.arguments.has("execute")) return execute();
    if (run_.arguments.has("verify")) return verify();
    cancel();
  }

 private:
  void fail(std::string_view exception, std::string_view message) {
    run_.answer.printed += format("Error: {0}\n{1}: {0}\n\n", message, exception);
    run_.answer.exit_code = 1;
  }

  void list() {
    run_.print(moving_.empty() ? "No partition reassignments found."
                               : "Current partition reassignments:");
    for (const auto& move : moving_) {
      auto line = format("{}: replicas: {}.", move.partition, names(move.replicas));
      if (!move.adding.empty()) line += format(" adding: {}.", names(move.adding));
      if (!move.removing.empty()) line += format(" removing: {}.", names(move.removing));
      run_.print(line);
    }
  }

  /// Where the partition is now.
  Outcome<std::vector<BrokerId>> replicas_of(const TopicPartition& partition) {
    const auto topic = admin_.describe_topic(partition.topic);
    if (!topic) return topic.error();
    for (const auto& each : topic->partitions) {
      if (each.index == partition.partition) return each.replicas;
    }
    return Error{ErrorCode::unknown_topic_or_partition, to_string(partition)};
  }

  void execute() {
    std::vector<ListedPartition> current;
    std::vector<std::string> begun;
    for (const auto& each : wanted_) {
      const auto replicas = replicas_of(each.partition);
      if (!replicas) {
        return fail("java.util.concurrent.ExecutionException",
                    format("{}: {}", exception_of(replicas.error().code),
                           usual_message(replicas.error().code)));
      }
      current.push_back({each.partition, std::nullopt, *replicas});
    }
    run_.print(
        format("Current partition replica assignment\n\n{}\n\nSave this to use as the "
               "--reassignment-json-file option during rollback",
               assignment_json(current)));
    std::string errors;
    for (const auto& each : wanted_) {
      const auto done = admin_.reassign(each.partition, each.replicas);
      if (done) {
        begun.push_back(to_string(each.partition));
      } else {
        errors += format("\n{}: {}", each.partition, done.error().message);
      }
    }
    if (!errors.empty()) {
      return fail("org.apache.kafka.tools.TerseException",
                  "Error reassigning partition(s):" + errors);
    }
    run_.print(format("Successfully started partition reassignment{} for {}",
                      begun.size() == 1 ? "" : "s", joined(begun, ",")));
  }

  bool is_moving(const TopicPartition& partition) const {
    return std::any_of(moving_.begin(), moving_.end(),
                       [&](const auto& move) { return move.partition == partition; });
  }

  void verify() {
    run_.print("Status of partition reassignment:");
    bool is_over = true;
    for (const auto& [partition, offset, replicas] : wanted_) {
      const auto now = replicas_of(partition);
      const bool moves = is_moving(partition);
      is_over = is_over && !moves;
      if (moves) {
        run_.print(format("Reassignment of partition {} is still in progress.", partition));
      } else if (now && *now == replicas) {
        run_.print(format("Reassignment of partition {} is completed.", partition));
      } else {
        run_.print(
            format("There is no active reassignment of partition {}, but replica set is {} "
                   "rather than {}.",
                   partition, now ? names(*now) : "", names(replicas)));
      }
    }
    if (!is_over || run_.arguments.has("preserve-throttles")) return;
    run_.print("");
    clear_throttles();
  }

  void cancel() {
    std::vector<std::string> cancelled;
    for (const auto& each : wanted_) {
      if (is_moving(each.partition) && admin_.reassign(each.partition, std::nullopt))
        cancelled.push_back(to_string(each.partition));
    }
    run_.print(cancelled.empty()
                   ? "None of the specified partition reassignments are active."
                   : format("Successfully cancelled partition reassignment{} for: {}",
                            cancelled.size() == 1 ? "" : "s", joined(cancelled, ",")));
    run_.answer.printed += "None of the specified partition moves are active.";
    if (!run_.arguments.has("preserve-throttles")) clear_throttles();
  }

  // There are none, but the tool says so.
  void clear_throttles() {
    const auto brokers = admin_.brokers();
    std::set<std::string> topics;
    for (const auto& each : wanted_) topics.insert(each.partition.topic);
    run_.print(format("Clearing broker-level throttles on broker{} {}",
                      brokers && brokers->size() == 1 ? "" : "s", brokers ? names(*brokers) : ""));
    run_.print(format("Clearing topic-level throttles on topic{} {}", topics.size() == 1 ? "" : "s",
                      joined({topics.begin(), topics.end()}, ",")));
  }

  ToolRun& run_;
  Admin admin_;
  std::vector<MovingPartition> moving_;
  std::vector<ListedPartition> wanted_;
};

}  // namespace

Tool reassign_tool() {
  return {"kafka-reassign-partitions", reassign_options, reassign_complaint, reassign_refusal,
          [](ToolRun& run) { ReassignTool(run).work(); }};
}

}  // namespace logquake::kafka::tools
