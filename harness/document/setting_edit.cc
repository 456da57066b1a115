#include "harness/document/setting_edit.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "harness/document/table_reader.h"
#include "sim/base/ascii.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

struct TextRange {
  std::size_t begin = 0;
  std::size_t end = 0;

  std::string_view of(std::string_view text) const { return text.substr(begin, end - begin); }
};

void splice_text(Value& value, TextRange range, const std::string& piece) {
  const auto old = placed(value);
  auto source = old.source ? *old.source : TextSource{};
  auto& marks = source.marks;
  if (marks.empty()) marks.push_back({0, old.place});
  std::erase_if(marks, [&](const auto& mark) {
    return mark.offset >= range.begin && mark.offset <= range.end;
  });
  const auto later =
      std::ranges::find_if(marks, [&](const auto& mark) { return mark.offset > range.end; });
  const auto end = range.begin + piece.size();
  for (auto mark = later; mark != marks.end(); ++mark)
    mark->offset = mark->offset - range.end + end;
  marks.insert(later, {{range.begin, {}, std::string(overridden_file)},
                       {end, old.place_at(range.end), old.file_at(range.end)}});
  auto edited =
      Value::of_text(old.text.substr(0, range.begin) + piece + old.text.substr(range.end));
  edited.place = value.place;
  edited.text_place = value.text_place;
  edited.text_source = std::make_shared<const TextSource>(std::move(source));
  value = std::move(edited);
}

/// With their line breaks. A backslash at the end continues a line, unless that is a comment.
std::vector<TextRange> logical_lines(std::string_view text) {
  std::vector<TextRange> lines;
  bool continues = false;
  for (std::size_t at = 0; at < text.size(); at = lines.back().end) {
    if (!continues) lines.push_back({at, at});
    lines.back().end = std::min(text.find('\n', at), text.size() - 1) + 1;
    const auto line = trimmed_value(lines.back().of(text));
    const auto slashes = line.size() - (line.find_last_not_of('\\') + 1);
    continues = slashes % 2 == 1 && !line.starts_with('#') && text[at] != '\n';
  }
  return lines;
}

bool is_server_section(std::string_view line) {
  const auto name = lower_case(trimmed_value(line.substr(1, line.find(']') - 1)));
  return name == "mysqld" || name == "server" || name == "mariadb" || name == "mariadbd" ||
         name == "client-server";
}

// Run names hash the result, so a line is replaced in place wherever that takes effect.
void set_in_lines(Value& value, std::string_view name, std::string_view wanted) {
  const auto at_end = [&value] { return TextRange{value.text().size(), value.text().size()}; };
  if (!value.text().empty() && !value.text().ends_with('\n')) splice_text(value, at_end(), "\n");
  std::vector<TextRange> found;
  bool is_read = true;
  bool is_overruled = false;  // by another spelling: an environment variable, skip-log-bin
  for (const auto range : logical_lines(value.text())) {
    auto line = trimmed_value(range.of(value.text()));
    if (line.starts_with('[')) is_read = is_server_section(line);
    if (line.starts_with("- ")) line.remove_prefix(2);
    const auto key = line.substr(0, line.find_first_of("=: \t"));
    if (key == name && is_read) {
      found.push_back(range);
    } else if (!found.empty() && key.find_first_of(".#") == std::string_view::npos) {
      is_overruled = is_overruled || plain_setting_name(key).ends_with(plain_setting_name(name));
    }
  }
  const auto setting = format("{}={}\n", name, wanted);
  for (auto at = found.size(); at-- > 0;)
    splice_text(value, found[at], at == 0 && !is_overruled ? setting : "");
  if (!found.empty() && !is_overruled) return;
  if (!is_read) splice_text(value, at_end(), "[mysqld]\n");
  splice_text(value, at_end(), setting);
}

