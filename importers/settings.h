// Settings with the file and line that each came from. Internal, as is this whole folder.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"

namespace logquake::scenario::config {

struct Location {
  std::string file;  // empty: the scenario
  Place place;

  void fail(Problems& problems, const std::string& message, const ProblemCause& cause = {}) const;
  void notice(Problems& problems, const std::string& message, ProblemCause cause = {}) const;
  /// A notice that every result repeats, because the part could change the result.
  void leave_out(Problems& problems, const std::string& message) const;
};
Location location_in(const PlacedText& text, std::size_t offset = 0);

/// How well a reader knows a value. A setting that is absent has no `Setting` at all.
enum class Certainty : std::uint8_t {
  proven,
  one_of_several,  // `alternatives` has every candidate
  not_understood,  // it is set, or may be, but the value cannot be read
};

struct Setting {
  std::string name;
  std::string value;
  Location at;
  std::string unresolved;  // a variable in the value that no file defines
  /// The import makes a gap of each setting that is not proven, and chooses the value for the run.
  Certainty certainty = Certainty::proven;
  std::vector<std::string> alternatives{};
  std::string doubt{};  // why it is not proven: "it comes from settings.lookup()"
};

/// In the order of first definition. A later definition replaces the value.
struct Settings {
  std::vector<Setting> all;

  void set(Setting setting);
  void set_as(std::string name, Setting setting);
  void set_default(Setting setting);
  void merge(const Settings& later);
  void erase(std::string_view name);
  const Setting* find(std::string_view name) const;
  std::string value(std::string_view name, std::string_view otherwise = {}) const;
};

/// Builds one text from pieces, so that an error in it points to the file that has the piece.
class TextAssembly {
 public:
  void add(std::string_view piece, const Location& at);
  void add(const PlacedText& piece);
  PlacedText text() const;

 private:
  std::string text_;
  TextSource source_;
};

Settings parse_settings(const PlacedText& properties);
PlacedText as_properties(const Settings& settings);

/// Leaves out "WHAT: a, b, c", unless `settings` is empty. Values are not shown.
void list_names(const std::string& what, const Settings& settings, Problems& problems);

/// A file that is named at `from`, where a failure to read it is reported.
std::optional<PlacedText> load_file(const std::string& path, const Location& from,
                                    Problems& problems);
/// `name`, relative to the folder of `file`.
std::string path_beside(const std::string& file, const std::string& name);
bool is_file(const std::string& path);
bool is_folder(const std::string& path);
/// The files directly in a folder, sorted.
std::vector<std::string> files_in(const std::string& folder);
std::string base_name(const std::string& path);

}  // namespace logquake::scenario::config
