#include "harness/inspect/directory_owner.h"

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <vector>

#include "harness/document/document.h"
#include "harness/document/problems.h"
#include "harness/document/text_files.h"
#include "harness/inspect/directory_claim.h"
#include "harness/inspect/real_run_files.h"
#include "harness/inspect/stored_journal.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

bool is_plain_file(const fs::path& file) {
  std::error_code ignored;
  return fs::is_regular_file(fs::symlink_status(file, ignored));
}

std::string first_line_in(const fs::path& file) {
  if (!is_plain_file(file)) return {};
  std::string line;
  std::ifstream stream(file);
  std::getline(stream, line);
  return line;
}

nlohmann::json json_in(const fs::path& file) {
  if (!is_plain_file(file)) return {};
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  return json_or_discarded<nlohmann::json>(text.view());
}

bool is_stamped(const nlohmann::json& json) {
  return json.is_object() && json.contains("schema_version") && json.contains("logquake");
}

/// Adds the scenario's file and the texts that were stored beside it. False where it is missing.
bool add_scenario_files(const fs::path& directory, const std::string& name,
                        std::set<std::string>& names) {
  if (!is_plain_file(directory / name)) return false;
  Problems ignored(name);
  const auto text = read_text_file((directory / name).string(), ignored);
  if (!text) return false;
  names.insert(name);
  if (const auto document = parse_document(*text, ignored)) {
    for (auto& named : files_named_in(*document)) names.insert(std::move(named));
  }
  return true;
}

/// The files that logquake writes into a directory of this kind; none where it is of no kind.
std::set<std::string> own_names_in(const fs::path& directory) {
  std::set<std::string> names;
  const std::string journal(journal_file);
  if (is_stamped(json_in(directory / "result.json"))) {
    names = {"result.json", "plan.toml", "report.html", "trace.jsonl", "messages.jsonl"};
    // In the folder of an earlier release, a file with such a name is the user's.
    if (json_in(directory / "result.json").contains("account"))
      names.insert({"metrics.txt", "film.jsonl"});
    names.emplace(program_journal_file);
    names.emplace(server_log_file);
    const auto title = first_line_in(directory / "story.md");  // of `shrink`
    if (title.starts_with("# ") && (title.find(" violates ") != std::string::npos ||
                                    title.find(" breaks ") != std::string::npos))
      names.insert("story.md");
  } else if (is_stamped(
                 json_or_discarded<nlohmann::json>(first_line_in(directory / "hunt.jsonl")))) {
    for (const std::string name :
         {"hunt.jsonl", "timings.jsonl", "hunt.json", "hunt.html", "junit.xml", "summary.md"})
      names.insert({name, name + ".new"});
    int number = 1;
    while (add_scenario_files(directory, format("scenario-{}.toml", number), names)) ++number;
  } else if (is_stamped(json_in(directory / "advice.json"))) {
    names = {"advice.json", "advice.md", "advice.html", "advice.patch"};
    int number = 1;
    while (add_scenario_files(directory, format("example-{}.toml", number), names)) ++number;
    number = 1;
    while (add_scenario_files(directory, format("matrix-{}.toml", number), names)) ++number;
    return names;
  } else if (is_stamped(json_in(directory / "test.json"))) {
    names = {"test.json", "test.html", "test.sarif", "junit.xml", "summary.md"};
    int number = 1;
    while (add_scenario_files(directory, format("finding-{}.toml", number), names)) ++number;
    return names;
  } else if (is_stamped(json_in(directory / "confirm.json"))) {
    names = {"confirm.json", "confirm.html"};
    for (const auto* name : {"model.toml", "real.toml"}) add_scenario_files(directory, name, names);
    return names;
  } else if (is_stamped(
                 json_or_discarded<nlohmann::json>(first_line_in(directory / advice_runs_file)))) {
    return {std::string(advice_runs_file)};
  } else if (first_line_in(directory / journal).starts_with("logquake journal")) {
    names = {journal, "verdict.json", std::string(program_journal_file)};
  } else {
    const auto exam = json_in(directory / "exam.json");
    const bool is_exam = exam.is_array() && !exam.empty() && exam[0].contains("as_expected");
    return is_exam ? std::set<std::string>{"exam.json", "exam.md"} : names;
  }
  add_scenario_files(directory, "scenario.toml", names);
  return names;
}

std::vector<fs::path> sorted_entries_of(const fs::path& directory, std::error_code& trouble) {
  std::vector<fs::path> entries(fs::directory_iterator(directory, trouble), {});
  std::ranges::sort(entries);
  return entries;
}

std::optional<std::string> foreign_file_in(const fs::path& folder,
                                           bool (*is_own)(const std::string&)) {
  std::error_code trouble;
  for (const auto& path : sorted_entries_of(folder, trouble)) {
    if (!is_own(path.filename().string())) return path.filename().string();
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> foreign_entry_in(const fs::path& directory) {
  const auto own = own_names_in(directory);
  std::error_code trouble;
  for (const auto& path : sorted_entries_of(directory, trouble)) {
    auto name = path.filename().string();
    const auto status = fs::symlink_status(path, trouble);
    if (fs::is_regular_file(status) && own.contains(name)) continue;
    if (name == work_folder && fs::is_directory(status)) continue;
    if (own.empty() || !fs::is_directory(status) || fs::is_empty(path, trouble)) return name;
    if (is_claimed(path.string())) return name + " (another logquake process is writing there)";
    // A hunt keeps its stories, journals and shrunk runs in folders.
    const auto within = name == "stories"              ? foreign_file_in(path, is_story_name)
                        : name == hunt_journals_folder ? foreign_file_in(path, is_hunt_journal_name)
                                                       : foreign_entry_in(path);
    if (within) return format("{}/{}", name, *within);
  }
  return trouble ? std::optional(trouble.message()) : std::nullopt;
}

bool holds_unfinished_hunt(const fs::path& directory) {
  std::error_code ignored;
  if (!fs::exists(directory / "hunt.jsonl", ignored)) return false;
  const auto report = json_in(directory / "hunt.json");
  return !report.is_object() || !report.contains("interrupted") || report["interrupted"] != false;
}

bool is_story_name(const std::string& name) {
  if (name.starts_with("run-seed-") && (name.ends_with(".html") || name.ends_with(".html.new")))
    return true;
  return name.find("-seed-") != std::string::npos &&
         (name.ends_with(".txt") || name.ends_with(".txt.new"));
}

}  // namespace logquake::scenario
