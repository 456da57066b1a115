#include "app/service_test/start_options.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "app/init/draft.h"
#include "app/init/given_command.h"
#include "app/init/init.h"
#include "app/service_test/test_run.h"
#include "app/service_test/test_table.h"
#include "commands/cli/commands.h"
#include "harness/document/document.h"
#include "harness/document/patterns.h"
#include "importers/variables.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

namespace fs = std::filesystem;

Error bad_option(std::string why) { return {ErrorCode::invalid_argument, std::move(why)}; }

std::string folder_of_scenario(const std::string& scenario) {
  return fs::absolute(scenario).lexically_normal().parent_path();
}

/// With paths relative to `folder`.
Result<config::ComposeCommand> compose_options(const Settings& settings,
                                               const std::string& folder) {
  config::ComposeCommand command{settings.compose_files, settings.env_files, settings.profiles};
  for (auto* paths : {&command.files, &command.env_files}) {
    for (auto& path : *paths) {
      if (!config::is_file(path))
        return bad_option(
            format("{} {}: expected a file", paths == &command.files ? "-f" : "--env-file", path));
      path = fs::absolute(path).lexically_normal().lexically_relative(
          fs::absolute(folder).lexically_normal());
    }
  }
  for (const auto& each : settings.variables) {
    const auto name = each.substr(0, each.find('='));
    if (!config::has_match(name, R"(^[A-Za-z_][\w.-]*$)"))
      return bad_option("--env: expected NAME=VALUE or NAME");
    const char* value = name == each ? std::getenv(name.c_str()) : each.c_str() + name.size() + 1;
    if (value == nullptr)
      return bad_option(format("--env {0}: your shell does not export it; write {0}=VALUE", name));
    command.variables.set({name, value});
  }
  return command;
}

Status draft_into(const std::string& path, const std::string& folder, const Settings& settings,
                  const Catalog& catalog) {
  const auto compose = compose_options(settings, folder);
  if (!compose) return compose.error();
  const auto draft =
      init::draft_programs(folder, catalog, settings.environment, {*compose, settings.program});
  if (!draft.error.empty()) return bad_option(draft.error);
  const auto& skipped = draft.programs.skipped;
  if (draft.programs.toml.empty() && !settings.program.empty())
    return bad_option(joined(skipped, "; "));
  const bool has_programs = !draft.programs.toml.empty();
  if (!replace_file(path,
                    has_programs ? draft.programs.toml + drafted_test_table() : blank_scenario()))
    return Error{ErrorCode::io_error, path + ": cannot be written"};
  if (!has_programs)
    return Error{ErrorCode::not_found,
                 format("{}: found no program that uses Kafka{}{}\nPrograms cannot connect to "
                        "RabbitMQ or another broker. If yours uses Kafka, complete {}, or add how "
                        "it starts:\n  "
                        "-- python3 app.py",
                        folder, skipped.empty() ? "" : ": ", joined(skipped, "; "), path)};
  print_error(format("Drafted {}\n", path));
  return {};
}

Value written_document(const std::string& scenario) {
  Problems ignored(scenario);
  return read_document(scenario, ignored).value_or(Value());
}

bool is_compose_service(const Value& written) {
  return std::ranges::any_of(one_or_many(written.find("env_file")),
                             [](const Value& each) { return contains(each.text(), '#'); });
}

void set_program_variables(const config::Settings& variables, Value& program) {
  for (const auto& each : variables.all)
    effects::inner_table(program, "env").set(each.name, Value::of_text(each.value));
}

}  // namespace

Result<std::string> scenario_to_test(const Settings& settings, const Catalog& catalog) {
  const auto folder = settings.subject.empty() ? "." : settings.subject;
  if (std::error_code ignored; !fs::is_directory(folder, ignored))
    return is_there(folder) ? Result<std::string>(folder)
                            : Error{ErrorCode::not_found,
                                    folder + ": expected a project's folder or a scenario file"};
  const auto name = settings.program.empty() ? "programs" : init::name_of_command(settings.program);
  std::string path = (fs::path(folder) / format("logquake-{}.toml", name)).lexically_normal();
  if (Problems ignored(path); is_there(path) && read_text_file(path, ignored) != blank_scenario())
    return path;
  if (!settings.accepted.empty())
    return bad_option(
        format("--accept: {} is missing or blank; name the scenario of the last test", path));
  if (const auto drafted = draft_into(path, folder, settings, catalog); !drafted)
    return drafted.error();
  return path;
}

Result<std::vector<std::string>> sets_with_compose(const Settings& settings,
                                                   const std::string& scenario) {
  const auto given = compose_options(settings, folder_of_scenario(scenario));
  if (!given) return given.error();
  auto sets = settings.sets;
  Problems problems(scenario);
  auto command = config::compose_command_of(written_document(scenario), problems);
  if (!given->has_options() || !problems.empty()) return sets;
  // They decide which programs there are, and a run does not draft those again.
  if ((!given->files.empty() && given->files != command.files) ||
      (!given->profiles.empty() && given->profiles != command.profiles))
    return bad_option(format(
        "{0} was written for `{1}`. For other compose files or profiles, change its key `compose`, "
        "or move it away to get a new draft:\n  mv {0} {0}.old",
        scenario, config::ComposeCommand{command.files, {}, command.profiles}.text()));
  if (!given->env_files.empty()) command.env_files = given->env_files;
  for (const auto& each : given->variables.all) {
    if (config::has_match(each.name, R"(^\w+$)")) command.variables.set(each);
  }
  sets.insert(sets.begin(), "compose=" + init::toml_text(command.text()));
  return sets;
}

Status apply_start_options(const Settings& settings, Scenario& scenario) {
  const auto folder = folder_of_scenario(scenario.asked_for);
  const auto given = compose_options(settings, folder);
  if (!given) return given.error();
  Problems problems(scenario.asked_for);
  config::Settings from_files;
  for (const auto& name : settings.env_files) {
    auto known = from_files;
    known.merge(given->variables);
    if (const auto text = config::load_file(name, {}, problems))
      from_files.merge(config::parse_env_file(*text, known));
  }
  if (!problems.empty()) return bad_option(problems.to_text());
  auto written = written_document(scenario.asked_for);
  std::vector<Value*> tested;
  for (auto& program : scenario.document.find("program")->elements()) {
    const auto name = effects::text_at(program, "name");
    if (!is_compose_service(effects::named_table(written, "program", name)))
      set_program_variables(from_files, program);
    set_program_variables(given->variables, program);
    if (!effects::is_spared(program)) tested.push_back(&program);
  }
  if (settings.program.empty()) return {};
  if (tested.size() != 1)
    return bad_option(format("{}: expected one [[program]] for the command after --, found {}",
                             scenario.asked_for, tested.size()));
  const auto program = init::given_program(init::ProjectFolder(folder), settings.program);
  tested.front()->set("command", effects::text_list(program.command));
  return {};
}

}  // namespace logquake::scenario::service_test
