#include "harness/scenario/step.h"

#include <algorithm>

#include "harness/document/document_secrets.h"
#include "harness/scenario/condition.h"
#include "harness/scenario/fault_words.h"
#include "harness/scenario/stepped_kit.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view try_prefix = "try ";

Error bad_step(std::string why) { return {ErrorCode::invalid_argument, std::move(why)}; }

Result<Duration> step_length(const std::string& verb, const std::string& text) {
  const auto length = parse_duration(text);
  if (length && *length <= longest_step) return *length;
  return bad_step(
      format("{}: expected a duration of at most 24h, such as \"30s\", found \"{}\"", verb, text));
}

std::size_t first_unquoted_colon(std::string_view line) {
  bool is_quoted = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (line[at] == '"') is_quoted = !is_quoted;
    if (line[at] == ':' && !is_quoted) return at;
  }
  return line.size();
}

Result<Step> parse_client_step(std::string_view line) {
  const auto colon = first_unquoted_colon(line);
  const auto words = scenario::words_of(line.substr(0, colon));
  const auto& verb = words.front();
  if (words.size() < 2) return bad_step(format("{}: expected a name, found nothing", verb));
  Step step{.kind = Step::Kind::client, .length = default_client_wait, .client = {verb, words[1]}};
  if (colon < line.size())
    step.client.text = line.substr(colon + (line.substr(colon).starts_with(": ") ? 2 : 1));
  for (auto word = words.begin() + 2; word != words.end(); ++word) {
    const auto equals = word->find('=');
    if (equals == std::string::npos)
      return bad_step(
          format("{}: expected NAME=VALUE, or a colon before a text, found \"{}\"", verb, *word));
    const auto name = word->substr(0, equals);
    if (!step.client.options.emplace(name, word->substr(equals + 1)).second)
      return bad_step(format("{}: {} is given twice", verb, name));
  }
  if (const auto within = step.client.options.extract("within")) {
    const auto length = step_length(verb, within.mapped());
    if (!length) return length.error();
    step.length = *length;
  }
  return step;
}

std::string client_word(const std::string& word) {
  const bool is_plain = !word.empty() && word.find_first_of(" \t\r\n:") == std::string::npos;
  return is_plain ? word : format("\"{}\"", word);
}

std::string client_step_text(const Step& step) {
  auto text = format("{} {}", step.client.verb, client_word(step.client.subject));
  for (const auto& [name, value] : step.client.options)
    text += format(" {}={}", name, client_word(value));
  if (step.length != default_client_wait) text += " within=" + logquake::to_text(step.length);
  return step.client.text ? format("{}: {}", text, *step.client.text) : text;
}

std::vector<std::string> client_verbs_of(const Setup& setup) {
  const auto* stepped = setup.steps();
  return stepped == nullptr ? std::vector<std::string>() : stepped->client_verbs();
}

}  // namespace

Result<Step> parse_step(std::string_view line, const std::vector<std::string>& client_verbs) {
  const auto head = words_of(line.substr(0, first_unquoted_colon(line)));
  if (head.empty()) return bad_step("expected a step, such as \"advance 10s\", found nothing");
  if (std::ranges::count(line.substr(0, first_unquoted_colon(line)), '"') % 2 != 0)
    return bad_step("a double quote is not closed");
  if (head.front() == "try") {
    if (head.size() == 1) return bad_step("try: expected a step, found nothing");
    if (head[1] == "try") return bad_step("try: expected a step, found \"try\"");
    if (head[1] == "attack")
      return bad_step("try: an attack needs none, because its faults may miss");
    const auto rest = line.substr(line.find("try") + try_prefix.size());
    auto step = parse_step(rest, client_verbs);
    if (step) step->may_fail = true;
    return step;
  }
  if (contains(client_verbs, head.front())) return parse_client_step(line);
  const auto words = words_of(line);
  const auto& verb = words.front();
  const auto rest = joined({words.begin() + 1, words.end()}, " ");
  if (verb == "advance" || verb == "work") {
    const auto length = step_length(verb, rest);
    if (!length) return length.error();
    return Step{verb == "work" ? Step::Kind::work : Step::Kind::advance, *length};
  }
  if (verb == "attack") {
    const auto number = parse_number<std::uint64_t>(rest);
    if (number) return Step{.kind = Step::Kind::attack, .number = *number};
    return bad_step(format("expected a number, as in \"attack 7\", found \"{}\"", line));
  }
  if (verb != "wait") return Step{.kind = Step::Kind::fault, .words = line_of_words(words)};
  const auto condition = parse_condition(rest);
  if (!condition) return condition.error();
  return Step{.kind = Step::Kind::wait,
              .length = condition->within,
              .words = format("{} of {} {} {}", condition->column, condition->row, condition->sign,
                              condition->value),
              .condition = *condition};
}

Checked<Step> read_step(std::string_view line, const Setup& setup, const Kit& kit) {
  auto verbs = client_verbs_of(setup);
  auto step = parse_step(line, verbs);
  if (!step) return refused(step.error().message);
  if (step->kind == Step::Kind::fault) {
    verbs.insert(verbs.end(), {"advance", "work", "wait", "try"});
    auto faults = faults_in_words(step->words, setup, kit, verbs);
    if (!faults) return InputError{faults.error().code, faults.error().message};
    step->faults = *std::move(faults);
  } else if (step->kind == Step::Kind::client) {
    const auto checked = setup.steps()->check_step(step->client);
    if (!checked) return refused(Phrase("{}: {}", step->client.verb, checked.error().message));
  }
  return *std::move(step);
}

std::string step_text(const Step& step) {
  if (step.may_fail) {
    auto plain = step;
    plain.may_fail = false;
    return std::string(try_prefix) + step_text(plain);
  }
  const auto length = logquake::to_text(step.length);
  switch (step.kind) {
    case Step::Kind::advance:
      return "advance " + length;
    case Step::Kind::work:
      return "work " + length;
    case Step::Kind::wait:
      return format("wait {}{}", step.words,
                    step.length == Condition{}.within ? "" : " within " + length);
    case Step::Kind::fault:
      return step.words;
    case Step::Kind::client:
      return client_step_text(step);
    case Step::Kind::attack:
      return format("attack {}", step.number);
  }
  return {};
}

std::vector<std::string> client_steps_of(const Setup& setup) {
  const auto* stepped = setup.steps();
  return stepped == nullptr ? std::vector<std::string>() : stepped->client_steps();
}

bool has_steps(const Value& document) { return document.find(steps_key) != nullptr; }

std::vector<std::string> printable_steps(const Value& document) {
  std::vector<std::string> lines;
  if (!has_steps(document)) return lines;
  const auto secrets = secrets_of(document);
  for (const auto& line : document.find(steps_key)->elements())
    lines.push_back(secrets.hide(line.text()));
  return lines;
}

Value steps_value(const std::vector<Step>& steps) {
  std::vector<Value> lines;
  lines.reserve(steps.size());
  for (const auto& step : steps) lines.push_back(Value::of_text(step_text(step)));
  return Value::of_list(std::move(lines));
}

}  // namespace logquake::scenario
