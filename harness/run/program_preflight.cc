#include "harness/run/program_preflight.h"

#include <algorithm>
#include <map>
#include <set>

#include "harness/document/document_secrets.h"
#include "harness/document/patterns.h"
#include "harness/programs/real_host.h"
#include "harness/run/database_servers.h"
#include "harness/run/real_code.h"
#include "harness/run/replay_command.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::string word_of_value(const Value& value) {
  return value.is(Value::Kind::text) ? value.text() : canonical_text(value);
}

/// The machine has the program's name.
ProgramLaunch launch_of_table(const Value& table) {
  ProgramLaunch launch;
  if (const auto* name = table.find("name")) launch.machine = name->text();
  if (const auto* directory = table.find("directory")) launch.directory = directory->text();
  if (const auto* workdir = table.find("workdir")) launch.workdir = workdir->text();
  if (const auto* mounts = table.find("mounts")) {
    for (const auto& [inside, place, source] : mounts->entries())
      launch.mounts[inside] = source.text();
  }
  if (const auto* command = table.find("command")) {
    for (const auto& word : command->elements()) launch.command.push_back(word_of_value(word));
  }
  if (const auto* image = table.find("image")) launch.image = image->text();
  if (const auto* entrypoint = table.find("entrypoint")) {
    auto& words = launch.entrypoint.emplace();
    for (const auto& word : entrypoint->elements()) words.push_back(word_of_value(word));
  }
  if (const auto* environment = table.find("env")) {
    for (const auto& [name, place, value] : environment->entries())
      launch.environment[name] = word_of_value(value);
  }
  return launch;
}

std::map<std::string, DatabaseSoftware> real_databases_of(const Value& document) {
  return has_real_databases(document) ? database_software(document)
                                      : std::map<std::string, DatabaseSoftware>();
}

std::string database_problem(const std::string& node, const DatabaseSoftware& server) {
  if (auto missing = server.missing_package(); !missing.empty()) return missing;
  return launch_problem({.machine = node,
                         .command = {"/bin/sh"},
                         .directory = "/",
                         .image = server.image,
                         .entrypoint = std::vector<std::string>()});
}

ProgramLaunch of_first_copy(ProgramLaunch launch) {
  launch.machine += "-1";
  const std::map<std::string, std::string> values{{"{machine}", launch.machine}, {"{copy}", "1"}};
  const auto fill = [&values](std::string& word) {
    for (const auto& [mark, value] : values) {
      for (auto at = word.find(mark); at != std::string::npos;
           at = word.find(mark, at + value.size()))
        word.replace(at, mark.size(), value);
    }
  };
  std::ranges::for_each(launch.command, fill);
  if (launch.entrypoint) std::ranges::for_each(*launch.entrypoint, fill);
  return launch;
}

/// The shell commands of the inputs of `effects`, and of their preparations.
void add_input_commands(const Value& table, std::vector<std::string>& commands) {
  if (const auto* command = table.find("command")) commands.push_back(command->text());
  for (const auto& entry : table.entries()) {
    if (entry.key == "input" || entry.key == "prepare") add_input_commands(entry.value, commands);
  }
  for (const auto& element : table.elements()) add_input_commands(element, commands);
}

}  // namespace

