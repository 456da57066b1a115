#include "models/connect/plugins/connector_text.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr std::string_view blanks = " \t\r\n";

ConnectorProblem problem_at(std::string path, std::string message, std::string expected) {
  ConnectorProblem problem;
  problem.path = std::move(path);
  problem.message = std::move(message);
  problem.expected = std::move(expected);
  return problem;
}

void put_at(ConnectorProblem& problem, const TextPlace& place) {
  problem.line = place.line;
  problem.column = place.column;
}

ConnectorProblem warning_at(std::string path, const TextPlace& place, std::string message) {
  ConnectorProblem problem = problem_at(std::move(path), std::move(message), "");
  put_at(problem, place);
  problem.is_warning = true;
  return problem;
}

TextPlace place_of(std::string_view text, std::size_t offset) {
  const std::string_view before = text.substr(0, offset);
  const auto line_begin = before.rfind('\n') + 1;  // zero where there is none
  return {1 + static_cast<int>(std::count(before.begin(), before.end(), '\n')),
          1 + static_cast<int>(offset - line_begin), offset};
}

/// Behind the string literal that begins at `at`.
std::size_t end_of_string(std::string_view text, std::size_t at) {
  for (++at; at < text.size() && text[at] != '"'; ++at) {
    if (text[at] == '\\') ++at;
  }
  return std::min(at + 1, text.size());
}

// ---- commands ----

/// The first word of the first line that is no comment.
std::string_view first_word(std::string_view text) {
  for (;;) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n$%>"), text.size()));
    if (!text.starts_with('#')) break;
    text.remove_prefix(std::min(text.find('\n'), text.size()));
  }
  return text.substr(0, text.find_first_of(blanks));
}

bool is_command(std::string_view text) {
  constexpr std::array<std::string_view, 8> commands = {"curl", "echo", "cat", "printf",
                                                        "http", "POST", "PUT", "sudo"};
  return std::find(commands.begin(), commands.end(), first_word(text)) != commands.end();
}

/// The JSON object within a command, at its own place: everything around it becomes blank.
std::string json_in_command(std::string_view text) {
  std::size_t begin = text.find('{');
  while (begin != std::string_view::npos && begin > 0 && text[begin - 1] == '$')
    begin = text.find('{', begin + 1);  // ${VARIABLE}
  if (begin == std::string_view::npos) return {};
  std::string json(text);
  // In double quotes the shell wants each quote escaped. It stays one character for two, beside a
  // blank outside of the string.
  const auto quote = text.find_first_not_of(blanks, begin + 1);
  if (quote != std::string_view::npos && text[quote] == '\\') {
    bool inside = false;
    for (std::size_t at = quote; at + 1 < json.size(); ++at) {
      if (json[at] != '\\' || json[at + 1] != '"') continue;
      json[inside ? at : at + 1] = '"';
      json[inside ? at + 1 : at] = ' ';
      inside = !inside;
      ++at;
    }
  }
  std::size_t end = begin;
  for (int depth = 0; end < json.size();) {
    if (json[end] == '"') {
      end = end_of_string(json, end);
      continue;
    }
    depth += json[end] == '{' ? 1 : json[end] == '}' ? -1 : 0;
    ++end;
    if (depth == 0) break;
  }
  for (std::size_t at = 0; at < json.size(); ++at) {
    const bool is_json = at >= begin && at < end;
    if (!is_json && json[at] != '\n') json[at] = ' ';
  }
  return json;
}

/// NAME in …/connectors/NAME/config.
std::string name_in_command(std::string_view text) {
  constexpr std::string_view before = "/connectors/";
  const auto at = text.find(before);
  if (at == std::string_view::npos) return {};
  text.remove_prefix(at + before.size());
  return std::string(text.substr(0, text.find_first_of("/ \t\r\n'\"?")));
}

// ---- JSON ----

/// The text with blanks in place of comments (//, # and /* */), and where the first one begins.
std::string without_comments(std::string_view text, std::size_t& first) {
  std::string out(text);
  first = std::string::npos;
  for (std::size_t at = 0; at < out.size();) {
    if (out[at] == '"') {
      at = end_of_string(out, at);
      continue;
    }
    const std::string_view rest = std::string_view(out).substr(at);
    const bool is_block = rest.starts_with("/*");
    if (!is_block && !rest.starts_with("//") && !rest.starts_with('#')) {
      ++at;
      continue;
    }
    first = std::min(first, at);
    const auto length = is_block ? std::min(rest.find("*/", 2), rest.size() - 2) + 2
                                 : std::min(rest.find('\n'), rest.size());
    for (const std::size_t end = at + length; at < end; ++at) {
      if (out[at] != '\n') out[at] = ' ';
    }
  }
  return out;
}

/// The places of a JSON text's members by depth and name, in their order.
using MemberPlaces = std::map<std::pair<int, std::string>, std::vector<TextPlace>>;

/// Only for text that is JSON.
MemberPlaces member_places(std::string_view text) {
  MemberPlaces places;
  int depth = 0;
  for (std::size_t at = 0; at < text.size();) {
    if (text[at] != '"') {
      depth += text[at] == '{' || text[at] == '[' ? 1 : text[at] == '}' || text[at] == ']' ? -1 : 0;
      ++at;
      continue;
    }
    const auto end = end_of_string(text, at);
    const auto next = text.find_first_not_of(blanks, end);
    if (next != std::string_view::npos && text[next] == ':') {
      const auto name = parse_json(text.substr(at, end - at));
      if (name.ok() && name->text() != nullptr)
        places[{depth, *name->text()}].push_back(place_of(text, at));
    }
    at = end;
  }
  return places;
}