/// The opening brace, alone or in a command such as curl. Nothing in a text of properties.
std::optional<std::size_t> start_of_json(std::string_view text) {
  for (const auto range : logical_lines(text)) {
    const auto line = trimmed_value(range.of(text));
    if (line.starts_with('#') || line.starts_with("//")) continue;
    const auto rest = line.substr(std::min(line.find_first_of(" \t={"), line.size()));
    if (trimmed_value(rest).starts_with('=')) break;
    for (auto at = text.find('{', range.begin); at < range.end; at = text.find('{', at + 1)) {
      if (trimmed_value(text.substr(at + 1)).find_first_of("\"\\/#") == 0) return at;
    }
  }
  return std::nullopt;
}

/// A string, a sign or a bare word, after blanks and comments. Empty at the end of the text.
TextRange json_token(std::string_view text, std::size_t at) {
  const auto behind = [&](std::string_view end) {
    return std::min(text.find(end, at), text.size() - end.size()) + end.size();
  };
  while ((at = text.find_first_not_of(" \t\r\n", at)) != std::string_view::npos) {
    if (text[at] == '#' || text[at] == '/') {
      at = behind(text.substr(at, 2) == "/*" ? "*/" : "\n");
    } else if (text[at] == '"') {
      auto end = at + 1;
      while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2U : 1U;
      return {at, std::min(end + 1, text.size())};
    } else {
      return {at, std::clamp(text.find_first_of("{}[]:, \t\r\n", at), at + 1, text.size())};
    }
  }
  return {text.size(), text.size()};
}

/// The value of the last member of that name in the object that opens at `brace`.
std::optional<TextRange> json_member(std::string_view text, std::size_t brace,
                                     std::string_view name) {
  std::optional<TextRange> found;
  auto key = json_token(text, brace + 1);
  while (key.of(text).starts_with('"')) {
    auto token = json_token(text, key.end);  // the colon
    const auto begin = json_token(text, token.end).begin;
    int depth = 0;
    do {
      token = json_token(text, token.end);
      const auto sign = token.of(text);
      if (sign == "{" || sign == "[") ++depth;
      if (sign == "}" || sign == "]") --depth;
    } while (depth > 0 && token.end < text.size());
    if (key.of(text) == json_quoted(name)) found = {begin, token.end};
    token = json_token(text, token.end);
    if (token.of(text) != ",") break;
    key = json_token(text, token.end);
  }
  return found;
}

void set_in_json(Value& value, std::size_t brace, std::string_view name, std::string_view wanted) {
  // An apostrophe would end the shell's quotes around the JSON.
  std::string quoted;
  for (const char c : json_quoted(wanted)) quoted += c == '\'' ? "\\u0027" : std::string(1, c);
  const auto config = json_member(value.text(), brace, "config");
  const bool is_nested = config && config->of(value.text()).starts_with('{');
  if (is_nested) set_in_json(value, config->begin, name, wanted);
  if (const auto own = json_member(value.text(), brace, name)) {
    splice_text(value, *own, quoted);
  } else if (!is_nested) {
    const bool is_empty = json_token(value.text(), brace + 1).of(value.text()) == "}";
    splice_text(value, {brace + 1, brace + 1},
                format("{}: {}{}", json_quoted(name), quoted, is_empty ? "" : ", "));
  }
}

}  // namespace

std::string set_in_text(Value& text, std::string_view name, std::string_view value) {
  const auto brace = start_of_json(text.text());
  if (!brace) {
    set_in_lines(text, name, value);
  } else if (json_token(text.text(), *brace + 1).of(text.text()).starts_with('\\')) {
    return "expected plain JSON, found JSON with escaped quotes; move it to a file of its own";
  } else {
    set_in_json(text, *brace, name, value);
  }
  return {};
}

std::string plain_setting_name(std::string_view name) {
  auto plain = lower_case(name);
  std::erase_if(plain, [](char c) { return c == '.' || c == '_' || c == '-'; });
  return plain;
}

}  // namespace logquake::scenario