std::string programs_refusal(const Scenario& scenario, std::string_view opt_in) {
  const auto secrets = secrets_of(scenario.document);
  auto text = format("{} runs programs on this computer, which needs {}:\n",
                     report::readable(scenario.asked_for), opt_in);
  for (const auto& table : program_tables(scenario.document)) {
    const auto launch = launch_of_table(table);
    auto line = format("  {}:", launch.machine);
    // Variables such as LD_PRELOAD decide what runs, too.
    for (const auto& [name, value] : launch.environment)
      line += format(" {}={}", name, shell_quoted(secrets.hide(value)));
    if (!launch.image.empty()) line += format(" (image {})", launch.image);
    for (const auto& word : launch.entrypoint.value_or(std::vector<std::string>()))
      line += " " + shell_quoted(secrets.hide(word));
    for (const auto& word : launch.command) line += " " + shell_quoted(secrets.hide(word));
    if (launch.image.empty() && !launch.directory.empty())
      line += format("  (in {})", launch.directory);
    for (const auto& [inside, source] : launch.mounts)
      line += format("  ({} is {})", inside, source);
    text += report::readable(secrets.hide(line)) + "\n";
  }
  std::vector<std::string> commands;
  if (const auto* effects = scenario.document.find("effects"))
    add_input_commands(*effects, commands);
  for (const auto& command : commands) {
    // Word by word, or the mask of PASSWORD=x would cover what runs after it.
    std::string shown;
    for (const auto& word : config::all_matches(report::readable(command), R"(\s*\S+)"))
      shown += secrets.hide(word.groups[0]);
    text += format("  effects: sh -c {}\n", shell_quoted(shown));
  }
  for (const auto& [node, server] : real_databases_of(scenario.document))
    text +=
        report::readable(format(
            "  {}: the real {} of {}, with the scenario's settings and scripts", node,
            server.title(), server.image.empty() ? "this computer" : "the image " + server.image)) +
        "\n";
  if (runs_real_code(scenario.document, "cluster"))
    text += "  cluster: the real Kafka brokers that `logquake setup` installed\n";
  if (has_real_clients(scenario.document))
    text += "  workload: the real client libraries that `logquake setup` installed\n";
  if (runs_real_code(scenario.document, "connect")) {
    text += "  connect: the real workers and connectors that `logquake setup` installed\n";
    if (const auto* plugins = scenario.document.find("connect")->find("plugins")) {
      for (const auto& folder : plugins->elements())
        text += report::readable("  connect: the plugins in " + word_of_value(folder)) + "\n";
    }
  }
  return text +
         "Allow only commands that you trust: the simulation is no sandbox against hostile code.";
}

Problems find_launch_problems(const Scenario& scenario, const std::string& file) {
  const auto secrets = secrets_of(scenario.document);
  const auto shown = [&secrets](const std::string& text) {
    return report::readable(secrets.hide(text));
  };
  Problems problems(file.empty() ? scenario.asked_for : file);
  std::set<std::string> seen;  // what the computer lacks, it lacks for every program
  for (const auto& table : program_tables(scenario.document)) {
    const auto launch = launch_of_table(table);
    const auto problem = launch_problem(of_first_copy(launch));
    if (problem.empty() || !seen.insert(problem).second) continue;
    const auto* key = table.find(launch.image.empty() ? "command" : "image");
    problems.add(key != nullptr ? key->place : table.place,
                 shown(format("program {}: {}", launch.machine, problem)),
                 {ProblemCause::Kind::cannot_launch, launch.machine, shown(problem)});
  }
  for (const auto& [node, server] : real_databases_of(scenario.document)) {
    if (const auto problem = database_problem(node, server);
        !problem.empty() && seen.insert(problem).second)
      problems.add(server.place, report::readable(problem),
                   {server.missing_package().empty() ? ProblemCause::Kind::other
                                                     : ProblemCause::Kind::missing_package});
  }
  const auto* real_code = real_code_of(*scenario.catalog);
  if (has_real_servers(scenario.document) && real_code != nullptr) {
    const auto* table = runs_real_code(scenario.document, "cluster") ? "cluster" : "connect";
    if (const auto problem = real_code->problem(scenario.document); !problem.empty())
      problems.add(runtime_of(scenario.document, table)->place, problem);
  }
  for (const auto* table : real_client_tables(scenario.document)) {
    const auto problem =
        real_code == nullptr ? "" : real_code->client_problem(scenario.document, *table);
    if (!problem.empty() && seen.insert(problem).second)
      problems.add(table->find("runtime")->place, report::readable(problem));
  }
  return problems;
}

std::string launch_problems(const Scenario& scenario, const std::string& file) {
  return find_launch_problems(scenario, file).to_text();
}

}  // namespace logquake::scenario
