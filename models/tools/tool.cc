#include "models/tools/tool.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "models/protocol/partition_limit.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

const Tool* find_tool(const std::vector<Tool>& tools, std::string_view name) {
  const auto found = std::find_if(tools.begin(), tools.end(),
                                  [name](const Tool& tool) { return tool.name == name; });
  return found == tools.end() ? nullptr : &*found;
}

template <class Named>
std::vector<std::string> names_of(const Named& all) {
  std::vector<std::string> names;
  for (const auto& each : all) names.emplace_back(each.name);
  return names;
}

/// The first line of what a tool would answer.
std::string first_line(const ToolAnswer& answer) {
  return answer.printed.substr(0, answer.printed.find('\n'));
}

/// A dash or a quote that a web page has made of the right one.
bool has_web_sign(std::string_view word) {
  for (const std::string_view sign :
       {"\xE2\x80\x93", "\xE2\x80\x94", "\xE2\x80\x9C", "\xE2\x80\x9D"}) {
    if (word.find(sign) != std::string_view::npos) return true;
  }
  return false;
}

/// "2026-12-24 18:42:39,845".
std::string log_time(WallTime now) {
  using std::chrono::milliseconds;
  const milliseconds since_epoch(unix_milliseconds(now));
  const auto day = std::chrono::floor<std::chrono::days>(since_epoch);
  const std::chrono::year_month_day date{std::chrono::sys_days(day)};
  const auto of_day = (since_epoch - day).count();
  return format("{:04}-{:02}-{:02} {:02}:{:02}:{:02},{:03}", static_cast<int>(date.year()),
                static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                of_day / 3'600'000, of_day / 60'000 % 60, of_day / 1000 % 60, of_day % 1000);
}

}  // namespace

void ToolRun::log(std::string_view level, std::string_view message, std::string_view logger) {
  print(format("[{}] {} {} ({})", log_time(terminal.node.wall_clock()), level, message, logger));
}

Config ToolRun::client(std::string_view client_id, std::string_view option) const {
  return {{"bootstrap.servers", terminal.servers(arguments.value_or(option, ""))},
          {"client.id", std::string(client_id)}};
}

Admin ToolRun::admin() const {
  auto admin = Admin::create(terminal.node, client("adminclient-1"));
  LOGQUAKE_CHECK(admin.ok(), "the terminal names servers that there are");
  return std::move(*admin);
}

std::string ToolRun::file(std::string_view option) const {
  const auto found = command.files.find(arguments.value_or(option, ""));
  return found == command.files.end() ? std::string() : found->second;
}

std::vector<Tool> all_tools() {
  return {topics_tool(),          console_producer_tool(), console_consumer_tool(),
          consumer_groups_tool(), configs_tool(),          leader_election_tool(),
          reassign_tool(),        delete_records_tool(),   metadata_quorum_tool()};
}

std::vector<ToolRemark> remarks_on(const TypedCommand& command) {
  if (command.tool.empty()) return {};
  const auto tools = all_tools();
  const auto* tool = find_tool(tools, command.tool);
  if (tool == nullptr) {
    return {
        {command.offset,
         Phrase("there is no {} here{}", command.tool, suggested(command.tool, names_of(tools))),
         true}};
  }
  std::vector<ToolRemark> remarks;
  for (const auto& word : command.words) {
    if (tool->name == "kafka-metadata-quorum" &&
        (word.text == "add-controller" || word.text == "remove-controller"))
      return {{word.offset,
               Phrase("{} {} is not modelled: use the action {}", tool->name, word.text, word.text),
               true}};
    if (has_web_sign(word.text)) {
      remarks.push_back(
          {word.offset,
           format("\"{}\" has a typographic dash or quote: write a plain - or \"", word.text)});
    }
  }
  const auto arguments = ToolArguments::read(tool->options, command.words);
  for (const auto& option : tool->options) {
    if (!option.is_modelled && arguments.has(option.name)) {
      remarks.push_back({arguments.offset_of(option.name),
                         Phrase("{} --{} is not modelled", tool->name, option.name), true});
    }
  }
  for (const std::string_view option : {"offset-json-file", "reassignment-json-file"}) {
    const auto name = arguments.value(option);
    if (name && !command.files.contains(*name)) {
      remarks.push_back({arguments.offset_of(option), no_such_file(*name), true});
    }
  }
  if (const auto count = parse_number<std::int64_t>(arguments.value_or("partitions", ""));
      count > partition_limit) {
    remarks.push_back(
        {arguments.offset_of("partitions"),
         Phrase("--partitions: expected at most {}, found {}", partition_limit, *count), true});
  }
  if (const auto& error = arguments.error()) {
    const auto meant = error->unknown_option.empty()
                           ? std::string()
                           : suggestion(error->unknown_option, names_of(tool->options), 0);
    remarks.push_back(
        {error->offset, format("{} will refuse this: {}{}", tool->name, error->message, meant)});
  } else if (const auto refusal = tool->refusal(arguments)) {
    remarks.push_back(
        {command.offset, format("{} will refuse this: {}", tool->name, first_line(*refusal))});
  }
  return remarks;
}

ToolAnswer run_tool(const TypedCommand& command, const Terminal& terminal) {
  const auto tools = all_tools();
  const auto* tool = find_tool(tools, command.tool);
  if (tool == nullptr) return {format("{}: command not found\n", command.tool), 127};
  const auto arguments = ToolArguments::read(tool->options, command.words);
  if (arguments.error()) return tool->complaint(*arguments.error());
  if (auto refusal = tool->refusal(arguments)) return std::move(*refusal);
  ToolRun run{command, arguments, terminal};
  tool->work(run);
  return std::move(run.answer);
}

}  // namespace logquake::kafka::tools
