// Edits of the user's files as a unified diff.
#pragma once

#include <filesystem>
#include <map>

#include "harness/document/text_edit.h"
#include "reports/secrets/hidden_passwords.h"

namespace logquake::scenario::advice {

struct Patch {
  std::string diff;                          // its paths are relative to the scenario's folder
  std::map<std::string, std::string> files;  // by those paths: their bytes afterwards
};

/// Why a patch for that folder cannot hold the edit, or "".
std::string obstacle_to(const TextEdit& edit, const std::filesystem::path& folder,
                        const report::Secrets& secrets);
/// For edits without an obstacle. All other bytes stay, whatever the files' encoding.
Patch patch_of(const std::vector<TextEdit>& edits, const std::filesystem::path& folder,
               const report::Secrets& secrets);

}  // namespace logquake::scenario::advice
