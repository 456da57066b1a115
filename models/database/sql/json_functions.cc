// Functions that look into JSON and make it. To MariaDB it is text: what is taken out of it keeps
// its spelling, but for the blanks.
#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include "models/database/sql/json_text.h"
#include "models/database/sql/plain_functions.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

constexpr std::string_view json_blanks = " \t\r\n";

std::string_view without_blanks(std::string_view json) {
  json.remove_prefix(std::min(json.find_first_not_of(json_blanks), json.size()));
  return json.substr(0, json.find_last_not_of(json_blanks) + 1);
}

/// Calls `visit(place)` for each character of right JSON that stands in no string.
void outside_strings(std::string_view json, const auto& visit) {
  bool is_in_string = false;
  for (std::size_t at = 0; at < json.size(); ++at) {
    if (json[at] == '"') is_in_string = !is_in_string;
    if (is_in_string && json[at] == '\\') ++at;
    if (!is_in_string) visit(at);
  }
}

/// The elements of an array; of an object its names and values in turns.
std::vector<std::string_view> parts_in(std::string_view json) {
  std::vector<std::string_view> parts;
  int depth = 0;
  std::size_t begin = 1;
  outside_strings(json, [&](std::size_t at) {
    const char mark = json[at];
    if (mark == '[' || mark == '{') ++depth;
    const bool closes = mark == ']' || mark == '}';
    if (depth == 1 && (closes || mark == ',' || mark == ':')) {
      if (const auto part = without_blanks(json.substr(begin, at - begin)); !part.empty())
        parts.push_back(part);
      begin = at + 1;
    }
    if (closes) --depth;
  });
  return parts;
}

/// With a blank behind each comma and colon, and no other.
std::string loosely(std::string_view json) {
  std::string text;
  std::size_t done = 0;
  outside_strings(json, [&](std::size_t at) {
    text += json.substr(done, at - done);
    done = at + 1;
    if (json_blanks.find(json[at]) == std::string_view::npos) text += json[at];
    if (json[at] == ',' || json[at] == ':') text += ' ';
  });
  return text;
}

void append_code_point(std::string& text, std::uint32_t point) {
  const int following = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
  constexpr std::array<std::uint32_t, 4> leads{0, 0xc0, 0xe0, 0xf0};
  text +=
      static_cast<char>(leads.at(static_cast<std::size_t>(following)) | point >> (6 * following));
  for (int at = following - 1; at >= 0; --at)
    text += static_cast<char>(0x80U | (point >> (6 * at) & 0x3fU));
}

/// The text that a right JSON string stands for; other JSON as it is.
std::string unquoted_json(std::string_view json) {
  if (!json.starts_with('"')) return std::string(json);
  const auto unit_at = [json](std::size_t at) {
    std::uint32_t unit = 0;
    const auto digits = json.substr(std::min(at, json.size()), 4);
    std::from_chars(digits.data(), digits.data() + digits.size(), unit, 16);
    return unit;
  };
  std::string text;
  for (std::size_t at = 1; at + 1 < json.size(); ++at) {
    if (json[at] != '\\') {
      text += json[at];
    } else if (json[++at] != 'u') {
      const auto known = std::string_view("bfnrt").find(json[at]);
      text += known == std::string_view::npos ? json[at] : std::string_view("\b\f\n\r\t")[known];
    } else {
      std::uint32_t point = unit_at(at + 1);
      at += 4;
      if (point >> 10 == 0x36 && json.substr(at + 1).starts_with("\\u")) {  // the first of a pair
        point = 0x10000 + ((point & 0x3ffU) << 10 | (unit_at(at + 3) & 0x3ffU));
        at += 6;
      }
      append_code_point(text, point);
    }
  }
  return text;
}

/// What `$.a[0]."b c"` leads to; nothing where it leads nowhere, or has a wild card.
std::optional<std::string> found_in(const Value& document, const Value& way) {
  const std::string whole = to_string(document);
  const std::string steps = to_string(way);
  if (!is_json(whole) || !steps.starts_with('$')) return std::nullopt;
  std::string_view json = without_blanks(whole);
  for (std::size_t at = 1; at < steps.size();) {
    const auto parts = parts_in(json);
    const bool is_quoted = steps.substr(at, 2) == ".\"";
    const bool is_index = steps[at] == '[';
    at += is_quoted ? 2 : 1;
    const auto end = std::min(steps.find_first_of(is_quoted  ? "\""
                                                  : is_index ? "]"
                                                             : ".[",
                                                  at),
                              steps.size());
    const std::string step = steps.substr(at, end - at);
    at = end + (is_quoted || is_index ? 1 : 0);
    std::size_t place = is_index ? parse_number<std::size_t>(step).value_or(parts.size() + 1) : 1;
    if (is_index && place == 0 && !json.starts_with('['))
      continue;  // one value is as an array of it
    if (!json.starts_with(is_index ? '[' : '{')) return std::nullopt;
    while (!is_index && place < parts.size() && unquoted_json(parts[place - 1]) != step) place += 2;
    if (place >= parts.size()) return std::nullopt;
    json = parts[place];
  }
  return std::string(json);
}

