#include "scenarios/init/project.h"

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "scenarios/config/patterns.h"
#include "scenarios/config/strimzi.h"
#include "sim/base/format.h"

namespace logquake::scenario::init {
namespace {

using config::has_match;
using config::Role;

std::vector<std::string> candidate_files(const std::string& folder, Draft& draft) {
  namespace fs = std::filesystem;
  constexpr int most_entries = 50'000;
  constexpr std::uintmax_t most_bytes = 1 << 20;
  const auto wanted =
      Regex::parse(
          R"([^\x00-\x1f]*(\.(ya?ml|json|properties|sql|cnf|md|txt|sh|http|py|js|ts|go|java|kt|scala|cs|rb|php|template|tpl|example)|Makefile))",
          Regex::Case::ignored)
          .value();
  std::vector<std::string> names;
  std::error_code error;
  std::error_code ignored;
  int entries = 0;
  for (fs::recursive_directory_iterator
           entry(folder, fs::directory_options::skip_permission_denied, error),
       end;
       !error && entry != end; entry.increment(error)) {
    const auto name = entry->path().lexically_relative(folder).string();
    if (++entries > most_entries) {
      draft.skipped(format("all but {} files; run init in a smaller folder", most_entries));
      break;
    }
    if (entry->is_symlink(ignored)) continue;
    if (entry->is_directory(ignored)) {
      if (has_match(
              name,
              R"((^|/)(\.(?!docker|devcontainer)[^/]*|node_modules|target|build|dist|vendor|venv|site-packages)$)") ||
          fs::exists(entry->path() / "result.json", ignored) ||
          fs::exists(entry->path() / "hunt.jsonl", ignored))
        entry.disable_recursion_pending();
    } else if (wanted.matches(name) &&
               (entry->file_size(ignored) <= most_bytes || name.ends_with(".sql"))) {
      names.push_back(name);
    }
  }
  std::ranges::sort(names, {}, [](const std::string& name) {
    return std::tuple(std::ranges::count(name, '/'), name.size(), name);
  });
  return names;
}

bool is_test_file(const std::string& name) { return has_match(name, "(^|/)tests?/"); }

bool runs(const Deployment& deployment, Role role, std::string_view resource) {
  return !with_role(deployment.file.services, role).empty() ||
         (!resource.empty() && !resources_of(deployment.file.documents, resource).empty());
}

}  // namespace

Project::Project(const std::string& folder, Draft& draft) {
  for (const auto& name : candidate_files(folder, draft)) {
    Problems problems(config::path_beside(folder + "/", "logquake.toml"));
    if (auto text = config::load_file(config::path_beside(problems.file(), name), {}, problems)) {
      if (has_match(name, R"((?<!compose\.override)\.ya?ml$)") &&
          has_match(text->text, R"(image:|services:|strimzi\.io)")) {
        config::ConfigFile file(*text, problems);
        if (problems.empty()) deployments.push_back({name, std::move(file)});
      }
      files.push_back({name, std::move(*text)});
    }
    if (!problems.empty() && has_match(name, R"(\.(ya?ml|json|properties|sql|cnf)$)"))
      draft.skipped(draft.described(problems.sorted().front()));
  }
  // The last criterion weighs most.
  prefer(deployments, [](const auto& each) { return runs(each, Role::worker, "KafkaConnect"); });
  prefer(deployments, [](const auto& each) { return runs(each, Role::mysql, {}); });
  prefer(deployments, [](const auto& each) { return runs(each, Role::broker, "Kafka"); });
  prefer(deployments, [](const auto& each) { return !is_test_file(each.name); });
  const auto home = deployments.empty() ? "" : config::captured(deployments.front().name, "(.*/)");
  prefer(files, [&](const auto& each) { return each.name.starts_with(home); });
  prefer(files, [](const auto& each) { return !is_test_file(each.name); });
}

std::vector<const ProjectFile*> Project::find(std::string_view name,
                                              std::string_view content) const {
  std::vector<const ProjectFile*> found;
  for (const auto& file : files) {
    if (has_match(file.name, name) && has_match(file.text.text, content)) found.push_back(&file);
  }
  return found;
}

const Deployment* Project::running(Role role, std::string_view resource) const {
  const auto found = std::ranges::find_if(
      deployments, [&](const auto& each) { return runs(each, role, resource); });
  return found == deployments.end() ? nullptr : &*found;
}

}  // namespace logquake::scenario::init
