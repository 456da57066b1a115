#include "commands/advise/project_copy.h"

#include <cstdlib>
#include <fstream>
#include <set>

#include "commands/advise/experiments.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/without_bans.h"

namespace logquake::scenario::advice {
namespace {

namespace fs = std::filesystem;

/// Each file has its absolute path below the root, so that "../" in a scenario still works.
class ProjectCopy {
 public:
  ProjectCopy() {
    std::error_code error;
    auto name = (fs::canonical(fs::temp_directory_path(error), error) / "logquake-").string() +
                std::string(6, 'X');
    if (!error && ::mkdtemp(name.data()) != nullptr) root_ = name;
  }
  ProjectCopy(const ProjectCopy&) = delete;
  ProjectCopy& operator=(const ProjectCopy&) = delete;
  ProjectCopy(ProjectCopy&&) = delete;
  ProjectCopy& operator=(ProjectCopy&&) = delete;
  ~ProjectCopy() {
    std::error_code ignored;
    if (!root_.empty()) fs::remove_all(root_, ignored);
  }

  /// Links come last, so nothing is written through one.
  bool fill(const fs::path& folder, std::vector<std::string> names, const Patch& patch) const {
    if (root_.empty()) return false;
    for (const auto& [name, content] : patch.files) names.push_back(name);
    std::error_code error;
    std::set<fs::path> folders;
    for (const auto& name : names) {
      const auto file = (folder / name).lexically_normal();
      if (!fs::is_regular_file(file, error)) continue;
      fs::create_directories(path_of(file).parent_path(), error);
      if (patch.files.contains(name)) {
        std::ofstream out(path_of(file), std::ios::binary);
        if (!(out << patch.files.at(name) << std::flush)) return false;
      } else {
        fs::copy_file(file, path_of(file), fs::copy_options::skip_existing, error);
      }
      if (error) return false;
      for (auto inner = file;
           !inner.lexically_relative(folder).string().starts_with("..") && inner != folder;)
        folders.insert(inner = inner.parent_path());
    }
    // What a scenario names without reading it, such as programs.
    for (const auto& each : folders) {
      for (fs::directory_iterator entry(each, error), end; !error && entry != end;
           entry.increment(error)) {
        std::error_code exists;
        fs::create_symlink(entry->path(), path_of(entry->path()), exists);
      }
    }
    return true;
  }

  fs::path path_of(const fs::path& original) const { return root_ + original.string(); }

  std::string without_root(std::string text) const {
    for (auto at = text.find(root_); at != std::string::npos; at = text.find(root_, at))
      text.erase(at, root_.size());
    return text;
  }

  /// The root's name is random, and must not reach a run.
  void remove_root(Value& value) const {
    if (value.text().find(root_) != std::string::npos)
      value = Value::of_text(without_root(value.text()));
    for (auto& element : value.elements()) remove_root(element);
    for (const auto& entry : value.entries()) remove_root(*value.find(entry.key));
  }

 private:
  std::string root_;
};

}  // namespace

fs::path folder_of(const Scenario& scenario) {
  std::error_code ignored;
  return fs::weakly_canonical(fs::absolute(scenario.asked_for, ignored).parent_path(), ignored);
}

Result<Scenario> read_patched_copy(const Scenario& scenario, const Patch& patch) {
  const auto folder = folder_of(scenario);
  const auto name = fs::path(scenario.asked_for).filename();
  auto names = covers_of(scenario).files;
  names.push_back(name.string());
  const ProjectCopy copy;
  if (!copy.fill(folder, names, patch))
    return Error{ErrorCode::invalid_argument, "the temporary folder cannot be written"};

  Problems problems("");
  auto read =
      load_scenario(copy.path_of(folder / name).string(), *scenario.catalog,
                    {.sets = scenario.sets, .defects = scenario.overridden_defects}, problems);
  if (!read)
    return Error{ErrorCode::invalid_argument,
                 copy.without_root(problems.sorted().front().message.text())};
  copy.remove_root(read->document);
  return variant_of(scenario, without_bans(std::move(read->document)), {});
}

}  // namespace logquake::scenario::advice
