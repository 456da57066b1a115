#include "commands/lesson/progress.h"

#include <filesystem>
#include <fstream>

#include "harness/document/document.h"
#include "harness/document/table_reader.h"
#include "sim/base/format.h"

namespace logquake::scenario {

const LessonProgress& LearnerProgress::of(const std::string& lesson) const {
  static const LessonProgress none;
  const auto found = lessons.find(lesson);
  return found == lessons.end() ? none : found->second;
}

std::optional<LearnerProgress> read_progress(const std::string& path, Problems& problems) {
  LearnerProgress progress;
  std::error_code ignored;
  if (!std::filesystem::exists(path, ignored)) return progress;
  problems.rename(path);
  const auto document = read_document(path, problems);
  if (!document) return std::nullopt;
  {
    TableReader root(*document, "", problems);
    progress.language = language_named(root.text("language"));
    if (auto lessons = root.table("lesson")) {
      for (const auto& name : lessons->keys()) {
        auto table = lessons->table(name);
        if (!table) continue;
        progress.lessons[name] = {.answer = table->text("answer"),
                                  .tries = table->integer("tries", 0, 0),
                                  .solved_by = table->text("solved")};
      }
    }
  }
  return problems.empty() ? std::optional(std::move(progress)) : std::nullopt;
}

Status write_progress(const std::string& path, const LearnerProgress& progress) {
  Value document;
  if (progress.language)
    document.set("language", Value::of_text(std::string(code_of(*progress.language))));
  Value lessons;
  for (const auto& [name, done] : progress.lessons) {
    Value table;
    if (!done.answer.empty()) table.set("answer", Value::of_text(done.answer));
    table.set("tries", Value::of_integer(done.tries));
    if (!done.solved_by.empty()) table.set("solved", Value::of_text(done.solved_by));
    lessons.set(name, std::move(table));
  }
  if (!progress.lessons.empty()) document.set("lesson", std::move(lessons));
  // Whole or not at all: it is the learner's work.
  const auto draft = path + ".new";
  std::error_code trouble;
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), trouble);
  std::ofstream file(draft, std::ios::binary);
  file << to_toml(document);
  file.close();
  if (file) std::filesystem::rename(draft, path, trouble);
  if (!file || trouble) return Error{ErrorCode::io_error, format("{}: cannot be written", path)};
  return {};
}

}  // namespace logquake::scenario
