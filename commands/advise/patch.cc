#include "commands/advise/patch.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include "sim/base/format.h"
#include "sim/base/regex.h"

namespace logquake::scenario::advice {
namespace {

class FilePatch {
 public:
  FilePatch(const std::string& path, const report::Secrets& secrets) : secrets_(secrets) {
    std::ifstream file(path, std::ios::binary);
    for (std::string line; std::getline(file, line);)
      lines_.push_back(file.eof() ? line : line + "\n");
  }

  std::string obstacle(const TextEdit& edit) const {
    const auto at = index_of(edit);
    if (at >= lines_.size() || lines_[at].find(edit.line_text) == std::string::npos)
      return "that line is not in UTF-8";
    // git needs the following line as context.
    return is_secret(at) || is_secret(at + 1) || secrets_.hide(edit.text) != edit.text
               ? "the patch could show a password"
               : "";
  }

  std::string content() const {
    std::string text;
    for (std::size_t at = 0; at < lines_.size(); ++at) {
      for (const auto& line : edited(at)) text += line;
    }
    return text;
  }

  void add(const TextEdit& edit) {
    auto& edits = edits_[index_of(edit)];
    std::erase_if(edits, [&](const TextEdit& earlier) {
      return earlier == edit ||
             (earlier.begin == edit.begin && earlier.length > 0 && edit.length > 0);
    });
    edits.push_back(edit);
    std::ranges::stable_sort(edits, std::greater<>(), [](const TextEdit& each) {
      return std::pair(each.begin, each.length);
    });
  }

  std::string hunks() const {
    std::set<std::size_t> shown;
    for (const auto& [at, edits] : edits_)
      shown.insert(
          {at > 0 && !is_secret(at - 1) ? at - 1 : at, at, std::min(at + 1, lines_.size() - 1)});
    std::string text;
    std::size_t added = 0;
    while (!shown.empty()) {
      const auto first = *shown.begin();
      std::string body;
      std::size_t before = 0;
      std::size_t after = 0;
      for (; shown.erase(first + before) > 0; ++before)
        after += append_change(body, first + before);
      text += format("@@ -{},{} +{},{} @@\n{}", first + 1, before, first + added + 1, after, body);
      added += after - before;
    }
    return text;
  }

 private:
  static std::size_t index_of(const TextEdit& edit) {
    return static_cast<std::size_t>(edit.line - 1);
  }
  bool is_secret(std::size_t at) const {
    // Source code has passwords that the scenario has never seen.
    const auto telling =
        Regex::parse(
            "(?i)pass|pwd|secret|token|jaas|credential|(api|access|private).?key|user.info")
            .value();
    if (at >= lines_.size()) return false;
    // No pattern matches a line that is not in UTF-8.
    auto ascii = lines_[at];
    std::ranges::replace_if(
        ascii, [](char c) { return static_cast<unsigned char>(c) >= 0x80; }, 'x');
    return telling.find_in(ascii) || secrets_.hide(ascii) != ascii ||
           secrets_.hide(lines_[at]) != lines_[at];
  }

  /// Returns how many lines that line has become.
  std::size_t append_change(std::string& body, std::size_t at) const {
    const auto& old = lines_[at];
    const auto lines = edited(at);
    const auto append = [&body](char sign, const std::string& line) {
      body += sign + line + (line.ends_with('\n') ? "" : "\n\\ No newline at end of file\n");
    };
    const auto kept = std::ranges::find(lines, old);
    if (kept == lines.end()) append('-', old);
    for (auto line = lines.begin(); line != lines.end(); ++line)
      append(line == kept ? ' ' : '+', *line);
    return lines.size();
  }

  std::vector<std::string> edited(std::size_t at) const {
    auto text = lines_[at];
    if (!edits_.contains(at)) return {text};
    for (const auto& edit : edits_.at(at))  // a byte order mark may come first
      text.replace(lines_[at].find(edit.line_text) + edit.begin, edit.length, edit.text);
    std::vector<std::string> lines;
    for (const char c : text) {
      if (lines.empty() || lines.back().ends_with('\n')) lines.emplace_back();
      if (c == '\n' && lines_.front().ends_with("\r\n") && !lines.back().ends_with('\r'))
        lines.back() += '\r';
      lines.back() += c;
    }
    return lines;
  }

  const report::Secrets& secrets_;
  std::vector<std::string> lines_;                      // with their line breaks
  std::map<std::size_t, std::vector<TextEdit>> edits_;  // of each line, from right to left
};

std::string name_in_patch(const TextEdit& edit, const std::filesystem::path& folder) {
  std::error_code ignored;
  return std::filesystem::relative(edit.file, folder, ignored).string();
}

}  // namespace

std::string obstacle_to(const TextEdit& edit, const std::filesystem::path& folder,
                        const report::Secrets& secrets) {
  const auto name = name_in_patch(edit, folder);
  if (name.empty() || name.starts_with("../")) return "the file is outside the scenario's folder";
  return FilePatch(edit.file, secrets).obstacle(edit);
}

Patch patch_of(const std::vector<TextEdit>& edits, const std::filesystem::path& folder,
               const report::Secrets& secrets) {
  std::map<std::string, FilePatch> files;
  for (const auto& edit : edits)
    files.try_emplace(name_in_patch(edit, folder), edit.file, secrets).first->second.add(edit);
  Patch patch;
  for (const auto& [name, file] : files) {
    patch.diff += format("--- a/{0}\t\n+++ b/{0}\t\n{1}", name, file.hunks());
    patch.files[name] = file.content();
  }
  return patch;
}

}  // namespace logquake::scenario::advice
