#include "commands/cli/exercise_command.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "commands/cli/commands.h"
#include "commands/lesson/progress.h"
#include "harness/document/document.h"
#include "sim/base/display_width.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

// Not progress.toml: `lesson verify` reruns each solution in that from its run name.
constexpr const char* exercise_progress_file = "lessons/exercises.toml";
constexpr const char* exercise_source = "service.py";
constexpr const char* exercise_solution = "solution.py";
constexpr std::array exercise_rules{"logquake-programs.toml", "logquake-programs.effects.toml"};
constexpr std::size_t exercise_columns = 100;  // as for lessons

std::optional<LearnerProgress> read_exercise_progress() {
  Problems problems(exercise_progress_file);
  auto progress = read_progress(exercise_progress_file, problems);
  print_error(problems.to_text());
  return progress;
}

/// A student's copy of an exercise.
class ExerciseCopy {
 public:
  ExerciseCopy(const Exercise& exercise, Language language, LearnerProgress progress)
      : exercise_(exercise),
        language_(language),
        progress_(std::move(progress)),
        folder_("lessons/" + exercise.name) {}

  int start() const {
    if (!copy_project(false)) return exit_harness_trouble;
    print(format("{}  {}\n\n", exercise_.number(), exercise_.title()));
    say(exercise_.symptom);
    say(exercise_.task);
    print("\n");
    point_to_packages();
    point_to_check();
    point(Phrase("edit"), path_of(exercise_source));
    point_to_hint();
    return 0;
  }

  int hint() const {
    say(exercise_.hint);
    return 0;
  }

  int reset() const {
    if (!copy_project(true)) return exit_harness_trouble;
    say(Phrase("{} was reset to its original content.", folder_));
    return 0;
  }

  int solution() const {
    if (progress_.of(exercise_.name).tries == 0) {
      say(Phrase("Try your own fix first."));
      point_to_check();
      return 1;
    }
    if (!copy(exercise_solution, false)) return exit_harness_trouble;
    say(exercise_.why);
    point(Phrase("solution"), path_of(exercise_solution));
    point(Phrase("compare"),
          format("diff -u {} {}", path_of(exercise_source), path_of(exercise_solution)));
    return 0;
  }

  int check(const Settings& settings, const Catalog& catalog) {
    if (!has(exercise_source)) {
      return bad_input(in(language_, Phrase("Start the exercise first: {}", command(""))));
    }
    // Without its effects file, `test` would accept whatever the service does now.
    if (!copy_project(false)) return exit_harness_trouble;
    if (!settings.free && !has_original_rules()) return 1;
    Settings test;
    test.command = "test";
    test.subject = folder_;
    test.out = folder_ + "-yours";
    test.sets = exercise_.sets;
    test.jobs = settings.jobs;
    test.allow_programs = settings.allow_programs;
    const int code = catalog.service_tester()(test, catalog);
    if (code >= exit_bad_input) return code;
    if (!settings.free) {
      auto& done = progress_.lessons[exercise_.name];
      ++done.tries;
      if (code == 0) done.solved_by = exercise_source;
      if (const auto written = write_progress(exercise_progress_file, progress_); !written)
        return harness_trouble(written.error().message);
    }
    conclude(code, settings.free);
    return code == 0 ? 0 : 1;
  }

 private:
  std::string path_of(std::string_view file) const { return format("{}/{}", folder_, file); }
  std::string command(std::string_view flags) const {
    return format("logquake lesson {}{}", exercise_.number(), flags);
  }

  void say(const Bilingual& text) const { say(Phrase(text.in(language_))); }
  void say(const Phrase& text) const {
    print(broken_at(in(language_, text), exercise_columns, "") + "\n");
  }
  void point(const Phrase& label, std::string_view where) const {
    print(format("  {}{}\n", filled(in(language_, label), 16), where));
  }
  void point_to_packages() const {
    point(Phrase("install"), "python3 -m venv .venv && . .venv/bin/activate");
    point({}, "pip install " + exercise_.packages);
  }
  void point_to_check() const { point(Phrase("check"), command(" --check --allow-programs")); }
  void point_to_hint() const { point(Phrase("hint"), command(" --hint")); }

  void conclude(int code, bool is_free) const {
    print("\n");
    if (is_free) {
      say(Phrase("A run with --free does not count as a solution."));
    } else if (code == 0) {
      say(Phrase("Solved."));
      say(exercise_.why);
    } else if (code == 1) {
      say(
          Phrase("Not yet. The report shows each step of an order, and what a fault there leaves "
                 "behind."));
      point_to_hint();
    } else {
      say(Phrase("The service could not be tested; the reason is above. If a module is missing:"));
      point_to_packages();
    }
  }

  bool has(std::string_view file) const {
    std::error_code ignored;
    return std::filesystem::exists(path_of(file), ignored);
  }

  // By content, because the installed files may be read-only.
  bool copy(const char* file, bool overwrites) const {
    if (!overwrites && has(file)) return true;
    const std::string original = exercise_.folder / file;
    Problems problems(original);
    const auto text = read_text_file(original, problems);
    print_error(problems.to_text());
    std::error_code ignored;
    std::filesystem::create_directories(folder_, ignored);
    if (text && replace_file(path_of(file), *text)) return true;
    harness_trouble(path_of(file) + ": cannot be written");
    return false;
  }

  bool copy_project(bool overwrites) const {
    return copy(exercise_source, overwrites) &&
           std::ranges::all_of(exercise_rules,
                               [&](const char* file) { return copy(file, overwrites); });
  }

  /// Otherwise says which file differs. Comments and line ends may.
  bool has_original_rules() const {
    const auto content_at = [](const std::string& path) {
      Problems ignored(path);
      return canonical_text(read_document(path, ignored).value_or(Value()));
    };
    return std::ranges::all_of(exercise_rules, [&](const char* file) {
      if (content_at(path_of(file)) == content_at(exercise_.folder / file)) return true;
      say(Phrase("Only the code may change. Delete this file, and the next check restores it:"));
      point(Phrase("changed"), path_of(file));
      point(Phrase("run it anyway"), command(" --check --allow-programs --free"));
      return false;
    });
  }

  const Exercise& exercise_;
  Language language_;
  LearnerProgress progress_;
  std::string folder_;
};

}  // namespace

int list_exercises(const std::vector<Exercise>& exercises, Language language) {
  if (exercises.empty()) return 0;
  const auto progress = read_exercise_progress();
  if (!progress) return exit_bad_input;
  const auto heading = in(language, Phrase("Exercises: repair a real service"));
  print(format("\n{} (logquake lesson {})\n", heading, exercises.front().number()));
  std::size_t widest = 0;
  for (const auto& each : exercises) widest = std::max(widest, display_width(each.title()));
  for (const auto& each : exercises) {
    print(format("  {} {}  {}  {}\n", progress->has_solved(each.name) ? "x" : "-", each.number(),
                 filled(each.title(), widest), each.symptom.in(language)));
  }
  return 0;
}

int take_exercise(const Exercise& exercise, Language language, const Settings& settings,
                  const Catalog& catalog) {
  if (!settings.answer.empty()) return bad_input("--answer: an exercise has no question");
  auto progress = read_exercise_progress();
  if (!progress) return exit_bad_input;
  ExerciseCopy copy(exercise, language, std::move(*progress));
  if (settings.check) return copy.check(settings, catalog);
  if (settings.hint) return copy.hint();
  if (settings.solution) return copy.solution();
  return settings.reset ? copy.reset() : copy.start();
}

}  // namespace logquake::scenario
