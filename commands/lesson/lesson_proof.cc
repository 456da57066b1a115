#include "commands/lesson/lesson_proof.h"

#include <algorithm>
#include <deque>
#include <set>

#include "commands/lesson/lesson_runs.h"
#include "commands/lesson/lesson_text.h"
#include "commands/lesson/repair.h"
#include "harness/inspect/rule_book.h"
#include "harness/scenario/fact_kinds.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// Learners get what stands above [lesson].
void check_order(const Scenario& scenario, Problems& problems) {
  const auto line = scenario.lesson->place.line;
  const auto check = [&](const std::string& key, Place place) {
    if (place.line > line)
      problems.add(place, format("{}: comes after [lesson], which must be the last table: "
                                 "a learner's copy contains only what is above it",
                                 key));
  };
  for (const auto& entry : scenario.document.entries()) {
    check(entry.key, entry.place);
    if (!entry.value.elements().empty()) check(entry.key, entry.value.elements().back().place);
  }
}

void check_clauses(const Scenario& scenario, const Lesson& lesson, Problems& problems) {
  const auto folder = rule_book_folder(scenario.catalog->library_folders());
  if (!folder) return;
  for (const auto& clause : lesson.clauses) {
    if (look_up(*folder, {clause}).empty())
      problems.add(scenario.lesson->find("clauses")->place,
                   format("lesson.clauses: the specification has no rule {}", clause));
  }
}

/// The scenario after some assignments, as a document; empty where one of them leads nowhere.
std::optional<Value> with_sets(const Value& document, const std::vector<std::string>& sets,
                               std::string& trouble) {
  Value changed = document;
  for (const auto& assignment : sets) {
    const auto equals = assignment.find('=');
    trouble = equals == std::string::npos
                  ? format("{}: expected KEY=VALUE", assignment)
                  : assign(changed, assignment.substr(0, equals), assignment.substr(equals + 1));
    if (!trouble.empty()) return std::nullopt;
  }
  return changed;
}

/// A learner must be allowed to make the fix `sets`, which is listed under `key`.
void check_fix(const Scenario& scenario, const Lesson& lesson, std::string_view key,
               const std::vector<std::string>& sets, Problems& problems) {
  const auto place = scenario.lesson->find(key)->place;
  std::string trouble;
  const auto mended = with_sets(scenario.document, sets, trouble);
  if (!mended) return problems.add(place, format("lesson.{}: {}", key, trouble));
  const auto repair = repair_of(scenario.document, *mended, lesson.may_change);
  for (const auto& each : repair.foreign)
    problems.add(
        place, format("lesson.{}: changes {}, which `may-change` does not cover", key, each.what));
  if (repair.sets.empty() && repair.foreign.empty())
    problems.add(place, format("lesson.{}: changes nothing", key));
}

/// One lesson's runs among all of them.
struct Trial {
  enum class Kind : std::uint8_t { start, solution, alternative, wrong };
  Kind kind;
  std::size_t lesson;
  std::string what;  // its assignments
};

void judge_trial(const Trial& trial, const ShownRun& shown, const Lesson& lesson,
                 LessonProof& proof) {
  const auto verdict = shown.report.verdict;
  const auto fail = [&proof](std::string why) { proof.failures.push_back(std::move(why)); };
  const auto found = format("{}: {}", report::name_of(verdict), reason_of(shown.report));
  const auto seed = shown.report.seed;
  ++proof.runs;
  switch (trial.kind) {
    case Trial::Kind::start: {
      if (verdict != report::Verdict::violated)
        fail(format(
            "the unchanged scenario must violate an invariant with seed {}; the verdict is {}",
            seed, found));
      std::set<std::size_t> seen;
      for (const auto& sighting : shown.sightings) seen.insert(sighting.station);
      for (std::size_t at = 0; at < lesson.stations.size(); ++at) {
        if (!seen.contains(at))
          fail(format("station {} matches no trace event of the unchanged scenario: {}", at,
                      to_string(lesson.stations[at].fact)));
      }
      break;
    }
    case Trial::Kind::solution:
      if (verdict != report::Verdict::passed)
        fail(format("the solution must pass with seed {}; the verdict is {}", seed, found));
      break;
    case Trial::Kind::alternative:
      if (verdict != report::Verdict::passed)
        fail(format("the alternative {} must pass with seed {}; the verdict is {}", trial.what,
                    seed, found));
      break;
    case Trial::Kind::wrong:
      if (verdict == report::Verdict::passed)
        fail(format("a fix listed in `wrong` passes with seed {}: {}", seed, trial.what));
      break;
  }
}

}  // namespace

