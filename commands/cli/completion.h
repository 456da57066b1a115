// Shell completion. The scripts know no commands: at each Tab they ask the program.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/catalog.h"

namespace logquake::scenario {

/// The scripts call `PROGRAM __complete SHELL WORD...`; the last word is the one being typed.
inline constexpr std::string_view completion_request = "__complete";

/// The first line names the paths that the shell adds: none, directories, toml or files. Each
/// further line is a candidate, for zsh as NAME:DESCRIPTION. The shell picks those that match.
std::string completions(std::string_view shell, std::vector<std::string> words,
                        const Catalog& catalog);

}  // namespace logquake::scenario
