#include "harness/cli/command_line.h"

#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <optional>
#include <utility>

#include "commands/cli/commands.h"
#include "commands/cli/completion.h"
#include "commands/cli/flags.h"
#include "commands/cli/help.h"
#include "harness/run/allow_programs.h"
#include "harness/run/runner.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

/// Binds one flag to its place in the settings, where its environment twin goes too.
void add_flag(CLI::App& command, const Flag& flag, Settings& settings) {
  const auto name =
      flag.letter.empty() ? flag.spelled() : format("{},{}", flag.letter, flag.spelled());
  const auto about = help_column(flag.about);
  CLI::Option* option = nullptr;
  if (const auto* text = std::get_if<std::string Settings::*>(&flag.target)) {
    option = command.add_option(name, settings.**text, about);
  } else if (const auto* truth = std::get_if<bool Settings::*>(&flag.target)) {
    option = command.add_flag(name, settings.**truth, about);
  } else if (const auto* several =
                 std::get_if<std::vector<std::string> Settings::*>(&flag.target)) {
    option = command.add_option(name, settings.**several, about)
                 ->expected(1)
                 ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  } else {
    // The text may be left out.
    auto& open = settings.*std::get<std::optional<std::string> Settings::*>(flag.target);
    option = command
                 .add_option_function<std::vector<std::string>>(
                     name,
                     [&open](const std::vector<std::string>& found) {
                       open = found.empty() ? std::string() : found.front();
                     },
                     about)
                 ->expected(0, 1);
  }
  // LOGQUAKE_FORMAT=json is meant for reports and must not break the manual.
  if (command.get_name() != "manual") option->envname(flag.environment_twin());
  // Replaces "N (Env:LOGQUAKE_SEED)": the help explains the variables once.
  option->option_text(flag.type.empty() ? " " : std::string(flag.type));
  if (!flag.type.empty()) option->type_name(std::string(flag.type));
  if (flag.separator != '\0') option->delimiter(flag.separator);
  if (flag.check != nullptr) option->check(flag.check);
}

/// A command or flag that does not exist: says which ones do.
int unknown_word(const CLI::App& app, int argc, char** argv, const CLI::ParseError& error) {
  std::string why = error.what();
  if (constexpr std::string_view sign = "Could not convert: "; why.starts_with(sign)) {
    // "--in-process = maybe"
    const auto equals = std::min(why.find(" = "), why.size());
    why = format("{}: expected true or false, found \"{}\"",
                 why.substr(sign.size(), equals - sign.size()),
                 why.substr(std::min(equals + 3, why.size())));
  }
  if (argc > 1 && argv[1][0] != '-' && app.get_subcommands().empty()) {
    std::vector<std::string> names;
    for (const auto& command : all_commands()) names.emplace_back(command.name);
    why = format("unknown command \"{}\"{}", argv[1], suggestion(argv[1], names));
  } else if (dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr &&
             !app.get_subcommands().empty()) {
    const auto* used = app.get_subcommands().front();
    std::vector<std::string> flags;
    for (const auto* option : used->get_options()) flags.push_back(option->get_name());
    for (const auto& extra : used->remaining()) {
      if (extra.starts_with('-')) {
        why = format("unknown flag \"{}\"{}", extra.substr(0, extra.find('=')),
                     suggestion(extra.substr(0, extra.find('=')), flags, 0));
        break;
      }
    }
  }
  return bad_input(
      format("{} (see `{}{} --help`)", report::Secrets().hide(why), app.get_name(),
             app.get_subcommands().empty() ? "" : " " + app.get_subcommands().front()->get_name()));
}

/// The exit code, unless what was to be told could not be: nobody may take silence for success.
int told(int code) {
  if (is_output_whole()) return code;
  return harness_trouble(format("cannot write to standard output: {}", std::strerror(errno)));
}

/// An environment twin holds one value; several are separated by line breaks. In a flag a line
/// break is part of the value.
void split_lines(std::vector<std::string>& values) {
  std::vector<std::string> split;
  for (const auto& value : values) {
    for (std::size_t start = 0; start <= value.size();) {
      const auto end = std::min(value.find('\n', start), value.size());
      if (end > start) split.push_back(value.substr(start, end - start));
      start = end + 1;
    }
  }
  values = std::move(split);
}

void add_command(CLI::App& app, const Command& command, Settings& settings,
                 const Catalog& catalog) {
  auto* sub = app.add_subcommand(std::string(command.name), help_column(command.about));
  sub->group(std::string(command.group));
  // A callback, because choosing the examples may read the scenario library.
  sub->footer([&command, &catalog] { return help_footer(command, catalog); });
  for (const auto& operand : command.operands) {
    const std::string name(operand.name);
    const auto about = help_column(operand.about);
    auto& single = &operand == command.operands.data() ? settings.subject : settings.other;
    auto* option = command.takes_several ? sub->add_option(name, settings.subjects, about)
                                         : sub->add_option(name, single, about);
    option->type_name("")->required(operand.is_required);
  }
  for (const auto name : command.flags) add_flag(*sub, flag_named(name), settings);
}

