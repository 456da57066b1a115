// The values of literals, operators and calls.
#include <algorithm>

#include "harness/document/patterns.h"
#include "importers/client_names.h"
#include "importers/code/code_blocks.h"
#include "importers/code/evaluation.h"
#include "sim/base/ascii.h"
#include "sim/base/text.h"

namespace logquake::scenario::config {

Values doubted(Values values, Certainty certainty, const std::string& why) {
  for (auto& value : values) {
    if (value.certainty >= certainty) continue;
    value.certainty = certainty;
    value.doubt = why;
  }
  return values;
}

Values one_of(Values values, const std::string& why) {
  const bool agree = std::ranges::all_of(
      values, [&](const Resolved& each) { return each.value == values.front().value; });
  return doubted(std::move(values), agree ? Certainty::proven : Certainty::one_of_several, why);
}

Reading Evaluation::reading(Values values, const std::string& source) {
  if (values.empty()) unknown(source);
  Reading read{one_of(std::move(values), "it has several values"), parts_};
  for (const auto& value : read.values) {
    read.parts.insert(value.parts.begin(), value.parts.end());
    if (value.certainty <= read.certainty) continue;
    read.certainty = value.certainty;
    read.doubt = value.doubt;
  }
  if (unknown_.empty()) return read;
  read.certainty = Certainty::not_understood;
  read.doubt = "it comes from " + unknown_;
  return read;
}

Values Evaluation::of(const Expression& expression) {
  const std::tuple place(expression.code, expression.begin, expression.end);
  if (expression.empty() || !step() || !active_.insert(place).second) return {};
  parts_.insert(expression.code->part());
  auto values = of_operators(expression);
  active_.erase(place);
  if (values.size() > most_values) unknown(outline_of(expression));
  values.resize(std::min(values.size(), most_values));
  for (auto& value : values) value.parts.insert(expression.code->part());
  return values;
}

bool Evaluation::step() {
  if (--steps_left_ > 0 && (symbols_.steps_left -= 10) > 0 && active_.size() <= most_levels)
    return true;
  unknown("too many definitions to follow");
  return false;
}

Values Evaluation::unknown(const std::string& source) {
  if (unknown_.empty()) unknown_ = source;
  return {};
}

bool Evaluation::takes_default(const Values& values) const {
  return std::ranges::all_of(
      values, [this](const Resolved& each) { return is_exhaustive_ && each.may_be_unset; });
}

Values Evaluation::with_default(Values values, const Values& fallback) {
  if (values.empty()) return fallback;
  const auto why = format("{} may override its default", base_name(values[0].at.file));
  values.insert(values.end(), fallback.begin(), fallback.end());
  return one_of(std::move(values), why);
}

Values Evaluation::concatenated(const Values& left, const Values& right) {
  Values all;
  for (const auto& first : left) {
    for (auto second : right) {
      if (second.value.empty()) second.at = first.at;
      second.value.insert(0, first.value);
      second.parts.insert(first.parts.begin(), first.parts.end());
      if (first.certainty > second.certainty) {
        second.certainty = first.certainty;
        second.doubt = first.doubt;
      }
      if (second.caller.empty()) second.caller = first.caller;
      if (all.size() < most_values && second.value.size() < 1000) all.push_back(second);
    }
  }
  return all;
}

Values Evaluation::of_first(const std::vector<Expression>& alternatives) {
  for (const auto& each : alternatives) {
    if (auto values = of(each); !values.empty() && !values[0].value.empty()) return values;
  }
  return {};
}

Values Evaluation::of_all(const std::vector<Expression>& elements) {
  Values all;
  for (const auto& each : elements) std::ranges::move(of(each), std::back_inserter(all));
  return all;
}

Values Evaluation::of_branches(const std::vector<Expression>& branches) {
  Values all;
  for (const auto& each : branches) {
    const auto values = of(each);
    if (values.empty() && !has_match(each.text(), "(?i)env")) unknown(outline_of(each));
    all.insert(all.end(), values.begin(), values.end());
  }
  return one_of(std::move(all), "it depends on a condition");
}

Values Evaluation::of_defaulted(const std::vector<Expression>& parts) {
  Values all;
  for (const auto& part : parts) {
    const int has_default = &part == &parts.back() ? 0 : 1;
    defaults_ += has_default;
    const auto values = of(part);
    defaults_ -= has_default;
    all = with_default(all, values);
    const bool may_be_false =
        part.code->is(part.end, {"||", "or"}) && std::ranges::any_of(values, [](const auto& each) {
          return has_match(each.value, "^(0|false|)$");
        });
    if (!takes_default(values) && !may_be_false) break;
  }
  return all;
}

std::optional<Values> Evaluation::of_logic(const Expression& whole) {
  const auto& code = *whole.code;
  if (const auto sides = whole.split({"in"}); sides.size() == 2 &&
                                              code.partner(sides[1].begin) == whole.end - 1 &&
                                              !code.is(whole.begin, {"not"})) {
    auto values = of(sides[0]);
    const auto listed = of_all(code.elements(sides[1].begin));
    for (auto& each : values)
      each.value = std::ranges::count(listed, each.value, &Resolved::value) > 0 ? "true" : "false";
    return values;
  }
  const Expression rest{&code, whole.begin + 1, whole.end};
  if (rest.split({"&", "and", "in", "is", "-", "+", "/", "%", "<=", ">=", "?", "if"}).size() > 1 ||
      code.is(whole.begin, {"if", "when", "switch", "match"}) ||
      whole.split({"<"}).size() != whole.split({">"}).size())
    return unknown(outline_of(whole));
  if (auto sides = whole.split({"==", "!="}); sides.size() > 1) {
    if (code.is(sides[1].begin, {"="})) ++sides[1].begin;
    auto values = of(sides[0]);
    const auto right = of(sides[1]);
    if (values.empty() || right.size() != 1) return unknown(outline_of(whole));
    for (auto& each : values)
      each.value =
          (each.value == right[0].value) == code.is(sides[0].end, {"=="}) ? "true" : "false";
    return values;
  }
  if (!code.is(whole.begin, {"!", "not"})) return std::nullopt;
  auto values = of(rest);
  for (auto& each : values) {
    if (each.value != "true" && each.value != "false") return unknown(outline_of(whole));
    each.value = each.value == "true" ? "false" : "true";
  }
  return values;
}

Values Evaluation::of_operators(const Expression& whole) {
  if (const auto constant = library_constant(whole.text()); !constant.empty())
    return {{constant, whole.code->location(whole.begin)}};
  if (const auto parts = whole.split({"?"}); parts.size() == 2 && !parts[1].empty())
    return of_branches(parts[1].split({":"}));
  if (const auto parts = whole.split({"if", "else"}); parts.size() == 3 && !parts[0].empty())
    return of_branches({parts[0], parts[2]});
  if (const auto parts = whole.split({"||", "??", "?:", "or"}); parts.size() > 1) {
    if (is_exhaustive_) return of_defaulted(parts);
    ++defaults_;
    auto values = of_first(parts);
    --defaults_;
    return values.empty() ? of_first(parts) : values;
  }
  if (auto values = is_exhaustive_ ? of_logic(whole) : std::nullopt) return *values;
  if (const auto parts = whole.split({"else"}); parts.size() == 2)  // Kotlin's `if`
    return doubted(of(parts[1]), Certainty::one_of_several, "it depends on a condition");
  if (const auto parts = whole.split({"as"}); parts.size() > 1) return of(parts[0]);
  if (const auto parts = whole.split({"+"}); parts.size() > 1)
    return concatenated(of(parts[0]), of({whole.code, parts[1].begin, whole.end}));
  if (const auto parts = whole.split({"*"}); parts.size() > 1 && !parts[0].empty()) {
    auto left = of(parts[0]);
    const auto right = of({whole.code, parts[1].begin, whole.end});
    if (left.empty() || right.empty()) return {};
    const auto factor = parse_number<int>(right[0].value);
    for (auto& each : left) {
      const auto number = parse_number<int>(each.value);
      if (!number || !factor || right.size() > 1) return unknown(outline_of(whole));
      each.value = std::to_string(std::int64_t{*number} * *factor);
    }
    return left;
  }
  return of_operand(whole);
}

Values Evaluation::of_operand(const Expression& whole) {
  const auto& code = *whole.code;
  const auto last = whole.end - 1;
  const auto at = code.location(whole.begin);
  if (code.is(whole.begin, {"&", "*", ".", "range", "await", "new"}))
    return of({&code, whole.begin + 1, whole.end});
  if (code.is(last, {"!", "?", "."})) return of({&code, whole.begin, last});
  if (const auto literal = captured(whole.text(), R"((?i)^(-?\d[\d_]*|true|false)L?$)");
      !literal.empty())
    return {{replaced(lower_case(literal), "_", ""), at}};
  if (last == whole.begin && code.is_string(last)) return of_string(code, last);
  if (code.is(whole.begin, {"("}) && code.is_name(code.partner(whole.begin) + 1) &&
      code.partner(whole.begin) < last)
    return of({&code, code.partner(whole.begin) + 1, whole.end});  // a cast
  if (code.is_name(last)) return of_path(whole);
  const auto open = code.partner(last);
  if (open < whole.begin || open > last || (is_exhaustive_ && code.is(last, {"}"})))
    return unknown(outline_of(whole));
  if (open == whole.begin || code.is(last, {"}"}) || code.is(open - 1, {"!"})) {
    auto elements = code.elements(open);
    // A map is a payload, unless the code asks for its values.
    if (value_calls_ == 0 && !elements.empty() && elements[0].split({":"}).size() > 1) return {};
    for (auto& each : elements) each = each.split({":"}).back();
    return of_all(elements);
  }
  return of_call(whole, open);
}

Values Evaluation::of_string(const SourceCode& code, std::size_t at) {
  std::string text(code.content(at));
  const auto where = code.location(at);
  if (code.language() == "go" && has_match(text, R"(^\w+:")")) {
    auto values = of_key(captured(text, R"re((?:env|envconfig|mapstructure):"([A-Z_]+))re"),
                         code.file(), false);
    const auto fallback = captured(text, R"re((?i)default(?::"|=)([^"]+))re");
    if (!takes_default(values) || fallback.empty()) return values;
    return with_default(values, {{fallback, where}});
  }
  if (text.starts_with("#{")) {  // Spring's expression language
    const auto quoted = captured(text, R"('(\$\{[^']*)')");
    return quoted.empty() ? of_member(captured(text, R"(^#\{@?([\w.]+))"), code)
                          : of_placeholders(quoted, where);
  }
  const char prefix = code.word(at)[0];
  const bool has_dollars = prefix == '`' || prefix == 's' ||
                           (code.file().ends_with(".kt") && !has_match(text, R"(\\\$)"));
  if (!has_dollars && prefix != 'f' && prefix != '$')
    return of_placeholders(replaced(text, "\\$", "$"), where);
  Values values{{"", where}};
  for (const auto& piece : all_matches(text, R"(\$?\{([^}]*)\}|\$(\w+)|[^${]+)")) {
    const auto name = piece.groups[1] + piece.groups[2];
    const Values literal{{piece.groups[0], where}};
    values = concatenated(values, name.empty()                  ? literal
                                  : has_match(name, R"(^\w+$)") ? of_variable(name, code, at)
                                                                : of_member(name, code));
  }
  return values;
}

Values Evaluation::of_call(const Expression& whole, std::size_t open) {
  const auto& code = *whole.code;
  const Expression callee{&code, whole.begin, open};
  const Expression receiver{&code, whole.begin, std::max<std::size_t>(open, 2) - 2};
  const auto name = plain_name(captured(callee.text(), R"((\w+)(?:<[^<]*>)?$)"));
  const auto arguments = code.elements(open);
  if (is_exhaustive_) {
    if (callee.text() == "Optional.empty")
      return {{"-1", code.location(open)}};  // NewTopic's default
    if (code.is(whole.begin, {"flag", "pflag"})) return of_look_up(whole, open);
    if (has_match(name, "^(parse(u?int|long|bool(ean)?)|atoi|tostring)$") && !arguments.empty())
      return of(arguments[0]);
    // A function of the project may return anything, and bool("false") is true.
    if (has_match(name, "^(bool$|parse.|from$|(to|as)(?!int|long|bool|str|lower|upper))"))
      return unknown(outline_of(whole));
    if (has_match(name, "^(to)?lower(case)?$") && arguments.empty()) {
      auto values = of(receiver);
      for (auto& each : values) each.value = lower_case(each.value);
      return values;
    }
  }
  if (name == "values") {
    ++value_calls_;
    auto values = of(arguments.empty() ? receiver : arguments[0]);
    --value_calls_;
    return values;
  }
  if (has_match(
          name,
          "^(of|aslist|singleton(list)?|(list|set|array)of|list|seq|array|set|some|"
          "valueof|int\\d*|str|bool|number|parse\\w*|requiredacks|from|duration|stringptr)$") ||
      (name == "string" && arguments.size() == 1 && receiver.empty())) {
    if (!arguments.empty()) return of_all(arguments);
  }
  if (has_match(name,
                "^(to\\w*(?<!topic)(?<!topics)(?<!name)|stream|split|strip|trim|lower|as\\w+|"
                "into|clone|"
                "unwrap|expect|string|parse)$"))
    return code.is(whole.begin, {"strings", "Integer", "Boolean"}) ? of_first(arguments)
                                                                   : of(receiver);
  if (has_match(name, "^(unwrapor|orelse|default$)") && !arguments.empty()) {
    const std::vector parts{receiver, arguments[0].split({"|"}).back()};
    return is_exhaustive_ ? of_defaulted(parts) : of_first(parts);
  }
  if (name == "field") return of(code.argument(open, "default", 0));
  if (arguments.empty()) {
    ++defaults_;
    auto values = of_path(callee);
    --defaults_;
    return values.empty() ? unknown(outline_of(whole)) : values;
  }
  if (!code.is(open, {"["}) &&
      !has_match(name, "env|^get|conf|prop|setting|^var$|^string$|^require"))
    return unknown(outline_of(whole));
  return of_look_up(whole, open);
}

Values Symbols::values(const Expression& expression) const {
  return Evaluation(*this).of(expression);
}

Reading Symbols::read(const Expression& expression) const {
  Evaluation evaluation(*this, true);
  return evaluation.reading(evaluation.of(expression), outline_of(expression));
}

Reading Symbols::read(const Setting& setting) const {
  Evaluation evaluation(*this, true);
  return evaluation.reading(evaluation.of_placeholders(setting.value, setting.at), "a placeholder");
}

Values Symbols::values(const Setting& setting) const {
  return Evaluation(*this).of_placeholders(setting.value, setting.at);
}

}  // namespace logquake::scenario::config
