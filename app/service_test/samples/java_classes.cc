#include "app/service_test/samples/java_classes.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test::samples {
namespace {

using namespace std::string_view_literals;

constexpr auto annotation_pattern =
    R"re(@[\w.:]+(?:\s*(\((?:[^()"]++|"(?:[^"\\]|\\.)*+"|(?-1))*+\)))?)re";

/// The offset of the last character of the literal that begins at `at`, or `at` itself.
std::size_t end_of_literal(std::string_view text, std::size_t at) {
  const char quote = text[at];
  if (quote != '"' && quote != '\'') return at;
  if (text.substr(at).starts_with(R"(""")"))
    return std::min(text.find(R"(""")", at + 3), text.size() - 3) + 2;
  for (++at; at + 1 < text.size() && text[at] != quote && text[at] != '\n'; ++at) {
    if (text[at] == '\\') ++at;
  }
  return std::min(at, text.size() - 1);
}

/// Splits at each separator that is in no brackets. A block in braces ends a part too, and is dropped with it.
std::vector<std::string> top_level_parts(std::string_view text, char separator) {
  std::vector<std::string> parts(1);
  int generics = 0;
  for (std::size_t at = 0; at < text.size();) {
    const char c = text[at];
    const auto next =
        contains("({["sv, c) ? behind_brackets(text, at) : end_of_literal(text, at) + 1;
    if (c == '<' || c == '>') generics = std::max(0, generics + (c == '<' ? 1 : -1));
    if (c == separator && (generics == 0 || c == ';')) {
      parts.emplace_back();
    } else if (c == '{' && separator == ';' && !has_match(parts.back(), R"(^[^(]*=|=\s*$)")) {
      parts.back().clear();
    } else {
      parts.back() += text.substr(at, next - at);
    }
    at = next;
  }
  return parts;
}

/// Without a name for a method, a constant, or anything else.
JavaVariable variable_in(const std::string& declaration) {
  JavaVariable variable;
  const auto bare =
      rewritten(declaration, annotation_pattern, [&variable](const Regex::Match& match) {
        variable.annotations += match.groups[0] + " ";
        return " ";
      });
  const auto head = bare.substr(0, bare.find('='));
  if (has_match(head, R"(\(|\b(static|transient)\b)")) return {};
  if (const auto kotlin = all_matches(head, R"((?s)(\w+)\s*:\s*(.*[^\s?]))"); !kotlin.empty()) {
    variable.name = kotlin.front().groups[1];
    variable.type = kotlin.front().groups[2];
  } else {
    variable.name = captured(head, R"([\w>\]]\s+(\w+)\s*$)");
    variable.type = captured(
        head, R"((?s)^(?:\s|(?:private|protected|public|final|volatile)\b)*+(.*\S)\s+\w+\s*$)");
  }
  return variable;
}

/// Null if it is no type of the JDK or of Kotlin.
Json plain_schema(const std::string& name) {
  for (const auto& [pattern, schema] : std::initializer_list<std::pair<std::string, const char*>>{
           {"String|CharSequence|Object|Any", R"({"type":"string"})"},
           {"[Ii]nt|Integer|[Ll]ong|[Ss]hort|[Bb]yte|BigInteger", R"({"type":"integer"})"},
           {"[Dd]ouble|[Ff]loat|BigDecimal|Number", R"({"type":"number"})"},
           {"[Bb]oolean", R"({"type":"boolean"})"},
           {"[Cc]har(acter)?", R"({"type":"string","example":"a"})"},
           {"UUID", R"({"type":"string","format":"uuid"})"},
           {"LocalDate", R"({"type":"string","format":"date"})"},
           {"LocalTime", R"({"type":"string","format":"time"})"},
           {"LocalDateTime", R"({"type":"string","example":"2030-01-15T10:00:00"})"},
           {"Instant|Date|Timestamp|(Offset|Zoned)DateTime",
            R"({"type":"string","format":"date-time"})"},
           {"Duration", R"({"type":"string","format":"duration"})"},
           {"Currency", R"({"type":"string","example":"USD"})"},
           {R"(\w*Map|JsonNode|ObjectNode)", R"({"type":"object"})"}}) {
    if (has_match(name, "^(" + pattern + ")$")) return connect::json_or_null(schema);
  }
  return {};
}

/// Those of Jakarta Validation, and the example of Swagger's @Schema.
void add_constraints(const std::string& annotations, Json& schema) {
  const auto add = [&](const char* key, const char* pattern) {
    const auto value = connect::json_or_null(captured(annotations, pattern));
    if (!value.is_null()) schema.set(key, value);
  };
  const bool is_list = text_member(schema, "type") == "array";
  add(is_list ? "minItems" : "minLength", R"(@(?:Size|Length)\([^)]*\bmin *= *(\d+))");
  add(is_list ? "maxItems" : "maxLength", R"(@(?:Size|Length)\([^)]*\bmax *= *(\d+))");
  add("minimum", R"(@(?:Decimal)?Min\((?:value *= *)?"?(-?[\d.]+))");
  add("maximum", R"(@(?:Decimal)?Max\((?:value *= *)?"?(-?[\d.]+))");
  add("pattern", R"(@Pattern\([^"]*regexp *= *("(?:[^"\\]|\\.)*"))");
  add("example", R"(\bexample *= *("(?:[^"\\]|\\.)*"))");
  if (has_match(annotations, R"(@(\w+:)?Email\b)")) schema.set("format", "email");
}

std::string snake_case(const std::string& name) {
  return lower_case(rewritten(name, "(?<=[a-z0-9])[A-Z]",
                              [](const Regex::Match& match) { return "_" + match.groups[0]; }));
}

/// Of the class's body and of its primary constructor.
std::vector<JavaVariable> fields_in_class(std::string_view rest) {
  std::vector<JavaVariable> fields;
  if (const auto head = captured(rest, R"(^(\s*(?:<[^(){}]*>)?\s*)\()");
      rest.substr(head.size()).starts_with('('))
    return java_parameters(
        rest.substr(head.size() + 1, behind_brackets(rest, head.size()) - head.size() - 2));
  const auto open = rest.find('{');
  if (open == std::string_view::npos) return fields;
  for (const auto& part :
       top_level_parts(rest.substr(open + 1, behind_brackets(rest, open) - open - 1), ';')) {
    if (auto field = variable_in(part); !field.name.empty()) fields.push_back(std::move(field));
  }
  return fields;
}

}  // namespace

