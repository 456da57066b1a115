// lesson: the lessons of the library, from the first question to a class's progress.
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/exercise_command.h"
#include "commands/cli/program_gate.h"
#include "commands/lesson/class_report.h"
#include "commands/lesson/learner_file.h"
#include "commands/lesson/lesson_proof.h"
#include "commands/lesson/lesson_text.h"
#include "commands/lesson/new_lesson.h"
#include "commands/lesson/repair.h"
#include "harness/document/document.h"
#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

constexpr const char* progress_file = "lessons/progress.toml";

int not_yet(std::string_view text) {
  print(text);
  return 1;
}

int bad_file(const Problems& problems) {
  print_error(problems.to_text());
  return exit_bad_input;
}

bool write_text(const std::string& path, std::string_view text) {
  std::error_code trouble;
  const auto folder = std::filesystem::path(path).parent_path();
  if (!folder.empty()) std::filesystem::create_directories(folder, trouble);
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  return file.good();
}

/// Of the environment as programs read it: the first that is set decides.
Language language_of_locale() {
  for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* value = std::getenv(name);
    if (value != nullptr && *value != '\0')
      return language_named(value).value_or(Language::english);
  }
  return Language::english;
}

/// One call of the command for a learner.
class Lecture {
 public:
  Lecture(const Settings& settings, const Catalog& catalog, const std::vector<ShelvedLesson>& shelf,
          LearnerProgress progress, Language language, int jobs)
      : settings_(settings),
        catalog_(catalog),
        shelf_(shelf),
        progress_(std::move(progress)),
        language_(language),
        jobs_(jobs) {}

  int tell_shelf(const std::vector<Exercise>& exercises) const {
    print(told_shelf(shelf_, progress_, language_));
    return list_exercises(exercises, language_);
  }

  int take(const Exercise& exercise) {
    if (!settings_.lang.empty() && !remember()) return exit_harness_trouble;
    return take_exercise(exercise, language_, settings_, catalog_);
  }

  int take(const ShelvedLesson& lesson) {
    if (!settings_.lang.empty() && !remember()) return exit_harness_trouble;
    const auto places = LessonPlaces::of(lesson);
    if (settings_.check) return check(lesson, places);
    if (settings_.hint) {
      print(lesson.lesson.hint.in(language_) + "\n");
      return 0;
    }
    if (settings_.solution) {
      if (progress_.of(lesson.name).tries == 0)
        return not_yet(told(LessonNotice::check_first, lesson, language_));
      print(told_solution(lesson.lesson, language_));
      return 0;
    }
    if (settings_.reset) {
      if (!write_copy(lesson, places)) return cannot_write(places.file);
      print(told(LessonNotice::was_reset, lesson, language_));
      return 0;
    }
    return teach(lesson, places);
  }

 private:
  static int cannot_write(const std::string& path) {
    return harness_trouble(format("{}: cannot be written", path));
  }

  bool remember() {
    const auto written = write_progress(progress_file, progress_);
    if (!written) harness_trouble(written.error().message);
    return written.ok();
  }

  bool write_copy(const ShelvedLesson& lesson, const LessonPlaces& places) const {
    return write_text(places.file,
                      learner_file(lesson.file, lesson.document, lesson.lesson, language_));
  }

  /// 'a', 'b' ...; nothing where nobody answers.
  std::optional<char> ask(const Lesson& lesson) const {
    const auto read = [&lesson](const std::string& text) -> std::optional<char> {
      const bool is_letter = text.size() == 1 && text.front() >= 'a' &&
                             static_cast<std::size_t>(text.front() - 'a') < lesson.answers.size();
      return is_letter ? std::optional(text.front()) : std::nullopt;
    };
    if (!settings_.answer.empty()) return read(settings_.answer);
    if (::isatty(STDIN_FILENO) != 1) return std::nullopt;
    for (std::string line; print(told_prompt(lesson, language_)), std::getline(std::cin, line);) {
      if (const auto answer = read(line)) return answer;
    }
    print("\n");
    return std::nullopt;
  }

  int teach(const ShelvedLesson& lesson, const LessonPlaces& places) {
    print(told_question(shelf_, lesson, language_));
    const auto answer = ask(lesson.lesson);
    if (!answer && !settings_.answer.empty()) {
      return bad_input(format("--answer: expected a letter from a to {}, found \"{}\"",
                              static_cast<char>('a' + lesson.lesson.answers.size() - 1),
                              settings_.answer));
    }
    if (!answer) {
      print(told_way_to_answer(lesson.lesson, language_));
      return 0;
    }
    Problems problems(lesson.name);
    const auto scenario = scenario_of(lesson, {}, catalog_, problems);
    if (!scenario) return bad_file(problems);
    if (!can_start_programs(*scenario)) return exit_bad_input;
    const auto shown = run_into({&*scenario, lesson.lesson.seed, &lesson.lesson.stations},
                                places.start, page_of(lesson, std::string(1, *answer)));
    if (!shown) return harness_trouble(shown.error().message);
    std::error_code ignored;
    if (!std::filesystem::exists(places.file, ignored) && !write_copy(lesson, places))
      return cannot_write(places.file);
    auto& done = progress_.lessons[lesson.name];
    if (done.answer.empty()) done.answer = *answer;
    if (!remember()) return exit_harness_trouble;
    print(told_explanation(lesson, *shown, *answer, language_));
    return 0;
  }

