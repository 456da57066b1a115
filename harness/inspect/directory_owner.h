#pragma once

// Tells the directories that logquake wrote, and may therefore replace, from a user's.

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace logquake::scenario {

/// The only file of an unfinished `advise`.
inline constexpr std::string_view advice_runs_file = "advice-runs.txt";

/// The first entry that logquake did not write, as a path within the directory. A name alone does
/// not decide: the `result.json` of another program is foreign, and so is all that lies beside it.
std::optional<std::string> foreign_entry_in(const std::filesystem::path& directory);

/// Whether a hunt has begun in the directory and can go on with --resume.
bool holds_unfinished_hunt(const std::filesystem::path& directory);

/// Whether a hunt gives that name to a file in its `stories` folder.
bool is_story_name(const std::string& name);

}  // namespace logquake::scenario