std::string without_java_comments(std::string text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    at = end_of_literal(text, at);
    const auto start = std::string_view(text).substr(at, 2);
    if (start != "//" && start != "/*") continue;
    const auto end = start == "//" ? std::min(text.find('\n', at), text.size())
                                   : std::min(text.find("*/", at + 2), text.size() - 2) + 2;
    for (; at < end; ++at) text[at] = text[at] == '\n' ? '\n' : ' ';
    --at;
  }
  return text;
}

std::size_t behind_brackets(std::string_view text, std::size_t open) {
  int depth = 0;
  for (auto at = open; at < text.size(); ++at) {
    at = end_of_literal(text, at);
    if (contains("({["sv, text[at])) ++depth;
    if (contains(")}]"sv, text[at]) && --depth == 0) return at + 1;
  }
  return text.size();
}

std::vector<JavaVariable> java_parameters(std::string_view list) {
  std::vector<JavaVariable> all;
  for (const auto& part : top_level_parts(list, ',')) {
    if (auto variable = variable_in(part); !variable.name.empty())
      all.push_back(std::move(variable));
  }
  return all;
}

void JavaClasses::add(const std::string& path, const std::string& text) {
  constexpr std::size_t most_classes = 50;     // chosen: nested ones of one file
  constexpr std::size_t longest = 32U << 10U;  // chosen: the fields come first
  auto matches = all_matches(text, R"((?<![.:\w])(class|record|enum)\s+(?:class\s+)?([A-Z]\w*))");
  matches.resize(std::min(matches.size(), most_classes));
  for (const auto& match : matches) {
    const auto start = text.find_last_of(";{}", match.begin) + 1;
    declarations_.emplace(
        match.groups[2], Declaration{path, text.substr(start, match.begin - start), match.groups[1],
                                     text.substr(match.end, longest)});
  }
}

