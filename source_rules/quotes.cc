#include "source_rules/quotes.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <sstream>
#include <string_view>
#include <vector>

#include "sim/base/format.h"

namespace logquake::source_rules {
namespace {

bool is_source(std::string_view word) {
  return word.find('/') != word.npos && word.find_first_of(" *<") == word.npos &&
         (word.ends_with(".h") || word.ends_with(".cc"));
}

/// "Log::append": a type, then a function of its own.
bool is_member(std::string_view word) {
  constexpr std::string_view letters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_:";
  const auto colons = word.find("::");
  return colons != word.npos && colons > 0 && word[0] >= 'A' && word[0] <= 'Z' &&
         word.find("::", colons + 2) == word.npos && word.find_first_not_of(letters) == word.npos;
}

bool has(const SourceFile& file, std::string_view word) {
  const std::string_view text = file.text;
  if (is_source(word)) return file.path == word;
  if (text.find(std::string(word) + "(") != text.npos) return true;
  const auto colons = word.find("::");
  const auto type = std::string(word.substr(0, colons)) + " ";
  const bool defines =
      text.find("class " + type) != text.npos || text.find("struct " + type) != text.npos;
  return defines && text.find(" " + std::string(word.substr(colons + 2)) + "(") != text.npos;
}

/// The lines of a page, with those of code blocks left empty.
std::vector<std::string> prose_lines(const std::string& page) {
  std::vector<std::string> lines;
  std::istringstream in(page);
  bool is_fenced = false;
  for (std::string line; std::getline(in, line);) {
    if (line.starts_with("```")) is_fenced = !is_fenced;
    lines.push_back(is_fenced || line.starts_with("    ") ? "" : line);
  }
  return lines;
}

/// GitHub's rule: lower case, hyphens for spaces, no other punctuation.
std::string anchor_of(std::string_view heading) {
  std::string anchor;
  for (const char letter : heading.substr(heading.find(' ') + 1)) {
    const auto byte = static_cast<unsigned char>(letter);
    if (letter == ' ') anchor += '-';
    if (byte >= 0x80 || std::isalnum(byte) != 0 || letter == '-' || letter == '_')
      anchor += static_cast<char>(std::tolower(byte));
  }
  return anchor;
}

bool link_resolves(const SourceFile& page, const std::string& link, const ReadFile& read) {
  const auto hash = link.find('#');
  const auto path = std::filesystem::path(page.path).parent_path() / link.substr(0, hash);
  const auto target = hash == 0 ? page.text : read(path.lexically_normal().string());
  if (!target || hash == link.npos) return target.has_value();
  return std::ranges::any_of(prose_lines(*target), [&](const std::string& line) {
    return line.starts_with('#') && anchor_of(line) == link.substr(hash + 1);
  });
}

}  // namespace

Problems check_links(const SourceFile& page, const ReadFile& read) {
  Problems problems;
  int number = 0;
  for (const auto& line : prose_lines(page.text)) {
    ++number;
    for (auto at = line.find("]("); at != line.npos; at = line.find("](", at + 1)) {
      const auto link = line.substr(at + 2, line.find(')', at) - at - 2);
      const bool is_code = std::ranges::count(line.substr(0, at), '`') % 2 == 1;
      if (!is_code && link.find(':') == link.npos && !link_resolves(page, link, read))
        problems.push_back({page.path, number, format("has a dead link to {}", link)});
    }
  }
  return problems;
}

Problems check_mentions(const SourceFile& page, const Sources& files) {
  Problems problems;
  const std::string_view text = page.text;
  int line = 1;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\n') ++line;
    if (text[at] != '`') continue;
    const auto end = text.find_first_of("`\n", at + 1);
    if (end == text.npos || text[end] == '\n') continue;
    const auto word = text.substr(at + 1, end - at - 1);
    at = end;
    if (!is_source(word) && !is_member(word)) continue;
    const bool is_there = std::any_of(files.begin(), files.end(),
                                      [word](const SourceFile& file) { return has(file, word); });
    if (!is_there)
      problems.push_back({page.path, line, format("names {}, which is not there", word)});
  }
  return problems;
}

Problems check_quotes(const SourceFile& page, const ReadFile& read) {
  Problems problems;
  constexpr std::string_view fence = "\n```";
  constexpr std::string_view mark = " file=";
  const std::string_view text = page.text;
  std::size_t at = text.find(fence);
  while (at != std::string_view::npos) {
    const auto line =
        2 + std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(at), '\n');
    const auto opening_end = text.find('\n', at + 1);
    if (opening_end == std::string_view::npos) break;
    const auto closing = text.find(fence, opening_end);
    if (closing == std::string_view::npos) {
      problems.push_back({page.path, static_cast<int>(line), "a block of code does not end"});
      break;
    }
    const auto opening = text.substr(at + 1, opening_end - at - 1);
    if (const auto marked = opening.find(mark); marked != std::string_view::npos) {
      const std::string path(opening.substr(marked + mark.size()));
      const auto quoted = text.substr(opening_end + 1, closing - opening_end);
      const auto source = read(path);
      if (!source) {
        problems.push_back(
            {page.path, static_cast<int>(line), format("quotes {}, which is not there", path)});
      } else if (source->find(quoted) == std::string::npos) {
        problems.push_back(
            {page.path, static_cast<int>(line), format("quotes what {} does not say", path)});
      }
    }
    at = text.find(fence, closing + fence.size());
  }
  return problems;
}

}  // namespace logquake::source_rules