/// The place that a path such as "$.config['tasks.max']", "$['mode']" or "$.name" means.
void find_place(ConnectorProblem& problem, const MemberPlaces& places) {
  if (problem.line > 0) return;
  std::string_view path = problem.path;
  const bool is_inner = path.starts_with("$.config['");
  if (const auto quote = path.find("['"); quote != std::string_view::npos) {
    path = path.substr(quote + 2);
    path.remove_suffix(2);
  } else {
    path = path.substr(std::min<std::size_t>(2, path.size()));
  }
  const auto at = places.find({is_inner ? 2 : 1, std::string(path)});
  if (at != places.end()) put_at(problem, at->second.back());
}

ConnectorProblem syntax_error(std::string_view text, const JsonError& error) {
  ConnectorProblem problem =
      problem_at("$", error.message, R"(JSON such as {"name": …, "config": {…}})");
  problem.line = error.line;
  problem.column = error.column;
  // Word processors and web pages put these where one types ".
  for (const std::string_view quote : {"“", "”", "„"}) {
    const auto at = text.find(quote);
    if (at == std::string_view::npos) continue;
    const TextPlace place = place_of(text, at);
    if (place.line != error.line || std::abs(place.column - error.column) > 3) continue;
    problem.message = format("found the quotation mark {}", quote);
    problem.expected = "the plain one, \"";
  }
  return problem;
}

bool is_configuration_alone(const Json& json) {
  if (json.object() == nullptr || json.find("config") != nullptr) return false;
  return std::any_of(json.object()->begin(), json.object()->end(), [](const JsonMember& member) {
    return member.name.find('.') != std::string::npos;
  });
}

void read_put(const Json& json, std::string_view name, ConnectorText& connector) {
  connector.form = ConnectorText::Form::put;
  const Json* own_name = json.find("name");
  Json body;
  if (own_name != nullptr || !name.empty())
    body.set("name", own_name != nullptr ? *own_name : Json(name));
  body.set("config", json);
  connector.request = read_create_request(body, connector.problems);
  for (ConnectorProblem& problem : connector.problems) {
    if (problem.path.starts_with("$.config[")) problem.path.erase(1, 7);
  }
}

ConnectorText read_json_form(std::string_view text, std::string_view name) {
  ConnectorText connector;
  std::string clean;
  auto json = parse_json(text);
  if (!json.ok()) {
    std::size_t comment = 0;
    clean = without_comments(text, comment);
    if (auto again = parse_json(clean); again.ok()) {
      json = std::move(again);
      text = clean;
      connector.problems.push_back(warning_at(
          "$", place_of(clean, comment),
          "JSON has no comments: they are ignored here, but a real worker rejects them"));
    }
  }
  if (!json.ok()) {
    connector.problems.push_back(syntax_error(text, json.error()));
    connector.body = text;
    return connector;
  }
  const MemberPlaces places = member_places(text);
  if (is_configuration_alone(json.value())) {
    read_put(json.value(), name, connector);
  } else {
    Json body = json.value();
    if (body.object() != nullptr && body.find("name") == nullptr && !name.empty())
      body.set("name", name);
    connector.request = read_create_request(body, connector.problems);
  }
  const bool is_post = connector.form == ConnectorText::Form::post;
  for (const auto& [member, all] : places) {
    const auto& [depth, key] = member;
    if (depth != (is_post ? 2 : 1)) continue;
    connector.places[key] = all.back();
    if (all.size() == 1) continue;
    connector.problems.push_back(
        warning_at(connector.path_of(key), all.back(),
                   format("is also set in line {}; this value wins", all[all.size() - 2].line)));
  }
  for (ConnectorProblem& problem : connector.problems) find_place(problem, places);
  const bool has_name = places.contains({1, "name"}) || connector.request.name.empty();
  connector.body = is_post && has_name ? std::string(text) : create_request_json(connector.request);
  return connector;
}

ConnectorText read_command(std::string_view text, std::string_view name) {
  const std::string own_name = name_in_command(text);
  const std::string json = json_in_command(text);
  if (json.find('{') != std::string::npos)
    return read_json_form(json, own_name.empty() ? name : own_name);
  ConnectorText connector;
  connector.body = text;
  connector.problems.push_back(
      problem_at("$", "found a command without the connector's JSON", "the JSON itself"));
  return connector;
}

// ---- properties ----

ConnectorText read_properties_form(std::string_view text, std::string_view name) {
  ConnectorText connector;
  connector.form = ConnectorText::Form::properties;
  const PropertiesText properties = read_properties(text);
  connector.request.config = properties.values();
  for (const PropertyEntry& entry : properties.entries)
    connector.places[entry.key] = entry.key_place;
  for (const PropertyRemark& remark : properties.remarks)
    connector.problems.push_back(warning_at(remark.key, remark.place, remark.message));
  connector.request.name = connector.request.config.emplace("name", name).first->second;
  if (connector.request.name.empty())
    connector.problems.push_back(problem_at("name", "found nothing", "the connector's name"));
  connector.body = create_request_json(connector.request);
  return connector;
}

}  // namespace

std::string ConnectorText::path_of(const std::string& key) const {
  if (form == Form::properties) return key;
  return format("{}['{}']", form == Form::put ? "$" : "$.config", key);
}

ConnectorText read_connector_text(std::string_view text, std::string_view name) {
  const std::string_view marked = text;
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  if (first_word(text).starts_with("```json") || first_word(text) == "```" || is_command(text))
    return read_command(text, name);
  const std::string_view word = first_word(text);
  const bool is_json = word.empty() || word.front() == '{' || word.front() == '[' ||
                       word.front() == '"' || word.starts_with("//") || word.starts_with("/*");
  return is_json ? read_json_form(text, name) : read_properties_form(marked, name);
}

}  // namespace logquake::connect
