#include "harness/scenario/fault_words.h"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>

#include "harness/endpoint/facts.h"
#include "harness/scenario/fact_kinds.h"
#include "harness/scenario/fault_reader.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace fault_words {
namespace {

std::string with(char sign, std::string text) {
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c == '-' || c == '_'; }, sign);
  return text;
}

struct Field {
  std::string name;
  bool is_number = false;
  bool is_list = false;
};

std::vector<Field> fields_of(sim::Fault fault) {
  std::vector<Field> fields;
  auto note = [&fields](std::string_view name, const auto& value) {
    using Type = std::remove_cvref_t<decltype(value)>;
    if (std::ranges::count(fields, name, &Field::name) > 0) return;
    fields.push_back({std::string(name), std::is_integral_v<Type>,
                      std::is_same_v<Type, std::vector<sim::Target>>});
  };
  std::visit([&note](auto& kind) { kind.io(note); }, fault);
  if (auto* odd = std::get_if<sim::OddLatency>(&fault)) {  // its fields depend on the distribution
    for (const auto distribution : {sim::Distribution::exponential, sim::Distribution::bimodal}) {
      odd->latency.distribution = distribution;
      odd->io(note);
    }
  }
  return fields;
}

void fill(Value& table, const Field& field, const std::string& word) {
  if (field.is_list) {
    const auto* before = table.find(field.name);
    auto names = before == nullptr ? std::vector<Value>() : before->elements();
    names.push_back(Value::of_text(word));
    table.set(field.name, Value::of_list(std::move(names)));
  } else if (const auto number = parse_number<std::int64_t>(word); number && field.is_number) {
    table.set(field.name, Value::of_integer(*number));
  } else {
    table.set(field.name, Value::of_text(word));
  }
}

Result<Value> table_of(const std::vector<std::string>& words, const std::vector<Field>& fields) {
  Value table;
  std::vector<std::string> names;
  for (const auto& field : fields) names.push_back(field.name);
  auto next = fields.begin();
  for (auto word = words.begin() + 1; word != words.end(); ++word) {
    if (next != fields.end() && next->name == "argument") {  // of `invoke`: all that is left
      fill(table, *next, joined({word, words.end()}, " "));
      break;
    }
    if (const auto equals = word->find('='); equals != std::string::npos) {
      const auto name = with('_', word->substr(0, equals));
      const auto named = std::ranges::find(fields, name, &Field::name);
      if (named == fields.end()) {
        return Error{ErrorCode::invalid_argument,
                     format("{} has no \"{}\"{}", words.front(), name, suggestion(name, names))};
      }
      fill(table, *named, word->substr(equals + 1));
    } else if (next == fields.end()) {
      return Error{ErrorCode::invalid_argument,
                   format("{} takes {}, found also \"{}\"", words.front(),
                          names.empty() ? "nothing" : joined(names), *word)};
    } else {
      fill(table, *next, *word);
      if (!next->is_list) ++next;
    }
  }
  return table;
}

Error unknown_verb(const std::string& verb, std::vector<std::string> verbs,
                   const FaultTargets& targets) {
  for (const auto& [name, key] : short_fault_names) verbs.emplace_back(name);
  for (const auto key : sim::fault_keys()) verbs.push_back(with('-', std::string(key)));
  verbs.insert(verbs.end(), targets.actions.begin(), targets.actions.end());
  auto near = nearest(verb, verbs);
  // These two are families in a `mix`, so people try them as steps.
  if (verb == name_of(FaultFamily::crash)) near = "kill";
  if (verb == name_of(FaultFamily::partition)) near = "cut";
  return {ErrorCode::invalid_argument, format("unknown word \"{}\"; {}", verb,
                                              near ? format("did you mean \"{}\"?", *near)
                                                   : "`logquake ctl --help` lists the commands")};
}

std::string word_of(const Value& field) {
  return field.is(Value::Kind::integer) ? format("{}", field.integer()) : field.text();
}

}  // namespace
}  // namespace fault_words

