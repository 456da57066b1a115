#include "scenarios/user_programs/plan/program_reader.h"

#include <filesystem>
#include <optional>
#include <set>

#include "scenarios/common/nodes.h"
#include "scenarios/user_programs/plan/program_links.h"
#include "scenarios/user_programs/plan/program_paths.h"
#include "sim/base/format.h"

namespace logquake::scenario {

namespace {

std::vector<std::string> read_command_words(TableReader& table, std::string_view key) {
  std::vector<std::string> words;
  const auto* list = table.value(key);
  for (const auto& element : one_or_many(list)) {
    if (auto word = scalar_text(element)) words.push_back(*std::move(word));
  }
  const bool is_list =
      list != nullptr && list->is(Value::Kind::list) && words.size() == list->elements().size();
  if (!is_list || (key == "command" && (words.empty() || words.front().empty())))
    table.fail(key, R"(expected a list of texts, such as ["python3", "billing.py"])");
  return words;
}

void read_command(TableReader& table, ProgramPlan& program) {
  for (const auto* key : {"command", "entrypoint"}) table.know(key);
  if (table.has("entrypoint") && !table.has("image"))
    return table.fail("entrypoint", "needs `image`; without one, write all words in `command`");
  if (table.has("entrypoint")) program.entrypoint = read_command_words(table, "entrypoint");
  if (table.has("command") || !table.has("image"))
    program.command = read_command_words(table, "command");
}

// An image's own command does not count, because a replay must decide the same without the image.
bool starts_java(const ProgramPlan& program) {
  const auto& words =
      program.entrypoint && !program.entrypoint->empty() ? *program.entrypoint : program.command;
  return !words.empty() && std::filesystem::path(words.front()).filename() == "java";
}

std::optional<std::set<std::int64_t>> read_exit_codes(TableReader& table) {
  const auto* list = table.value("exits");
  if (list == nullptr) return std::nullopt;
  std::set<std::int64_t> codes;
  for (const auto& code : one_or_many(list)) {
    if (!code.is(Value::Kind::integer) || code.integer() < 0 || code.integer() > 255)
      table.fail_expected("exits", "exit codes from 0 to 255, such as [0, 1]");
    codes.insert(code.integer());
  }
  return codes;
}

ProgramPlan read_program(TableReader& table) {
  ProgramPlan program;
  program.name = machine_name(table, "name");
  const auto copies = table.integer("copies", 1, 1, 20);
  for (int copy = 1; copy <= copies; ++copy)
    program.machines.push_back(format("{}-{}", program.name, copy));
  read_command(table, program);
  const auto directory = table.text("directory");
  program.directory = std::filesystem::absolute(directory.empty() ? "." : directory);
  program.environment = read_text_table(table, "env");
  table.know("env_file");  // has been imported into `env`
  read_program_paths(table, program);
  program.is_spared = table.boolean("spare", false);
  program.uses_snapshot = table.boolean("snapshot", starts_java(program));
  const auto restart = table.choice("restart", {"on-failure", "always", "never"}, "on-failure");
  if (restart == "always") program.restart = ProgramPlan::Restart::always;
  if (restart == "never") program.restart = ProgramPlan::Restart::never;
  program.restart_delay = table.duration("restart_delay", program.restart_delay, 10ms);
  program.restart_delay_max =
      table.duration("restart_delay_max", 8 * program.restart_delay, program.restart_delay);
  program.restart_slot = table.duration("restart_slot", program.restart_slot, 10ms);
  program.stop_grace = table.duration("stop_grace", program.stop_grace);
  program.exits = read_exit_codes(table);
  program.tolerate = table.texts("tolerate");
  if (auto events = table.table("events")) {
    for (const auto& name : events->keys()) {
      for (auto& pattern : read_line_patterns(*events, name))
        program.events.emplace(name, std::move(pattern));
    }
  }
  return program;
}

}  // namespace

std::vector<ProgramPlan> read_programs(TableReader& root, const std::vector<Door>& doors) {
  std::vector<ProgramPlan> programs;
  auto tables = root.tables("program");
  for (auto& table : tables) programs.push_back(read_program(table));
  read_program_links(tables, doors, programs);
  if (!tables.empty() && !root.has("faults") && !root.has("fault"))
    root.problems().inform(
        tables.front().place(),
        "no faults are injected: add the line [faults] to kill, pause and partition the program");
  return programs;
}

std::optional<std::string> scalar_text(const Value& value) {
  if (value.is(Value::Kind::integer)) return std::to_string(value.integer());
  if (value.is(Value::Kind::boolean)) return value.boolean() ? "true" : "false";
  if (!value.is(Value::Kind::text) || value.text().find('\0') != std::string::npos)
    return std::nullopt;
  return value.text();
}

std::vector<Value> one_or_many(const Value* value) {
  if (value == nullptr) return {};
  return value->is(Value::Kind::list) ? value->elements() : std::vector{*value};
}

std::vector<LinePattern> read_line_patterns(TableReader& table, std::string_view key) {
  std::vector<LinePattern> patterns;
  for (const auto& each : one_or_many(table.value(key))) {
    if (!each.is(Value::Kind::text)) {
      table.fail_expected(key, "a regular expression, or a list of them");
    } else if (auto regex = Regex::parse(each.text())) {
      patterns.push_back({each.text(), *std::move(regex)});
    } else {
      table.fail(key, "expected a regular expression: " + regex.error().message);
    }
  }
  return patterns;
}

std::map<std::string, std::string> read_text_table(TableReader& table, std::string_view key) {
  std::map<std::string, std::string> texts;
  auto inner = table.table(key);
  if (!inner) return texts;
  for (const auto& name : inner->keys()) {
    if (name.empty() || name.find_first_of("= \t\r\n") != std::string::npos)
      inner->fail(name, "expected a name without spaces and '='");
    if (auto text = scalar_text(*inner->value(name))) {
      texts[name] = *std::move(text);
    } else {
      inner->fail(name, "expected a text in quotes; a name with dots needs quotes too");
    }
  }
  return texts;
}

}  // namespace logquake::scenario
