#include "scenarios/platform/steps/console_steps.h"

#include <algorithm>

#include "scenarios/common/database_users.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/connect/workloads/command_workload.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "sim/base/display_width.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// The subject is a server's node. Its connection is to the database `use`, or to the server's first.
std::optional<database::ConnectionSettings> console_login(const ClientCall& step,
                                                          const KafkaPlan& plan) {
  const auto* server = server_named(plan.cluster, step.subject);
  if (server == nullptr) return std::nullopt;
  const auto* primary =
      server->primary.empty() ? server : server_named(plan.cluster, server->primary);
  if (primary == nullptr || primary->databases.empty()) return std::nullopt;
  auto login = connection_to(
      plan, database_key(plan.cluster, primary->node, primary->databases.front().name));
  if (!login) return login;
  if (primary != server) login->address = {server->node, server->port};
  if (step.options.contains("use")) login->database = step.options.at("use");
  return login;
}

ConsoleOutcome run_queries(sim::Node& node, const KafkaPlan& plan, ClientTask& task,
                           SqlSession& session) {
  std::string printed;
  session.run(node, *console_login(task.step, plan), task,
              [&](const database::ResultSet& answer) { printed += printed_result(answer); });
  task.result.is_suspect = false;  // a student sees the error, and types again
  const bool has_failed = !task.result.message.empty();
  if (has_failed) printed += task.result.message + "\n";
  node.record(CommandRan{*task.step.text, printed, has_failed ? 1 : 0});
  return {printed};
}

ConsoleOutcome run_shell(sim::Node& node, const KafkaPlan& plan, ClientTask& task) {
  const CommandWorkload terminal{.cluster = plan.cluster};
  std::string printed;
  bool has_written = false;
  for (const auto& command : kafka::tools::read_commands(*task.step.text).commands) {
    node.sleep_for(command.pause);
    if (command.tool.empty()) continue;
    const auto progress = std::make_shared<Progress>();
    printed += run_command(node, command, terminal, progress);
    if (progress->failed > 0) task.note_error(progress->trouble);
    has_written |= !command.input.empty();
  }
  if (printed.find(kafka::tools::cut_off_line) != std::string::npos)
    task.note_error(std::string(kafka::tools::cut_off_line));
  return {printed, has_written};
}

}  // namespace

Checked<void> check_console_step(const ClientCall& step, const KafkaPlan& plan) {
  if (step.verb == query_verb) {
    if (console_login(step, plan)) return {};
    return refused(Phrase("the scenario has no database server \"{}\"", step.subject));
  }
  if (step.subject != operator_node)
    return refused(Phrase("expected the node \"{}\", found \"{}\"", operator_node, step.subject));
  if (plan.cluster.brokers == 0) return refused(Phrase("the scenario has no [cluster]"));
  // Such as kafka-server-start.sh, with which every tutorial begins.
  const auto typed = kafka::tools::read_commands(*step.text);
  if (typed.commands.empty() && !typed.notices.empty())
    return refused(typed.notices.front().message);
  Problems problems("input");
  read_commands({.text = *step.text, .place = {1, 1}}, "command", plan.cluster, problems);
  if (problems.empty()) return {};
  return refused(problems.to_phrase());
}

ConsoleOutcome run_console_step(sim::Node& node, const KafkaPlan& plan, ClientTask& task,
                                SqlSession& session) {
  return task.step.verb == query_verb ? run_queries(node, plan, task, session)
                                      : run_shell(node, plan, task);
}

std::string printed_result(const database::ResultSet& result) {
  const auto rows = [](std::int64_t count) {
    return format("{} {}", count, count == 1 ? "row" : "rows");
  };
  if (!result.has_columns()) return format("Query OK, {} affected\n", rows(result.affected_rows));
  if (result.rows.empty()) return "Empty set\n";

  std::vector<std::vector<std::string>> lines(1);
  for (const auto& column : result.columns) lines.front().push_back(column.label);
  for (const auto& row : result.rows) {
    auto& cells = lines.emplace_back();
    for (const auto& value : row) cells.push_back(value.is_null() ? "NULL" : to_string(value));
  }
  std::vector<std::size_t> widths(result.columns.size());
  for (const auto& cells : lines) {
    for (std::size_t at = 0; at < cells.size(); ++at)
      widths[at] = std::max(widths[at], display_width(cells[at]));
  }
  std::string rule = "+";
  for (const auto width : widths) rule += std::string(width + 2, '-') + "+";
  std::string text = rule + "\n";
  for (const auto& cells : lines) {
    for (std::size_t at = 0; at < cells.size(); ++at)
      text += format("| {}{} ", cells[at], std::string(widths[at] - display_width(cells[at]), ' '));
    text += "|\n";
    if (&cells == &lines.front()) text += rule + "\n";
  }
  return format("{}{}\n{} in set\n", text, rule, rows(std::ssize(result.rows)));
}

}  // namespace logquake::scenario
