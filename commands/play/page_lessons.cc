#include "commands/play/page_lessons.h"

#include <algorithm>
#include <stdexcept>

#include "commands/advise/evidence.h"
#include "commands/lesson/lesson_runs.h"
#include "commands/lesson/repair.h"
#include "commands/lesson/station_lookout.h"
#include "commands/play/played_run.h"
#include "harness/document/document_secrets.h"
#include "harness/run/runner.h"
#include "harness/shrink/document_path.h"
#include "harness/steps/json_request.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t most_facts_of_a_lesson = 100'000;  // chosen: twice the busiest lesson's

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
  for (const auto& station : lesson.stations) stations.push_back(both_languages(station.say));
  return {{"name", shelved.name},
          {"number", lesson.number},
          {"track", both_languages(lesson.track)},
          {"question", both_languages(lesson.question)},
          {"answers", answers},
          {"stations", stations},
          {"task", both_languages(lesson.task)},
          {"hint", both_languages(lesson.hint)},
          {"why", both_languages(lesson.why)},
          {"solution", lesson.solution},
          {"seeds", seeds_of_a_check}};
}

/// As a student would type it after `path=`. Nothing for a table, which needs the whole file.
std::optional<std::string> field_text(const Value& value) {
  if (value.is(Value::Kind::table)) return std::nullopt;
  if (value.is(Value::Kind::boolean)) return value.boolean() ? "true" : "false";
  if (value.is(Value::Kind::integer)) return format("{}", value.integer());
  if (!value.is(Value::Kind::list)) return value.text();
  std::vector<std::string> texts;
  for (const auto& element : value.elements()) {
    if (!element.is(Value::Kind::text)) return std::nullopt;
    texts.push_back(element.text());
  }
  return printed_json(OrderedJson(texts));
}

std::optional<std::string> field_at(const Value& document, const std::string& path) {
  const auto slash = path.find('/');
  const auto* value = find_at(document, path.substr(0, slash));
  if (value == nullptr) return "";
  if (slash == std::string::npos) return field_text(*value);
  const auto line = find_property(value->text(), path.substr(slash + 1));
  return line ? line->value : "";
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
  if (lesson == nullptr) throw std::invalid_argument(format("there is no lesson \"{}\"", name));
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
  auto fields = OrderedJson::array();
  bool needs_editor = false;
  for (const auto& path : lesson.lesson.may_change) {
    const auto text = field_at(scenario.document, path);
    needs_editor |= !text;
    fields.push_back({{"path", path}, {"value", text.value_or("")}});
  }
  return printed_json(OrderedJson{{"toml", scenario.toml()},
                                  {"seed", lesson.lesson.seed},
                                  {"fields", fields},
                                  {"needs_editor", needs_editor}});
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
    throw std::invalid_argument(
        format("this lesson does not let you change {}", repair.foreign.front().what));
  }

  StationLookout lookout(lesson.stations);
  std::optional<FactFeed> feed;
  RunRequest request{.seed = lesson.seed + attempt.seed_offset};
  request.watch = [&](sim::Simulation& simulation) {
    lookout.watch(simulation);
    if (attempt.has_facts)
      feed.emplace(simulation, secrets_of(scenario.document), most_facts_of_a_lesson);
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
  for (const auto& seen : lookout.seen())
    reply["sightings"].push_back(
        {{"station", seen.station}, {"at_ns", seen.at.time_since_epoch().count()}});
  for (const auto& violation : result.report.violations) {
    if (const auto* note = lesson.note_on(violation.message))
      reply["notes"].push_back(both_languages(note->say));
  }
  if (attempt.seed_offset == 0) {
    const advice::Observation observed{hunted_run_of(result)};
    if (repair.sets.empty()) unchanged_runs_.emplace(shelved.name, observed);
    reply["prices"] = prices_json(unchanged_run_of(shelved), observed);
  }
  return with_raw_field(reply, "facts", feed ? feed->take_json() : "[]");
}

}  // namespace logquake::scenario
