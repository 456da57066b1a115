#include "app/service_test/samples/example_file.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "harness/document/document.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::service_test::samples {

std::string ExampleFile::origin_at(std::size_t offset) const {
  budget.spend(offset / 64);
  return format("{}:{}", name,
                1 + std::ranges::count(std::string_view(text).substr(0, offset), '\n'));
}

std::string_view ExampleFile::line_at(std::size_t offset) const {
  const auto rest = std::string_view(text).substr(std::min(offset, text.size()));
  return rest.substr(0, rest.find('\n'));
}

Result<std::string> ExampleFile::read(const std::string& path) const {
  namespace fs = std::filesystem;
  const auto refused = [&](std::string_view why) {
    return Error{ErrorCode::invalid_argument, format("reads {}, which {}", path, why)};
  };
  for (const auto& base : {folder, root}) {
    std::error_code error;
    const auto real = fs::canonical(fs::path(base) / path, error).string();
    if (error) continue;
    if (!root.empty() && !real.starts_with((fs::path(root) / "").string()))
      return refused("is outside the project");
    if (budget.left < 0) return refused("is more than can be read for one file");
    Problems problems(path);
    const auto content = read_text_file(real, problems);
    if (!content) return refused("is not a readable text file of at most 1 MiB");
    budget.spend(content->size());
    return normalized(*content);
  }
  return refused("does not exist");
}

bool ExampleFile::may_read_line(std::size_t offset) {
  constexpr std::size_t for_patterns = 200;
  if (budget.spend(line_at(offset).size() + for_patterns)) return true;
  if (std::exchange(budget.is_end_reported, true)) return false;
  found.skipped.push_back(origin_at(offset) +
                          ": the rest of this file is not read, because that would take too long");
  return false;
}

std::vector<std::string> ExampleFile::neighbours(std::string_view pattern) const {
  namespace fs = std::filesystem;
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator entry(folder.empty() ? "." : folder, error), end;
       !error && entry != end; entry.increment(error)) {
    if (auto own = entry->path().filename().string(); has_match(own, pattern))
      names.push_back(std::move(own));
  }
  std::ranges::sort(names);
  return names;
}

std::string ExampleFile::expanded(std::string value) const {
  // Variables can refer to each other, also in a cycle.
  std::size_t room = 1U << 16U;
  for (int depth = 0; depth < 5; ++depth) {
    value =
        rewritten(value, R"(\{\{ *((?:\$dotenv +)?[\w.-]+) *\}\})", [&](const Regex::Match& match) {
          const auto known = variables.find(match.groups[1]);
          if (known == variables.end() || known->second.empty() || known->second.size() > room)
            return match.groups[0];
          room -= known->second.size();
          return known->second;
        });
  }
  budget.spend(value.size());
  if (unknown == UnknownVariables::are_invented) return value;
  return rewritten(value, R"(\{\{ *(\w+) *\}\})",
                   [](const Regex::Match& match) { return "${" + match.groups[1] + "}"; });
}

std::string normalized(std::string_view text) {
  return replaced(text.substr(text.starts_with("\xEF\xBB\xBF") ? 3 : 0), "\r\n", "\n");
}

std::string trim(std::string_view text) { return std::string(trimmed_value(text)); }

const Json& member(const Json& object, std::string_view name) {
  static const Json none;
  const auto* value = object.find(name);
  return value != nullptr ? *value : none;
}

const Json::Array& elements(const Json& array) {
  static const Json::Array none;
  return array.array() != nullptr ? *array.array() : none;
}

const Json::Object& members(const Json& object) {
  static const Json::Object none;
  return object.object() != nullptr ? *object.object() : none;
}

std::string plain(const Json& value) {
  if (value.is_null()) return "";
  if (!value.spelling().empty()) return std::string(value.spelling());
  return value.text() != nullptr ? *value.text() : to_json_text(value);
}

}  // namespace logquake::scenario::service_test::samples
