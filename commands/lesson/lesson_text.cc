#include "commands/lesson/lesson_text.h"

#include <algorithm>
#include <sstream>

#include "reports/plain_text.h"
#include "sim/base/display_width.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t page_columns = 100;  // chosen: fits beside an editor

/// A paragraph behind a label, "Why?  ...".
std::string labelled(std::string_view label, std::string_view text) {
  const auto used = display_width(label) + 2;
  return format("{}  {}\n", label, broken_at(text, page_columns, "  ", used));
}

/// A line of a short table: labels of equal width.
std::string pointed(std::string_view label, std::string_view where) {
  return format("  {}{}\n", filled(label, 16), where);
}

std::string command_of(const Lesson& lesson, std::string_view flag = {}) {
  return format("logquake lesson {}{}{}", lesson.number, flag.empty() ? "" : " ", flag);
}

/// The next one that is not solved: behind `from`, else from the beginning. Null: all are.
const ShelvedLesson* next_of(const std::vector<ShelvedLesson>& lessons,
                             const LearnerProgress& progress, const ShelvedLesson* from) {
  const auto is_open = [&progress](const ShelvedLesson& lesson) {
    return !progress.has_solved(lesson.name);
  };
  const auto after = std::find_if(lessons.begin(), lessons.end(), [from](const auto& lesson) {
    return from != nullptr && lesson.name == from->name;
  });
  auto next = std::find_if(after, lessons.end(), is_open);
  if (next == lessons.end()) next = std::find_if(lessons.begin(), lessons.end(), is_open);
  return next == lessons.end() ? nullptr : &*next;
}

std::string told_next(const std::vector<ShelvedLesson>& lessons, const LearnerProgress& progress,
                      Language language, const ShelvedLesson* from = nullptr) {
  const auto* next = next_of(lessons, progress, from);
  if (lessons.empty()) {
    return in(language,
              Phrase("No lessons were found. Set LOGQUAKE_LIBRARY to a folder of lessons.\n"));
  }
  if (next == nullptr) return in(language, Phrase("All lessons are done.\n"));
  return format("{} {}\n", in(language, Phrase("Next:")), command_of(next->lesson));
}

/// A value of several lines, such as a handler's steps, is printed below its key.
std::string told_fix(const std::vector<std::string>& assignments) {
  std::string text;
  for (const auto& assignment : assignments) {
    const auto equals = std::min(assignment.find('='), assignment.size());
    const auto value = assignment.substr(std::min(equals + 1, assignment.size()));
    const auto* before = value.find('\n') == std::string::npos ? " " : "\n      ";
    text += format("  {} =", assignment.substr(0, equals));
    std::istringstream lines(value);
    for (std::string line; std::getline(lines, line);) {
      if (!line.empty()) text += before + report::readable(line);
    }
    text += '\n';
  }
  return text;
}

std::string told_finding(const Lesson& lesson, const report::RunReport& failure,
                         Language language) {
  const auto* note = lesson.note_on(reason_of(failure));
  return note != nullptr ? note->say.in(language) : told_reason(failure, language);
}

std::string line_of_run(bool is_end, Instant at, std::string_view text) {
  const auto head = format("{} {:>8}  ", is_end ? "!" : " ", report::seconds_text(at));
  return head + broken_at(text, page_columns, std::string(head.size(), ' '), head.size()) + "\n";
}

}  // namespace

LessonPlaces LessonPlaces::of(const ShelvedLesson& lesson) {
  auto name = lesson.name.substr(lesson.name.rfind('/') + 1);  // npos + 1 is zero
  if (name.ends_with(".toml")) name.resize(name.size() - 5);
  return {format("lessons/{}.toml", name), format("lessons/{}", name),
          format("lessons/{}-yours", name)};
}

std::string told_shelf(const std::vector<ShelvedLesson>& lessons, const LearnerProgress& progress,
                       Language language) {
  const auto done = std::count_if(lessons.begin(), lessons.end(), [&](const ShelvedLesson& one) {
    return progress.has_solved(one.name);
  });
  std::string text =
      at_both_ends(in(language, Phrase("Predict what happens, see it, fix it.")),
                   in(language, Phrase("{} of {} done", done, lessons.size())), page_columns) +
      "\n";
  std::size_t widest = 0;
  for (const auto& lesson : lessons) widest = std::max(widest, display_width(lesson.title()));
  const std::string* track = nullptr;
  for (const auto& lesson : lessons) {
    const auto& own = lesson.lesson.track.in(language);
    if (track == nullptr || *track != own) text += format("\n{}\n", own);
    track = &own;
    const auto head = format("  {} {:>2}  {}  ", progress.has_solved(lesson.name) ? "x" : "-",
                             lesson.lesson.number, filled(lesson.title(), widest));
    const auto indent = std::string(display_width(head), ' ');
    text += head +
            broken_at(lesson.lesson.question.in(language), page_columns, indent, indent.size()) +
            "\n";
  }
  return text + "\n" + told_next(lessons, progress, language);
}