  int check(const ShelvedLesson& lesson, const LessonPlaces& places) {
    std::error_code ignored;
    if (!std::filesystem::exists(places.file, ignored)) {
      print_error(told(LessonNotice::no_file, lesson, language_));
      return exit_bad_input;
    }
    Problems problems(places.file);
    const auto own = load_scenario(places.file, catalog_, {}, problems);
    const auto start = scenario_of(lesson, {}, catalog_, problems);
    if (!own || !start) return bad_file(problems);
    auto repair = repair_of(start->document, own->document, lesson.lesson.may_change);
    if (const auto earlier = earlier_scenario_of(lesson.name, catalog_, {})) {
      // The learner's copy may be older than the lesson.
      auto edits = repair_of(earlier->document, own->document, lesson.lesson.may_change);
      if (edits.foreign.size() < repair.foreign.size()) repair = std::move(edits);
    }
    if (settings_.free) return judge(lesson, places, *own, *start);
    if (!repair.foreign.empty())
      return not_yet(told_foreign(lesson.lesson, repair.foreign, language_));
    if (repair.sets.empty()) return not_yet(told(LessonNotice::nothing_changed, lesson, language_));
    const auto mended = scenario_of(lesson, repair.sets, catalog_, problems);
    return mended ? judge(lesson, places, *mended, *start) : bad_file(problems);
  }

  LessonPage page_of(const ShelvedLesson& lesson, std::string answer) const {
    return {.lesson = &lesson.lesson,
            .answer = std::move(answer),
            .language = language_,
            .size = page_size_of(settings_)};
  }

  /// `start` is how the learner found the scenario.
  int judge(const ShelvedLesson& lesson, const LessonPlaces& places, const Scenario& scenario,
            const Scenario& start) {
    if (!can_start_programs(scenario)) return exit_bad_input;
    std::vector<LessonRun> runs;
    for (std::uint64_t more = 0; more < seeds_of_a_check; ++more)
      runs.push_back({&scenario, lesson.lesson.seed + more});
    const auto shown = run_all(runs, jobs_);
    const auto failed = std::find_if(shown.begin(), shown.end(), [](const ShownRun& one) {
      return one.report.verdict != report::Verdict::passed;
    });
    const auto* failure = failed == shown.end() ? nullptr : &failed->report;
    const auto& kept_run = failure == nullptr ? shown.front().report : *failure;
    auto page = page_of(lesson, progress_.of(lesson.name).answer);
    page.start = &start;
    const auto kept =
        run_into({&scenario, kept_run.seed, &lesson.lesson.stations}, places.own, page);
    if (!kept) return harness_trouble(kept.error().message);
    if (!settings_.free) {
      auto& done = progress_.lessons[lesson.name];
      ++done.tries;
      if (failure == nullptr) done.solved_by = kept_run.name;
      if (!remember()) return exit_harness_trouble;
    }
    print(settings_.free && failure == nullptr
              ? told(LessonNotice::free_play_holds, lesson, language_)
              : told_check(shelf_, lesson, progress_, runs.size(), failure, language_));
    return failure == nullptr ? 0 : 1;
  }

  const Settings& settings_;
  const Catalog& catalog_;
  const std::vector<ShelvedLesson>& shelf_;
  LearnerProgress progress_;
  Language language_;
  int jobs_;
};

/// lesson verify */progress.toml
int verify_progress(const std::vector<std::string>& files, const std::vector<ShelvedLesson>& shelf,
                    int jobs, const Catalog& catalog) {
  if (files.empty()) return bad_input("lesson verify: expected the progress.toml of each learner");
  std::vector<Pupil> pupils;
  for (const auto& path : files) {
    std::error_code ignored;
    if (!std::filesystem::exists(path, ignored))
      return bad_input(format("lesson verify: {}: no such file", path));
    Problems problems(path);
    auto progress = read_progress(path, problems);
    if (!progress) return bad_file(problems);
    pupils.push_back({pupil_of(path), std::move(*progress)});
  }
  const auto report = verify_class(pupils, shelf, seeds_of_a_check, jobs, catalog);
  print(report.table);
  for (const auto& doubt : report.doubts) print(format("? {}\n", doubt));
  return report.doubts.empty() ? 0 : 1;
}

