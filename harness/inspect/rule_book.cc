#include "harness/inspect/rule_book.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>

#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view summaries_page = "clauses.md";
constexpr std::string_view glossary_page = "glossary.md";

/// "- K-INV-2 If ...", "| Z-OBS-1 | srvr | ...", "Z-INV-3 ...": what follows the name, if it is the
/// clause or a part of it.
std::optional<RuleBookEntry> entry_in(std::string_view line, std::string_view clause) {
  if (line.starts_with("- ") || line.starts_with("| ")) line.remove_prefix(2);
  if (!line.starts_with(clause)) return std::nullopt;
  auto end = clause.size();
  if (end < line.size() && is_digit(clause.back()) && is_letter(line[end])) ++end;
  if (end < line.size() && line[end] != ' ' && line[end] != '/') return std::nullopt;
  RuleBookEntry entry;
  entry.clause = line.substr(0, end);
  line.remove_prefix(std::min(line.size(), end + 1));
  if (line.starts_with("| ")) line.remove_prefix(2);
  if (line.ends_with(" |")) line.remove_suffix(2);
  entry.text = line;
  return entry;
}

}  // namespace

std::optional<std::string> rule_book_folder(const std::vector<std::string>& library_folders) {
  for (const auto& library : library_folders) {
    for (const auto* way : {"../spec", "../../docs/spec"}) {
      const auto folder = fs::path(library) / way;
      std::error_code trouble;
      // Not lexically_normal(): the library's folder may be a link.
      const auto there = fs::canonical(folder / "kafka.md", trouble);
      if (!trouble) return there.parent_path().string();
    }
  }
  return std::nullopt;
}

std::vector<RuleBookEntry> look_up(const std::string& folder,
                                   const std::vector<std::string>& clauses) {
  std::vector<fs::path> pages;
  std::error_code ignored;
  for (const auto& page : fs::directory_iterator(folder, ignored)) pages.push_back(page.path());
  std::sort(pages.begin(), pages.end());
  std::vector<RuleBookEntry> found;
  for (const auto& page : pages) {
    // Their table rows look like rules, but are not.
    if (page.filename() == summaries_page || page.filename() == glossary_page) continue;
    std::ifstream file(page);
    std::string section;
    for (std::string line; std::getline(file, line);) {
      if (line.starts_with("#")) {
        section = line.substr(std::min(line.find(' ') + 1, line.size()));
        continue;
      }
      for (const auto& clause : clauses) {
        auto entry = entry_in(line, clause);
        if (!entry) continue;
        entry->asked = clause;
        entry->page = page.filename().string();
        entry->section = section;
        found.push_back(std::move(*entry));
      }
    }
  }
  return found;
}

std::string sentence_of(const std::string& folder, std::string_view clause) {
  std::ifstream page(fs::path(folder) / summaries_page);
  for (std::string line; std::getline(page, line);) {
    const auto entry = entry_in(line, clause);
    if (entry && entry->clause == clause) return entry->text;
  }
  return {};
}

std::string meaning_of(const std::string& folder, std::string_view word) {
  const auto row = format("| {} | ", word);
  std::ifstream page(fs::path(folder) / glossary_page);
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with(row) && line.ends_with(" |"))
      return line.substr(row.size(), line.size() - row.size() - 2);
  }
  return {};
}

std::vector<std::string> clauses_in(std::string_view list) {
  list = list.substr(0, list.find(':'));
  std::vector<std::string> clauses;
  std::string family;  // "K-INV-"
  int last = 0;
  bool is_range = false;
  for (std::size_t start = 0; start < list.size();) {
    const auto end = std::min(list.find_first_of(", ", start), list.size());
    auto word = list.substr(start, end - start);
    start = end + 1;
    if (word.empty()) continue;
    if (word == "to") {
      is_range = true;
      continue;
    }
    if (const auto dash = word.rfind('-'); dash != word.npos) {
      family = word.substr(0, dash + 1);
      word.remove_prefix(dash + 1);
    }
    int number = 0;
    const auto read = std::from_chars(word.data(), word.data() + word.size(), number);
    if (read.ec != std::errc() || family.empty()) return clauses;
    for (int between = last + 1; is_range && between < number; ++between)
      clauses.push_back(format("{}{}", family, between));
    clauses.push_back(format("{}{}", family, word));
    last = number;
    is_range = false;
  }
  return clauses;
}

}  // namespace logquake::scenario