/// Moves the COMMAND of `test -- COMMAND` into the settings, and returns how many words are left.
/// As for other commands, a single folder or scenario after "--" is the operand.
int take_program(int argc, char** argv, Settings& settings) {
  namespace fs = std::filesystem;
  auto* const end = argv + argc;
  auto* const dashes = std::find(argv, end, std::string_view("--"));
  if (argc < 2 || argv[1] != std::string_view("test") || end - dashes < 2) return argc;
  const fs::path first = dashes[1];
  if (std::error_code ignored;
      end - dashes == 2 && (first.extension() == ".toml" || fs::is_directory(first, ignored) ||
                            (fs::exists(first, ignored) && ::access(dashes[1], X_OK) != 0)))
    return argc;
  settings.program.assign(dashes + 1, end);
  return static_cast<int>(dashes - argv);
}

int parse_and_run(int argc, char** argv, const Catalog& catalog, std::string_view commit) {
  // Before parsing: an unfinished command line is rarely valid.
  if (argc > 2 && argv[1] == completion_request) {
    print(completions(argv[2], std::vector<std::string>(argv + 3, argv + argc), catalog));
    return told(0);
  }
  CLI::App app{help_header(catalog), program_name(catalog)};
  app.footer([&catalog] { return help_footer(catalog); });
  app.set_version_flag("--version", commit.empty()
                                        ? format("logquake {}", version())
                                        : format("logquake {} (commit {})", version(), commit));
  app.require_subcommand(1);
  Settings settings;
  const auto& commands = all_commands();
  std::vector<std::string> variables;
  for (const auto& command : commands) {
    add_command(app, command, settings, catalog);
    for (const auto name : command.flags) variables.push_back(flag_named(name).environment_twin());
  }
  for (const auto& warning : unknown_variables(environ, variables)) {
    print_error(format("logquake: warning: {}\n", warning));
  }
  if (argc == 1) {
    print(short_help(catalog));
    return exit_bad_input;
  }
  if (const std::string_view first = argv[1]; first == "--help" || first == "-h") {
    print(argc == 2 ? short_help(catalog) : app.help());
    return told(0);
  }
  argc = take_program(argc, argv, settings);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return app.exit(error);
    return unknown_word(app, argc, argv, error);
  }
  if (const char* twin = std::getenv("LOGQUAKE_SET");
      twin != nullptr && settings.sets == std::vector<std::string>{twin})
    split_lines(settings.sets);
  std::erase(settings.sets, "");
  split_lines(settings.defects);
  for (const auto& name : settings.forbidden)
    settings.sets.push_back(std::string(forbid_assignment) + name);
  for (const auto& name : settings.allowed)
    settings.sets.push_back(std::string(allow_assignment) + name);
  for (const auto& command : commands) {
    if (!app.got_subcommand(std::string(command.name))) continue;
    settings.command = command.name;
    std::optional<AllowPrograms> permission;
    if (settings.allow_programs) permission.emplace();
    return told(command.run(settings, catalog));
  }
  return exit_harness_trouble;
}

}  // namespace

int run_command_line(int argc, char** argv, const Catalog& catalog) {
  return parse_and_run(argc, argv, catalog, "");
}

int run_command_line(int argc, char** argv, Catalog& catalog) {
  return run_command_line(argc, argv, catalog, "");
}

int run_command_line(int argc, char** argv, Catalog& catalog, std::string_view commit) {
  if (argc > 0 && argv[0][0] != '\0') catalog.call_program(argv[0]);
  return parse_and_run(argc, argv, catalog, commit);
}

void add_library_folders(Catalog& catalog, std::string source_folder) {
  namespace fs = std::filesystem;
  if (const char* folder = std::getenv("LOGQUAKE_LIBRARY"); folder != nullptr && *folder != '\0') {
    catalog.add_library(folder).add_lessons(folder);
  }
  std::error_code ignored;
  const auto binary = fs::read_symlink("/proc/self/exe", ignored);
  if (!ignored) {
    const auto installed = binary.parent_path().parent_path() / "share" / "logquake" / "library";
    if (fs::is_directory(installed, ignored)) catalog.add_library(installed.string());
    catalog.add_lessons((installed.parent_path() / "lessons").string());
  }
  catalog.add_lessons((fs::path(source_folder).parent_path() / "lessons").string());
  if (fs::is_directory(source_folder, ignored)) catalog.add_library(std::move(source_folder));
}

}  // namespace logquake::scenario
