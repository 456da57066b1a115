#include "scenarios/effects/plan/plan_tables.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "harness/document/patterns.h"
#include "models/connect/data/avro_types.h"
#include "reports/deviation_text.h"
#include "scenarios/effects/plan/effect_text.h"
#include "scenarios/effects/plan/values.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "sim/base/text.h"

namespace logquake::scenario::effects {
namespace {

const std::vector<std::string>& check_names() {
  static const std::vector<std::string> names{"once", "may repeat", "ignore"};
  return names;
}

const std::vector<std::string>& prepared_names() {
  static const std::vector<std::string> names{"no", "changed", "deleted"};
  return names;
}

const std::vector<std::string>& reason_names() {
  static const std::vector<std::string> names{
      "missing",     "gone",       "too few",      "unfinished", "too many", "applied twice",
      "other value", "extra item", "new place",    "left over",  "unowned",  "changed",
      "too low",     "too high",   "acknowledged", "dead letter"};
  return names;
}

const std::vector<std::string>& order_names() {
  static const std::vector<std::string> names{"first, second", "second, first", "first", "second"};
  return names;
}

template <class Enum>
Enum read_choice(TableReader& table, std::string_view key, const std::vector<std::string>& names) {
  return static_cast<Enum>(std::ranges::find(names, table.choice(key, names, names.front())) -
                           names.begin());
}

EffectPlace read_place(TableReader& table) {
  using Kind = EffectPlace::Kind;
  const auto text = table.required_text("place");
  const auto name = text.substr(std::min(text.find(' '), text.size() - 1) + 1);
  for (const auto kind : {Kind::topic_by_key, Kind::table, Kind::topic, Kind::collection,
                          Kind::redis, Kind::stub, Kind::log, Kind::program}) {
    EffectPlace place{kind, kind == Kind::topic_by_key ? name.substr(0, name.find(' ')) : name};
    if (!name.empty() && report::place_text(place) == text) return place;
  }
  if (table.has("place"))
    table.fail_expected("place",
                        "table, topic, collection, redis, stub, log or program, and a name");
  return {};
}

/// Any text may name a field.
Fields read_fields(TableReader& table, std::string_view key) {
  Fields fields;
  auto inner = table.table(key);
  for (const auto& name : inner ? inner->keys() : std::vector<std::string>()) {
    if (auto text = scalar_text(*inner->value(name))) {
      fields[name] = *std::move(text);
    } else {
      inner->fail(name, "expected a text in quotes; a name with dots needs quotes too");
    }
  }
  return fields;
}

ValueLists read_lists(TableReader& table, std::string_view key) {
  ValueLists lists;
  if (auto inner = table.table(key)) {
    for (const auto& name : inner->keys()) lists[name] = inner->texts(name);
  }
  return lists;
}

Effect read_effect(TableReader& table) {
  Effect effect{.place = read_place(table)};
  effect.check = read_choice<Effect::Check>(table, "check", check_names());
  effect.why = table.text("why");
  if (!effect.why.empty()) effect.gap = Gap::stated;
  effect.prepared = read_choice<Effect::Prepared>(table, "prepared", prepared_names());
  effect.count = table.integer("count", 1, 0, 100'000);
  effect.is_optional = table.boolean("optional", false);
  effect.may_be_deleted = table.boolean("deleted_later", false);
  effect.with = read_fields(table, "with");
  effect.earlier = read_lists(table, "earlier");
  effect.one_of = read_lists(table, "one_of");
  if (auto fields = table.table("by_marker")) {
    for (const auto& name : fields->keys()) effect.by_marker[name] = read_fields(*fields, name);
  }
  effect.varies = table.texts("varies");
  if (auto join = table.table("join")) {
    effect.id_field = join->required_text("field");
    effect.id_place = read_place(*join);
    effect.id_source = join->required_text("equals");
  }
  if (const auto* by = table.value("by")) {
    effect.by = parse_number<double>(scalar_text(*by).value_or(by->text())).value_or(0);
    if (!std::isnormal(effect.by)) table.fail_expected("by", "a number other than 0");
  }
  effect.key = table.text("item");
  effect.field = table.text("field");
  effect.only_with = read_fields(table, "only_with");
  return effect;
}

Acceptance read_acceptance(TableReader& table) {
  Acceptance acceptance{table.text("input")};
  if (table.has("acknowledged")) acceptance.is_acknowledged = table.boolean("acknowledged", true);
  for (auto& each : table.tables("difference")) {
    if (!each.has("kind")) each.required_text("kind");
    acceptance.differences.push_back(
        {.reason = read_choice<Difference::Reason>(each, "kind", reason_names()),
         .place = read_place(each),
         .field = each.text("field"),
         .found = each.text("value")});
  }
  if (acceptance.differences.empty())
    table.fail("difference", "expected an [[accept.difference]], found none");
  return acceptance;
}

bool is_program_and_port(const std::string& text) {
  return config::has_match(text, R"(^[^:]+:\d+\z)") &&
         parse_number<std::uint16_t>(text.substr(text.find(':') + 1));
}

void read_request(TableReader& table, Sample& sample) {
  const auto to = table.required_text("to");
  sample.host = to.substr(0, to.find(':'));
  sample.port = parse_number<std::uint16_t>(to.substr(to.find(':') + 1)).value_or(0);
  if (table.has("to") && !is_program_and_port(to))
    table.fail_expected("to", "a program and its port, such as \"api:8080\"");
  sample.listener = static_cast<int>(table.integer("listener", 1, 1, 100));
  sample.method = table.choice("method", {"GET", "POST", "PUT", "PATCH", "DELETE"}, "POST");
  sample.path = table.text("path", "/");
  if (!config::has_match(sample.path, R"(^/\S*\z)"))
    table.fail_expected("path", "a path without spaces");
  sample.values = read_text_table(table, "values");
  for (const auto& [name, source] : sample.values) {
    if (!config::has_match(name + "=" + source, R"(^\w+=(id|body(\..+)?|header\.[^A-Z]+)\z)"))
      table.fail("values", format(R"(expected NAME = "body.FIELD", "header.name" or "id", )"
                                  R"(found {} = "{}")",
                                  name, source));
  }
}

void read_command(TableReader& table, Sample& sample) {
  sample.command = table.text("command");
  if (!config::has_match(sample.command, R"(^\s*[^\s\x00][^\x00]*\z)"))
    table.fail_expected("command", "a shell command");
  sample.topic = table.text("topic");
  sample.listeners = table.texts("to");
  if (!std::ranges::all_of(sample.listeners, is_program_and_port))
    table.fail_expected("to", "programs with their ports, such as [\"api:8080\"]");
}

Sample read_sample(TableReader& table) {
  Sample sample{.origin = table.text("from")};
  if (table.has("command")) {
    read_command(table, sample);
    return sample;
  }
  if (table.has("topic")) {
    sample.topic = table.text("topic");
    sample.key = table.text("key");
    sample.avro_schema = table.text("avro_schema");
    if (table.has("avro_schema") &&
        !connect::parse_avro_schema(connect::json_or_null(sample.avro_schema)))
      table.fail_expected("avro_schema", "an Avro schema");
    sample.uses_registry = table.boolean("registry", true);
  } else {
    read_request(table, sample);
  }
  sample.headers = read_text_table(table, "headers");
  sample.body = table.text("body");
  return sample;
}

Input read_input(TableReader& table) {
  Input input{read_sample(table)};
  for (auto& each : table.tables("prepare")) input.preparation.push_back(read_sample(each));
  if (!input.sample.is_command()) input.update = table.text("update");
  input.is_setup = table.boolean("setup", false);
  if (input.is_setup && !input.preparation.empty())
    table.fail("prepare", "a setup has no preparation: write another setup before it");
  input.tries_malformed = table.boolean("malformed", true);
  input.may_fail = table.boolean("fails", false);
  if (table.has("safe_to_retry")) input.is_safe_to_retry = table.boolean("safe_to_retry", false);
  for (auto& each : table.tables("effect")) input.effects.push_back(read_effect(each));
  return input;
}

Race read_race(TableReader& table) {
  Race race;
  if (auto second = table.table("second")) race.second = read_input(*second);
  if (!table.has("second")) table.fail("second", "expected the second input, found none");
  race.has_own_marker = table.boolean("own_marker", false);
  race.order = read_choice<Race::Order>(table, "order", order_names());
  race.overlap = table.duration("overlap", 0s, 0s);
  race.counts_repeats = table.boolean("repeats_count", false);
  for (auto& each : table.tables("serial")) {
    auto& outcome = race.serial.emplace_back(RaceOutcome{
        each.boolean("first_acknowledged", false), each.boolean("second_acknowledged", false)});
    for (auto& item : each.tables("effect")) outcome.items.push_back(read_effect(item));
  }
  return race;
}

void put(Value& table, std::string_view key, const std::string& text) {
  if (!text.empty()) table.set(key, Value::of_text(text));
}

void put(Value& table, std::string_view key, const Fields& fields) {
  if (fields.empty()) return;
  auto& own = table.set(key, {});
  for (const auto& [name, text] : fields) own.set(name, Value::of_text(text));
}

void put(Value& table, std::string_view key, const ValueLists& lists) {
  if (lists.empty()) return;
  auto& own = table.set(key, {});
  for (const auto& [name, values] : lists) own.set(name, text_list(values));
}

Value effect_table(const Effect& effect) {
  Value table;
  put(table, "place", report::place_text(effect.place));
  if (effect.prepared != Effect::Prepared::no)
    put(table, "prepared", prepared_names().at(static_cast<std::size_t>(effect.prepared)));
  put(table, "item", effect.key);
  put(table, "field", effect.field);
  if (effect.is_counter()) table.set("by", Value::of_real(amount_text(effect.by)));
  if (effect.count != 1) table.set("count", Value::of_integer(effect.count));
  if (effect.is_optional) table.set("optional", Value::of_boolean(true));
  if (effect.may_be_deleted) table.set("deleted_later", Value::of_boolean(true));
  put(table, "check", check_names().at(static_cast<std::size_t>(effect.check)));
  if (effect.is_ignored()) put(table, "why", gap_text(effect));
  if (!effect.varies.empty()) table.set("varies", text_list(effect.varies));
  put(table, "with", effect.with);
  put(table, "only_with", effect.only_with);
  put(table, "earlier", effect.earlier);
  put(table, "one_of", effect.one_of);
  Value by_marker;
  for (const auto& [field, values] : effect.by_marker) put(by_marker, field, values);
  if (!effect.by_marker.empty()) table.set("by_marker", by_marker);
  if (!effect.id_field.empty())
    put(table, "join",
        Fields{{"field", effect.id_field},
               {"place", report::place_text(effect.id_place)},
               {"equals", effect.id_source}});
  return table;
}

Value sample_table(const Sample& sample, const std::string& update) {
  Value table;
  put(table, "from", sample.origin);
  put(table, "command", sample.command);
  if (!sample.listeners.empty()) table.set("to", text_list(sample.listeners));
  if (sample.is_request()) put(table, "to", format("{}:{}", sample.host, sample.port));
  if (sample.listener != 1) table.set("listener", Value::of_integer(sample.listener));
  put(table, "method", sample.method);
  put(table, "path", sample.path);
  put(table, "topic", sample.topic);
  put(table, "key", sample.key);
  put(table, "headers", sample.headers);
  put(table, "body", sample.body);
  put(table, "update", update);
  put(table, "values", sample.values);
  put(table, "avro_schema", sample.avro_schema);
  if (!sample.uses_registry) table.set("registry", Value::of_boolean(false));
  return table;
}

Value effect_tables(const std::vector<Effect>& effects) {
  auto list = Value::of_list({});
  for (const auto& effect : effects) list.elements().push_back(effect_table(effect));
  return list;
}

Value race_table(const Race& race) {
  Value table;
  table.set("own_marker", Value::of_boolean(race.has_own_marker));
  put(table, "order", order_names().at(static_cast<std::size_t>(race.order)));
  put(table, "overlap", logquake::to_text(race.overlap));
  table.set("repeats_count", Value::of_boolean(race.counts_repeats));
  table.set("second", to_value(race.second));
  std::vector<Value> serial;
  for (const auto& outcome : race.serial) {
    auto& own = serial.emplace_back();
    own.set("first_acknowledged", Value::of_boolean(outcome.acknowledges_first));
    own.set("second_acknowledged", Value::of_boolean(outcome.acknowledges_second));
    if (!outcome.items.empty()) own.set("effect", effect_tables(outcome.items));
  }
  if (!serial.empty()) table.set("serial", Value::of_list(std::move(serial)));
  return table;
}

}  // namespace

EffectsPlan read_effects_plan(TableReader& table) {
  EffectsPlan plan;
  for (auto& each : table.tables("input")) plan.inputs.push_back(read_input(each));
  plan.consumers = table.texts("consumers");
  plan.every = table.duration("every", plan.every, 1ms);
  plan.third_after = table.duration("third_after", 0s, 0s);
  plan.rounds = table.integer("rounds", 0, 0, 900);
  plan.malformed_topic = table.text("malformed_topic");
  for (auto& each : table.tables("accept")) plan.accepted.push_back(read_acceptance(each));
  plan.is_strict = table.boolean("strict", false);
  plan.is_varied = table.boolean("varied", false);
  plan.directory = table.text("directory");
  plan.retries = table.boolean("retries", false);
  if (auto race = table.table("race")) {
    plan.race = read_race(*race);
    if (plan.inputs.empty() || plan.inputs.back().is_setup)
      table.fail("race", "expected an [[input]] that is no setup, as its first");
  }
  return plan;
}

Value text_list(const std::vector<std::string>& texts) {
  auto list = Value::of_list({});
  for (const auto& text : texts) list.elements().push_back(Value::of_text(text));
  return list;
}

Value to_value(const Input& input) {
  auto table = sample_table(input.sample, input.update);
  if (input.is_setup) table.set("setup", Value::of_boolean(true));
  if (!input.tries_malformed) table.set("malformed", Value::of_boolean(false));
  if (input.may_fail) table.set("fails", Value::of_boolean(true));
  if (input.is_safe_to_retry)
    table.set("safe_to_retry", Value::of_boolean(*input.is_safe_to_retry));
  std::vector<Value> preparation;
  for (const auto& sample : input.preparation) preparation.push_back(sample_table(sample, ""));
  if (!preparation.empty()) table.set("prepare", Value::of_list(std::move(preparation)));
  if (!input.effects.empty()) table.set("effect", effect_tables(input.effects));
  return table;
}

Value to_value(const EffectsPlan& plan) {
  Value table;
  if (!plan.consumers.empty()) table.set("consumers", text_list(plan.consumers));
  put(table, "every", logquake::to_text(plan.every));
  if (plan.third_after > 0s) put(table, "third_after", logquake::to_text(plan.third_after));
  if (plan.rounds > 0) table.set("rounds", Value::of_integer(plan.rounds));
  put(table, "malformed_topic", plan.malformed_topic);
  if (plan.is_strict) table.set("strict", Value::of_boolean(true));
  if (plan.is_varied) table.set("varied", Value::of_boolean(true));
  put(table, "directory", plan.directory);
  if (plan.retries) table.set("retries", Value::of_boolean(true));
  if (plan.race) table.set("race", race_table(*plan.race));
  std::vector<Value> inputs;
  for (const auto& input : plan.inputs) inputs.push_back(to_value(input));
  if (!inputs.empty()) table.set("input", Value::of_list(std::move(inputs)));
  if (!plan.accepted.empty()) table.set("accept", *to_value(plan.accepted).find("accept"));
  return table;
}

Value to_value(const std::vector<Acceptance>& accepted) {
  std::vector<Value> tables;
  for (const auto& each : accepted) {
    std::vector<Value> differences;
    for (const auto& difference : each.differences) {
      auto& table = differences.emplace_back();
      put(table, "place", report::place_text(difference.place));
      put(table, "kind", reason_names().at(static_cast<std::size_t>(difference.reason)));
      put(table, "field", difference.field);
      put(table, "value", difference.found);
    }
    put(tables.emplace_back(), "input", each.input);
    if (each.is_acknowledged)
      tables.back().set("acknowledged", Value::of_boolean(*each.is_acknowledged));
    tables.back().set("difference", Value::of_list(std::move(differences)));
  }
  Value document;
  document.set("accept", Value::of_list(std::move(tables)));
  return document;
}

}  // namespace logquake::scenario::effects
