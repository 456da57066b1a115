#include "harness/cli/init_command.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "harness/cli/commands.h"
#include "harness/run/replay_command.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

void print_draft_section(std::string_view title, const std::vector<std::string>& lines) {
  if (lines.empty()) return;
  print(format("{}\n", title));
  for (const auto& line : lines)
    print("  - " + report::wrapped(report::readable(line), columns_to_print() - 4, "    ") + "\n");
  print("\n");
}

/// Fails if the name exists, also as a link.
bool write_new_file(const std::string& path, std::string_view content) {
  std::FILE* file = std::fopen(path.c_str(), "wbx");
  if (file == nullptr) return false;
  const bool written = std::fwrite(content.data(), 1, content.size(), file) == content.size();
  if (std::fclose(file) == 0 && written) return true;
  std::remove(path.c_str());
  return false;
}

/// Returns the exit code.
int write_programs_draft(const ScenarioDraft::Programs& draft, const std::string& folder,
                         const std::string& program) {
  const auto path =
      (std::filesystem::path(folder) / "logquake-programs.toml").lexically_normal().string();
  if (draft.toml.empty() && draft.skipped.empty()) return 0;
  print("\n");
  if (!draft.toml.empty() && !write_new_file(path, draft.toml)) {
    if (errno != EEXIST)
      return harness_trouble(format("{}: cannot be written: {}", path, std::strerror(errno)));
    print(format("{} exists and is not overwritten.\n", path));
    return 0;
  }
  print_draft_section("Your programs, in place of the simulated clients", draft.found);
  print_draft_section("Guessed for the programs", draft.guessed);
  print_draft_section("Skipped for the programs", draft.skipped);
  if (draft.toml.empty()) return 0;
  print(format("Wrote {}. Nothing was built or started. Next:\n", path));
  if (folder != ".") print(format("  cd {}\n", shell_quoted(folder)));
  for (const auto& command : draft.build_commands) print("  " + report::readable(command) + "\n");
  print(format(
      "  {0} run logquake-programs.toml --allow-programs --set faults.intensity=0    # correct the "
      "guesses until it passes\n  {0} hunt logquake-programs.toml --allow-programs\n",
      shell_quoted(program)));
  return 0;
}

}  // namespace

int init_command(const Settings& settings, const Catalog& catalog) {
  namespace fs = std::filesystem;
  const auto drafter = catalog.environment_drafter();
  if (drafter == nullptr && (catalog.drafter() == nullptr || !settings.environment.empty()))
    return bad_input("init: this program cannot write scenarios; `logquake init` can");
  const auto folder = settings.subject.empty() ? "." : settings.subject;
  const auto path = (fs::path(folder) / "logquake.toml").lexically_normal().string();
  std::error_code ignored;
  if (!fs::is_directory(folder, ignored))
    return bad_input(format("init: {}: expected an existing folder", folder));
  if (fs::exists(fs::symlink_status(path, ignored)))
    return bad_input(
        format("init: {} exists and is not overwritten; rename it to get a new one", path));
  const auto draft = drafter != nullptr ? drafter(folder, catalog, settings.environment)
                                        : catalog.drafter()(folder, catalog);
  if (!draft.error.empty()) return bad_input("init: " + draft.error);
  if (!write_new_file(path, draft.toml))
    return harness_trouble(format("{}: cannot be written: {}", path, std::strerror(errno)));
  print_draft_section("Environments (choose with --environment NAME)", draft.environments);
  print_draft_section("Found", draft.found);
  print_draft_section("Guessed (check each, then delete it from [covers]: every result repeats it)",
                      draft.guessed);
  print_draft_section("Skipped", draft.skipped);
  print(format("Wrote {0}. Next:\n  {1} advise {2}    # which settings to change\n  {1} hunt {2}\n",
               path, shell_quoted(catalog.program()), shell_quoted(path)));
  return write_programs_draft(draft.programs, folder, catalog.program());
}

}  // namespace logquake::scenario
