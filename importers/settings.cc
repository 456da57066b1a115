#include "importers/settings.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "harness/document/text_files.h"
#include "importers/damage.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/text.h"

namespace logquake::scenario::config {
namespace {

std::string escaped_property(std::string_view text, std::string_view special) {
  std::string escaped;
  for (const char c : text) {
    if (c == '\n' || c == '\r') {
      escaped += c == '\n' ? "\\n" : "\\r";
    } else if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) {
      escaped += format("\\u{:04x}", static_cast<int>(c));
    } else {
      if (c == '\\' || special.find(c) != std::string_view::npos) escaped += '\\';
      escaped += c;
    }
  }
  return escaped;
}

}  // namespace

void Location::fail(Problems& problems, const std::string& message,
                    const ProblemCause& cause) const {
  problems.add_in(file.empty() ? problems.file() : file, place, message, cause);
}

void Location::notice(Problems& problems, const std::string& message, ProblemCause cause) const {
  problems.notice_in(file.empty() ? problems.file() : file, place, message, std::move(cause));
}

void Location::leave_out(Problems& problems, const std::string& message) const {
  notice(problems, message);
  problems.leave_out(message);
}

Location location_in(const PlacedText& text, std::size_t offset) {
  return {text.file_at(offset), text.place_at(offset)};
}

void Settings::set(Setting setting) {
  const auto found = std::ranges::find(all, setting.name, &Setting::name);
  (found == all.end() ? all.emplace_back() : *found) = std::move(setting);
}

void Settings::set_as(std::string name, Setting setting) {
  setting.name = std::move(name);
  set(std::move(setting));
}

void Settings::set_default(Setting setting) {
  if (find(setting.name) == nullptr) all.push_back(std::move(setting));
}

void Settings::merge(const Settings& later) {
  for (const auto& setting : later.all) set(setting);
}

void Settings::erase(std::string_view name) {
  const auto found = std::ranges::find(all, name, &Setting::name);
  if (found != all.end()) all.erase(found);
}

const Setting* Settings::find(std::string_view name) const {
  const auto found = std::ranges::find(all, name, &Setting::name);
  return found == all.end() ? nullptr : &*found;
}

std::string Settings::value(std::string_view name, std::string_view otherwise) const {
  const auto* setting = find(name);
  return setting == nullptr ? std::string(otherwise) : setting->value;
}

void TextAssembly::add(std::string_view piece, const Location& at) {
  source_.marks.push_back({text_.size(), at.place, at.file});
  text_ += piece;
}

void TextAssembly::add(const PlacedText& piece) {
  const auto start = text_.size();
  add(piece.text, location_in(piece));
  if (piece.source == nullptr) return;
  for (const auto& mark : piece.source->marks)
    source_.marks.push_back({start + mark.offset, mark.place, piece.file_at(mark.offset)});
}

PlacedText TextAssembly::text() const {
  return {text_, {}, std::make_shared<const TextSource>(source_)};
}

Settings parse_settings(const PlacedText& properties) {
  Settings settings;
  for (const auto& entry : read_properties(properties.text).entries)
    settings.set({entry.key, entry.value, location_in(properties, entry.key_place.offset)});
  return settings;
}

PlacedText as_properties(const Settings& settings) {
  TextAssembly text;
  for (const auto& setting : settings.all) {
    text.add(escaped_property(setting.name, " =:#!") + "=", setting.at);
    text.add(escaped_property(setting.value, "") + "\n", setting.at);
  }
  return text.text();
}

void list_names(const std::string& what, const Settings& settings, Problems& problems) {
  if (settings.all.empty()) return;
  std::vector<std::string> names;
  for (const auto& setting : settings.all) names.push_back(setting.name);
  settings.all.front().at.leave_out(problems, format("{}: {}", what, joined(names)));
}

std::optional<PlacedText> load_file(const std::string& path, const Location& from,
                                    Problems& problems) {
  Problems own(path);
  auto text = read_plain_text(path, own);
  for (const auto& problem : own.sorted()) from.fail(problems, to_string(problem));
  if (!text) return std::nullopt;
  problems.note_file(path);
  PlacedText loaded{std::move(*text), {1, 1}, std::make_shared<const TextSource>(TextSource{path})};
  report_damage(loaded, problems);
  return loaded;
}

std::string path_beside(const std::string& file, const std::string& name) {
  return (std::filesystem::path(file).parent_path() / name).lexically_normal().string();
}

bool is_file(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(path, ignored);
}

bool is_folder(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored);
}

std::vector<std::string> files_in(const std::string& folder) {
  std::vector<std::string> files;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    if (is_file(entry->path().string())) files.push_back(entry->path().lexically_normal().string());
  }
  std::ranges::sort(files);
  return files;
}

std::string base_name(const std::string& path) { return path.substr(path.rfind('/') + 1); }

}  // namespace logquake::scenario::config