void inspect_lesson(const Scenario& scenario, Problems& problems) {
  const auto before = problems.size();
  const auto lesson = read_lesson(*scenario.lesson, fact_kinds_of(*scenario.kit), problems);
  check_order(scenario, problems);
  if (problems.size() > before) return;
  check_clauses(scenario, lesson, problems);
  check_fix(scenario, lesson, "solution", lesson.solution, problems);
  for (const auto& fix : lesson.alternatives)
    check_fix(scenario, lesson, "alternatives", fix, problems);
}

std::vector<LessonProof> prove_lessons(const std::vector<ShelvedLesson>& lessons,
                                       std::uint64_t seeds, int jobs, const Catalog& catalog) {
  std::vector<LessonProof> proofs;
  std::deque<Scenario> scenarios;  // runs refer to them
  std::vector<LessonRun> runs;
  std::vector<Trial> trials;
  for (std::size_t at = 0; at < lessons.size(); ++at) {
    const auto& lesson = lessons[at].lesson;
    proofs.push_back({lessons[at].name, {}, 0});
    Problems problems(lessons[at].name);
    const auto add = [&](Trial::Kind kind, const std::vector<std::string>& sets,
                         std::uint64_t count) {
      auto scenario = scenario_of(lessons[at], sets, catalog, problems);
      if (!scenario) return;
      if (kind == Trial::Kind::start) inspect_lesson(*scenario, problems);
      scenarios.push_back(std::move(*scenario));
      for (std::uint64_t more = 0; more < count; ++more) {
        trials.push_back({kind, at, joined(sets)});
        runs.push_back({&scenarios.back(), lesson.seed + more,
                        kind == Trial::Kind::start ? &lesson.stations : nullptr});
      }
    };
    add(Trial::Kind::start, {}, 1);
    add(Trial::Kind::solution, lesson.solution, seeds);
    for (const auto& fix : lesson.alternatives)
      add(Trial::Kind::alternative, fix, std::max<std::uint64_t>(seeds / 2, 1));
    for (const auto& repair : lesson.wrong) add(Trial::Kind::wrong, repair, 1);
    for (const auto& problem : problems.sorted())
      proofs.back().failures.push_back(to_string(problem));
  }
  const auto shown = run_all(runs, jobs);
  std::set<const LessonNote*> used;
  for (std::size_t at = 0; at < shown.size(); ++at) {
    const auto& trial = trials[at];
    const auto& lesson = lessons[trial.lesson].lesson;
    judge_trial(trial, shown[at], lesson, proofs[trial.lesson]);
    if (trial.kind == Trial::Kind::wrong) used.insert(lesson.note_on(reason_of(shown[at].report)));
  }
  // A note matches on wording, so it would go stale unnoticed.
  for (std::size_t at = 0; at < lessons.size(); ++at) {
    if (!proofs[at].failures.empty()) continue;  // its wrong fixes may not have run
    for (const auto& note : lessons[at].lesson.notes) {
      if (used.contains(&note)) continue;
      proofs[at].failures.push_back(
          format("lesson.note: no fix listed in `wrong` fails with \"{}\"", note.finding));
    }
  }
  return proofs;
}

}  // namespace logquake::scenario
