// A text with examples, and what its readers share.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "app/service_test/samples/samples.h"
#include "harness/document/patterns.h"
#include "models/connect/data/json.h"

namespace logquake::scenario::service_test::samples {

using config::all_matches;
using config::captured;
using config::has_match;
using config::replaced;
using connect::Json;

/// Bounds the time and memory of reading. It counts bytes and not seconds, so that the same project
/// always gives the same samples.
struct ReadingBudget {
  static constexpr std::int64_t for_one_file = 16 << 20;  // chosen: below a second

  std::int64_t left = for_one_file;
  bool is_end_reported = false;

  /// False once it is used up.
  bool spend(std::size_t bytes) { return (left -= static_cast<std::int64_t>(bytes)) >= 0; }
};

struct ExampleFile {
  std::string name{};    // as origins show it
  std::string text{};    // see normalized()
  std::string folder{};  // relative paths start here, or else at `root`
  std::string root{};    // no file outside it is read; empty: the user named the files
  std::map<std::string, std::string> variables{};
  FoundSamples found{};
  UnknownVariables unknown = UnknownVariables::are_invented;
  mutable ReadingBudget budget{};

  /// "README.md:12".
  std::string origin_at(std::size_t offset) const;
  std::string_view line_at(std::size_t offset) const;
  /// A file that an example names. An error reads "reads a.json, which does not exist".
  Result<std::string> read(const std::string& path) const;
  /// Pays for the line at that offset. False, with an entry in `found.skipped`, if reading must end.
  bool may_read_line(std::size_t offset);
  /// The names of the files in its folder that match, in order.
  std::vector<std::string> neighbours(std::string_view pattern) const;
  /// Replaces each {{name}} that is a variable.
  std::string expanded(std::string value) const;
};

/// Without a byte order mark and carriage returns.
std::string normalized(std::string_view text);
std::string trim(std::string_view text);
/// Replaces each match by what `replacement` makes of it.
template <class Replacement>
std::string rewritten(std::string_view text, std::string_view pattern, Replacement replacement) {
  std::string result;
  std::size_t at = 0;
  for (const auto& match : all_matches(text, pattern)) {
    result.append(text.substr(at, match.begin - at)).append(replacement(match));
    at = match.end;
  }
  return result.append(text.substr(at));
}

// These give null or nothing where the value has another shape.
const Json& member(const Json& object, std::string_view name);
const Json::Array& elements(const Json& array);
const Json::Object& members(const Json& object);
/// A string without its quotes; anything else as JSON.
std::string plain(const Json& value);

}  // namespace logquake::scenario::service_test::samples
