// The texts that --help and the manual share, adapted to the plugins of the running program.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "commands/cli/command_table.h"

namespace logquake::scenario {

/// The name that the program was called by, without its folder.
std::string program_name(const Catalog& catalog);
/// "deterministic simulation testing for Kafka pipelines"
std::string program_summary(const Catalog& catalog);
/// Paragraphs, not wrapped.
std::vector<std::string> program_description(const Catalog& catalog);

std::vector<CommandExample> first_examples();
std::vector<HelpTerm> exit_code_terms();
/// The examples that apply to this program, as shell command lines.
std::vector<std::string> example_lines(const std::vector<CommandExample>& examples,
                                       const Catalog& catalog);

/// Wraps a description for the right-hand column of --help.
std::string help_column(std::string_view text);
/// What --help prints: the main uses, on one screen.
std::string short_help(const Catalog& catalog);
/// What `--help all` prints above and below the list of commands.
std::string help_header(const Catalog& catalog);
std::string help_footer(const Catalog& catalog);
/// What --help prints below a command's options.
std::string help_footer(const Command& command, const Catalog& catalog);

}  // namespace logquake::scenario
