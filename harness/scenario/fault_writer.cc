#include "harness/scenario/fault_writer.h"

#include <string>
#include <utility>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// Builds a table out of a description.
class ValueSink : public FieldSink {
 public:
  void integer(std::string_view name, std::int64_t value) override {
    put(name, Value::of_integer(value));
  }
  void boolean(std::string_view name, bool value) override { put(name, Value::of_boolean(value)); }
  void text(std::string_view name, std::string_view value) override {
    put(name, Value::of_text(std::string(value)));
  }
  void duration(std::string_view name, Duration value) override {
    put(name, Value::of_text(logquake::to_text(value)));
  }
  void bytes(std::string_view name, ByteView value) override {
    put(name, Value::of_text(to_hex(value)));
  }
  void absent(std::string_view) override {}
  void open_struct(std::string_view name) override {
    open_.emplace_back(std::string(name), Value::of_table());
  }
  void close_struct() override { close(); }
  void open_list(std::string_view name) override {
    open_.emplace_back(std::string(name), Value::of_list({}));
  }
  void close_list() override { close(); }

  Value take() { return std::move(open_.front().second); }

 private:
  void put(std::string_view name, Value value) {
    auto& top = open_.back().second;
    if (top.is(Value::Kind::list)) {
      top.elements().push_back(std::move(value));
    } else {
      top.set(name, std::move(value));
    }
  }
  void close() {
    auto [name, value] = std::move(open_.back());
    open_.pop_back();
    put(name, std::move(value));
  }
  std::vector<std::pair<std::string, Value>> open_{{std::string(), Value::of_table()}};
};

void add_match(Value& table, const sim::FactMatch& match) {
  table.set("fact", Value::of_text(match.kind));
  if (match.where.empty()) return;
  Value where;
  for (const auto& [key, value] : match.where) where.set(key, Value::of_text(value));
  table.set("where", std::move(where));
}

/// The table that FieldReader reads back as the same fields. What a fault has by default reads
/// better unsaid: no duration is "until healed", no count "the next".
class FieldWriter {
 public:
  template <class Field>
  void operator()(std::string_view name, const Field& field) {
    describe_value(sink_, name, field);
  }
  void operator()(sim::field::Victim name, const sim::Target& node) {
    if (!node.empty()) describe_value(sink_, name, node);
  }
  void operator()(sim::field::MoreVictims name, const std::vector<sim::Target>& nodes) {
    if (!nodes.empty()) describe_value(sink_, name, nodes);
  }
  void operator()(sim::field::Among name, const sim::Target& among) {
    if (among != "*") describe_value(sink_, name, among);
  }
  void operator()(sim::field::Lasts name, const Duration& duration) {
    if (duration != Duration::zero()) describe_value(sink_, name, duration);
  }
  void operator()(sim::field::Count name, const std::int32_t& count) {
    if (count != 0) describe_value(sink_, name, count);
  }
  void operator()(sim::field::Action name, const std::string& action) {
    describe_value(sink_, name, action);
  }
  void operator()(sim::field::Site name, const std::string& site) {
    describe_value(sink_, name, site);
  }
  void operator()(std::string_view name, const std::string& text) {
    if (!text.empty()) describe_value(sink_, name, text);
  }
  void operator()(std::string_view name, const sim::PathPattern& path) {
    if (!path.is_any()) describe_value(sink_, name, path);
  }
  void operator()(std::string_view name, const sim::PowerFate& fate) {
    if (fate != sim::PowerFate::drawn) describe_value(sink_, name, fate);
  }
  void operator()(std::string_view name, const sim::FactMatch& match) {
    if (match.kind.empty()) return;
    match_ = Value::of_table();
    add_match(match_, match);
    match_name_ = name;
  }

  Value take() {
    Value table = sink_.take();
    if (!match_name_.empty()) table.set(match_name_, std::move(match_));
    return table;
  }

 private:
  ValueSink sink_;
  std::string match_name_;  // a table of its own stands last
  Value match_;
};

Value value_of(const sim::Fault& fault) {
  FieldWriter writer;
  std::visit([&writer](auto kind) { kind.io(writer); }, fault);
  return writer.take();
}

void add_trigger(Value& step, const sim::Trigger& trigger) {
  if (const auto* at = std::get_if<sim::AtInstant>(&trigger)) {
    step.set("at", Value::of_text(logquake::to_text(at->since_start)));
  } else if (const auto* on = std::get_if<sim::OnFact>(&trigger)) {
    Value table;
    add_match(table, {on->kind, on->where});
    if (on->since > Duration::zero())
      table.set("since", Value::of_text(logquake::to_text(on->since)));
    if (on->from_boot) table.set("from_boot", Value::of_boolean(true));
    if (on->until) table.set("until", Value::of_text(logquake::to_text(*on->until)));
    if (on->each) table.set("each", Value::of_text(to_string(*on->each)));
    if (on->occurrence > 0) table.set("occurrence", Value::of_integer(on->occurrence));
    step.set("on", std::move(table));
  } else {
    const auto& after = std::get<sim::AfterStep>(trigger);
    Value table;
    table.set("step", Value::of_integer(after.step));
    table.set("delay", Value::of_text(logquake::to_text(after.delay)));
    step.set("after", std::move(table));
  }
}

}  // namespace

Value to_value(const sim::FaultStep& step) {
  Value table;
  if (step.number) table.set("number", Value::of_integer(*step.number));
  add_trigger(table, step.when);
  table.set(sim::key_of(step.what), value_of(step.what));
  if (step.probability != Ratio{1, 1})
    table.set("probability", Value::of_text(to_string(step.probability)));
  return table;
}

Value to_value(const sim::FaultPlan& plan) {
  std::vector<Value> steps;
  for (const auto& step : plan.steps) steps.push_back(to_value(step));
  Value document;
  document.set("fault", Value::of_list(std::move(steps)));
  return document;
}

}  // namespace logquake::scenario