std::string json_of(const Value& value) {
  if (value.is_null()) return "null";
  if (value.kind() <= Value::Kind::real || value.kind() == Value::Kind::single)
    return to_string(value);
  std::string text = "\"";
  for (const char letter : to_string(value)) {
    const auto known = std::string_view("\"\\\b\f\n\r\t").find(letter);
    if (known != std::string_view::npos) {
      text += format("\\{}", std::string_view("\"\\bfnrt")[known]);
    } else {
      text += static_cast<unsigned char>(letter) < ' ' ? format("\\u{:04X}", int{letter})
                                                       : std::string(1, letter);
    }
  }
  return text + '"';
}

Value extracted(Arguments given, const SessionView& /*session*/) {
  std::vector<std::string> found;
  for (const Value& way : given.subspan(1)) {
    if (const auto json = found_in(given[0], way)) found.push_back(loosely(*json));
  }
  if (found.empty()) return {};
  return Value(given.size() == 2 ? found.front() : "[" + joined(found) + "]");
}

Value scalar_in(Arguments given, const SessionView& /*session*/) {
  const auto json = found_in(given[0], given[1]);
  if (!json || json->starts_with('{') || json->starts_with('[') || *json == "null") return {};
  if (*json == "true" || *json == "false") return Value::text(*json == "true" ? "1" : "0");
  return Value(unquoted_json(*json));
}

Value length_in(Arguments given, const SessionView& /*session*/) {
  const auto json = found_in(given[0], given.size() == 2 ? given[1] : Value::text("$"));
  if (!json) return {};
  if (json->starts_with('{')) return Value::integer(std::ssize(parts_in(*json)) / 2);
  return Value::integer(json->starts_with('[') ? std::ssize(parts_in(*json)) : 1);
}

constexpr std::size_t marked_arguments = 64;  // the bits of ExpressionNode::index

bool yields_json(const ExpressionNode& node, const TableSchema* schema) {
  if (node.op == Op::column && schema != nullptr) {
    const Column& column = schema->columns[node.index];  // JSON is another name of this type
    return column.type.kind == TypeKind::longtext && column.collation == "utf8mb4_bin";
  }
  const auto is_called = [&node](std::string_view name) { return same_name(node.name, name); };
  return node.op == Op::function &&
         (is_called("JSON_OBJECT") || is_called("JSON_ARRAY") || is_called("JSON_EXTRACT"));
}

constexpr auto of_json = always<TypeKind::longtext, INT32_MAX>;

constexpr auto json_table = std::to_array<PlainFunction>({
    {"JSON_ARRAY", 0, any_number, of_json},
    {"JSON_EXTRACT", 2, any_number, of_json, extracted},
    {"JSON_LENGTH", 1, 2, of_int, length_in},
    {"JSON_OBJECT", 0, any_number, of_json},
    {"JSON_UNQUOTE", 1, 1, of_json,
     [](Arguments given, const SessionView&) {
       const std::string text = to_string(given[0]);
       return Value(is_json(text) ? unquoted_json(text) : text);
     }},
    {"JSON_VALUE", 2, 2, of_text, scalar_in},
});

}  // namespace

void mark_json_arguments(std::span<ExpressionNode> nodes, const TableSchema* schema) {
  ExpressionNode& call = nodes.back();
  call.index = 0;
  std::size_t end = nodes.size() - 1;
  for (std::size_t argument = call.arity; argument-- > 0;) {
    if (argument < marked_arguments && yields_json(nodes[end - 1], schema))
      call.index |= std::size_t{1} << argument;
    for (std::size_t missing = 1; missing > 0; --missing) missing += nodes[--end].arity;
  }
}

Value json_made_of(const ExpressionNode& call, Arguments arguments) {
  const bool is_object = same_name(call.name, "JSON_OBJECT");
  std::vector<std::string> parts;
  for (std::size_t at = is_object ? 1 : 0; at < arguments.size(); at += is_object ? 2 : 1) {
    const Value& value = arguments[at];
    const bool is_marked = at < marked_arguments && ((call.index >> at) & 1U) != 0;
    std::string part = is_object ? json_of(Value(to_string(arguments[at - 1]))) + ": " : "";
    part += is_marked && !value.is_null() && is_json(to_string(value)) ? to_string(value)
                                                                       : json_of(value);
    parts.push_back(std::move(part));
  }
  return Value(is_object ? "{" + joined(parts) + "}" : "[" + joined(parts) + "]");
}

std::span<const PlainFunction> json_functions() { return json_table; }

}  // namespace logquake::database
