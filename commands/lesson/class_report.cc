#include "commands/lesson/class_report.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <map>
#include <utility>

#include "commands/lesson/lesson_runs.h"
#include "commands/lesson/lesson_text.h"
#include "commands/lesson/repair.h"
#include "harness/run/run_name.h"
#include "harness/scenario/stored_defaults.h"
#include "reports/plain_text.h"
#include "sim/base/display_width.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// The solutions of a class, each judged once however many have found it.
class Solutions {
 public:
  Solutions(const std::vector<ShelvedLesson>& lessons, std::uint64_t seeds, const Catalog& catalog)
      : lessons_(lessons), seeds_(seeds), catalog_(catalog) {}

  void add(const std::string& lesson, const std::string& run_name) {
    auto [found, is_new] = whys_.emplace(std::pair(lesson, run_name), "");
    if (is_new) found->second = prepare(found->first);
  }

  void judge(int jobs) {
    const auto shown = run_all(runs_, jobs);
    for (std::size_t at = 0; at < shown.size(); ++at) {
      auto& why = whys_.at(*owners_[at]);
      const auto& report = shown[at].report;
      if (why.empty() && report.verdict != report::Verdict::passed)
        why = format("it fails with seed {}: {}", report.seed, reason_of(report));
    }
  }

  /// Why it does not hold; empty where it does.
  const std::string& why(const std::string& lesson, const std::string& run_name) const {
    return whys_.at({lesson, run_name});
  }

 private:
  using Key = std::pair<std::string, std::string>;  // a lesson, a run's name

  std::string prepare(const Key& key) {
    const auto name = parse_run_name(key.second);
    if (!name) return name.error().message;
    const auto* lesson = find_lesson(lessons_, key.first);
    if (lesson == nullptr) return "this program has no such lesson";
    if (name->scenario != lesson->name) return format("it is a run of {}", name->scenario);
    if (!name->defects.empty()) return "it enables injected bugs";
    Problems problems(lesson->name);
    const auto start = scenario_of(*lesson, {}, catalog_, problems);
    if (!start) return problems.sorted().front().message;
    // Not from the file: a student's assignments must not name files of the teacher's.
    auto mended =
        read_scenario(start->document, lesson->name, catalog_, {.sets = name->sets}, problems);
    if (!mended) return problems.sorted().front().message;
    const auto repair = repair_of(start->document, mended->document, lesson->lesson.may_change);
    if (!repair.foreign.empty()) return format("it changes {}", repair.foreign.front().what);
    use_recorded_defaults(*mended, report::hex(name->content_hash));
    scenarios_.push_back(std::move(*mended));
    for (std::uint64_t more = 0; more < seeds_; ++more) {
      runs_.push_back({&scenarios_.back(), lesson->lesson.seed + more});
      owners_.push_back(&key);
    }
    return {};
  }

  const std::vector<ShelvedLesson>& lessons_;
  std::uint64_t seeds_;
  const Catalog& catalog_;
  std::map<Key, std::string> whys_;
  std::deque<Scenario> scenarios_;  // runs refer to them
  std::vector<LessonRun> runs_;
  std::vector<const Key*> owners_;  // of the runs
};

}  // namespace

std::string pupil_of(const std::string& path) {
  auto folder = std::filesystem::absolute(path).lexically_normal().parent_path();
  if (folder.filename() == "lessons" && folder.has_parent_path()) folder = folder.parent_path();
  return report::readable(folder.filename().string());
}

ClassReport verify_class(const std::vector<Pupil>& pupils,
                         const std::vector<ShelvedLesson>& lessons, std::uint64_t seeds, int jobs,
                         const Catalog& catalog) {
  Solutions solutions(lessons, seeds, catalog);
  std::size_t widest = 0;
  for (const auto& pupil : pupils) {
    widest = std::max(widest, display_width(pupil.name));
    for (const auto& [lesson, done] : pupil.progress.lessons) {
      if (!done.solved_by.empty()) solutions.add(lesson, done.solved_by);
    }
  }
  solutions.judge(jobs);

  ClassReport report;
  report.table = std::string(widest, ' ');
  for (const auto& lesson : lessons) report.table += format(" {:>3}", lesson.lesson.number);
  report.table += "  solved\n";
  for (const auto& pupil : pupils) {
    int solved = 0;
    report.table += filled(pupil.name, widest);
    for (const auto& lesson : lessons) {
      const auto& done = pupil.progress.of(lesson.name);
      const bool is_tried = done.tries > 0 || !done.answer.empty();
      const bool holds =
          !done.solved_by.empty() && solutions.why(lesson.name, done.solved_by).empty();
      solved += holds ? 1 : 0;
      report.table += format(" {:>3}", holds                     ? "x"
                                       : !done.solved_by.empty() ? "?"
                                       : is_tried                ? "-"
                                                                 : ".");
    }
    report.table += format("  {:>6}\n", solved);
    for (const auto& [lesson, done] : pupil.progress.lessons) {
      if (done.solved_by.empty()) continue;
      if (const auto& why = solutions.why(lesson, done.solved_by); !why.empty())
        report.doubts.push_back(
            format("{}, {}: {}", pupil.name, report::readable(lesson), report::readable(why)));
    }
  }
  return report;
}

}  // namespace logquake::scenario
