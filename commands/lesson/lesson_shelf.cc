#include "commands/lesson/lesson_shelf.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <tuple>

#include "harness/document/document.h"
#include "sim/base/format.h"

namespace logquake::scenario {

std::string ShelvedLesson::title() const {
  auto title = name.substr(name.rfind('/') + 1);  // npos + 1 is zero
  if (title.ends_with(".toml")) title.resize(title.size() - 5);
  const auto digits = title.find_first_not_of("0123456789");
  if (digits != 0 && digits != std::string::npos && title[digits] == '-')
    return title.substr(digits + 1);
  return title;
}

std::optional<ShelvedLesson> read_lesson_file(const std::string& path, const std::string& name,
                                              Problems& problems) {
  problems.rename(path);
  auto text = read_text_file(path, problems);
  if (!text) return std::nullopt;
  auto document = parse_document(*text, problems);
  if (!document) return std::nullopt;
  const auto* table = document->find("lesson");
  if (table == nullptr) {
    problems.add({}, "expected a table [lesson]");
    return std::nullopt;
  }
  auto lesson = read_lesson(*table, {}, problems);
  if (!problems.empty()) return std::nullopt;
  return ShelvedLesson{name, std::move(*text), std::move(*document), std::move(lesson)};
}

std::vector<ShelvedLesson> lessons_of(const Catalog& catalog, Problems& problems) {
  std::vector<ShelvedLesson> lessons;
  std::map<std::string, std::int64_t> tracks;  // by the smallest position in each
  for (const auto& found : catalog.lessons()) {
    Problems own(found.path);
    auto lesson = read_lesson_file(found.path, found.name, own);
    problems.take(own, true);
    if (!lesson) continue;
    const auto position = lesson->lesson.position;
    auto& first = tracks.emplace(lesson->lesson.track.english, position).first->second;
    first = std::min(first, position);
    lessons.push_back(std::move(*lesson));
  }
  std::stable_sort(lessons.begin(), lessons.end(),
                   [&tracks](const ShelvedLesson& left, const ShelvedLesson& right) {
                     const auto place = [&tracks](const Lesson& lesson) {
                       const auto& track = lesson.track.english;
                       return std::tie(tracks.at(track), track, lesson.position, lesson.number);
                     };
                     return place(left.lesson) < place(right.lesson);
                   });
  return lessons;
}

const ShelvedLesson* find_lesson(const std::vector<ShelvedLesson>& lessons, std::string_view word) {
  const auto found =
      std::find_if(lessons.begin(), lessons.end(), [word](const ShelvedLesson& each) {
        return word == format("{}", each.lesson.number) || word == each.name ||
               word == each.title();
      });
  return found == lessons.end() ? nullptr : &*found;
}

std::optional<Scenario> scenario_of(const ShelvedLesson& lesson,
                                    const std::vector<std::string>& sets, const Catalog& catalog,
                                    Problems& problems) {
  return load_scenario(lesson.name, catalog, {.sets = sets, .is_recorded = true}, problems);
}

std::optional<Scenario> earlier_scenario_of(const std::string& name, const Catalog& catalog,
                                            const Overrides& overrides) {
  for (const auto& lesson : catalog.lessons()) {
    if (lesson.name != name) continue;
    const std::filesystem::path path(lesson.path);
    Problems ignored(name);
    auto scenario = load_scenario((path.parent_path() / "earlier" / path.filename()).string(),
                                  catalog, overrides, ignored);
    if (scenario) scenario->asked_for = name;
    return scenario;
  }
  return std::nullopt;
}

}  // namespace logquake::scenario
