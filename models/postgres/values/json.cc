#include "models/postgres/values/json.h"

#include <map>

#include "models/database/values/error_texts.h"
#include "models/postgres/values/numbers.h"
#include "models/postgres/values/scanner.h"
#include "models/postgres/values/text_format.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::postgres {
namespace {

constexpr std::string_view json_escape_letters = "\"\\bfnrt/";
constexpr std::string_view json_escaped_characters = "\"\\\b\f\n\r\t/";

constexpr bool is_plain_in_json(char c) {
  return c != '"' && c != '\\' && static_cast<unsigned char>(c) >= 0x20;
}

std::optional<std::uint32_t> scan_code_unit(TextScanner& in) {
  const auto digits = in.advance(4);
  std::uint32_t unit = 0;
  if (std::from_chars(digits.data(), digits.data() + digits.size(), unit, 16).ptr - digits.data() !=
      4)
    return std::nullopt;
  return unit;
}

bool scan_json_escape(TextScanner& in, std::string& text) {
  if (const auto at = json_escape_letters.find(in.peek()); at != std::string_view::npos) {
    text += json_escaped_characters[at];
    in.advance(1);
    return true;
  }
  auto code = in.take("u") ? scan_code_unit(in) : std::nullopt;
  if (!code || *code >> 10 == 0x37) return false;
  if (*code >> 10 == 0x36) {
    const auto low = in.take("\\u") ? scan_code_unit(in) : std::nullopt;
    if (!low || *low >> 10 != 0x37) return false;
    code = 0x10000 + ((*code & 0x3ff) << 10 | (*low & 0x3ff));
  }
  append_utf8(text, *code);
  return true;
}

bool scan_json_string(TextScanner& in, std::string& text) {
  if (!in.take("\"")) return false;
  while (true) {
    text += in.take_while(is_plain_in_json);
    if (in.take("\"")) return true;
    if (!in.take("\\") || !scan_json_escape(in, text)) return false;
  }
}

class JsonNormalizer {
 public:
  JsonNormalizer(std::string_view text, bool allows_nul) : in_(text), allows_nul_(allows_nul) {}

  SqlResult<Value> run() {
    std::string out;
    if (value(out, 0) && strip_blanks(in_.rest()).empty()) return Value::of_text(std::move(out));
    return error_.value_or(sql_error("22P02", std::string(database::error_texts::invalid_json)));
  }

 private:
  static constexpr int max_depth = 48;  // recursion on a fiber's stack

  bool token(std::string_view text) {
    in_.skip_blanks();
    return in_.take(text);
  }

  bool value(std::string& out, int depth) {
    if (depth > max_depth) return too_deep();
    if (token("{")) return object(out, depth);
    if (!token("[")) return scalar(out);
    out += '[';
    for (bool is_first = true; !token("]"); is_first = false) {
      if (!is_first) out += ", ";
      if ((!is_first && !token(",")) || !value(out, depth + 1)) return false;
    }
    out += ']';
    return true;
  }

  bool object(std::string& out, int depth) {
    std::map<std::pair<std::size_t, std::string>, std::string> members;
    while (!token("}")) {
      std::string key;
      if ((!members.empty() && !token(",")) || !string(key) || !token(":")) return false;
      std::string& member = members[{key.size(), key}];
      member = json_quoted(key) + ": ";
      if (!value(member, depth + 1)) return false;
    }
    out += '{';
    for (const auto& member : members)
      out.append(out.back() == '{' ? "" : ", ").append(member.second);
    out += '}';
    return true;
  }

  [[gnu::noinline]] bool too_deep() {
    error_ = unsupported(format("JSON nested more than {} levels deep", max_depth));
    return false;
  }

  [[gnu::noinline]] bool string(std::string& text) {
    in_.skip_blanks();
    if (!scan_json_string(in_, text)) return false;
    if (!allows_nul_ && text.find('\0') != std::string::npos)
      error_ = sql_error("22P05", "unsupported Unicode escape sequence",
                         "\\u0000 cannot be converted to text.");
    return !error_;
  }

  [[gnu::noinline]] bool scalar(std::string& out) {
    if (is_letter(in_.peek())) {
      const auto word = in_.take_while(is_letter);
      out += word;
      return lists_word("true false null", word);
    }
    if (in_.peek() != '"') return number(out);
    std::string text;
    if (!string(text)) return false;
    out += json_quoted(text);
    return true;
  }

