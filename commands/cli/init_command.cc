#include "commands/cli/init_command.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "commands/cli/commands.h"
#include "harness/run/replay_command.h"
#include "reports/plain_text.h"
#include "reports/unrun_code.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// What `init` prints. Its lists are shortened until all of it fits one screen.
class Summary {
 public:
  void add(std::string text) { parts_.push_back({std::move(text)}); }
  void add_list(std::string_view title, const std::vector<std::string>& items) {
    if (!items.empty()) parts_.push_back({format("{}\n", title), items});
  }

  std::string text(bool is_full) const {
    auto text = with_at_most(SIZE_MAX);
    for (std::size_t most = 30; !is_full && std::ranges::count(text, '\n') > 40 && most-- > 0;)
      text = with_at_most(most);
    return text;
  }

 private:
  struct Part {
    std::string text;
    std::vector<std::string> items{};
  };

  std::string with_at_most(std::size_t most) const {
    std::string all;
    for (const auto& [text, items] : parts_) {
      all += text;
      const auto shown =
          items.size() - 1 <= most && most > 0 ? items.size() : std::min(items.size(), most);
      for (std::size_t at = 0; at < shown; ++at)
        all += "  - " +
               report::wrapped(report::readable(items[at]), columns_to_print() - 4, "    ") + "\n";
      if (shown < items.size())
        all +=
            format("  - and {} more: see the scenario, or `init --full`\n", items.size() - shown);
      if (!items.empty() && most == SIZE_MAX) all += "\n";
    }
    return all;
  }

  std::vector<Part> parts_;
};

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
                         const std::string& program, Summary& summary) {
  const auto path =
      (std::filesystem::path(folder) / "logquake-programs.toml").lexically_normal().string();
  if (draft.toml.empty() && draft.skipped.empty()) return 0;
  summary.add("\n");
  if (!draft.toml.empty() && !write_new_file(path, draft.toml)) {
    if (errno != EEXIST)
      return harness_trouble(format("{}: cannot be written: {}", path, std::strerror(errno)));
    summary.add(format("{} exists and is not overwritten.\n", path));
    return 0;
  }
  summary.add_list("Your programs, in place of the simulated clients", draft.found);
  summary.add_list("Guessed for the programs", draft.guessed);
  summary.add_list("Skipped for the programs", draft.skipped);
  if (draft.toml.empty()) return 0;
  summary.add(format("Wrote {}. Nothing was built or started. Next:\n", path));
  if (folder != ".") summary.add(format("  cd {}\n", shell_quoted(folder)));
  for (const auto& command : draft.build_commands)
    summary.add("  " + report::readable(command) + "\n");
  summary.add(format("  {} test --allow-programs\n", shell_quoted(program)));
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
  Summary summary;
  if (!draft.failure.empty())
    summary.add(format("First finding, with your files as they are: {}\n",
                       report::readable(draft.failure)));
  summary.add_list("Environments (choose with --environment NAME)", draft.environments);
  summary.add_list("Found", draft.found);
  summary.add_list("Guessed (check each, then delete it from [covers]: every result repeats it)",
                   draft.guessed);
  auto skipped = draft.skipped;
  const bool has_code = std::erase_if(skipped, report::is_unrun_code_gap) > 0;
  summary.add_list("Skipped", skipped);
  if (has_code)
    summary.add(
        "This scenario tests your configuration. Only `logquake test` runs your application's "
        "code.\n");
  summary.add(
      format("Wrote {0}. Next:\n  {1} advise {2}    # which settings to change\n  {1} hunt {2}\n",
             path, shell_quoted(catalog.program()), shell_quoted(path)));
  const int code = write_programs_draft(draft.programs, folder, catalog.program(), summary);
  print(summary.text(settings.full));
  return code;
}

}  // namespace logquake::scenario
