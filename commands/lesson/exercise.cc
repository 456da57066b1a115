#include "commands/lesson/exercise.h"

#include <map>
#include <set>
#include <utility>

#include "commands/lesson/bilingual_reader.h"
#include "harness/document/document.h"
#include "harness/document/table_reader.h"

namespace logquake::scenario {

std::vector<Exercise> exercises_of(const Catalog& catalog, Problems& problems) {
  namespace fs = std::filesystem;
  if (catalog.service_tester() == nullptr) return {};
  std::set<fs::path> parents;
  for (const auto& lesson : catalog.lessons())
    parents.insert(fs::path(lesson.path).parent_path() / "exercises");
  std::map<std::string, fs::path> folders;
  std::error_code ignored;
  for (const auto& parent : parents) {
    for (const auto& entry : fs::directory_iterator(parent, ignored)) {
      if (fs::exists(entry.path() / "exercise.toml", ignored))
        folders.emplace(entry.path().filename(), entry.path());
    }
  }
  std::vector<Exercise> exercises;
  for (const auto& [name, folder] : folders) {
    const std::string path = folder / "exercise.toml";
    Problems own(path);
    Exercise exercise;
    if (const auto document = read_document(path, own)) {
      TableReader root(*document, "", own);
      exercise = {.name = name,
                  .folder = folder,
                  .packages = root.required_text("packages"),
                  .sets = root.texts("set"),
                  .symptom = read_bilingual(root, "symptom"),
                  .task = read_bilingual(root, "task"),
                  .hint = read_bilingual(root, "hint"),
                  .why = read_bilingual(root, "why")};
    }
    if (own.empty()) exercises.push_back(std::move(exercise));
    problems.take(own, true);
  }
  return exercises;
}

}  // namespace logquake::scenario