std::string told_question(const std::vector<ShelvedLesson>& lessons, const ShelvedLesson& lesson,
                          Language language) {
  std::size_t place = 1;
  std::size_t of = 0;
  for (const auto& other : lessons) {
    if (other.lesson.track.english != lesson.lesson.track.english) continue;
    ++of;
    if (other.lesson.number < lesson.lesson.number) ++place;
  }
  const auto track = lesson.lesson.track.in(language);
  auto text = at_both_ends(format("{}  {}", lesson.lesson.number, lesson.title()),
                           of == 0 ? track : format("{} · {}/{}", track, place, of), page_columns);
  text += "\n\n" + broken_at(lesson.lesson.question.in(language), page_columns, "") + "\n";
  char letter = 'a';
  for (const auto& answer : lesson.lesson.answers) {
    text += format("  {}) {}\n", letter++,
                   broken_at(answer.text.in(language), page_columns, "     ", 5));
  }
  return text;
}

std::string told_prompt(const Lesson& lesson, Language language) {
  std::string letters;
  for (std::size_t at = 0; at < lesson.answers.size(); ++at)
    letters += format("{}{}", at == 0 ? "" : "/", static_cast<char>('a' + at));
  return format("{} [{}]: ", in(language, Phrase("What do you expect?")), letters);
}

std::string told_way_to_answer(const Lesson& lesson, Language language) {
  return format("{} {}\n", in(language, Phrase("Answer with:")), command_of(lesson, "--answer a"));
}

std::string told_explanation(const ShelvedLesson& lesson, const ShownRun& shown, char answer,
                             Language language) {
  const auto& said = lesson.lesson;
  const char right = said.right_answer();
  std::string text = "\n";
  if (answer == right) {
    text += in(language, Phrase("Correct: the answer is {}.\n\n", right));
  } else {
    text += in(language, Phrase("Not quite: the answer is {}.\n\n", right));
  }
  for (const auto& sighting : shown.sightings) {
    text += line_of_run(false, sighting.at,
                        format("{}{}", sighting.node.empty() ? "" : format("{}: ", sighting.node),
                               said.stations.at(sighting.station).say.in(language)));
  }
  if (!shown.report.violations.empty()) {
    text += line_of_run(true, shown.report.violations.front().at,
                        told_finding(said, shown.report, language));
  }
  const auto places = LessonPlaces::of(lesson);
  text += "\n" + labelled(in(language, Phrase("Why?")), said.why.in(language));
  text += "\n" + labelled(in(language, Phrase("Now fix it:")), said.task.in(language));
  text += pointed(in(language, Phrase("edit")), places.file);
  text += pointed(in(language, Phrase("report")), places.start + "/report.html");
  text += pointed(in(language, Phrase("check")), command_of(said, "--check"));
  return text + pointed(in(language, Phrase("hint")), command_of(said, "--hint"));
}

std::string told_check(const std::vector<ShelvedLesson>& lessons, const ShelvedLesson& lesson,
                       const LearnerProgress& progress, std::size_t seeds,
                       const report::RunReport* failure, Language language) {
  if (failure == nullptr) {
    return (in(language, Phrase("Solved: all invariants hold with {} seeds.\n", seeds))) +
           told_next(lessons, progress, language, &lesson);
  }
  const auto seed = failure->seed;
  auto text = labelled(in(language, Phrase("Not yet. With seed {}:", seed)),
                       told_finding(lesson.lesson, *failure, language));
  const auto page = LessonPlaces::of(lesson).own + "/report.html";
  text += pointed(in(language, Phrase("report")), page);
  return text + pointed(in(language, Phrase("hint")), command_of(lesson.lesson, "--hint"));
}

std::string told_foreign(const Lesson& lesson, const std::vector<SettingDifference>& foreign,
                         Language language) {
  std::string text = in(language, Phrase("Only the marked lines may change. Undo these edits:\n"));
  for (const auto& each : foreign) {
    const auto was = each.first.empty() ? in(language, Phrase("not set")) : each.first;
    const auto is = each.second.empty() ? in(language, Phrase("not set")) : each.second;
    text += format("  {}: {} -> {}\n", each.what, report::clipped(report::readable(was), 60),
                   report::clipped(report::readable(is), 60));
  }
  return text +
         pointed(in(language, Phrase("run it anyway")), command_of(lesson, "--check --free"));
}

std::string told_solution(const Lesson& lesson, Language language) {
  std::string text = in(language, Phrase("Solution:\n"));
  text += told_fix(lesson.solution);
  for (const auto& fix : lesson.alternatives)
    text += (in(language, Phrase("Or:\n"))) + told_fix(fix);
  return text;
}

std::string told(LessonNotice notice, const ShelvedLesson& lesson, Language language) {
  const auto file = LessonPlaces::of(lesson).file;
  switch (notice) {
    case LessonNotice::nothing_changed:
      return in(language, Phrase("Nothing has changed yet: edit {}.\n", file));
    case LessonNotice::check_first:
      return in(language,
                Phrase("Try your own fix first: {}\n", command_of(lesson.lesson, "--check")));
    case LessonNotice::was_reset:
      return in(language, Phrase("{} was reset to its original content.\n", file));
    case LessonNotice::free_play_holds:
      return in(language,
                Phrase("All invariants hold. A run with --free does not count as a solution.\n"));
    case LessonNotice::no_file:
      return in(language,
                Phrase("There is no {} yet. Start with: {}\n", file, command_of(lesson.lesson)));
  }
  return {};
}

std::string reason_of(const report::RunReport& report) {
  return told_reason(report, Language::english);
}

std::string told_reason(const report::RunReport& report, Language language) {
  if (report.violations.empty()) return report::readable(in(language, report.stop));
  const auto& first = report.violations.front();
  const auto message = in(language, first.message);
  return report::readable(first.clause.empty() ? message : format("{}: {}", first.clause, message));
}

}  // namespace logquake::scenario
