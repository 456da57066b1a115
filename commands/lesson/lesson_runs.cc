#include "commands/lesson/lesson_runs.h"

#include <optional>
#include <utility>

#include "commands/lesson/station_lookout.h"
#include "harness/inspect/directory_claim.h"
#include "harness/inspect/report_reader.h"
#include "harness/inspect/run_comparison.h"
#include "harness/inspect/run_directory.h"
#include "harness/process/run_all.h"
#include "harness/run/runner.h"
#include "reports/machine/json_report.h"
#include "sim/base/check.h"
#include "sim/base/phrase.h"
#include "sim/trace/trace.h"

namespace logquake::scenario {
namespace {

constexpr Duration patience = 300s;  // chosen: a lesson's run takes a second or two

report::PageText page_text(const Bilingual& text) { return {text.english, text.korean}; }

report::PageLesson page_lesson(const LessonPage& page, const std::vector<Sighting>& seen) {
  const auto& lesson = *page.lesson;
  report::PageLesson told{.number = lesson.number,
                          .seed = lesson.seed,
                          .question = page_text(lesson.question),
                          .answers = {},
                          .given = {},
                          .why = page_text(lesson.why),
                          .task = page_text(lesson.task),
                          .stations = {}};
  for (const auto& answer : lesson.answers)
    told.answers.push_back({page_text(answer.text), answer.is_right});
  for (std::size_t at = 0; at < lesson.answers.size(); ++at)
    if (page.answer == std::string(1, static_cast<char>('a' + at))) told.given = at;
  for (const auto& station : lesson.stations)
    told.stations.push_back({.say = page_text(station.say), .at = {}});
  for (const auto& one : seen) {
    auto& station = told.stations.at(one.station);
    station.at = one.at;
    station.node = one.node;
    station.fact = one.fact;
  }
  return told;
}

/// A recorded run with what the lookout saw of it.
struct WatchedRun {
  RunResult result;
  std::vector<Sighting> seen;
};

WatchedRun watch(const LessonRun& run, bool is_recorded) {
  static const std::vector<LessonStation> none;
  StationLookout lookout(run.stations == nullptr ? none : *run.stations);
  RunRequest request{.seed = run.seed, .record = is_recorded};
  request.watch = [&lookout](sim::Simulation& simulation) { lookout.watch(simulation); };
  auto result = scenario::run(*run.scenario, request);
  return {std::move(result), lookout.seen()};
}

std::vector<NamedFile> files_of(const LessonRun& run, const WatchedRun& done,
                                const LessonPage& page) {
  report::PageOptions options{.size = page.size, .language = std::string(code_of(page.language))};
  if (page.lesson == nullptr) return files_of_run(*run.scenario, done.result, options);
  options.lesson = page_lesson(page, done.seen);
  if (page.start == nullptr) return files_of_run(*run.scenario, done.result, options);
  const auto start = watch({page.start, run.seed, run.stations}, true);
  const RunOfScenario own{*run.scenario, done.result.report};
  const RunOfScenario other{*page.start, start.result.report};
  options.other = beside(own, other, comparison_of(own, other));
  options.other->own_title = Phrase("yours");
  options.other->title = Phrase("as it was");
  options.other->lesson = page_lesson(page, start.seen);
  return files_of_run(*run.scenario, done.result, options);
}

struct PackedSighting {
  std::size_t station = 0;
  Duration at{};
  std::string node;
  std::int64_t fact = 0;
  LOGQUAKE_FIELDS(station, at, node, fact);
};

/// What a worker tells of a run.
struct LessonOutput {
  std::string trouble{};  // why its directory was not written
  std::string report{};   // as JSON
  std::vector<PackedSighting> sightings{};
  LOGQUAKE_FIELDS(trouble, report, sightings);
};

LessonOutput perform(const LessonRun& run, const std::string& directory, const LessonPage& page) {
  const auto done = watch(run, !directory.empty());
  if (!directory.empty()) {
    const auto claim = DirectoryClaim::take(directory);
    if (!claim) return {claim.error().message};
    const auto kept = write_directory(directory, files_of(run, done, page));
    if (!kept) return {kept.error().message};
  }
  LessonOutput output{.report = report::stored_json_report(done.result.report)};
  for (const auto& one : done.seen)
    output.sightings.push_back(
        {one.station, one.at.time_since_epoch(), one.node, one.fact.value()});
  return output;
}

ShownRun shown_by(const Result<LessonOutput>& output, const LessonRun& run) {
  ShownRun shown;
  if (!output) {
    shown.report = report_of_dead_run(
        *run.scenario, run.seed, strategy_for(*run.scenario, run.seed), output.error().message);
    return shown;
  }
  for (const auto& one : output->sightings)
    shown.sightings.push_back({one.station, Instant(one.at), one.node, sim::EventId(one.fact)});
  auto report = parse_result(output->report);
  LOGQUAKE_CHECK(report.ok(), "a worker delivers a report");
  shown.report = std::move(*report);
  return shown;
}

}  // namespace

std::vector<ShownRun> run_all(const std::vector<LessonRun>& runs, int jobs) {
  const auto outputs = run_all<LessonOutput>(
      {.jobs = jobs, .patience = patience}, runs.size(),
      [&runs](std::uint64_t number) { return perform(runs[number], {}, {}); });
  std::vector<ShownRun> shown;
  for (std::size_t at = 0; at < runs.size(); ++at) shown.push_back(shown_by(outputs[at], runs[at]));
  return shown;
}

Result<ShownRun> run_into(const LessonRun& run, const std::string& directory,
                          const LessonPage& page) {
  const auto outputs = run_all<LessonOutput>(
      {.patience = patience}, 1, [&](std::uint64_t) { return perform(run, directory, page); });
  const auto& output = outputs.front();
  if (output && !output->trouble.empty()) return Error{ErrorCode::io_error, output->trouble};
  return shown_by(output, run);
}

}  // namespace logquake::scenario
