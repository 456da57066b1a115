#include "commands/play/page_lessons.h"

#include <algorithm>
#include <stdexcept>

#include "commands/advise/evidence.h"
#include "commands/lesson/learner_file.h"
#include "commands/lesson/lesson_runs.h"
#include "commands/lesson/repair.h"
#include "commands/lesson/station_lookout.h"
#include "commands/play/lesson_fields.h"
#include "commands/play/played_run.h"
#include "harness/document/document_secrets.h"
#include "harness/run/runner.h"
#include "harness/steps/json_request.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t most_bytes_of_a_lesson = 30 << 20;  // chosen: a browser parses it in a second

OrderedJson both_languages(const Bilingual& text) {
  return {{"en", text.english}, {"ko", text.korean}};
}

OrderedJson lesson_json(const ShelvedLesson& shelved) {
  const auto& lesson = shelved.lesson;
  auto answers = OrderedJson::array();
  for (const auto& answer : lesson.answers) {
    answers.push_back(both_languages(answer.text));
    answers.back()["right"] = answer.is_right;
  }
  auto stations = OrderedJson::array();
  for (const auto& station : lesson.stations) {
    stations.push_back(both_languages(station.say));
    stations.back()["picture"] = station.picture.empty() ? lesson.picture : station.picture;
  }
  return {{"name", shelved.name},
          {"number", lesson.number},
          {"track", both_languages(lesson.track)},
          {"question", both_languages(lesson.question)},
          {"answers", answers},
          {"stations", stations},
          {"picture", lesson.picture},
          {"task", both_languages(lesson.task)},
          {"hint", both_languages(lesson.hint)},
          {"why", both_languages(lesson.why)},
          {"solution", lesson.solution},
          {"seeds", seeds_of_a_check}};
}

OrderedJson prices_json(const advice::Observation& before, const advice::Observation& after) {
  auto prices = OrderedJson::array();
  for (const auto& price : advice::prices_of({&before}, {&after})) {
    prices.push_back({{"measure", price.measure},
                      {"before_ns", price.before_ns.count()},
                      {"after_ns", price.after_ns.count()}});
  }
  return prices;
}

}  // namespace

PageLessons::PageLessons(const Catalog& catalog) : catalog_(catalog) {
  Problems ignored("lessons");  // `logquake lesson` reports a teacher's broken file
  shelf_ = lessons_of(catalog, ignored);
}

const ShelvedLesson& PageLessons::lesson_named(const std::string& name) const {
  const auto* lesson = find_lesson(shelf_, name);
  if (lesson == nullptr) throw InvalidInput(Phrase("there is no lesson \"{}\"", name));
  return *lesson;
}

Scenario PageLessons::scenario_with(const ShelvedLesson& lesson,
                                    const std::vector<std::string>& sets) const {
  Problems problems(lesson.name);
  const auto unchanged = scenario_of(lesson, {}, catalog_, problems);
  if (!unchanged) throw std::invalid_argument(problems.to_text());
  // Not scenario_of() with the sets: a value such as "secret.sql" would be read as a file.
  return or_throw(untrusted_scenario(unchanged->toml(), sets, catalog_));
}

std::string PageLessons::list_json() const {
  auto lessons = OrderedJson::array();
  for (const auto& lesson : shelf_) lessons.push_back(lesson_json(lesson));
  return printed_json(OrderedJson{{"lessons", lessons}});
}

std::string PageLessons::settings_json(const std::string& name) const {
  const auto& lesson = lesson_named(name);
  const auto scenario = scenario_with(lesson, {});
  std::vector<LessonField> fields;
  for (const auto& path : lesson.lesson.may_change)
    fields.push_back(lesson_field(scenario.document, path));
  // The lesson's own text has comments. It may also name files, which a page cannot read.
  auto toml = scenario_part(lesson.file, lesson.document);
  const auto written = untrusted_scenario(toml, {}, catalog_);
  if (!written || !repair_of(scenario.document, written->document, {}).foreign.empty())
    toml = scenario.toml();
  OrderedJson reply;
  JsonWriter write(reply, JsonWriter::Phrases::bilingual);
  write("toml", toml);
  write("seed", lesson.lesson.seed);
  write("fields", fields);
  return printed_json(reply);
}

const advice::Observation& PageLessons::unchanged_run_of(const ShelvedLesson& lesson) {
  auto known = unchanged_runs_.find(lesson.name);
  if (known == unchanged_runs_.end()) {
    const auto result = run(scenario_with(lesson, {}), {.seed = lesson.lesson.seed});
    known = unchanged_runs_.emplace(lesson.name, advice::Observation{hunted_run_of(result)}).first;
  }
  return known->second;
}

std::string PageLessons::run_json(const std::string& name, const Attempt& attempt) {
  const auto& shelved = lesson_named(name);
  const auto& lesson = shelved.lesson;
  const auto unchanged = scenario_with(shelved, {});
  const auto scenario =
      or_throw(untrusted_scenario(attempt.toml.value_or(unchanged.toml()), attempt.sets, catalog_));
  const auto repair = repair_of(unchanged.document, scenario.document, lesson.may_change);
  if (!repair.foreign.empty()) {
    throw InvalidInput(
        Phrase("this lesson does not let you change {}", repair.foreign.front().what));
  }

  StationLookout lookout(lesson.stations);
  FactFeed feed({.interval = attempt.has_only_stops ? Duration(10s) : 100ms,
                 .follows_events = !attempt.has_only_stops,
                 .has_metrics = !attempt.has_only_stops},
                secrets_of(scenario.document), most_bytes_of_a_lesson);
  RunRequest request{.seed = lesson.seed + attempt.seed_offset};
  if (attempt.has_facts) request.film = feed.film();
  request.watch = [&](sim::Simulation& simulation) {
    lookout.watch(simulation, [&feed](Instant stop) { feed.film()->take_at(stop); });
    if (attempt.has_facts) feed.watch(simulation);
  };
  const auto result = run(scenario, request);

  OrderedJson reply{
      {"changes", repair.sets},
      {"began_ns", result.load_began.value_or(Instant()).time_since_epoch().count()},
      {"now_ns", result.report.simulated.count()},
      {"verdict", parsed_json<OrderedJson>(page_verdict_json(scenario, result.report, true))},
      {"sightings", OrderedJson::array()},
      {"notes", OrderedJson::array()},
      {"prices", OrderedJson::array()}};
  for (Instant stop{}; const auto& seen : lookout.seen()) {
    stop = std::clamp(seen.at + lesson.stations[seen.station].after, stop,
                      Instant(result.report.simulated));
    reply["sightings"].push_back(
        {{"station", seen.station}, {"at_ns", stop.time_since_epoch().count()}});
  }
  for (const auto& violation : result.report.violations) {
    if (const auto* note = lesson.note_on(violation.message))
      reply["notes"].push_back(both_languages(note->say));
  }
  if (attempt.seed_offset == 0) {
    const advice::Observation observed{hunted_run_of(result)};
    if (repair.sets.empty()) unchanged_runs_.emplace(shelved.name, observed);
    reply["prices"] = prices_json(unchanged_run_of(shelved), observed);
  }
  return with_raw_field(reply, "facts", feed.take_json());
}

}  // namespace logquake::scenario
