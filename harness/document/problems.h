// What is wrong with a scenario: everything at once, each with its place in the file.
#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/phrase.h"

namespace logquake::scenario {

/// Where something stands in a file, both counted from 1; zero where the file as a whole is meant.
struct Place {
  int line = 0;
  int column = 0;
  auto operator<=>(const Place&) const = default;
};

/// What a problem is about, for commands that repair a scenario. They never read its message.
struct ProblemCause {
  enum class Kind : std::uint8_t {
    other,
    unusable_setting,      // `subject` is a setting that has to go
    missing_setting,       // the setting `subject` has to be `detail`
    ignored_settings,      // a notice: the `settings` under the key `subject` change nothing
    name_taken,            // another node has the table's name
    missing_mount,         // the source of a program's mount is not there
    refused_sql,           // `subject` is the server's error code, and `detail` its error
    needs_database_model,  // `subject` is the part that does not work with a real database
    cannot_launch,         // `subject` is the program, and `detail` the reason
    missing_package,       // a server that the system's package manager has is not installed
    needs_real_runtime,    // a notice: the models cannot honour the key
    fails_in_run,          // the scenario runs, and shows a mistake in the user's settings
    invalid_value,         // the real system refuses the value `detail` too
  };
  Kind kind = Kind::other;
  std::string subject{};
  std::string detail{};
  std::vector<std::string> settings{};
  /// The notice reports nothing that the user asked for and does not get, so results omit it.
  bool is_informative = false;
};

struct Problem {
  std::string file;
  Place place;
  Phrase message;  // "faults.intensity: expected a ratio such as \"1/4\", found \"much\""
  ProblemCause cause{};
};

/// "users.toml:12:7: lenght: unknown key; did you mean \"length\"?"
std::string to_string(const Problem& problem);

/// Collects the problems of one file, so that a person can mend them all in one go.
class Problems {
 public:
  explicit Problems(std::string file) : file_(std::move(file)) {}

  /// At most `most` are kept (chosen: a screen): the rest are counted. Each becomes one line of
  /// bounded length.
  void add(Place place, const Phrase& message, ProblemCause cause = {});
  /// The same in another file, which the scenario names.
  void add_in(const std::string& file, Place place, const Phrase& message, ProblemCause cause = {});
  /// Something that a person should know and that does not fail the file: a setting without effect
  /// here, a default with consequences. The same words are kept once. Results repeat it.
  void notice(Place place, const Phrase& message);
  void notice_in(const std::string& file, Place place, const Phrase& message,
                 ProblemCause cause = {});
  /// A notice that results omit.
  void inform(Place place, const Phrase& message) {
    notice_in(file_, place, message, {.is_informative = true});
  }
  /// In the order of their places.
  std::vector<Problem> notices() const;
  /// A part of the user's configuration that runs ignore, although it could change their result.
  void leave_out(const std::string& part);
  const std::vector<std::string>& left_out() const { return parts_left_out_; }
  /// A file that was read for the scenario.
  void note_file(const std::string& path);
  const std::vector<std::string>& files() const { return files_; }
  /// Adds what `others` has; its problems are notices here unless `they_fail`.
  void take(const Problems& others, bool they_fail);
  /// Replaces each problem's and notice's message, and its cause's detail, by what `change` makes
  /// of it.
  void reword(const std::function<std::string(const std::string&)>& change);
  bool empty() const { return problems_.empty(); }
  std::size_t size() const { return problems_.size() + left_out_; }
  const std::string& file() const { return file_; }
  void rename(std::string file) { file_ = std::move(file); }
  /// In the order of their places, those of other files after the file's own.
  std::vector<Problem> sorted() const;
  /// One line each; the last line counts those left out.
  Phrase to_phrase() const;
  std::string to_text() const { return to_phrase(); }

  static constexpr std::size_t most = 50;

 private:
  std::string file_;
  std::vector<Problem> problems_;
  std::vector<Problem> notices_;
  std::size_t left_out_ = 0;  // problems beyond `most`
  std::vector<std::string> parts_left_out_;
  std::vector<std::string> files_;
};

}  // namespace logquake::scenario
