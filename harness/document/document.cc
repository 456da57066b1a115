#include "harness/document/document.h"

#include <sys/stat.h>
#include <toml++/toml.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>

#include "harness/document/toml_bounds.h"
#include "harness/document/utf16.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

Place place_of(const toml::source_region& source) {
  return {static_cast<int>(source.begin.line), static_cast<int>(source.begin.column)};
}

std::string spelled(const toml::node& node) {
  std::ostringstream out;
  out.imbue(std::locale::classic());
  node.visit([&out](const auto& value) {
    if constexpr (!toml::is_table<decltype(value)> && !toml::is_array<decltype(value)>)
      out << value;
  });
  return out.str();
}

/// Copies toml++'s tree into ours. Depth is bounded by beyond_bounds().
class Copier {
 public:
  explicit Copier(std::string_view text) : text_(text) {
    for (std::size_t start = 0; start <= text.size();) {
      lines_.push_back(start);
      start = std::min(text.find('\n', start), text.size()) + 1;
    }
  }

  Value copy(const toml::node& node) const {
    Value made = copy_content(node);
    made.place = place_of(node.source());
    made.text_place = made.place;
    if (node.is_string()) place_text(made);
    return made;
  }

 private:
  Value copy_content(const toml::node& node) const {
    if (const auto* table = node.as_table()) return copy_table(*table);
    if (const auto* array = node.as_array()) {
      std::vector<Value> elements;
      elements.reserve(array->size());
      for (const auto& element : *array) elements.push_back(copy(element));
      return Value::of_list(std::move(elements));
    }
    if (const auto* text = node.as_string()) return Value::of_text(text->get());
    if (const auto* integer = node.as_integer()) return Value::of_integer(integer->get());
    if (const auto* boolean = node.as_boolean()) return Value::of_boolean(boolean->get());
    if (node.is_floating_point()) return Value::of_real(spelled(node));
    return Value::of_time(spelled(node));
  }

  Value copy_table(const toml::table& table) const {
    std::vector<std::pair<const toml::key*, const toml::node*>> entries;
    for (const auto& [key, node] : table) entries.emplace_back(&key, &node);
    std::stable_sort(entries.begin(), entries.end(), [](const auto& left, const auto& right) {
      return place_of(left.first->source()) < place_of(right.first->source());
    });
    Value made = Value::of_table();
    for (const auto& [key, node] : entries) {
      auto copied = copy(*node);
      made.add(std::string(key->str()), place_of(key->source()), std::move(copied));
    }
    return made;
  }

  // Where the text's characters stand, given that its quotes stand at its place.
  void place_text(Value& text) const {
    const auto line = static_cast<std::size_t>(text.place.line);
    text.text_place = text.place;
    if (line < 1 || line > lines_.size()) return;
    auto at = lines_[line - 1];
    if (line == 1 && text_.starts_with("\xef\xbb\xbf")) at += 3;  // a byte order mark has no column
    for (int column = 1; column < text.place.column && at < text_.size(); ++column) {
      do ++at;
      while (at < text_.size() && (static_cast<unsigned char>(text_[at]) & 0xc0U) == 0x80U);
    }
    auto marks = marks_of_string(text_.substr(std::min(at, text_.size())), text.place, text.text());
    text.text_place = marks.front().place;
    if (marks.size() > 1)
      text.text_source = std::make_shared<const TextSource>(TextSource{{}, std::move(marks)});
  }

  std::string_view text_;
  std::vector<std::size_t> lines_;  // where each begins
};

/// The value without the quotes that word processors make of straight ones.
std::string_view without_curled_quotes(std::string_view value) {
  constexpr std::string_view curled[] = {"“", "”", "„", "‘", "’"};
  for (const auto quote : curled) {
    if (value.starts_with(quote)) value.remove_prefix(quote.size());
    if (value.ends_with(quote)) value.remove_suffix(quote.size());
  }
  return value;
}

/// What would be right where a line is `key = value` and the value is not TOML.
struct Cure {
  std::string key;
  std::string value;      // empty where the line says what another one has said
  std::size_t begin = 0;  // of the wrong value in the text
  std::size_t end = 0;
};

bool is_toml_value(std::string_view text) {
  try {
    static_cast<void>(toml::parse(format("v = {}\n", text)));
    return true;
  } catch (const toml::parse_error&) {
    return false;
  }
}

std::string quoted_value(std::string_view value) {
  if (value == "True" || value == "TRUE") return "true";
  if (value == "False" || value == "FALSE") return "false";
  if (value.starts_with('"')) return format("{}\"", value);
  return format("\"{}\"", value);
}