  bool number(std::string& out) {
    const auto text = in_.take_any_of("0123456789+-.eE");
    TextScanner parts(text);
    parts.take("-");
    const auto whole = parts.digits();
    if (whole.empty() || (whole.size() > 1 && whole[0] == '0') ||
        (parts.take(".") && parts.digits().empty()))
      return false;
    const auto parsed = parse_decimal(text);
    if (!parsed) {
      if (parsed.error().sqlstate == "0A000") error_ = parsed.error();
      return false;
    }
    out += database::to_string(parsed->decimal());
    number_bytes_ +=
        static_cast<std::size_t>(parsed->decimal().integer_digits() + parsed->decimal().scale());
    if (number_bytes_ > max_value_bytes) error_ = value_too_large();
    return !error_;
  }

  TextScanner in_;
  bool allows_nul_;
  std::size_t number_bytes_ = 0;  // exponents make the output larger than the input
  std::optional<SqlError> error_;
};

/// Up to the comma or bracket that ends the first value.
std::size_t json_value_length(std::string_view json) {
  int depth = 0;
  bool in_string = false;
  for (std::size_t at = 0; at < json.size(); ++at) {
    const char c = json[at];
    if (c == '\\') ++at;
    if (c == '"') in_string = !in_string;
    if (in_string) continue;
    if (c == '{' || c == '[') ++depth;
    if (((c == '}' || c == ']') && depth-- == 0) || (c == ',' && depth == 0)) return at;
  }
  return json.size();
}

}  // namespace

SqlResult<Value> parse_json(std::string_view text, TypeKind kind) {
  if (text.size() > max_value_bytes) return value_too_large();
  auto normal = JsonNormalizer(text, kind == TypeKind::json).run();
  if (normal && kind == TypeKind::json) return Value::of_text(std::string(text));
  return normal;
}

std::vector<JsonChild> json_children(std::string_view json) {
  TextScanner in(strip_blanks(json));
  std::vector<JsonChild> children;
  const bool is_object = in.take("{");
  if (!is_object && !in.take("[")) return children;
  for (in.skip_blanks(); in.rest().size() > 1; in.skip_blanks()) {
    JsonChild& child = children.emplace_back();
    if (is_object && scan_json_string(in, child.key)) in.advance(in.rest().find(':') + 1);
    child.text = strip_blanks(in.advance(json_value_length(in.rest())));
    in.advance(1);
  }
  return children;
}

std::string_view json_type_name(std::string_view json) {
  constexpr std::array<std::string_view, 7> names{"number", "object",  "array",  "string",
                                                  "null",   "boolean", "boolean"};
  return names[std::string_view("{[\"ntf").find(strip_blanks(json).front()) + 1];
}

std::string json_unquoted(std::string_view json) {
  TextScanner in(strip_blanks(json));
  std::string text;
  return scan_json_string(in, text) ? text : std::string(json);
}

std::string json_quoted(std::string_view text) {
  std::string out = "\"";
  for (TextScanner in(text);; in.advance(1)) {
    out += in.take_while(is_plain_in_json);
    if (in.at_end()) return out + '"';
    const auto at = json_escaped_characters.find(in.peek());
    out += at == std::string_view::npos ? format("\\u{:04x}", static_cast<unsigned char>(in.peek()))
                                        : std::string{'\\', json_escape_letters[at]};
  }
}

std::string value_to_json(const Value& value, const Type& type, const Zone& zone) {
  if (value.is_null()) return "null";
  if (type.is_array) {
    std::vector<std::string> parts;
    for (const auto& element : value.elements())
      parts.push_back(value_to_json(element, type.element(), zone));
    return "[" + joined(parts, ",") + "]";
  }
  if (type.is(TypeKind::boolean)) return value.boolean() ? "true" : "false";
  std::string text = to_text(value, type, zone);
  if (type.is(TypeKind::json) || type.is(TypeKind::jsonb) ||
      (is_number(type) && is_digit(text.back())))
    return text;
  if ((type.is(TypeKind::timestamp) || type.is(TypeKind::timestamptz)) && is_digit(text[0])) {
    text[text.find(' ')] = 'T';
    if (type.is(TypeKind::timestamptz) && text[text.size() - 3] != ':') text += ":00";
  }
  return json_quoted(text);
}

}  // namespace logquake::postgres