std::vector<std::string> words_of(std::string_view line) {
  std::vector<std::string> words;
  bool is_quoted = false;
  bool is_in_word = false;
  for (const char c : line) {
    if (!is_quoted && (c == ' ' || c == '\t' || c == '\r' || c == '\n')) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) words.emplace_back();
    if (c == '"') {
      is_quoted = !is_quoted;
    } else {
      words.back() += c;
    }
  }
  return words;
}

std::string line_of_words(const std::vector<std::string>& words) {
  auto quoted = words;
  for (auto& word : quoted) {
    if (word.empty() || word.find(' ') != std::string::npos) word = format("\"{}\"", word);
  }
  return joined(quoted, " ");
}

Result<std::vector<sim::Fault>> faults_in_words(std::string_view line, const Setup& setup,
                                                const Kit& kit,
                                                const std::vector<std::string>& other_verbs) {
  using namespace fault_words;
  auto targets = setup.targets();
  targets.nodes.push_back({std::string(outside_node), std::string(outside_node), {}});
  for (const auto& site : kit.yield_sites()) targets.sites.emplace_back(site.name);
  auto words = words_of(line);
  if (words.empty()) words.emplace_back();
  if (contains(targets.actions, words.front())) words.insert(words.begin(), "invoke");
  const auto& verb = words.front();
  auto key = with('_', verb);
  for (const auto& [name, meant] : short_fault_names) {
    if (name == verb) key = meant;
  }
  const auto empty = sim::fault_named(key);
  if (!empty) return unknown_verb(verb, other_verbs, targets);
  auto table = table_of(words, fields_of(*empty));
  if (!table) return table.error();
  // Chosen: a spinning disk under load.
  if (key == sim::SlowDisk::key && table->find("by") == nullptr)
    table->set("by", Value::of_text("100ms"));

  Value step;
  step.set("at", Value::of_text("0s"));
  step.set(key, std::move(*table));
  Problems problems("");
  std::vector<int> numbers;
  TableReader reader(step, "", problems);
  const auto read = read_fault_step(reader, numbers, targets, fact_kinds_of(kit));
  reader.finish();
  if (!problems.empty() || !read) {
    auto why = problems.sorted().front().message.text();
    if (why.starts_with(key + ".")) why.replace(0, key.size() + 1, verb + ": ");
    return Error{ErrorCode::invalid_argument, why};
  }
  if (const auto* invoke = std::get_if<sim::Invoke>(&read->what);
      invoke && targets.argument_problem) {
    const auto why = targets.argument_problem(invoke->action, invoke->argument);
    if (!why.empty())
      return Error{ErrorCode::invalid_argument, format("{}: {}", invoke->action, why)};
  }
  std::vector<sim::Fault> faults{read->what};
  if (verb == "cut") {
    auto back = std::get<sim::SilentDrop>(read->what);
    std::swap(back.from, back.to);
    faults.emplace_back(back);
  }
  return faults;
}

std::string words_of_fault(const sim::Fault& fault) {
  using namespace fault_words;
  if (const auto* invoke = std::get_if<sim::Invoke>(&fault))
    return invoke->argument.empty() ? invoke->action : invoke->action + " " + invoke->argument;
  const std::string key(sim::key_of(fault));
  std::vector words{with('-', key)};
  for (const auto& [name, meant] : short_fault_names) {
    // `cut` does more than its fault, and `restart` is the clearer word.
    if (meant == key && name != "cut" && name != "start") words.front() = name;
  }
  const auto step = to_value(sim::FaultStep{.what = fault});
  for (const auto& entry : step.find(key)->entries()) {
    const bool is_first_node = words.size() == 1 && entry.key == "node";
    const auto prefix = is_first_node ? "" : with('-', entry.key) + "=";
    for (const auto& element : entry.value.elements()) words.push_back(prefix + word_of(element));
    if (!entry.value.is(Value::Kind::list)) words.push_back(prefix + word_of(entry.value));
  }
  return line_of_words(words);
}

}  // namespace logquake::scenario
