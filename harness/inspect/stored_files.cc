#include "harness/inspect/stored_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <memory>
#include <set>
#include <sstream>
#include <utility>

#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/document/text_files.h"
#include "harness/document/toml_bounds.h"
#include "harness/scenario/stored_defaults.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

bool leads_upward(const fs::path& relative) {
  return relative.empty() || relative.is_absolute() || *relative.begin() == "..";
}

/// Undoes take_long_texts(). Unlike read_text_files() it follows nothing that the texts refer to.
struct StoredTexts {
  const std::string& directory;
  Problems& problems;
  std::set<std::string> keys{};  // "database.*.sql"

  void read(Value& value, const std::string& path) {
    constexpr std::string_view ending = "_file";
    for (auto& element : value.elements()) read(element, path + "*.");
    std::vector<std::string> own_keys;
    for (const auto& entry : value.entries()) own_keys.push_back(entry.key);
    for (const auto& key : own_keys) {
      auto& inner = *value.find(key);
      const auto stem = key.ends_with(ending) ? key.substr(0, key.size() - ending.size()) : key;
      if (!inner.is(Value::Kind::text) || !keys.contains(path + stem)) {
        read(inner, format("{}{}.", path, key));
      } else if (stem == key) {
        if (is_file_name(inner.text())) inner = text_of(inner, key);
      } else if (value.find(stem) == nullptr) {
        value.set(stem, text_of(inner, stem));
        value.remove(key);
      }
    }
  }

  static bool is_file_name(const std::string& text) {
    return text.find_first_of("\n\t =:;{(") == std::string::npos &&
           text.find_first_of("./") != std::string::npos;
  }

  Value text_of(const Value& name, const std::string& key) {
    const auto file = stored_path(directory, name.text());
    if (!file) {
      problems.add(name.place, format("{}: {}", key, file.error().message));
      return name;
    }
    Problems own(*file);
    auto text =
        read_text_file(*file, own, key == journal_key ? most_journal_bytes : most_text_bytes)
            .value_or("");
    if (const auto problem = no_text(text, *file)) own.add(problem->place, problem->message);
    problems.take(own, true);
    if (key == journal_key) std::erase(text, '\r');  // of a checkout on Windows
    auto value = Value::of_text(std::move(text));
    value.place = name.place;
    value.text_place = {1, 1};
    value.text_source = std::make_shared<const TextSource>(TextSource{.file = *file, .marks = {}});
    return value;
  }
};

}  // namespace

Result<std::string> stored_path(const std::string& directory, const std::string& name) {
  const auto path = fs::path(directory) / name;
  const Error outside{
      ErrorCode::invalid_argument,
      format("{}: leads outside {}; expected a file in that directory", path.string(), directory)};
  if (leads_upward(fs::path(name).lexically_normal())) return outside;
  std::error_code trouble;
  const auto real = fs::canonical(path, trouble);
  if (trouble) return Error{ErrorCode::not_found, format("{}: cannot be read", path.string())};
  if (leads_upward(real.lexically_relative(fs::canonical(directory, trouble)))) return outside;
  if (!fs::is_regular_file(real, trouble))
    return Error{ErrorCode::invalid_argument, format("{}: expected a regular file", path.string())};
  return path.string();
}

Result<std::string> read_stored_file(const std::string& directory, const std::string& name) {
  const auto path = stored_path(directory, name);
  if (!path) return path.error();
  std::ifstream file(*path, std::ios::binary);
  std::ostringstream text;
  text << file.rdbuf();
  if (!file) return Error{ErrorCode::not_found, format("{}: cannot be read", *path)};
  return std::move(text).str();
}

std::optional<Value> read_stored_document(const std::string& directory, const std::string& name,
                                          const Catalog& catalog, Problems& problems) {
  const auto path = stored_path(directory, name);
  if (!path) {
    problems.add({}, path.error().message);
    return std::nullopt;
  }
  problems.rename(*path);
  auto document = read_document(*path, problems);
  if (!document) return std::nullopt;
  StoredTexts texts{directory, problems};
  for (const auto& kit : catalog.kits()) {
    for (auto& key : file_keys_of(*kit)) texts.keys.insert(std::move(key));
  }
  texts.read(*document, "");
  if (!problems.empty()) return std::nullopt;
  name_defaults(*document, former_defaults);
  return document;
}

report::Secrets stored_secrets(const std::string& directory,
                               const std::vector<std::string>& names) {
  std::vector<Value> parts;
  std::set<std::string> named;
  Problems ignored(directory);
  for (const auto& name : names) {
    const auto path = stored_path(directory, name);
    auto document = path ? read_document(*path, ignored) : std::nullopt;
    if (!document) continue;
    for (auto& file : files_named_in(*document)) named.insert(std::move(file));
    parts.push_back(std::move(*document));
  }
  for (const auto& name : named) {
    if (const auto path = stored_path(directory, name); path && !name.ends_with(journal_file))
      parts.push_back(Value::of_text(read_text_file(*path, ignored, most_text_bytes).value_or("")));
  }
  return secrets_of(Value::of_list(std::move(parts)));
}

}  // namespace logquake::scenario