Json JavaClasses::schema_of(const JavaVariable& variable, const std::string& path) {
  return field_schema(variable, path, 0);
}

Json JavaClasses::field_schema(const JavaVariable& variable, const std::string& path, int depth) {
  auto schema = type_schema(trim(variable.type), path, depth);
  add_constraints(variable.annotations, schema);
  return schema;
}

Json JavaClasses::type_schema(const std::string& type, const std::string& path, int depth) {
  constexpr int deepest = 8;  // chosen: an entity refers to all others in the end
  const auto name = captured(type, R"(^(?:\w+\.)*(\w+))");
  const auto inner = trim(captured(type, R"((?s)^[^<]*<(?:\s*\? extends )?(.*)>)"));
  const auto reference = [](const std::string& to) { return Json(Json::Object{{"$ref", to}}); };
  if (depth > deepest) return reference(name);
  if (type.ends_with("[]") ||
      (!inner.empty() && has_match(name, R"(^(\w*List|\w*Set|Collection|Iterable|Array|Flux)$)")))
    return Json::Object{
        {"type", "array"},
        {"items", type_schema(type.ends_with("[]") ? type.substr(0, type.size() - 2) : inner, path,
                              depth + 1)}};
  if (has_match(name, "^(Optional|Mono)$")) return type_schema(inner, path, depth + 1);
  const auto [first, last] = declarations_.equal_range(name);
  if (first == last) return plain_schema(name).is_null() ? reference(name) : plain_schema(name);
  const auto nearest = std::max_element(first, last, [&path](const auto& one, const auto& other) {
    const auto shared = [&path](const auto& each) {
      return std::ranges::mismatch(path, each.second.path).in1 - path.begin();
    };
    return shared(one) < shared(other);
  });
  const auto key = format("{}{}", name, std::distance(first, nearest));
  if (components_.find(key) == nullptr) {
    components_.set(key, Json::Object());  // a class may refer to itself
    auto schema = class_schema(nearest->second, depth);
    components_.set(key, std::move(schema));
  }
  return reference("#/components/schemas/" + key);
}

Json JavaClasses::class_schema(const Declaration& declaration, int depth) {
  if (declaration.kind == "enum") {
    const auto body =
        declaration.rest.substr(std::min(declaration.rest.find('{'), declaration.rest.size()));
    const auto named = captured(body, R"re(^\{\s*@JsonProperty\("([^"]+)")re");
    const auto bare = rewritten(body, annotation_pattern, [](const Regex::Match&) { return " "; });
    return Json::Object{{"type", "string"},
                        {"example", named.empty() ? captured(bare, R"((\w+))") : named}};
  }
  Json properties = Json::Object();
  for (const auto& field : fields_in_class(declaration.rest)) {
    if (has_match(field.annotations, R"(@(\w+:)?(JsonIgnore|GeneratedValue)\b|READ_ONLY)"))
      continue;
    auto name = captured(field.annotations, R"re(JsonProperty\((?:value *= *)?"([^"]+)")re");
    if (name.empty())
      name = has_match(declaration.annotations, "SnakeCase") ? snake_case(field.name) : field.name;
    properties.set(name, field_schema(field, declaration.path, depth + 1));
  }
  Json schema = Json::Object{{"type", "object"}, {"properties", std::move(properties)}};
  const auto base = captured(declaration.rest, R"(^\s*(?:<[^{]*?>)?\s*extends\s+([\w.]+))");
  if (declarations_.contains(base.substr(base.rfind('.') + 1)))
    schema.set("allOf", Json::Array{type_schema(base, declaration.path, depth + 1)});
  return schema;
}

}  // namespace logquake::scenario::service_test::samples
