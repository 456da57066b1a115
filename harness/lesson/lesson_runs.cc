#include "harness/lesson/lesson_runs.h"

#include <optional>
#include <sstream>
#include <utility>

#include "harness/inspect/directory_claim.h"
#include "harness/inspect/report_reader.h"
#include "harness/inspect/run_comparison.h"
#include "harness/inspect/run_directory.h"
#include "harness/process/worker_pool.h"
#include "harness/run/runner.h"
#include "reports/machine/json_report.h"
#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/trace/trace.h"

namespace logquake::scenario {
namespace {

constexpr Duration patience = 300s;  // chosen: a lesson's run takes a second or two

/// Watches a run for the stations.
class Lookout {
 public:
  explicit Lookout(const std::vector<LessonStation>& stations)
      : stations_(stations), left_(stations.size()) {
    for (std::size_t at = 0; at < stations.size(); ++at) left_[at] = stations[at].occurrence;
  }
  void see(const sim::TraceEvent& event) {
    for (std::size_t at = 0; at < stations_.size(); ++at) {
      if (left_[at] == 0 || !stations_[at].fact.matches(event) || --left_[at] > 0) continue;
      seen_.push_back({at, event.at, std::string(event.node_name), event.id});
    }
  }
  const std::vector<Sighting>& seen() const { return seen_; }

 private:
  const std::vector<LessonStation>& stations_;
  std::vector<std::int64_t> left_;
  std::vector<Sighting> seen_;
};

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
  Lookout lookout(run.stations == nullptr ? none : *run.stations);
  RunRequest request{.seed = run.seed, .record = is_recorded};
  request.watch = [&lookout](sim::Simulation& simulation) {
    simulation.trace().subscribe([&lookout](const sim::TraceEvent& event) { lookout.see(event); });
  };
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
  options.other->own_title = {"yours", "내 실행"};
  options.other->title = {"as it was", "원래 실행"};
  options.other->lesson = page_lesson(page, start.seen);
  return files_of_run(*run.scenario, done.result, options);
}

constexpr std::string_view trouble_sign = "trouble: ";

/// In the process that does it: a line for each sighting, an empty one, and the report.
std::string perform(const LessonRun& run, const std::string& directory, const LessonPage& page) {
  const auto done = watch(run, !directory.empty());
  if (!directory.empty()) {
    const auto claim = DirectoryClaim::take(directory);
    if (!claim) return std::string(trouble_sign) + claim.error().message;
    const auto kept = write_directory(directory, files_of(run, done, page));
    if (!kept) return std::string(trouble_sign) + kept.error().message;
  }
  std::string lines;
  for (const auto& one : done.seen)
    lines +=
        format("{} {} {} {}\n", one.station, one.at.time_since_epoch().count(), one.fact, one.node);
  return lines + "\n" + report::json_report(done.result.report);
}

ShownRun shown_by(const WorkResult& result, const LessonRun& run) {
  ShownRun shown;
  if (result.how != WorkResult::How::delivered) {
    shown.report = report_of_dead_run(*run.scenario, run.seed,
                                      strategy_for(*run.scenario, run.seed), result.last_words);
    return shown;
  }
  std::istringstream in(result.payload);
  std::string line;
  while (std::getline(in, line) && !line.empty()) {
    std::istringstream words(line);
    Sighting sighting;
    std::int64_t at = 0;
    std::int64_t fact = 0;
    words >> sighting.station >> at >> fact >> sighting.node;
    sighting.at = Instant(Duration(at));
    sighting.fact = sim::EventId(fact);
    shown.sightings.push_back(std::move(sighting));
  }
  const auto begin = static_cast<std::size_t>(in.tellg());
  auto report = parse_result(std::string_view(result.payload).substr(begin));
  LOGQUAKE_CHECK(report.ok(), "a worker delivers a report");
  shown.report = std::move(*report);
  return shown;
}

}  // namespace

std::vector<ShownRun> run_all(const std::vector<LessonRun>& runs, int jobs) {
  WorkerPool pool({.jobs = jobs, .patience = patience},
                  [&runs](std::uint64_t number) { return perform(runs[number], {}, {}); });
  std::vector<ShownRun> shown(runs.size());
  std::uint64_t next = 0;
  pool.run([&] { return next < runs.size() ? std::optional(next++) : std::nullopt; },
           [&](std::uint64_t number, const WorkResult& result) {
             shown[number] = shown_by(result, runs[number]);
           },
           [] { return true; });
  return shown;
}

Result<ShownRun> run_into(const LessonRun& run, const std::string& directory,
                          const LessonPage& page) {
  const auto result = run_in_child([&] { return perform(run, directory, page); }, patience);
  if (result.payload.starts_with(trouble_sign))
    return Error{ErrorCode::io_error, result.payload.substr(trouble_sign.size())};
  return shown_by(result, run);
}

}  // namespace logquake::scenario
