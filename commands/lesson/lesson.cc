#include "commands/lesson/lesson.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "commands/lesson/bilingual_reader.h"
#include "harness/document/table_reader.h"
#include "harness/picture/picture.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::vector<LessonAnswer> read_answers_of(TableReader& lesson) {
  std::vector<LessonAnswer> answers;
  for (auto& table : lesson.tables("answers")) {
    const bool is_right = table.boolean("right", false);
    answers.push_back({read_languages(table), is_right});
  }
  constexpr std::size_t most = 5;  // chosen: nobody weighs more than that
  const auto right = std::count_if(answers.begin(), answers.end(),
                                   [](const LessonAnswer& answer) { return answer.is_right; });
  if (answers.size() < 2 || answers.size() > most || right != 1) {
    lesson.fail("answers", format("expected 2 to {} answers, one of them with right = true, "
                                  "found {}, {} of them right",
                                  most, answers.size(), right));
  }
  return answers;
}

/// A list that must have something in it.
std::vector<std::string> read_needed(TableReader& lesson, std::string_view key,
                                     std::string_view example) {
  auto texts = lesson.texts(key);
  if (texts.empty()) lesson.fail(key, format("missing; expected a list such as [\"{}\"]", example));
  return texts;
}

std::vector<std::vector<std::string>> read_fixes(TableReader& lesson, std::string_view key) {
  std::vector<std::vector<std::string>> repairs;
  const auto* list = lesson.value(key);
  if (list == nullptr) return repairs;
  constexpr const char* expected = "a list of assignments, or of lists of them";
  // `wrong` was released without this check.
  if (key != "wrong" && !list->is(Value::Kind::list)) lesson.fail_expected(key, expected);
  const auto is_text = [](const Value& value) { return value.is(Value::Kind::text); };
  for (const auto& repair : list->elements()) {
    const auto parts = is_text(repair) ? std::vector<Value>{repair} : repair.elements();
    if (parts.empty() || !std::all_of(parts.begin(), parts.end(), is_text)) {
      lesson.fail_expected(key, expected);
      return repairs;
    }
    repairs.emplace_back();
    for (const auto& part : parts) repairs.back().push_back(part.text());
  }
  return repairs;
}

std::string read_picture(TableReader& table) {
  std::vector<std::string> subjects;
  for (const auto subject : every(picture::Subject())) subjects.emplace_back(name_of(subject));
  return table.has("picture") ? table.choice("picture", subjects, subjects.front()) : "";
}

std::vector<LessonStation> read_stations(TableReader& lesson,
                                         const std::vector<std::string>& fact_kinds) {
  std::vector<LessonStation> stations;
  for (auto& table : lesson.tables("station")) {
    LessonStation station;
    if (!table.has("fact")) table.fail("fact", "missing; expected { fact = \"node.crashed\" }");
    if (auto fact = table.table("fact")) {
      station.fact = read_fact_filter(*fact, fact_kinds);
      station.occurrence = fact->integer("occurrence", 1, 1, 1'000'000'000);
    }
    station.after = table.duration("after", {});
    station.picture = read_picture(table);
    station.say = read_bilingual(table, "say");
    stations.push_back(std::move(station));
  }
  if (stations.empty()) lesson.fail("station", "missing; expected at least one [[lesson.station]]");
  return stations;
}

}  // namespace

char Lesson::right_answer() const {
  const auto right = std::find_if(answers.begin(), answers.end(),
                                  [](const LessonAnswer& answer) { return answer.is_right; });
  return static_cast<char>('a' + (right - answers.begin()));
}

const LessonNote* Lesson::note_on(std::string_view message) const {
  for (const auto& note : notes) {
    if (message.find(note.finding) != std::string_view::npos) return &note;
  }
  return nullptr;
}

Lesson read_lesson(const Value& table, const std::vector<std::string>& fact_kinds,
                   Problems& problems) {
  Lesson lesson;
  if (!table.is(Value::Kind::table)) {
    problems.add(table.place,
                 format("lesson: expected a table, [lesson], found {}", found_phrase(table)));
    return lesson;
  }
  TableReader reader(table, "lesson", problems);
  if (!reader.has("number")) reader.fail("number", "missing; expected the lesson's number");
  lesson.number = reader.integer("number", 1, 0, 9999);
  lesson.position = reader.integer("position", lesson.number, 0, 9999);
  lesson.picture = read_picture(reader);
  lesson.track = read_bilingual(reader, "track");
  lesson.seed = static_cast<std::uint64_t>(reader.integer("seed", 1, 0));
  lesson.question = read_bilingual(reader, "question");
  lesson.answers = read_answers_of(reader);
  lesson.why = read_bilingual(reader, "why");
  constexpr int most_sentences = 6;  // chosen: what is read while a picture is open
  for (const auto language : {Language::english, Language::korean}) {
    const auto sentences = count_sentences(lesson.why.in(language));
    if (sentences > most_sentences)
      reader.fail("why", format("expected at most {} sentences, found {} in \"{}\"", most_sentences,
                                sentences, code_of(language)));
  }
  lesson.task = read_bilingual(reader, "task");
  lesson.hint = read_bilingual(reader, "hint");
  lesson.clauses = read_needed(reader, "clauses", "K-INV-1");
  lesson.may_change = read_needed(reader, "may-change", "workload.0.properties/acks");
  lesson.solution = read_needed(reader, "solution", "workload.0.properties/acks=all");
  lesson.alternatives = read_fixes(reader, "alternatives");
  lesson.wrong = read_fixes(reader, "wrong");
  lesson.stations = read_stations(reader, fact_kinds);
  for (auto& note : reader.tables("note"))
    lesson.notes.push_back({note.required_text("finding"), read_bilingual(note, "say")});
  return lesson;
}

}  // namespace logquake::scenario
