#include "commands/lesson/learner_file.h"

#include <algorithm>
#include <set>

#include "commands/lesson/repair.h"
#include "harness/shrink/document_path.h"
#include "sim/base/display_width.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t comment_columns = 100;

/// Where the key stands that a path names; zero where the file does not have it.
int line_of_key(const Value& document, std::string_view path) {
  const auto dot = path.rfind('.');
  const auto* parent =
      find_at(document, dot == std::string_view::npos ? std::string_view{} : path.substr(0, dot));
  if (parent == nullptr) return 0;
  const auto key = dot == std::string_view::npos ? path : path.substr(dot + 1);
  for (const auto& entry : parent->entries()) {
    if (entry.key == key) return entry.place.line;
  }
  const auto* element = find_at(document, path);
  return element == nullptr ? 0 : element->place.line;
}

/// The line, from 1, above which a mark stands.
int line_to_mark(const Value& document, std::string_view path) {
  const auto slash = path.find('/');
  if (slash == std::string_view::npos) return line_of_key(document, path);
  const auto* text = find_at(document, path.substr(0, slash));
  if (text != nullptr && text->is(Value::Kind::text)) {
    if (const auto found = find_property(text->text(), path.substr(slash + 1)))
      return text->text_place.line + found->line;
  }
  return line_of_key(document, path.substr(0, slash));  // it is still to be added
}

/// The lines of comment with which `text` begins.
std::string_view comment_before(std::string_view text) {
  std::size_t end = 0;
  while (text.substr(end).starts_with("# "))
    end = std::min(text.find('\n', end), text.size() - 1) + 1;
  return text.substr(0, end);
}

/// The same in Korean; empty where there are no words for it.
std::string korean_comment(std::string_view comment) {
  std::string sentence;
  while (!comment.empty()) {
    const auto end = std::min(comment.find('\n'), comment.size());
    sentence += (sentence.empty() ? "" : " ") + std::string(comment.substr(2, end - 2));
    comment.remove_prefix(std::min(end + 1, comment.size()));
  }
  const auto korean = in(Language::korean, Phrase::translatable(sentence));
  return korean == sentence ? "" : format("# {}\n", broken_at(korean, comment_columns, "# ", 2));
}

}  // namespace

std::string scenario_part(std::string_view file, const Value& document) {
  std::size_t end = file.size();
  for (const auto& entry : document.entries()) {
    if (entry.key != "lesson") continue;
    end = 0;
    for (int line = 1; line < entry.place.line; ++line) end = file.find('\n', end) + 1;
  }
  std::string part(file.substr(0, end));
  while (part.ends_with("\n\n")) part.pop_back();
  return part;
}

std::string learner_file(std::string_view file, const Value& document, const Lesson& lesson,
                         Language language) {
  const auto part = scenario_part(file, document);
  std::set<int> marked;
  for (const auto& path : lesson.may_change) marked.insert(line_to_mark(document, path));
  const bool is_korean = language == Language::korean;
  std::string text =
      format("# {}\n# {} logquake lesson {} --check\n\n",
             broken_at(lesson.task.in(language), comment_columns, "# ", 2),
             in(language, Phrase("Change the marked lines only, then check:")), lesson.number);
  std::size_t start = 0;
  for (int line = 1; start < part.size(); ++line) {
    const auto comment = comment_before(std::string_view(part).substr(start));
    if (const auto korean = is_korean ? korean_comment(comment) : ""; !korean.empty()) {
      text += korean;
      start += comment.size();
      line += static_cast<int>(std::count(comment.begin(), comment.end(), '\n')) - 1;
      continue;
    }
    const auto end = std::min(part.find('\n', start), part.size() - 1) + 1;
    if (marked.contains(line)) text += in(language, Phrase("# You may change this:\n"));
    text += part.substr(start, end - start);
    start = end;
  }
  return text;
}

}  // namespace logquake::scenario
