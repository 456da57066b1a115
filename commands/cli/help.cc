#include "commands/cli/help.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "commands/cli/scenario_systems.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t help_width = 100;
constexpr std::size_t help_indent = 30;  // where CLI11 starts the descriptions

struct ExampleScenarios {
  std::string scenario;
  std::string swarm;
  bool has_kafka = false;
};

ExampleScenarios example_scenarios(const Catalog& catalog) {
  for (const auto& folder : catalog.library_folders()) {
    std::error_code ignored;
    if (catalog.find_kit("kafka") != nullptr &&
        std::filesystem::exists(folder + "/kafka-acks-1.toml", ignored))
      return {"kafka-acks-1", "replication-swarm", true};
  }
  for (const auto& scenario : catalog.library()) {
    if (system_of(scenario, catalog) != other_system) return {scenario.name, scenario.name};
  }
  return {"./mine.toml", "./mine.toml"};
}

void fill_placeholder(std::string& line, std::string_view placeholder, const std::string& value) {
  if (const auto at = line.find(placeholder); at != std::string::npos)
    line.replace(at, placeholder.size(), value);
}

struct Use {
  std::string_view title;
  std::vector<CommandExample> examples;
};

std::vector<Use> main_uses() {
  return {{"Inject faults, and shrink what fails",
           {{"list", "the scenario library"},
            {"run {scenario}", "one run, with its timeline and an HTML report"},
            {"hunt {swarm}", "100 seeds, with the failures grouped"},
            {"shrink store/latest", "reduce a failing run to its essentials"},
            {"replay store/latest", "repeat the last run exactly"}}},
          {"Test your own pipeline and code, also in CI",
           {{"init", "a scenario from your compose file, connectors and SQL", true},
            {"advise logquake.toml", "the settings that lose data, and what to change", true},
            {"test --allow-programs", "faults at each step of your service", true},
            {"serve", "a simulated platform for your test suite, kcat and curl", true}}},
          {"Learn quorums and CDC",
           {{"lesson", "predict a failure, watch it, fix it", true},
            {"play", "the playground and the lessons in your browser", true}}}};
}

std::string help_paragraph(std::string_view text) { return report::wrapped(text, help_width, ""); }

std::string help_table(const std::vector<HelpTerm>& terms) {
  std::size_t width = 0;
  for (const auto& row : terms) width = std::max(width, row.term.size() + 4);
  std::vector<std::string> lines;
  for (const auto& row : terms) {
    lines.push_back(report::padded(format("  {}", row.term), width) +
                    report::wrapped(row.meaning, help_width - width, std::string(width, ' ')));
  }
  return joined(lines, "\n");
}

}  // namespace

std::string program_name(const Catalog& catalog) {
  return std::filesystem::path(catalog.program()).filename().string();
}

std::string program_summary(const Catalog& catalog) {
  return format("deterministic simulation testing for {}",
                catalog.find_kit("kafka") != nullptr ? "Kafka pipelines" : "distributed systems");
}

std::vector<std::string> program_description(const Catalog& catalog) {
  std::vector<std::string> kits;
  for (const auto& kit : catalog.kits()) kits.emplace_back(kit->name());
  const auto opening =
      catalog.find_kit("kafka") != nullptr
          ? format(
                "Find out whether your Kafka configuration loses or duplicates data. {} simulates "
                "brokers, clients, Kafka Connect and databases",
                program_name(catalog))
          : format("{} simulates a distributed system ({})", program_name(catalog), joined(kits));
  return {format("{} in one process, injects crashes, network partitions, disk and clock faults, "
                 "and checks invariants.",
                 opening),
          std::string("A scenario file describes the system, its workload, the faults and the "
                      "invariants. The same scenario and seed always give the same run, and every "
                      "failure is reported with the command that reproduces it.")};
}

std::vector<CommandExample> first_examples() {
  std::vector<CommandExample> all;
  for (const auto& use : main_uses()) std::ranges::copy(use.examples, std::back_inserter(all));
  return all;
}

std::vector<HelpTerm> exit_code_terms() {
  return {
      {"0",
       "passed: no invariant was violated, and no data was lost or wrong unless you allow that"},
      {"1", "a violated invariant, a dead link, a crashed run, or a required probe never reached"},
      {"2", "unknown: there is no verdict, for example after an interruption"},
      {"3", "nondeterministic: two runs with the same seed diverged"},
      {"4", "bad input: a wrong command, option or scenario file"},
      {"125", "the program itself failed, for example because it could not write its output"}};
}

std::vector<std::string> example_lines(const std::vector<CommandExample>& examples,
                                       const Catalog& catalog) {
  const auto names = example_scenarios(catalog);
  std::vector<std::string> lines;
  std::vector<std::string_view> comments;
  std::size_t width = 0;
  for (const auto& example : examples) {
    if (example.needs_kafka && !names.has_kafka) continue;
    auto& line = lines.emplace_back(format("{} {}", program_name(catalog), example.words));
    fill_placeholder(line, "{scenario}", names.scenario);
    fill_placeholder(line, "{swarm}", names.swarm);
    comments.push_back(example.comment);
    if (!example.comment.empty()) width = std::max(width, line.size());
  }
  for (std::size_t at = 0; at < lines.size(); ++at) {
    if (!comments[at].empty())
      lines[at] = format("{}  # {}", report::padded(lines[at], width), comments[at]);
  }
  return lines;
}

std::string help_column(std::string_view text) {
  return report::wrapped(text, help_width - help_indent, "");
}

std::string short_help(const Catalog& catalog) {
  auto text = format("{}: {}\n", program_name(catalog), program_summary(catalog));
  for (const auto& [title, examples] : main_uses()) {
    if (const auto lines = example_lines(examples, catalog); !lines.empty())
      text += format("\n{}:\n  {}\n", title, joined(lines, "\n  "));
  }
  return text + format(
                    "\n`{0} COMMAND --help` explains a command.\n"
                    "`{0} --help all` lists all commands and the exit codes.\n",
                    program_name(catalog));
}

std::string help_header(const Catalog& catalog) {
  auto text = format("{}: {}\n", program_name(catalog), program_summary(catalog));
  for (const auto& paragraph : program_description(catalog))
    text += format("\n{}\n", help_paragraph(paragraph));
  return text;
}

std::string help_footer(const Catalog& catalog) {
  return format("Exit codes:\n{}\n\n{}", help_table(exit_code_terms()),
                help_paragraph(format(
                    "Options can also be set in the environment: --check-determinism is "
                    "LOGQUAKE_CHECK_DETERMINISM. LOGQUAKE_LIBRARY adds a folder of scenarios. For "
                    "more, see `{0} COMMAND --help` or `{0} manual | man -l -`.",
                    program_name(catalog))));
}

std::string help_footer(const Command& command, const Catalog& catalog) {
  std::vector<std::string> parts;
  if (!command.terms.empty())
    parts.push_back(format("{}:\n{}", command.operands.front().name, help_table(command.terms)));
  if (!command.notes.empty()) parts.push_back(help_paragraph(command.notes));
  if (const auto lines = example_lines(command.examples, catalog); !lines.empty())
    parts.push_back(format("Examples:\n  {}", joined(lines, "\n  ")));
  return joined(parts, "\n\n");
}

}  // namespace logquake::scenario
