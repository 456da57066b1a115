// kafka-leader-election. Source: org.apache.kafka.tools.LeaderElectionCommand of Kafka 3.7.0.
#include <array>
#include <utility>

#include "models/protocol/metadata.h"
#include "models/tools/complaints.h"
#include "models/tools/tool.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

using Takes = ToolOption::Takes;

constexpr auto election_options = std::to_array<ToolOption>({
    {"admin.config", Takes::value, false},
    {"all-topic-partitions", Takes::nothing},
    {"bootstrap-server"},
    {"election-type"},
    {"help", Takes::nothing},
    {"partition"},
    {"path-to-json-file", Takes::value, false},
    {"topic"},
    {"version", Takes::nothing},
});

// All that it refuses ends without an exit code.
ToolAnswer election_complaint(const OptionError& error) {
  return {format("{0}\n{1}: {0}\n\n", error.message, error.exception), 0};
}
ToolAnswer refused_by_command(std::string_view message) {
  return {
      format("{0}\norg.apache.kafka.server.common.AdminCommandFailedException: {0}\n\n", message),
      0};
}

std::optional<ElectionType> election_type(const ToolArguments& arguments) {
  const auto type = arguments.value_or("election-type", "");
  if (type == "preferred" || type == "PREFERRED") return ElectionType::preferred;
  if (type == "unclean" || type == "UNCLEAN") return ElectionType::unclean;
  return std::nullopt;
}

std::optional<ToolAnswer> election_refusal(const ToolArguments& arguments) {
  if (arguments.has("help"))
    return with_help("This tool attempts to elect a new leader for a set of topic partitions.");
  if (arguments.has("version")) return ToolAnswer{"3.7.0\n", 0};
  std::vector<std::string> missing;
  for (const std::string option : {"bootstrap-server", "election-type"}) {
    if (!arguments.has(option)) missing.push_back(option);
  }
  if (!missing.empty()) return refused_by_command("Missing required option(s): " + joined(missing));
  if (arguments.has("topic") == arguments.has("all-topic-partitions")) {
    return refused_by_command(
        "One and only one of the following options is required: topic, all-topic-partitions, "
        "path-to-json-file");
  }
  if (arguments.has("topic") && !arguments.has("partition"))
    return refused_by_command("Missing required option(s): partition");
  if (!election_type(arguments)) {
    return election_complaint({format("Cannot parse argument '{}' of option election-type",
                                      *arguments.value("election-type")),
                               "joptsimple.OptionArgumentConversionException"});
  }
  return std::nullopt;
}

class LeaderElectionTool {
 public:
  explicit LeaderElectionTool(ToolRun& run)
      : run_(run), admin_(run.admin()), type_(*election_type(run.arguments)) {}

  void work() {
    const auto partitions = wanted();
    if (!partitions) return give_up(partitions.error());
    const auto* const type = type_ == ElectionType::preferred ? "PREFERRED" : "UNCLEAN";
    std::vector<std::string> elected;
    std::vector<std::string> kept;
    std::string errors;
    std::string suppressed;
    int failed = 0;
    for (const auto& partition : *partitions) {
      const auto done = admin_.elect_leader(type_, partition);
      if (done) {
        elected.push_back(to_string(partition));
      } else if (done.is(ErrorCode::election_not_needed)) {
        kept.push_back(to_string(partition));
      } else {
        const auto told = format("{}: {}", exception_of(done.error().code), done.error().message);
        errors += format("Error completing leader election ({}) for partition: {}: {}\n", type,
                         partition, told);
        suppressed += format("\tSuppressed: {}\n", told);
        ++failed;
      }
    }
    if (!elected.empty()) {
      run_.print(format("Successfully completed leader election ({}) for partitions {}", type,
                        joined(elected)));
    }
    // Asked for all of them, a controller passes over those that need none.
    if (!kept.empty() && run_.arguments.has("topic"))
      run_.print(format("Valid replica already elected for partitions {}", joined(kept)));
    if (failed == 0) return;
    const auto message = format("{} replica(s) could not be elected", failed);
    run_.answer.printed +=
        format("{0}{1}\norg.apache.kafka.server.common.AdminCommandFailedException: {1}\n{2}\n",
               errors, message, suppressed);
  }

 private:
  Outcome<std::vector<TopicPartition>> wanted() {
    std::vector<TopicPartition> partitions;
    if (const auto topic = run_.arguments.value("topic")) {
      const auto number = parse_number<std::int32_t>(*run_.arguments.value("partition"));
      partitions.push_back({*topic, number.value_or(-1)});
      return partitions;
    }
    const auto topics = admin_.metadata_of(std::nullopt);
    if (!topics) return topics.error();
    for (const auto& topic : *topics) {
      for (const auto& partition : topic.partitions)
        partitions.push_back({topic.name, partition.partition_index});
    }
    return partitions;
  }

  void give_up(const Error& error) {
    const auto told = as_java_tells(error, "electLeaders");
    run_.answer = refused_by_command(told.message);
  }

  ToolRun& run_;
  Admin admin_;
  ElectionType type_;
};

}  // namespace

Tool leader_election_tool() {
  return {"kafka-leader-election", election_options, election_complaint, election_refusal,
          [](ToolRun& run) { LeaderElectionTool(run).work(); }};
}

}  // namespace logquake::kafka::tools