/// lesson new FILE --from SCENARIO
int begin_lesson(const std::vector<std::string>& files, const Settings& settings,
                 const Catalog& catalog) {
  if (files.size() != 1 || settings.from.empty())
    return bad_input("lesson new: expected a file and --from SCENARIO");
  const auto& path = files.front();
  std::error_code ignored;
  if (std::filesystem::exists(path, ignored))
    return bad_input(format("lesson new: {} already exists", path));
  std::string trouble;
  // What `shrink` leaves is a run directory.
  const auto scenario = std::filesystem::is_directory(settings.from, ignored)
                            ? std::optional(settings.from + "/scenario.toml")
                            : find_scenario(settings.from, catalog, trouble);
  if (!scenario) return bad_input(format("--from: {}", trouble));
  Problems problems(*scenario);
  const auto text = read_text_file(*scenario, problems);
  const auto document = text ? parse_document(*text, problems) : std::nullopt;
  if (!document) return bad_file(problems);
  if (!write_text(path, new_lesson(scenario_part(*text, *document))))
    return harness_trouble(format("{}: cannot be written", path));
  print(format("{}: fill in its [lesson], then: logquake lesson test {}\n", path, path));
  return 0;
}

/// lesson test FILE..., or --all
int test_lessons(const std::vector<std::string>& files, const Settings& settings,
                 const std::vector<ShelvedLesson>& shelf, const Arguments& arguments,
                 const Catalog& catalog) {
  if (files.empty() != settings.all)
    return bad_input("lesson test: expected files with a [lesson], or --all");
  std::vector<ShelvedLesson> lessons;
  if (settings.all) lessons = shelf;
  for (const auto& path : files) {
    Problems problems(path);
    // A bare name would be looked up in the library.
    const auto name = path.find('/') == std::string::npos ? "./" + path : path;
    auto lesson = read_lesson_file(path, name, problems);
    if (!lesson) return bad_file(problems);
    lessons.push_back(std::move(*lesson));
  }
  for (const auto& lesson : lessons) {
    if (!has_programs(lesson.document)) continue;
    Problems ignored(lesson.name);  // prove_lessons() reports them
    const auto scenario = scenario_of(lesson, {}, catalog, ignored);
    if (scenario && !can_start_programs(*scenario)) return exit_bad_input;
  }
  constexpr std::uint64_t usual_seeds = 3;  // chosen: all lessons within a minute on two cores
  const auto seeds =
      arguments.most_seeds ? static_cast<std::uint64_t>(*arguments.most_seeds) : usual_seeds;
  const auto proofs = prove_lessons(lessons, seeds, arguments.jobs_or_all(), catalog);
  std::size_t failed = 0;
  for (const auto& proof : proofs) {
    print(format("{:<7} {} ({} runs)\n", proof.failures.empty() ? "ok" : "FAILED", proof.name,
                 proof.runs));
    for (const auto& failure : proof.failures) print(format("        {}\n", failure));
    failed += proof.failures.empty() ? 0 : 1;
  }
  print(format("{} of {} lessons passed their tests\n", proofs.size() - failed, proofs.size()));
  return failed == 0 ? 0 : 1;
}

}  // namespace

int lesson_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  const auto asked = language_named(settings.lang);
  if (!settings.lang.empty() && !asked)
    return bad_input(format("--lang: expected en or ko, found \"{}\"", settings.lang));

  const auto& words = settings.subjects;
  const auto deed = words.empty() ? std::string() : words.front();
  const std::vector<std::string> files(words.begin() + (words.empty() ? 0 : 1), words.end());
  if (deed == "new") return begin_lesson(files, settings, catalog);
  Problems problems("lessons");
  const auto shelf = lessons_of(catalog, problems);
  const auto exercises = exercises_of(catalog, problems);
  print_error(problems.to_text());
  if (deed == "test") {
    const int code = test_lessons(files, settings, shelf, *arguments, catalog);
    return settings.all && !problems.empty() ? std::max(code, 1) : code;
  }
  if (deed == "verify") return verify_progress(files, shelf, arguments->jobs_or_all(), catalog);

  if (!files.empty())
    return bad_input(format("lesson: expected one lesson, found also {}", quoted_list(files)));
  if (shelf.empty()) {
    return bad_input(
        "lesson: no lessons found: they are read from share/logquake/lessons next to the program's "
        "bin folder, and from LOGQUAKE_LIBRARY");
  }
  Problems trouble(progress_file);
  auto progress = read_progress(progress_file, trouble);
  if (!progress) return bad_file(trouble);
  if (asked) progress->language = asked;
  const auto language = progress->language.value_or(language_of_locale());
  Lecture lecture(settings, catalog, shelf, std::move(*progress), language,
                  arguments->jobs_or_all());
  if (deed.empty()) return lecture.tell_shelf(exercises);
  const auto* lesson = find_lesson(shelf, deed);
  if (lesson != nullptr) return lecture.take(*lesson);
  std::vector<std::string> titles;
  for (const auto& one : shelf) titles.push_back(one.title());
  for (const auto& exercise : exercises) {
    if (exercise.is_called(deed)) return lecture.take(exercise);
    titles.push_back(exercise.title());
  }
  return bad_input(format("lesson: unknown lesson \"{}\"{}", deed, suggestion(deed, titles)));
}

}  // namespace logquake::scenario
