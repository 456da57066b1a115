// Kafka's command-line tools as programs of a simulated machine: they ask the cluster with the same
// requests, and print what those of Kafka 3.7.0 print.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "models/client/admin.h"
#include "models/tools/tool_options.h"
#include "models/tools/typed_commands.h"
#include "sim/node.h"

namespace logquake::kafka::tools {

/// What came of a command. The help behind a complaint and Java's stack traces are left out.
struct ToolAnswer {
  std::string printed;  // on both streams, as a terminal shows it
  int exit_code = 0;
};

/// Who runs a tool, and where.
struct Terminal {
  sim::Node& node;
  /// `bootstrap.servers` for what a command names: "localhost:9092".
  std::function<std::string(const std::string&)> servers;
  /// Whether somebody presses Ctrl-C, asked again and again by tools that would go on for ever.
  std::function<bool()> is_interrupted;
  bool is_kafka_4 = false;  // the release that the tools come from
};

/// One tool at work.
struct ToolRun {
  const TypedCommand& command;
  const ToolArguments& arguments;
  const Terminal& terminal;
  ToolAnswer answer{};

  void print(std::string_view line) { answer.printed.append(line) += '\n'; }
  /// A line of the tool's log, which goes to the terminal too.
  void log(std::string_view level, std::string_view message, std::string_view logger);
  /// The settings of its clients: those of the tool, and the servers that `option` names.
  Config client(std::string_view client_id, std::string_view option = "bootstrap-server") const;
  Admin admin() const;
  /// What stands in the file that the option names.
  std::string file(std::string_view option) const;
};

struct Tool {
  std::string_view name;
  std::span<const ToolOption> options;
  /// How it tells that the words are none of its options.
  ToolAnswer (*complaint)(const OptionError& error);
  /// What it answers before it asks any broker, where its options do not fit together.
  std::optional<ToolAnswer> (*refusal)(const ToolArguments& arguments);
  void (*work)(ToolRun& run);
};

/// Something that a person should know before the command runs.
struct ToolRemark {
  std::size_t offset = 0;  // in the text that the command was read from
  Phrase message;
  bool is_refused = false;  // by this model; otherwise the tool itself will complain
};

std::vector<ToolRemark> remarks_on(const TypedCommand& command);
/// Blocks as long as the tool runs. Commands with a remark that refuses them are not for running.
ToolAnswer run_tool(const TypedCommand& command, const Terminal& terminal);

/// All that are modelled: "kafka-topics" ...
std::vector<Tool> all_tools();

// Each stands in a file of its own.
Tool topics_tool();
Tool console_producer_tool();
Tool console_consumer_tool();
Tool consumer_groups_tool();
Tool configs_tool();
Tool leader_election_tool();
Tool reassign_tool();
Tool delete_records_tool();
Tool metadata_quorum_tool();

}  // namespace logquake::kafka::tools