std::optional<Cure> cure_for(std::string_view text, int number, bool is_said_before) {
  std::size_t begin = 0;
  for (int passed = 1; passed < number; ++passed) {
    const auto end = text.find('\n', begin);
    if (end == std::string_view::npos) return std::nullopt;
    begin = end + 1;
  }
  const auto line = text.substr(begin, text.find('\n', begin) - begin);
  const auto equals = line.find('=');
  if (equals == std::string_view::npos) return std::nullopt;
  const auto key = trimmed_value(line.substr(0, equals));
  if (key.empty() || key.find_first_of(" \t\"'[{") != std::string_view::npos) return std::nullopt;
  const auto found = line.substr(equals + 1);
  if (is_toml_value(found)) {
    if (!is_said_before) return std::nullopt;
    return Cure{std::string(key), {}, begin, begin + line.size()};
  }
  const auto value = without_curled_quotes(trimmed_value(found.substr(0, found.find('#'))));
  const bool is_open = value.starts_with('"') && value.size() > 1;
  const auto content = value.substr(is_open ? 1 : 0);
  if (content.empty() || content.find_first_of("\"'[]{}=\\") != std::string_view::npos)
    return std::nullopt;
  return Cure{std::string(key), quoted_value(value), begin + equals + 1, begin + line.size()};
}

/// A text that is no TOML: where and why, and how one may go on.
struct Refusal {
  Place place;
  Phrase message;
  std::optional<Cure> cure;
};

std::optional<Value> parse(std::string_view text, const std::string& file, Refusal& refusal) {
  try {
    const auto table = toml::parse(text, file);
    return Copier(text).copy(table);
  } catch (const toml::parse_error& error) {
    std::string message(error.description());
    if (!message.empty() && message.back() == '.') message.pop_back();
    refusal.place = place_of(error.source());
    refusal.cure =
        cure_for(text, refusal.place.line, message.find("redefine") != std::string::npos);
    const bool has_hint = refusal.cure && !refusal.cure->value.empty();
    refusal.message = Phrase("not TOML: {}", message);
    if (has_hint)
      refusal.message += Phrase("; write {} = {}", refusal.cure->key, refusal.cure->value);
    return std::nullopt;
  }
}

}  // namespace

std::optional<Value> parse_document(std::string_view text, Problems& problems) {
  if (const auto problem = beyond_bounds(text, problems.file())) {
    problems.add(problem->place, problem->message);
    return std::nullopt;
  }
  Refusal refusal;
  auto document = parse(text, problems.file(), refusal);
  if (!document) problems.add(refusal.place, refusal.message);
  return document;
}

std::optional<Value> parse_cured(std::string text, Problems& problems) {
  if (const auto problem = beyond_bounds(text, problems.file())) {
    problems.add(problem->place, problem->message);
    return std::nullopt;
  }
  int cured_line = 0;  // each cure leads on, or it was none
  while (true) {
    Refusal refusal;
    if (auto document = parse(text, problems.file(), refusal)) return document;
    if (refusal.place.line <= cured_line) return std::nullopt;
    problems.add(refusal.place, refusal.message);
    if (!refusal.cure) return std::nullopt;
    const auto& cure = *refusal.cure;
    text.replace(cure.begin, cure.end - cure.begin, cure.value.empty() ? "#" : " " + cure.value);
    cured_line = refusal.place.line;
  }
}

std::optional<std::string> read_text_file(const std::string& path, Problems& problems) {
  return read_text_file(path, problems, TomlBounds{}.bytes);
}

std::optional<std::string> read_text_file(const std::string& path, Problems& problems,
                                          std::size_t most_bytes) {
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0) {
    problems.add({}, Phrase("cannot be read: {}", std::strerror(errno)));
    return std::nullopt;
  }
  if (S_ISDIR(status.st_mode)) {
    problems.add({}, Phrase("expected a scenario file, found a directory"));
    return std::nullopt;
  }
  if (!S_ISREG(status.st_mode)) {
    problems.add({}, Phrase("expected a scenario file, found a device or a pipe"));
    return std::nullopt;
  }
  if (static_cast<std::uint64_t>(status.st_size) > most_bytes) {
    problems.add({}, Phrase("expected at most {} bytes, found {}", most_bytes, status.st_size));
    return std::nullopt;
  }
  std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  text << file.rdbuf();
  if (!file) {
    problems.add({}, Phrase("cannot be read: {}", std::strerror(errno)));
    return std::nullopt;
  }
  return without_utf16(std::move(text).str());
}

std::optional<Value> read_document(const std::string& path, Problems& problems) {
  const auto text = read_text_file(path, problems);
  if (!text) return std::nullopt;
  return parse_document(*text, problems);
}

}  // namespace logquake::scenario
